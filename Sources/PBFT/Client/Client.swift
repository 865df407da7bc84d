/// A client *c*: sends one request at a time and accepts what f + 1 replicas answer alike (§4.1).
public struct Client: Hashable, Sendable {
  public let id: ClientID
  public private(set) var settings: Settings
  public internal(set) var signer: Signer
  /// The request it waits for.
  public private(set) var outstanding: Request?
  /// The replies to it, one of each replica, in order of arrival.
  public internal(set) var replies: [Reply] = []
  /// What else it waits for, in order, where it may have several requests outstanding.
  public internal(set) var others: [Outstanding] = []
  /// What it will ask for when the outstanding request is answered.
  public private(set) var queue: [Operation] = []
  /// The timestamp of its last request.
  public private(set) var lastTimestamp = Timestamp(0)
  /// The last request that was answered, and its result.
  public private(set) var accepted: ReplyTable.Entry?
  /// The view that it takes to be the current one.
  public private(set) var view = View(0)
  /// How often it has sent the outstanding request again.
  public private(set) var retries = 0
  private(set) var token = 0
  /// The members after the founders, epoch by epoch, as they have been proved to it.
  public private(set) var epochs: [Membership] = []
  /// The latest epoch that it has asked for, since it last sent its request again.
  var wantedEpoch = 0
  /// Whether the outstanding request went out as a READ, and has not been sent for ordering.
  public internal(set) var isReading: Bool = false

  public init(_ id: ClientID, settings: Settings, signer: Signer) {
    self.id = id
    self.settings = settings
    self.signer = settings.requestsUseMACs ? signer.usingMACs(for: settings.machines) : signer
  }

  public mutating func use(_ signer: Signer) { self.signer = signer.continuing(self.signer) }

  /// Goes by these settings from now on: the laboratory has taken a rule away, or given it back.
  public mutating func use(_ settings: Settings) {
    self.settings = settings
    self.settings.members = epochs.last ?? settings.founders
  }

  @inline(__always)
  func isOff(_ rule: Rule) -> Bool { settings.rulesOff.contains(rule) }

  /// Asks for an operation: at once, or after what it has asked for before.
  public mutating func submit(_ operation: Operation, into effects: inout [Effect]) {
    queue.append(operation)
    sendNext(&effects)
  }

  mutating func sendNext(_ effects: inout [Effect]) {
    guard !queue.isEmpty else { return }
    guard outstanding.isNil else { return sendAnother(&effects) }
    let request = nextRequest()
    outstanding = request
    replies.removeAll(keepingCapacity: true)
    retries = 0
    effects.observe(.requested(request))
    isReading = settings.hasFastReads && request.operation.isReadOnly
    if isReading {
      // It multicasts a read-only request to all replicas (§5.1).
      effects.append(.broadcast(.read(ReadRequest(request))))
    } else {
      // It sends the request to what it believes is the primary (§4.1).
      effects.append(.send(.request(request), to: .replica(settings.primary(of: view))))
    }
    setTimer(&effects)
    if settings.outstanding > 1 { sendNext(&effects) }
  }

  mutating func nextRequest() -> Request {
    lastTimestamp = lastTimestamp.next
    return Request(queue.removeFirst(), timestamp: lastTimestamp, client: id, by: signer)
  }

  mutating func setTimer(_ effects: inout [Effect]) {
    token += 1
    effects.append(
      .setTimer(.retry, token: token, after: settings.clientTimeout.doubled(retries)))
  }

  /// Takes one event and adds everything that follows from it.
  public mutating func step(_ event: Event, into effects: inout [Effect]) {
    switch event {
    case .receive(let message, _):
      let place = effects.count
      effects.observe(.judged(.refused(.replyCurrent)))
      effects[place] = .observed(.judged(receive(message, into: &effects)))
    case .timer(.retry, let token): retry(token, &effects)
    case .timer, .restart, .reconnected: break
    }
  }

  /// A message arrives; only a reply means anything to a client, and who the members are.
  ///
  /// Adds what follows to the effects, and returns what it made of the message instead of adding
  /// that too.
  public mutating func receive(_ message: Message, into effects: inout [Effect]) -> RuleResult {
    switch message {
    case .reply(let reply): receive(reply, &effects)
    case .epoch(let epoch):
      message.isOfAuthor || isOff(.authentic) ? receive(epoch, &effects) : .refused(.authentic)
    default: .refused(.replyCurrent)
    }
  }

