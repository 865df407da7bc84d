internal import Language
internal import PBFT
internal import Simulation

/// Puts the nodes, messages and amounts of a clause into the fields of one entry.
struct FieldFiller {
  /// More rows than this would not fit the smallest screen.
  static let maxRows: Int = 8

  /// The values for each row; a list such as "R1 and R2" gives a row for each of its members.
  var rows: [[FieldValue]] = [[]]
  /// The tokens that no field has taken.
  var rest: [QuestionToken]
  /// The number of nodes that the fields have taken.
  var nodeCount: Int = 0
  /// The number of times, shares and other amounts that the fields have taken.
  var amountCount: Int = 0
  /// Whether a field has taken a word for messages.
  var hasMessages: Bool = false
  /// Whether a token may belong in another field, or mean another value.
  var isDoubtful: Bool = false
  /// Why a token that a field has taken is invalid.
  var problem: String?

  let item: MenuItem
  let world: World

  init(_ item: MenuItem, from tokens: [QuestionToken], in world: World) {
    self.item = item
    self.world = world
    rest = tokens
    switch item.effect {
    case .messages(let fault): fillGeneralEntry(fault)
    case .setting(let setting, _): fill(setting)
    default: fillFields(item.wording?.values ?? [])
    }
    // These words give the fields "When" and "Lasts" their usual values.
    if item.takesMoment { rest.removeAll { $0.means("now") || $0.word == "forever" } }
    // In "R1 lies and forges signatures", the second part cannot be an entry without a subject.
    if rest.first?.isPronoun == true, rest[0].phrase?.role == .plain { isDoubtful = true }
    rest.removeAll { $0.isPronoun && $0.phrase?.role != .to }
  }

  /// Removes the first token for which `read` has a result, and returns that.
  mutating func take<Value>(_ read: (QuestionToken) -> Value?) -> Value? {
    for (index, token) in rest.enumerated() {
      guard let value = read(token) else { continue }
      rest.remove(at: index)
      if token.isAmount { amountCount += 1 }
      if let phrase = token.phrase {
        nodeCount += phrase.references.count
        isDoubtful = isDoubtful || phrase.isDoubtful
        problem = problem ?? phrase.problem
      }
      return value
    }
    return nil
  }

  /// Removes every token that means one of these words, and returns whether there was one.
  @discardableResult
  mutating func take(words: String) -> Bool {
    let count = rest.count
    rest.removeAll { $0.value == nil && $0.means(words) }
    return rest.count < count
  }

  /// Gives a field a value in each row, or each of several values in rows of their own.
  mutating func set(_ values: [FieldValue]) {
    guard !values.isEmpty else { return }
    rows = rows.flatMap { row in values.map { row + [$0] } }
  }

  private mutating func fillFields(_ fields: [FieldValue]) {
    for field in fields { fillAmount(field) }
    if item.family == .equivocation { return fillEquivocation() }
    if fields.contains(where: { $0.role == .direction }) { return fillLink() }
    for field in fields {
      switch field {
      case .replica: fillSubject()
      case .backup:
        let primary = world.currentPrimary
        let backup = takeReplicas { $0.nodes.count == 1 && $0.replicas?[0] != primary }
        set(backup.map(FieldValue.backup))
      case .client:
        let subject = subjectToken
        let clients = take { $0 == subject ? $0.phrase?.clients : nil } ?? []
        set(clients.map(FieldValue.client))
      case .peer: set(takeOtherReplica(unless: .from).map(FieldValue.peer))
      case .parameter(let parameter, let kind): fill(parameter, of: kind)
      case .target(_, let isForClients): fillTarget(isForClients: isForClients)
      case .groups: fillSides()
      case .time, .audience, .direction, .setting, .messages: break
      }
    }
  }

  // MARK: Amounts

  /// Takes a time, or a number that is read as in a field for a delay.
  mutating func takeDelay() -> Duration? {
    let delay: (time: Duration, preposition: String?)? = take { token in
      guard !["at", "in", "from"].contains(token.preposition) else { return nil }
      let isBare = ["by", "for", "with", "of"].contains(token.preposition)
      let time = token.time ?? (isBare ? try? FieldEntry(token.word).delay() : nil)
      return time.flatMap { $0 > .seconds(0) ? ($0, token.preposition) : nil }
    }
    guard let delay else { return nil }
    if delay.preposition == "for" { isDoubtful = true }
    take(words: "extra additional add")
    return delay.time
  }

  private mutating func fillAmount(_ field: FieldValue) {
    switch field {
    case .time: if let time = takeDelay() { set([.time(time)]) }
    case .parameter(.time, let kind):
      if let time = takeDelay() { set([.parameter(.time(time), of: kind)]) }
    case .parameter(.count, let kind):
      guard rest.contains(where: { $0.word == "times" }), let count = take(\.number) else { return }
      take(words: "times")
      set([.parameter(.count(count), of: kind)])
    case .parameter(.view, let kind):
      let number: Int? = take { if case .view(let number) = $0.value { number } else { nil } }
      if let number { set([.parameter(.view(View(number, in: world.members.epoch)), of: kind)]) }
    default: break
    }
  }

  // MARK: Nodes

  /// The token that says who has the fault.
  private var subjectToken: QuestionToken? {
    let roles: [[NodePhrase.Role]] = [[.by], [.plain, .owner, .with], [.from]]
    return roles.lazy.compactMap { roles in
      rest.first { $0.phrase.map { roles.contains($0.role) } ?? false }
    }.first
  }

