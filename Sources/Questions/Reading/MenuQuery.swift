internal import Language
package import PBFT
package import PromptLanguage
package import Simulation

/// The text typed into the What if menu: what the prompt reads in it, and the words to search for.
package struct MenuQuery {
  package let text: String
  package private(set) var reading: TypedQuestion?
  /// Why the prompt does not accept the text, if it recognises it.
  package private(set) var promptProblem: String?
  /// An invalid number, node or setting, which no entry can use.
  package private(set) var invalidOperand: String?
  private(set) var words: [String]
  /// The text by which the entries are ranked.
  let sentence: String
  let operands: [FreeText.Operand]
  package private(set) var subject: MenuCatalogue.Subject
  /// The nodes that are named without "from" or "to".
  private(set) var nodes: [Principal] = []
  /// The word, such as "backup", that has chosen the subject.
  private(set) var roleWord: String?
  /// The words, such as "once", that say how long a fault of messages lasts.
  let extentWords: [String]
  /// Whether a number without a unit is a share of the messages.
  let isRandom: Bool

  private static let extents: [String: MessageFault.Extent] = ["once": .once, "always": .always]
  private static let quotationMarks: String = "\"“”"
  private static let counts: Set<String> = ["one", "two", "three", "another", "both"]
  private static let verbsOfNormalCase: [String] = [
    "is", "are", "has", "have", "sends", "sent", "gets", "got", "receives", "received", "accepts",
    "accepted",
  ]
  private static let stemsOfNormalCase: Set<String> = Set(
    (verbsOfNormalCase
      + """
      request preprepare prepare commit committed committing execute propose reply replies result vote \
      checkpoint stable new view change enter message replica node client every first phase \
      log state memory disk digest quorum certificate signature sequence number correct fast
      """.split(separator: " ").map(String.init)).map(SearchTerms.stem))
  /// The prompt's wording of each role.
  private static let roles: KeyValuePairs<String, String> = [
    "primary": "primary", "leader": "primary", "backup": "a backup", "follower": "a backup",
  ]

  package init(
    _ typed: String, about selected: MenuCatalogue.Subject, in world: World,
    avoiding replicasInUse: [ReplicaID] = []
  ) {
    let text: String =
      typed.isEmpty
      ? "" : TextNormalizer.normalized(typed).trimmed.replacing(#/(?i)^what if |\?$/#, with: "")
    var context: PromptContext = PromptContext(world)
    context.replicasInUse = replicasInUse
    let parts = FreeText(Self.completingRoles(in: Self.withoutFalseOperands(text)), in: context)
    // Without its hyphen, "pre-p" cannot be told from the start of "prepare".
    let all: [String] = SearchTerms.words(in: parts.otherWords).filter { $0 != "the" }.map {
      $0 == "prep" && text.lowercased().contains("prep") ? "prepa" : $0
    }
    self.text = text
    subject = selected
    operands = parts.operands
    sentence = Self.sentence(of: parts, in: world)
    words = all.filter { Self.extents[$0] == nil }
    extentWords = all.filter { Self.extents[$0] != nil }
    if parts.operands.contains(where: \.isView), let index = words.lastIndex(of: "view") {
      words.remove(at: index)
    }
    isRandom = all.contains { $0.count >= 3 && "random".hasPrefix($0) }
    do throws(LanguageError) { reading = try TypedQuestion(text, in: context) } catch {
      promptProblem = error.message
    }
    invalidOperand = text.contains("=") ? promptProblem : nil
    if let error = parts.error { invalidOperand = promptProblem ?? error.message }
    skipReadingOfAbsentMessage(in: world)
    chooseSubject(in: world, avoiding: replicasInUse)
  }

  /// Whether a reading of the text as a description leaves out words that may matter.
  package var hasUnreadWords: Bool { reading == nil && QuestionText(text).hasUnreadWords }

  var extent: MessageFault.Extent? { extentWords.last.flatMap { Self.extents[$0] } }

  /// The replicas that the text names by their number.
  var namedReplicas: [ReplicaID] {
    nodes.compactMap { if case .replica(let id) = $0 { id } else { nil } }
  }

  /// Whether the text has more than nodes, numbers, common words and those for the normal case.
  var hasWordForFault: Bool {
    words.contains {
      !SearchTerms.ignoredWords.contains($0) && !Self.counts.contains($0) && Self.role($0) == nil
        && !Self.stemsOfNormalCase.contains(SearchTerms.stem($0))
    }
  }

  /// Returns whether the text only says what a node does in a normal run, as "R1 has prepared" does.
  ///
  /// An entry may have all of those words, but its fault is not in the text.
  func onlyMentions(_ found: RankedItem, in world: World) -> Bool {
    let hasSubject = !nodes.isEmpty || roleWord != nil || words.first == "all"
    guard hasSubject, !hasWordForFault else { return false }
    // Without a verb, as in "r2 commit", the words are a search.
    let hasVerb = words.contains(where: Self.verbsOfNormalCase.contains)
    let isTitle = Set(SearchTerms.words(in: found.item.title)).isSuperset(of: words)
    return hasVerb && !isTitle
      || FaultMoment(QuestionText(text).text, about: nil, in: world) != nil
  }

  /// Returns whether an entry is about a replica that the text neither names nor describes.
  func leavesOpenTheSubject(of item: MenuItem) -> Bool {
    let namesSubject: Bool = subject.isNamed || Self.roles.contains { words.contains($0.key) }
    return !namesSubject && item.title.contains(#/\bR\d/#)
  }

  /// Whether the text at most names the node that the entries are about.
  package var onlySelects: Bool {
    words.isEmpty && reading == nil && invalidOperand == nil && operands.count == nodes.count
      && nodes.count <= 1
  }

  /// `lose commit` names one COMMIT in flight, so the prompt accepts it only if there is one.
  private mutating func skipReadingOfAbsentMessage(in world: World) {
    guard reading?.configuration == nil, let command = reading?.commands.first else { return }
    switch command {
    case .drop, .hold, .duplicate, .deliver, .release, .alter, .each:
      var script: CommandScript = CommandScript(world)
      script.add([command])
      if let error = script.error { (reading, promptProblem) = (nil, error.description) }
    default: break
    }
  }

  private mutating func chooseSubject(in world: World, avoiding replicasInUse: [ReplicaID]) {
    var linkEnds: [Principal] = []
    for operand in operands where operand.roleWords.isEmpty {
      switch operand.value {
      case .node(let node): nodes.append(node)
      case .link(let link): linkEnds += [link.from, link.to].compactMap(\.self)
      case .number(_, let id):
        if let id, !isRandom { nodes.append(.replica(id)) }
        subject.quantity = operand.value
      case .time, .percent: subject.quantity = operand.value
      }
    }
    var replicas: [ReplicaID] = []
    for node in nodes + linkEnds {
      switch node {
      case .replica(let id): replicas.append(id)
      case .client(let id): subject.client = id
      }
    }
    // In "the primary sends nothing to R2", the named replica is not the subject.
    let startsWithRole = words.first { $0 != "a" }.flatMap(Self.role) != nil && words.count > 1
    let namesOnlyRecipient =
      startsWithRole && nodes.isEmpty && operands.allSatisfy { $0.sender == nil }
    subject.peer = replicas.dropFirst(namesOnlyRecipient ? 0 : 1).first
    if let id = replicas.first, !namesOnlyRecipient {
      return (subject.replica, subject.isNamed) = (id, true)
    }
    // In "the primary deceives a backup", the first role is the subject.
    roleWord =
      zip([""] + words, words).first { !["new", "next"].contains($0) && Self.role($1) != nil }?.1
    let isOneOfBackups = words.contains(["one", "of", "backups"])
    guard let role = isOneOfBackups ? Self.role("backup") : roleWord.flatMap(Self.role),
      let primary = world.currentPrimary
    else { return }
    if role == "primary" {
      subject.replica = primary
      subject.isNamedByRole = startsWithRole
    } else if subject.replica == primary || world.isCrashed(subject.replica) {
      let unused: [ReplicaID] = world.correctReplicas.filter {
        $0 != primary && !replicasInUse.contains($0)
      }
      subject.replica = replicasInUse.isEmpty ? world.lastBackup : unused.last ?? world.lastBackup
    }
  }

  /// The prompt would take quoted words for a value, and the number of a section for an invalid one.
  private static func withoutFalseOperands(_ text: String) -> String {
    let unquoted = text.filter { !quotationMarks.contains($0) }
    return unquoted.replacing(#/(?i)(section |§ ?)\d+(\.\d+)*/#, with: "section")
  }

  private static func role(_ word: String) -> String? {
    // "Back" and "follow" are words of their own, and not the start of a role.
    let start = word.lowercased()
    guard start.count >= 4, !["back", "follow"].contains(start) else { return nil }
    return roles.first { $0.key.hasPrefix(start) }?.value
  }

  /// Completes "to prim" and "from backup", so that the prompt reads the direction.
  private static func completingRoles(in text: String) -> String {
    let words: [String] = text.split(separator: " ").map(String.init)
    return words.indices.map { index in
      let followsDirection: Bool = ["to", "from"].contains(words[..<index].last { $0 != "the" })
      let precedesNumber: Bool = words.dropFirst(index + 1).first?.last?.isNumber == true
      return (followsDirection && !precedesNumber ? role(words[index]) : nil) ?? words[index]
    }.joined(separator: " ")
  }
}
