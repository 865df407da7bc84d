internal import Language
internal import PBFT

/// A word of a question, or the words for one value that a field could take.
struct QuestionToken: Hashable, Sendable {
  enum Value: Hashable, Sendable {
    case nodes(NodePhrase)
    case messages([MessageName], isPlural: Bool)
    case time(Duration), percent(Int), number(Int), view(Int), sequence(Int)
    /// The letter of a request, where 0 is A.
    case letter(Int)
    case assignment(key: String, value: String)
    /// `isSequence` is true if it has a word such as "then".
    case conjunction(isSequence: Bool)
  }

  enum MessageName: Hashable, Sendable { case kind(Message.Kind), proposals, votes }

  /// The last word, as `Word` spells it.
  var word: String
  var typed: String
  /// What an entry's wording must have, unless a field takes the token.
  var terms: [String]
  var value: Value?
  /// The words without meaning that stand before it, such as "to" and "the".
  var leadIn: [String] = []
  /// The terms of the longer words that begin with it, if it may be incomplete.
  var completions: Set<String> = []
  /// Whether any entry has the word itself.
  var isKnown: Bool = true

  static let timeUnits: [String: String] = [
    "ms": "ms", "msec": "ms", "millisecond": "ms", "milliseconds": "ms", "s": "s", "sec": "s",
    "secs": "s", "second": "s", "seconds": "s", "m": "m", "min": "m", "minute": "m", "minutes": "m",
  ]

  /// The word for each number, up to the size of the largest cluster.
  static let numbers: [String] = [
    "zero", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten",
    "eleven", "twelve", "thirteen", "fourteen", "fifteen", "sixteen",
  ]

  var preposition: String? {
    leadIn.last {
      ["to", "from", "by", "with", "of", "on", "at", "for", "in", "into", "among"].contains($0)
    }
  }

  var phrase: NodePhrase? {
    get { if case .nodes(let phrase) = value { phrase } else { nil } }
    set { value = newValue.map(Value.nodes) }
  }

  var time: Duration? { if case .time(let time) = value { time } else { nil } }
  var percent: Int? { if case .percent(let percent) = value { percent } else { nil } }
  var number: Int? { if case .number(let number) = value { number } else { nil } }
  var isConjunction: Bool { if case .conjunction = value { true } else { false } }
  var isAmount: Bool {
    switch value {
    case .time, .percent, .number, .view, .sequence, .assignment: true
    case .nodes, .messages, .letter, .conjunction, nil: false
    }
  }

  /// Whether no entry has the word or a longer one, so that it cannot help to choose between them.
  var isForeign: Bool { !isKnown && completions.isEmpty && !mayFillField }

  var isPronoun: Bool { phrase?.references == [.pronoun] }

  var messageNames: [MessageName] {
    if case .messages(let names, _) = value { names } else { [] }
  }

  /// Returns whether the token is one of these words, or a synonym; they have spaces between them.
  func means(_ words: String) -> Bool {
    guard terms.count == 1 else { return false }
    return words.utf8.split(separator: UInt8(ascii: " ")).contains {
      Terms.term(for: String(decoding: $0, as: UTF8.self)) == terms[0]
    }
  }
}

/// The nodes that some words name, and what a preposition makes of them.
struct NodePhrase: Hashable, Sendable {
  enum Reference: Hashable, Sendable {
    case replica(Int), client(String)
    case primary, nextPrimary
    /// The next primary, once a view change has begun.
    case newPrimary
    case someBackup, someReplica, someClient
    case backups, replicas, clients, everyone, others
    case countOfReplicas(Int), countOfClients(Int)
    case pronoun
  }

  enum Role: Hashable, Sendable {
    case plain, from, to, by, with, between, against, except
    /// As in "R1's links" and "the links of R1".
    case owner
  }

  var references: [Reference]
  var role: Role = .plain
  /// Whether the words may mean another node, as "the second replica" may.
  var isDoubtful: Bool = false
  /// The nodes in one cluster; empty if the words name none there.
  var nodes: [Principal] = []
  /// Why a node that is named does not exist.
  var problem: String?

  var replicas: [ReplicaID]? {
    let replicas = nodes.compactMap(\.replicaID)
    return !nodes.isEmpty && replicas.count == nodes.count ? replicas : nil
  }

  var clients: [ClientID]? {
    let clients = nodes.compactMap { if case .client(let id) = $0 { id } else { nil } }
    return !nodes.isEmpty && clients.count == nodes.count ? clients : nil
  }

  var isCount: Bool {
    switch references[0] {
    case .countOfReplicas, .countOfClients: true
    default: false
    }
  }

  /// Whether the words leave no node out, so that a field can say "anyone".
  var isEveryone: Bool {
    references.count == 1 && [.everyone, .others, .replicas, .clients].contains(references[0])
  }
}