  /// Takes the first replicas that pass a test, or one that the cluster lacks.
  mutating func takeReplicas(where isMatch: (NodePhrase) -> Bool) -> [ReplicaID] {
    take { token in
      guard let phrase = token.phrase, isMatch(phrase) else { return nil }
      if case .replica = phrase.references[0], phrase.problem != nil { return [] }
      return phrase.nodes.count <= Self.maxRows ? phrase.replicas : nil
    } ?? []
  }

  private mutating func takeOtherReplica(unless role: NodePhrase.Role) -> [ReplicaID] {
    let subjects = rows.joined().compactMap(\.faultyReplica)
    return takeReplicas { phrase in
      phrase.role != role && phrase.nodes.count <= 1
        && !subjects.contains { phrase.nodes == [.replica($0)] }
    }
  }

  mutating func fillSubject() {
    guard let subject = subjectToken?.phrase else {
      // The number of "crash 2" is a replica's.
      let last = rest.last
      let machines = world.machines
      let named = take { token in
        token == last && token.leadIn.isEmpty ? machines.first { $0.index == token.number } : nil
      }
      return set(named.map { [.replica($0)] } ?? [])
    }
    // "R2's link is slow" is about both directions, which only the general entry has.
    let isAboutLink = subject.role != .from && rest.contains { $0.means("link") }
    if item.family == .slowReplica, isAboutLink { return }
    var replicas = takeReplicas { $0 == subject }
    if subject.isEveryone {
      let spared = takeReplicas { $0.role == .except }
      replicas.removeAll(where: spared.contains)
    }
    if replicas.count > 1 {
      take(words: replicas.count == 2 ? "both simultaneously" : "all simultaneously")
    }
    // Each Byzantine behaviour already has a replica in whose role it matters.
    guard subject.references != [.someReplica] || item.misbehaviour == nil else { return }
    set(replicas.map(FieldValue.replica))
  }

  private mutating func fill(_ parameter: FaultSpecification.Parameter, of kind: FaultKind) {
    let values: [FaultSpecification.Parameter]
    switch parameter {
    case .message: values = takeKinds().map { .message($0) }
    case .client: values = (take { $0.phrase?.clients } ?? []).map { .client($0) }
    case .replica:
      // "Pretends to be the primary" is about that role, and not about the primary's name.
      guard !rest.contains(where: { $0.phrase?.references == [.primary] }) else { return }
      values = takeOtherReplica(unless: .to).map { .replica($0) }
    case .word:
      guard case .words(let words) = kind.parameterForm else { return }
      values = words.filter { word in rest.contains { $0.word == word } }.prefix(1).map {
        .word($0)
      }
    case .time, .count, .view: return
    }
    set(values.map { .parameter($0, of: kind) })
  }

  private mutating func fillTarget(isForClients: Bool) {
    let target: FaultTarget? = take { token in
      guard let phrase = token.phrase, phrase.role != .except, !token.isPronoun else { return nil }
      if phrase.isEveryone { return .everything }
      guard !phrase.nodes.isEmpty, !isForClients || phrase.clients != nil else { return nil }
      return phrase.references == [.someClient] ? .everything : FaultTarget(to: phrase.nodes)
    }
    // A primary that only "lies" may as well lie to the backups.
    let isPrimary = rows[0].first == world.currentPrimary.map(FieldValue.replica)
    if isForClients, isPrimary, target == nil, rest.count == 1 { isDoubtful = true }
    // A kind of message that is named without a recipient is withheld from everyone.
    let namesKind = rows[0].contains {
      if case .parameter(.message, _) = $0 { true } else { false }
    }
    if let target = target ?? (namesKind ? .everything : nil) { set([.target(target)]) }
  }

  /// Takes the names of messages, or the start of one.
  mutating func takeKinds() -> [Message.Kind] {
    let world = world
    let last = rest.last { $0.value == nil && !$0.means("once always") }
    let kinds: [Message.Kind]? = take { token in
      let named = token.messageNames.map(world.kinds(named:))
      guard named.isEmpty else { return named.contains([]) ? nil : named.flatMap(\.self) }
      let isWholeWord = ["new", "view", "check", "start", "get"].contains(token.word)
      guard token.value == nil, token.typed.count >= 3, !isWholeWord || token == last else {
        return nil
      }
      let start = token.typed.lowercased()
      let kinds = world.messageKinds.filter { $0.pluralName.lowercased().hasPrefix(start) }
      return kinds.min { $0.rawValue.count < $1.rawValue.count }.map { [$0] }
    }
    hasMessages = kinds != nil
    return kinds ?? []
  }
}

extension MenuItem {
  var misbehaviour: FaultKind? {
    if case .misbehave(_, let fault)? = commands.first { fault.kind } else { nil }
  }
}

extension World {
  /// Returns the kinds of message that a name stands for in this cluster.
  func kinds(named name: QuestionToken.MessageName) -> [Message.Kind] {
    let protocolName = settings.protocol
    return switch name {
    case .kind(let kind): messageKinds.filter { $0 == kind }
    case .proposals: [protocolName.proposalKind]
    case .votes: protocolName == .pbft ? [.prepare, .commit] : [protocolName.commitVoteKind]
    }
  }
}
