internal import Evidence
internal import PBFT
internal import Simulation

/// Reads the value of the field "When", and leaves the tokens that it has no use for.
struct MomentReader {
  private enum Order { case before, after, during }

  private(set) var moment: FaultMoment?
  /// The tokens that are yet to be accounted for.
  private(set) var tokens: [QuestionToken]
  /// Whether the words may mean another moment, or may say when the fault ends.
  private(set) var isDoubtful: Bool = false
  /// Whether the words may be about a time span, as "during" and "before" are.
  private(set) var maySpanTime: Bool = false

  private let world: World
  /// The replica that has the fault, which "it" refers to.
  private let subject: ReplicaID?
  private var order: Order = .after
  private var actor: FaultMoment.Replicas?
  private var topic: FaultMoment.Topic?
  /// Whether the verb is a gerund, whose subject is that of the fault.
  private var impliesSubject: Bool = false

  private var name: ReplicationProtocol { world.settings.protocol }
  private var timeoutKind: Message.Kind { name.viewChangeKinds[0] }

  init(_ tokens: [QuestionToken], about subject: ReplicaID?, in world: World) {
    self.tokens = tokens
    self.subject = subject
    self.world = world
    guard !tokens.isEmpty, !tokens.contains(where: { $0.word == "until" }) else { return }
    moment = readTime() ?? readEvent()
    if moment == nil { self.tokens = tokens }
  }

  private mutating func take(where isMatch: (QuestionToken) -> Bool) -> QuestionToken? {
    tokens.firstIndex(where: isMatch).map { tokens.remove(at: $0) }
  }

  /// Removes every token that means one of these words, and returns whether there was one.
  @discardableResult
  private mutating func take(_ words: String) -> Bool {
    let count = tokens.count
    tokens.removeAll { $0.value == nil && $0.means(words) }
    return tokens.count < count
  }

  private mutating func readTime() -> FaultMoment? {
    guard tokens.count <= 2, let token = tokens.first(where: { $0.time != nil }),
      var time = token.time, !tokens.contains(where: { $0.word == "before" })
    else { return nil }
    if ["at", "from"].contains(token.preposition ?? tokens[0].preposition) {
      guard time.microseconds > world.now.microseconds else { return nil }
      time = Duration(microseconds: time.microseconds - world.now.microseconds)
    }
    tokens = []
    return FaultMoment(.timePassed(time))
  }

  private mutating func readEvent() -> FaultMoment? {
    // The field has one moment. Of "after X but before Y", it takes the later.
    let start = tokens.dropFirst(2).firstIndex { $0.word == "before" } ?? 0
    let earlier = Array(tokens[..<start].filter { !$0.isConjunction })
    tokens.removeFirst(start)
    defer { tokens = earlier + tokens }
    readOrder()
    readTopic()
    let isAboutClient = tokens.first { $0.phrase != nil && !$0.isPronoun }?.phrase.map {
      $0.clients != nil && $0.role == .plain
    }
    guard let event = isAboutClient ?? false ? readClientEvent() : readReplicaEvent() else {
      return nil
    }
    var moment = FaultMoment(event, about: topic, isBefore: order == .before)
    if moment.isBefore, moment.isArranged { return nil }
    moment.maySupposeViewChange = true
    return moment
  }

  private mutating func readOrder() {
    let isJust = take { $0.word == "just" } != nil
    switch take(where: { Clause.joiners.contains($0.word) || $0.word == "between" })?.word {
    case "before": order = .before
    case "between":
      // "Between prepare and commit" is just before the second.
      guard let index = tokens.firstIndex(where: { $0.messageNames.count == 2 }) else { break }
      tokens[index].value = .messages([tokens[index].messageNames[1]], isPlural: false)
      order = .before
    case "during", "while", nil: order = .during
    default: order = .after
    }
    maySpanTime = order == .during || order == .before && !isJust
  }

  private mutating func readTopic() {
    for (index, token) in tokens.enumerated() {
      switch token.value {
      case .letter(let letter): topic = .letter(letter)
      case .sequence(let n) where n > 0: topic = .sequence(SequenceNumber(n))
      case .view(let number): topic = .view(View(number, in: world.members.epoch))
      default: continue
      }
      tokens.remove(at: index)
      return
    }
  }

  /// Takes the count or the ordinal of a request, as in "after 3 requests", as the topic.
  private mutating func readNumberOfRequest() {
    let ordinals = ["first", "second", "third", "fourth", "fifth"]
    guard topic == nil else { return }
    if let token = take(where: { ordinals.contains($0.word) }) {
      topic = ordinals.firstIndex(of: token.word).map(FaultMoment.Topic.letter)
    } else if tokens.contains(where: { $0.messageNames == [.kind(.request)] }),
      let count = take(where: { (1...100).contains($0.number ?? 0) })?.number
    {
      let executed = world.correctReplicas.map(world.lastExecuted).max() ?? .zero
      topic = .sequence(executed + count)
    }
  }