  private mutating func receive(_ reply: Reply, _ effects: inout [Effect]) -> RuleResult {
    guard reply.replica.index < settings.machineCount else {
      return .refused(.knownSender, Values(.replica, reply.replica.index))
    }
    guard reply.isOfAuthor || isOff(.authentic) else { return .refused(.authentic) }
    // Replies of one epoch only are added, and only of its members (added here).
    // Where members never change, a later epoch is only the next round of a ballot.
    guard
      settings.protocol.toleratesOnlyCrashes
        || (reply.view.epoch == view.epoch && settings.members.contains(reply.replica))
        || isOff(.repliesOfEpoch)
    else {
      askForEpoch(of: reply, &effects)
      return .refused(
        .repliesOfEpoch, Values(.view, reply.view.number, .ownView, view.number))
    }
    if let place = others.firstIndex(where: { $0.request.timestamp == reply.timestamp }),
      reply.client == id
    {
      return receive(reply, at: place, &effects)
    }
    guard let request = outstanding, reply.client == id,
      reply.timestamp == request.timestamp || isOff(.replyCurrent)
    else {
      // It has its answer to that, or to all it asked for.
      let isLate = reply.client == id && reply.timestamp <= lastTimestamp
      if isLate, settings.protocol.toleratesOnlyCrashes {
        return .nothingNew(.firstReply, Values(.timestamp, reply.timestamp.number))
      }
      return RuleResult(
        .replyCurrent, isLate ? .nothingNew : .refused,
        Values(
          .timestamp, reply.timestamp.number, .lastTimestamp,
          outstanding?.timestamp.number ?? 0))
    }
    if settings.hasOptimisations {
      var held: [Reply] = replies
      let (result, proof): (RuleResult, [Reply]?) = count(reply, to: request, &held, &effects)
      replies = held
      if let proof { accept(proof, request, &effects) }
      return result
    }
    let isOne = !isOff(.oneReply)
    if let finding = replies.take(reply, oneOfEach: isOne) { return finding }
    // f + 1 valid replies of different replicas with the same t and r (§4.1).
    let matching = replies.count { $0.result == reply.result }
    if matching >= settings.needs.replies {
      let areAllAlike: Bool = matching == replies.count
      accept(
        areAllAlike ? replies : replies.filter { $0.result == reply.result }, request, &effects)
    }
    if settings.protocol.toleratesOnlyCrashes {
      return .accepted(.firstReply, Values(.timestamp, reply.timestamp.number))
    }
    return .accepted(.replyQuorum, Values(.have, matching, .need, settings.needs.replies))
  }

  private mutating func accept(
    _ matching: [Reply], _ request: Request, _ effects: inout [Effect]
  ) {
    let result = matching[0].result
    outstanding = nil
    isReading = false
    accepted = ReplyTable.Entry(timestamp: request.timestamp, result: result)
    // At least one of the f + 1 is correct and has reached the lowest view among them.
    if let lowest = matching.indices.lazy.map({ matching[$0].view }).min() {
      view = max(view, lowest)
    }
    effects.append(.stopTimer(.retry))
    effects.observe(.accepted(request.timestamp, result: result, from: matching.map(\.replica)))
    if !others.isEmpty { waitForOldest(&effects) }
    sendNext(&effects)
  }

  /// Goes over to other members, and forgets what those before have replied.
  mutating func follow(_ members: Membership) {
    epochs.append(members)
    settings.members = members
    view = View(0, in: members.epoch)
    guard !isOff(.repliesOfEpoch) else { return }
    replies.removeAll(keepingCapacity: true)
    for place in others.indices { others[place].replies = [] }
  }

  mutating func resume(_ oldest: Outstanding) {
    (outstanding, replies, retries) = (oldest.request, oldest.replies, 0)
  }

  private mutating func retry(_ token: Int, _ effects: inout [Effect]) {
    guard let request = outstanding, token == self.token || token == Replica.forcedToken else {
      effects.observe(.held(.nothingNew(.timerCurrent)))
      return
    }
    retries += 1
    wantedEpoch = 0
    if isReading, !abandonRead(request, &effects) { return setTimer(&effects) }
    guard !isOff(.rebroadcast) else {
      // It asks only the replica that it takes for the primary, again and again.
      effects.append(.send(.request(request), to: .replica(settings.primary(of: view))))
      setTimer(&effects)
      return
    }
    effects.observe(
      .held(.accepted(.rebroadcast, Values(.timestamp, request.timestamp.number, .have, retries))))
    // It broadcasts the request to all replicas (§4.1).
    effects.append(.broadcast(.request(request)))
    for other in others { effects.append(.broadcast(.request(other.request))) }
    setTimer(&effects)
  }
}
