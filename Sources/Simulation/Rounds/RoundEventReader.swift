internal import PBFT

/// Picks the actions that a round mentions, and leaves out what a node merely repeats.
struct RoundEventReader {
  private struct Key: Hashable {
    let kind: RoundEvent.Kind
    let node: Principal?
    var view: View?
    var sequence: SequenceNumber?
    var digest: Digest?
    var request: RequestName?
    var messageKind: Message.Kind?
    var recipient: Principal?
  }

  private var seen: Set<Key> = []
  private var resentMessageIDs: Set<Int> = []
  /// How often each client has resent its current request since the last command.
  private var resendCounts: [Principal: Int] = [:]
  /// The requests of which no copy has reached a replica, running or crashed.
  private var newRequests: Set<RequestName> = []

  init(_ world: World) {
    for client in world.clients { resendCounts[.client(client.id)] = 1 }
  }

  /// Returns the events of the step that has led to `world`.
  mutating func events(in trace: [TraceEvent], _ world: World) -> [RoundEvent] {
    guard let trigger = trace.first else { return [] }
    let actions: [NodeAction] = trace.actions
    let isSilent: Bool = !actions.contains { if case .send = $0.kind { true } else { false } }
    var events: [RoundEvent] = []
    noteUsualVotes(among: actions)
    for action in actions {
      switch action.kind {
      case .send, .withhold, .decline:
        if let event = messageEvent(action, trace, world), isNew(event) {
          events.append(event)
        } else if case .send(let id, .request, .replica, _, _) = action.source.kind {
          resentMessageIDs.insert(id)
        }
        if let event = unusualMessage(action.source, trace, world), isNew(event) {
          events.append(event)
        }
      default:
        // What a Byzantine replica does only in its own log moves nothing on.
        if isSilent, let id = action.replica, world.isFaulty(id) { continue }
        if let event = event(action, trace, world) { events.append(event) }
      }
    }
    if let event = triggerEvent(in: trace, before: events) { events.insert(event, at: 0) }
    switch trigger.kind {
    case .command(.deliver): return events
    case .command(.fire) where !events.isEmpty: return events
    case .command(.request) where !events.isEmpty: return events
    case .command:
      resendCounts = [:]
      return [RoundEvent(.command, at: nil, trigger, in: trace)] + events
    default: return events
    }
  }

  /// A vote that is sent with its phase is mentioned with that, and needs no event when it is resent.
  private mutating func noteUsualVotes(among actions: [NodeAction]) {
    for action in actions {
      guard case .reach(let phase, let view, let n, let digest) = action.kind else { continue }
      for case .send(let vote, _) in actions.lazy.map(\.kind)
      where vote.phaseOfVoter == phase && vote.view == view && vote.sequence == n
        && vote.digest == digest
      {
        seen.insert(key(of: vote))
      }
    }
  }

  private func key(of vote: Message) -> Key {
    Key(
      kind: .unusualMessage, node: vote.author, view: vote.view, sequence: vote.sequence,
      digest: vote.digest, messageKind: vote.kind)
  }

  private mutating func isNew(_ event: RoundEvent) -> Bool {
    seen.insert(
      Key(
        kind: event.kind, node: event.node, view: event.view, sequence: event.sequence,
        digest: event.digest, request: event.request, messageKind: event.message?.kind,
        recipient: event.kind == .unusualMessage || event.kind == .fetch
          ? event.source.kind.recipient : nil)
    ).inserted
  }

  /// Returns an event for the timer or message that caused a step, if that is worth a mention.
  private mutating func triggerEvent(in trace: [TraceEvent], before events: [RoundEvent])
    -> RoundEvent?
  {
    for source in trace.prefix(2) {
      switch source.kind {
      case .timerFired(let client, .retry):
        resendCounts[client, default: 0] += 1
        let isFirst: Bool = resendCounts[client] == 1
        return RoundEvent(isFirst ? .resend : .repeatedResend, at: client, source, in: trace)
      case .receive(let id, let message, let from, _, _) where resentMessageIDs.contains(id):
        resentMessageIDs.remove(id)
        if case .request(let request) = message { newRequests.remove(RequestName(request)) }
        return events.isEmpty ? nil : RoundEvent(.retransmission, at: from, source, in: trace)
      case .receive(_, .request(let request), let from, _, _),
        .drop(_, .request(let request), let from, _, .crashed):
        guard newRequests.remove(RequestName(request)) != nil, events.isEmpty,
          resendCounts[from] == nil
        else { return nil }
        return RoundEvent(.requestArrival, at: from, source, in: trace)
      default: continue
      }
    }
    return nil
  }

  /// Returns an event if a correct node is sent a false message, or a vote that no phase accounts for.
  ///
  /// A false proposal is an event anyway.
  private func unusualMessage(_ source: TraceEvent, _ trace: [TraceEvent], _ world: World)
    -> RoundEvent?
  {
    guard case .send(let id, let message, .replica(let sender), let to, _) = source.kind,
      message.kind != .status, message.kind != world.settings.protocol.proposalKind
    else { return nil }
    let isFalse: Bool = (world.deviations ?? []).contains {
      [.altered, .added].contains($0.kind) && $0.messageIDs.contains(id)
    }
    let isOwnVote: Bool = message.phaseOfVoter != nil && message.author == .replica(sender)
    // A command describes its own messages.
    let isCommanded: Bool = if case .command(.forge) = trace[0].kind { true } else { false }
    guard isFalse || isOwnVote && !isCommanded && !seen.contains(key(of: message)) else {
      return nil
    }
    if case .replica(let recipient) = to, world.isFaulty(recipient) { return nil }
    var event: RoundEvent = RoundEvent(.unusualMessage, at: .replica(sender), source, in: trace)
    event.view = message.view
    event.sequence = message.sequence
    event.digest = message.digest
    if case .reply(let reply) = message {
      event.request = RequestName(reply.client, reply.timestamp)
    }
    return event
  }