  private mutating func takeKind(_ kind: Message.Kind) -> Bool {
    take { $0.messageNames == [.kind(kind)] } != nil
  }

  private mutating func readClientEvent() -> FaultMoment.Event? {
    guard let clients = take(where: { $0.phrase?.clients?.count == 1 && $0.phrase?.role == .plain })
    else { return nil }
    topic = clients.phrase?.clients.map { .client($0[0]) }
    _ = take(where: \.isPronoun)
    if take("resend timeout") {
      _ = takeKind(.request)
      return .requestResent
    }
    take("receive accept first")
    return take("result") || takeKind(.reply) ? .result : nil
  }

  private mutating func readReplicaEvent() -> FaultMoment.Event? {
    let isOnly = take("only")
    let isOwner = tokens.contains { $0.phrase?.role == .owner }
    readActor(isOnly: isOnly)
    guard !isOnly || actor?.isOnly == true else { return nil }
    takeUsualRecipients()
    if let event = readCheckpoint() ?? readViewChange() { return event }
    if case .only = actor, take("send") { return nil }
    readNumberOfRequest()
    if let milestone = readMilestone() {
      // "While R1 is preparing" is some time before it has prepared.
      if order == .during { (order, isDoubtful) = (.before, true) }
      // "After the request is prepared" names no replica, but "after preparing" implies one.
      let isPassive = takeKind(.request) && actor == nil && !impliesSubject
      return .reached(milestone, by: actor ?? (isPassive ? .all : ownOrAll))
    }
    if take("propose assign order") {
      _ = takeKind(.request)
      return .sent(name.proposalKind, by: nil)
    }
    return readMessage(isOwner: isOwner) ?? readRequest()
  }

  /// Takes "to the backups" or "to alice", which says nothing if she is the client that waits.
  private mutating func takeUsualRecipients() {
    let client = world.oldestOpenRequest?.name.client ?? world.clients[0].id
    _ = take { token in
      guard let phrase = token.phrase, phrase.role == .to else { return false }
      return phrase.isEveryone || phrase.references == [.backups] || phrase.clients == [client]
    }
  }

  private var ownOrAll: FaultMoment.Replicas { subject.map(FaultMoment.Replicas.one) ?? .all }

  private mutating func readActor(isOnly: Bool) {
    impliesSubject = tokens.first?.word.hasSuffix("ing") ?? false
    let found = take { token in
      guard let phrase = token.phrase, phrase.role != .to else { return false }
      // In "after becoming the primary", the noun is no subject.
      guard !token.leadIn.contains(where: { $0.hasPrefix("becom") || $0 == "is" }) else {
        return false
      }
      let isGroup = phrase.isEveryone || phrase.references == [.backups]
      return token.isPronoun || isGroup || phrase.replicas?.count == 1
    }
    guard let phrase = found?.phrase else {
      if isOnly, take(where: { $0.number == 1 }) != nil { actor = .only(world.lastBackup) }
      if take("all") { actor = .all }
      return
    }
    isDoubtful = phrase.isDoubtful
    tokens.removeAll(where: \.isPronoun)
    let named = phrase.references == [.pronoun] ? subject : phrase.replicas?.first
    if phrase.nodes.count > 1, phrase.references != [.pronoun] {
      actor = .all
    } else if isOnly {
      actor = named.map(FaultMoment.Replicas.only)
    } else {
      let isAnyone = [.someReplica, .someBackup].contains(phrase.references[0])
      actor = isAnyone ? .any : named.map(FaultMoment.Replicas.one)
    }
  }

  private mutating func readCheckpoint() -> FaultMoment.Event? {
    guard takeKind(.checkpoint) else { return nil }
    if let n = take(where: { $0.number ?? 0 > 0 })?.number { topic = .sequence(SequenceNumber(n)) }
    take(world.latestStableCheckpoint == .zero ? "first next" : "next")
    if take("send take taken") || order == .during {
      return .sent(.checkpoint, by: actor?.named)
    }
    take("stable reach")
    return .stableCheckpoint(at: actor ?? .any)
  }

  private mutating func readViewChange() -> FaultMoment.Event? {
    if take("timeout suspect") {
      take("expire first")
      _ = takeKind(.viewChange)
      return sending(timeoutKind, by: actor ?? .any)
    }
    let wordsForEnd = "complete finish over done end install installed establish"
    if takeKind(.viewChange) {
      if world.highestViews.requested == View(0) { take("first") }
      if take(wordsForEnd) { return .enteredView(order == .before ? .any : .all) }
      if take("send start begin begun ask") || actor != nil || order != .after {
        return sending(timeoutKind, by: actor ?? (impliesSubject ? ownOrAll : .any))
      }
      return .enteredView(.all)
    }
    if takeKind(.newView) {
      if take("receive accept enter") { return .enteredView(actor ?? ownOrAll) }
      if take(wordsForEnd + " start begin") { return .enteredView(order == .before ? .any : .all) }
      take("send")
      return .sent(.newView, by: actor?.named)
    }
    let words = tokens.map(\.word)
    let becomesPrimary =
      words.count == 1 && [[.primary], [.newPrimary]].contains(tokens[0].phrase?.references)
    if becomesPrimary || words == ["takes", "over"] || words == ["taking", "over"] {
      tokens = []
      return .enteredView(actor ?? ownOrAll)
    }
    guard case .view? = topic, !tokens.contains(where: { $0.value != nil }) else { return nil }
    take("enter start begin")
    return .enteredView(actor ?? .any)
  }

