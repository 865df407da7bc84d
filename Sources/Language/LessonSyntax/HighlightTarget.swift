package import PBFT
package import Simulation

/// An item on screen that a lesson can highlight with its `point` keyword.
package enum HighlightTarget: Hashable, Sendable {
  /// The same part of several replicas, written as `R1 R2 view`. An empty list means every replica.
  case replicas([ReplicaID], ReplicaPart)
  /// A phase of a sequence number at a replica, written as `R1 prepared 1`.
  case milestone(ReplicaID, Milestone, SequenceNumber)
  /// A running timer, written as `R1 timer view-change`.
  case timer(Principal, TimerName)
  /// A client with its request or result, written as `alice`.
  case client(ClientID)
  /// One message in flight, written as `PREPARE R2>R3 v0 n1` or `#31`.
  case message(MessageReference)
  /// All matching messages, whether or not they have arrived, written as `sent PREPARE R2>*`.
  case sent(LinkPattern)
  /// A protocol rule, written as `rule within-watermarks`.
  case rule(Rule)
  case cluster(ClusterPart)
  /// An item in one of the compared protocols, written as `in vr R1`.
  indirect case inProtocol(ReplicationProtocol, HighlightTarget)

  /// Something that the screen shows about each replica.
  package enum ReplicaPart: Hashable, Sendable {
    case name, view, watermarks, timers, timeout, values, checkpoint, viewChanges, reads, links,
      event, log
    case sequence(SequenceNumber)

    /// The parts that are written as one word.
    package static let withoutArgument: [ReplicaPart] = [
      .name, .view, .watermarks, .timers, .timeout, .values, .checkpoint, .viewChanges, .reads,
      .links, .event, .log,
    ]

    var text: String {
      switch self {
      case .name: "replicas"
      case .view: "view"
      case .watermarks: "watermarks"
      case .timers: "timers"
      case .timeout: "timeout"
      case .values: "values"
      case .checkpoint: "checkpoints"
      case .viewChanges: "view-changes"
      case .reads: "reads"
      case .links: "links"
      case .event: "event"
      case .log: "log"
      case .sequence(let n): "seq \(n.number)"
      }
    }
  }

  /// Something that the screen shows about the cluster as a whole.
  package enum ClusterPart: String, Hashable, Sendable, CaseIterable {
    case members, faults, safety, time, cost, branches
    /// A picture of two quorums, which is drawn only when it is pointed at.
    case overlap
    /// The lines that explain the symbols of the logs and of the diagram.
    case legend
  }
}

extension HighlightTarget {
  /// The highlighted item as a lesson file writes it, such as the `R1` in the line `point R1`.
  package var text: String {
    switch self {
    case .replicas(let replicas, let part):
      (replicas.map(\.description) + (part == .name && !replicas.isEmpty ? [] : [part.text]))
        .joined(separator: " ")
    case .milestone(let replica, let milestone, let n): "\(replica) \(milestone.name) \(n.number)"
    case .timer(let owner, let timer): "\(owner) timer \(timer.keyword)"
    case .client(let client): "\(client)"
    case .message(let message): message.text
    case .sent(let pattern): "sent \(pattern.text)"
    case .rule(let rule): "rule \(rule.name)"
    case .cluster(let part): part.rawValue
    case .inProtocol(let name, let target): "\(protocolPrefix([name])) \(target.text)"
    }
  }

  /// The item in words, for a display that cannot highlight it.
  package var phrase: String {
    switch self {
    case .sent(let pattern):
      [
        "each \(pattern.filter.kind?.rawValue ?? "message")",
        pattern.filter.sequences.map {
          "for \($0.lowerBound.label)"
            + ($0.upperBound > $0.lowerBound ? " to \($0.upperBound.number)" : "")
        },
        pattern.from.map { "from \($0)" }, pattern.to.map { "to \($0)" },
      ].compactMap(\.self).joined(separator: " ")
    case .inProtocol(let name, let target): "\(target.phrase) in \(name.name)"
    default: text
    }
  }

  /// One target for each replica that this target lists, or else the target itself.
  package var individualTargets: [HighlightTarget] {
    switch self {
    case .replicas(let replicas, let part) where replicas.count > 1:
      replicas.map { .replicas([$0], part) }
    case .inProtocol(let name, let target): target.individualTargets.map { .inProtocol(name, $0) }
    default: [self]
    }
  }
}

extension Parser {
  /// Parses the item that a lesson's `point` line highlights.
  mutating func highlightTarget() throws(LanguageError) -> HighlightTarget {
    guard consume("in") else { return try targetInAnyProtocol() }
    let name: ReplicationProtocol = try protocolName()
    return try withVocabulary(of: [name]) { parser throws(LanguageError) in
      .inProtocol(name, try parser.targetInAnyProtocol())
    }
  }

  private mutating func targetInAnyProtocol() throws(LanguageError) -> HighlightTarget {
    if consume("rule") { return .rule(try rule()) }
    if consume("sent") { return .sent(try sentMessagePattern()) }
    if let part = try replicaPart() { return .replicas([], part) }
    for part in HighlightTarget.ClusterPart.allCases where consume(part.rawValue) {
      return .cluster(part)
    }
    if next?.text.hasPrefix("#") == true || nextIsMessageKind {
      return .message(try messageReference())
    }
    guard nextIsNode else {
      throw unexpectedTokenError(
        "something to point at, such as R1, alice, `seq 2`, watermarks or `sent PREPARE`",
        among: Self.replicaPartWords + HighlightTarget.ClusterPart.allCases.map(\.rawValue))
    }
    let owner: Principal = try principal()
    if consume("timer") { return .timer(owner, try timer(of: owner)) }
    switch owner {
    case .client(let client): return .client(client)
    case .replica(let first): return try target(startingWith: first)
    }
  }

  /// Parses what follows a replica's name: more replicas and their part, or one phase.
  private mutating func target(startingWith first: ReplicaID) throws(LanguageError)
    -> HighlightTarget
  {
    var replicas: [ReplicaID] = [first]
    while let token = next, vocabulary.looksLikeReplica(token.text) {
      replicas.append(try replica())
    }
    if isAtEnd { return .replicas(replicas, .name) }
    if let part = try replicaPart() { return .replicas(replicas, part) }
    var lookahead: Parser = self
    guard replicas.count == 1, (try? lookahead.milestone()) != nil else {
      throw unexpectedTokenError(
        "a phase of one replica, such as `prepared 1`, or one of "
          + Self.replicaPartWords.dropFirst().joined(separator: ", "), among: Self.replicaPartWords)
    }
    return .milestone(first, try milestone(), try positiveSequenceNumber())
  }

  private mutating func replicaPart() throws(LanguageError) -> HighlightTarget.ReplicaPart? {
    if consume("seq") { return .sequence(try positiveSequenceNumber()) }
    return HighlightTarget.ReplicaPart.withoutArgument.first { consume($0.text) }
  }

  private static let replicaPartWords: [String] =
    HighlightTarget.ReplicaPart.withoutArgument.map(\.text) + ["seq"]

  /// Whether the next word is a client, or has the form of a replica's name.
  var nextIsNode: Bool {
    var lookahead: Parser = self
    return next.map { vocabulary.looksLikeReplica($0.text) } == true
      || (try? lookahead.principal()) != nil
  }
}
