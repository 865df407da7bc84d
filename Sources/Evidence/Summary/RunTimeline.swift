internal import PBFT
internal import Simulation

/// One run of a correct replica's view-change timer, up to its expiry.
struct TimerRun: Sendable {
  let replica: ReplicaID
  let start: Instant
  /// The timeout with which it was started, without jitter.
  let timeout: Duration
  /// The view that the replica is in, or is changing to.
  let view: View
  /// The client whose own copy of a request has started it.
  let client: ClientID?
  fileprivate(set) var end: TraceEvent
}

/// The timeouts, late arrivals and last messages before a crash, in the part of a run that an outcome covers.
struct RunTimeline: Sendable {
  /// The timers that have expired by themselves.
  private(set) var timeouts: [TimerRun] = []
  /// The replicas that have asked for a view only because others had.
  private(set) var joins: [(replica: ReplicaID, view: View)] = []
  private(set) var lateArrivals: [TracedMessage] = []
  private(set) var clientResends: [TraceEvent] = []
  private let subject: RequestCourse?
  /// The first proposal of the subject.
  private var proposal: (step: Int, sequence: SequenceNumber, digest: Digest)?
  /// What each replica has last sent for the subject, or for a view change.
  private var lastSendings: [ReplicaID: (step: Int, sending: RunFault.Sending)] = [:]
  /// The same for the replica that crashes in each step.
  private var sendingsBeforeCrash: [Int: RunFault.Sending] = [:]
  private var runningTimers: [ReplicaID: TimerRun] = [:]

  init(about subject: RequestCourse?) { self.subject = subject }

  /// Adds the step that led to `world`.
  mutating func add(_ events: [TraceEvent], in world: World, delayedMessageIDs: Set<Int>) {
    for event in events {
      switch event.kind {
      case .receive(let id, _, _, _, _) where delayedMessageIDs.contains(id):
        if let copy = TracedMessage(event) { lateArrivals.append(copy) }
      case .timerSet(.replica(let id), .viewChange, _) where !world.isFaulty(id):
        let client: ClientID? =
          if case .receive(_, .request, .client(let id), _, _) = events[0].kind { id } else { nil }
        runningTimers[id] = TimerRun(
          replica: id, start: event.time, timeout: world.currentTimeout(of: id),
          view: world.viewStatus(of: id)?.view ?? View(0), client: client, end: event)
      case .crash(let id):
        runningTimers[id] = nil
        sendingsBeforeCrash[event.step] = lastSendings[id]?.sending
      default:
        guard let action = NodeAction(event, in: events), !action.isOfTwin else { break }
        add(action, under: world.settings.protocol)
      }
    }
  }

  private mutating func add(_ action: NodeAction, under name: ReplicationProtocol) {
    if case .resendRequests = action.kind { clientResends.append(action.source) }
    guard let id = action.replica else { return }
    switch action.kind {
    case .send(let message, _): add(message, from: id, at: action.step, under: name)
    case .askForView(let view, .joinedOtherReplicas): joins.append((id, view))
    case .askForView(_, .timeout):
      guard var timer = runningTimers.removeValue(forKey: id), !action.isByHand else { break }
      timer.end = action.source
      timeouts.append(timer)
    default: break
    }
  }

  private mutating func add(
    _ message: Message, from id: ReplicaID, at step: Int, under name: ReplicationProtocol
  ) {
    if proposal == nil, let batch = message.proposedBatch, let n = message.sequence,
      batch.requests.contains(where: { RequestName($0) == subject?.name })
    {
      proposal = (step, n, batch.digest)
    }
    let isForView: Bool = name.viewChangeKinds.contains(message.kind)
    guard isForView || isForSubject(message, under: name) else { return }
    let isFurtherCopy: Bool =
      lastSendings[id]?.step == step && lastSendings[id]?.sending.kind == message.kind
    let sending: RunFault.Sending = RunFault.Sending(
      kind: message.kind, digest: isForView ? nil : proposal?.digest, isMulticast: isFurtherCopy)
    lastSendings[id] = (step, sending)
  }

  private func isForSubject(_ message: Message, under name: ReplicationProtocol) -> Bool {
    if case .reply(let reply) = message {
      return RequestName(reply.client, reply.timestamp) == subject?.name
    }
    guard let proposal, message.sequence == proposal.sequence else { return false }
    return name.normalCaseKinds.contains(message.kind)
      && message.digest ?? proposal.digest == proposal.digest
  }

  /// Returns how far a crashed replica had got with the subject; nil if that says nothing.
  func crashPoint(of fault: RunFault) -> RunFault.CrashPoint? {
    guard fault.isCrash, let crash = fault.commandEvents.first, let subject,
      subject.sendTime <= crash.time, fault.isAtPrimary || !fault.isAtNextPrimary
    else { return nil }
    if let sending = sendingsBeforeCrash[crash.step] { return .afterSending(sending) }
    let isUnproposed: Bool = proposal?.step ?? .max > crash.step
    return fault.isAtPrimary && isUnproposed ? .beforeProposing(subject.digest) : nil
  }
}