  /// Reads "has prepared" and "executing", but not "prepares", which is a kind of message too.
  private mutating func readMilestone() -> Milestone? {
    for milestone in Milestone.allCases {
      let verb = milestone.name.replacing("-", with: "")
      if take(milestone == .logged ? "logged logs" : verb) { return milestone }
    }
    return take("replying replied") ? .executed : nil
  }

  private mutating func readMessage(isOwner: Bool) -> FaultMoment.Event? {
    let isReceived = take("receive reach arrive")
    // In "after the request commits", the first name is a noun and the second a verb.
    if tokens.count(where: { !$0.messageNames.isEmpty }) == 2, takeKind(.request) {
      actor = actor ?? .all
    }
    guard let token = tokens.first(where: { $0.messageNames.count == 1 }),
      let kind = world.kinds(named: token.messageNames[0]).first ?? token.messageNames[0].kind,
      kind != .request || isReceived
    else { return nil }
    _ = take { $0 == token }
    if isReceived { return receiving(kind) }
    let isSent = take("send") || isOwner || token.word.hasPrefix("message")
    // A multicast is one event here, so no fault can begin "halfway through" it.
    if isSent, order == .during { isDoubtful = true }
    let isPhase = take("phase")
    let own = actor ?? (impliesSubject ? ownOrAll : nil)
    let begins = take("begin start")
    if isSent || kind == name.proposalKind || order == .during || begins {
      return sending(kind, by: own ?? .any)
    }
    // Without a verb, the word is one itself, as in "after R1 commits", or it names a phase.
    let milestones: [Message.Kind: Milestone] = [
      .prepare: .prepared, .commit: .committed, .reply: .executed,
    ]
    guard let milestone = milestones[kind] else { return nil }
    if let own { return .reached(milestone, by: own) }
    if order == .after { return .reached(milestone, by: isPhase ? .all : ownOrAll) }
    let sendsIt = !isPhase && (kind != .prepare || subject != world.currentPrimary)
    return sending(kind, by: sendsIt ? subject.map(FaultMoment.Replicas.one) ?? .any : .any)
  }

  /// The moments are those at which a replica acts on what it has received (§4.2).
  private mutating func receiving(_ kind: Message.Kind) -> FaultMoment.Event? {
    let replicas = actor ?? ownOrAll
    if kind == name.proposalKind { return .reached(Milestone.all(in: name)[0], by: replicas) }
    isDoubtful = true
    take("enough quorum 2f 2f+1")
    if kind == .request {
      // The primary receives a request and proposes it in one event, so a fault cannot fall between.
      order = .before
      return .sent(name.proposalKind, by: nil)
    }
    let milestones: [Message.Kind: Milestone] = [.prepare: .prepared, .commit: .committed]
    return milestones[kind].map { .reached($0, by: replicas) }
  }

  /// Reads "after the first request", "during a request" and "at seq 5".
  private mutating func readRequest() -> FaultMoment.Event? {
    guard takeKind(.request) || topic != nil, actor == nil else { return nil }
    if take("complete finish done") || order == .after { return .reached(.executed, by: .all) }
    if order == .during, topic == nil { return .sent(name.commitVoteKind, by: nil) }
    order = .before
    return .sent(name.proposalKind, by: nil)
  }

  /// Returns nil for a message that marks no point in a request, a view change or a checkpoint.
  private func sending(_ kind: Message.Kind, by senders: FaultMoment.Replicas) -> FaultMoment.Event?
  {
    // A replica replies when it executes the request (§4.2).
    if kind == .reply { return .reached(.executed, by: senders) }
    guard [.propose, .vote, .elect].contains(kind.role(in: name)) else { return nil }
    // Before all have sent a message, none has.
    guard senders == .all, order != .before else { return .sent(kind, by: senders.named) }
    // In Multi-Paxos, one replica's timeout starts the ballot.
    if kind == timeoutKind { return name.hasBallots ? .sent(kind, by: nil) : .backupsAskedForView }
    // A replica sends its COMMIT when it has prepared, and its PREPARE when it has pre-prepared (§4.2).
    guard name == .pbft, kind == .prepare || kind == .commit else { return nil }
    return .reached(kind == .commit ? .prepared : .prePrepared, by: .all)
  }
}

extension QuestionToken.MessageName {
  fileprivate var kind: Message.Kind? { if case .kind(let kind) = self { kind } else { nil } }
}