  private mutating func messageEvent(_ action: NodeAction, _ trace: [TraceEvent], _ world: World)
    -> RoundEvent?
  {
    func make(_ kind: RoundEvent.Kind) -> RoundEvent {
      RoundEvent(kind, at: action.node, action.source, in: trace)
    }
    var event: RoundEvent
    switch action.kind {
    case .send(_, isResend: true):
      if let id = action.source.kind.messageWithID?.id { resentMessageIDs.insert(id) }
      return nil
    case .send(.fetch(let fetch), _):
      guard case .state(let n, _) = fetch.item else { return nil }
      event = make(.fetch)
      event.sequence = n
    case .send(let message, _):
      if message.kind.role(in: world.settings.protocol) == .propose {
        event = make(.proposal)
        (event.sequence, event.digest) = (message.sequence, message.digest)
      } else if [.doViewChange, .promise, .viewChangeAck].contains(message.kind) {
        event = make(.viewChangeVote)
      } else if case .receive(_, .request(let request), .client, _, _) = trace[0].kind,
        message.kind == .reply
          || message.kind == .request && resendCounts[.client(request.client)] ?? 0 < 2
      {
        event = make(message.kind == .reply ? .repeatedReply : .relay)
        event.request = RequestName(request)
        return event
      } else {
        return nil
      }
    case .withhold(let message):
      let role: Message.Kind.Role = message.kind.role(in: world.settings.protocol)
      guard role != .move, role != .ask else { return nil }
      event = make(.withholding)
      if role == .propose { event.roundKind = .proposal }
      if message.kind == .newView || message.kind == .startView { event.roundKind = .newView }
    case .decline(.refused):
      // The second copy of a replica is Byzantine, so its checks protect nobody.
      guard case .receive(_, let message, let from, _, let result) = action.source.kind else {
        return nil
      }
      // A correct sender's message is usually rejected only for being late, which matters for a NEW-VIEW.
      let isFaulty: Bool =
        switch from {
        case .replica(let id): world.isFaulty(id)
        case .client(let id): world.isFaulty(id)
        }
      guard isFaulty || result.rule == .authentic || message.kind == .newView else { return nil }
      event = make(.rejection)
    default: return nil
    }
    event.view = event.message?.view
    return event
  }

  private mutating func event(_ action: NodeAction, _ trace: [TraceEvent], _ world: World)
    -> RoundEvent?
  {
    func make(
      _ kind: RoundEvent.Kind, _ n: SequenceNumber? = nil, _ digest: Digest? = nil,
      view: View? = nil, request: RequestName? = nil
    ) -> RoundEvent {
      var event: RoundEvent = RoundEvent(kind, at: action.node, action.source, in: trace)
      (event.view, event.sequence, event.digest, event.request) = (view, n, digest, request)
      return event
    }
    func leads(_ view: View) -> Bool {
      action.replica == world.settings(of: view).primary(of: view)
    }
    switch action.kind {
    case .reach(let phase, let view, let n, let digest):
      if phase == .prepared { return make(.prepared, n, digest, view: view) }
      if phase == .committed || phase == .chosen { return make(.committed, n, digest, view: view) }
      return leads(view) ? nil : make(.acceptance, n, digest, view: view)
    case .executeBatch(let n, let digest, let isRepeat):
      return make(isRepeat ? .skipped : .executed, n, digest)
    case .executeTentatively(let n, let digest): return make(.tentativeExecution, n, digest)
    case .rollBack(let n, let digest): return make(.rollback, n, digest)
    case .answerRead(let name): return make(.read, request: name)
    case .stabilise(let n): return make(.checkpoint, n)
    case .installState(let n): return make(.transfer, n)
    case .enterView(let view):
      // In Multi-Paxos, a follower adopts a ballot with its promise, before the ballot has a leader.
      if !leads(view), trace.contains(where: { $0.kind.messageWithID?.message.kind == .promise }) {
        return nil
      }
      return make(leads(view) ? .newView : .viewEntry, view: view)
    case .askForView(let view, .timeout): return make(.timeout, view: view)
    case .askForView(let view, .regularChange): return make(.regularViewChange, view: view)
    case .askForView(let view, .joinedOtherReplicas): return make(.join, view: view)
    case .askForView(let view, .rejection): return make(.moveOn, view: view)
    case .enterEpoch(let epoch):
      return action.replica == nil ? nil : make(.epoch, view: View(0, in: epoch))
    case .acceptResult(let name, _): return make(.result, request: name)
    case .sendRequest(let name):
      resendCounts[action.node] = nil
      newRequests.insert(name)
      return make(.request, request: name)
    case .resendRequests, .send, .withhold, .decline, .execute, .skipRepeat, .forget: return nil
    }
  }
}
