package import PBFT
package import Simulation

/// Collects, from the trace of part of a run, the facts that an outcome states.
package struct RunReport: Sendable {
  /// Identifies a message to one recipient, whoever sends the copy.
  private struct Transmission: Hashable {
    let kind: Message.Kind
    let author, recipient: Principal
    let view: View?
    let sequence: SequenceNumber?

    init(_ message: Message, to recipient: Principal) {
      (kind, author, view, sequence) = (
        message.kind, message.author, message.view, message.sequence
      )
      self.recipient = recipient
    }
  }

  /// The report covers the steps after this one.
  package let startStep: Int
  package private(set) var requests: RequestTimes
  /// The findings in the order of their first occurrence.
  package private(set) var findings: [RunFinding] = []
  /// The highest sequence number at which a correct replica has executed a followed request.
  package private(set) var lastSequence: SequenceNumber
  /// The followed requests that a correct replica has executed, each with its sequence number.
  package private(set) var executed: [RequestName: SequenceNumber] = [:]
  /// The highest view that a correct replica has entered.
  package private(set) var view: View
  /// The latest result that a client has accepted.
  package private(set) var lastResult: RunFinding?
  /// The value of `view` when that result was accepted.
  package private(set) var viewOfLastResult: View
  /// The longest view-change timeout that back-off has produced (§4.5.2).
  package private(set) var longestTimeout: Duration?
  /// The simulation just before the timeouts that led to each of the first few views.
  package private(set) var statesBeforeTimeouts: [View: World] = [:]
  /// The simulation at the step of the gravest violation.
  package private(set) var stateAtViolation: World?
  /// The step of the latest command, result or execution of a followed request.
  package private(set) var lastAdvance: (step: Int, time: Instant)
  private var findingIndices: [RunFinding.Kind: Int] = [:]
  /// The lost messages of which no copy has arrived since, each with the links that lost it.
  private var lost: [Transmission: Set<Link>] = [:]

  init(from world: World, following followed: Set<RequestName>?) {
    (startStep, requests, lastAdvance) = (
      world.step, RequestTimes(following: followed), (world.step, world.now)
    )
    lastSequence = world.correctReplicas.map(world.lastExecuted).max() ?? .zero
    view = world.clusterView.enteredView ?? View(0)
    viewOfLastResult = view
  }

  package subscript(kind: RunFinding.Kind) -> RunFinding? {
    findingIndices[kind].map { findings[$0] }
  }

  /// Returns the links that have lost such a message of which no copy has arrived since.
  package func linksWithUnrepairedLoss(of kind: Message.Kind) -> Set<Link> {
    Set(lost.filter { $0.key.kind == kind }.values.joined())
  }

  mutating func forgetViolation() { stateAtViolation = nil }

  mutating func follow(_ name: RequestName) { requests.followed?.insert(name) }

  /// Adds the events of the step that led to `world`; `before` is needed only for a timeout.
  mutating func add(_ events: [TraceEvent], in world: World, before: World?) {
    for event in events {
      requests.add(event)
      switch event.kind {
      case .command(let command):
        lastAdvance = (event.step, event.time)
        if !command.isWorkload { note(.command(command), event) }
      case .violation(let violation):
        note(.violated(violation.invariant), event)
        if stateAtViolation?.gravestViolation != world.gravestViolation { stateAtViolation = world }
      case .timerFired(let node, .retry): note(.requestResent, event, at: node)
      case .observed(.client(let id), .accepted(let timestamp, _, _))
      where requests.follows(RequestName(id, timestamp)):
        (lastAdvance, viewOfLastResult) = ((event.step, event.time), view)
        note(.answered, event, at: .client(id))
        lastResult = RunFinding(
          kind: .answered, step: event.step, time: event.time, nodes: [.client(id)], count: 1)
      case .observed(.replica(let id), .view(let next, false, _))
      where events.contains { $0.kind == .timerFired(.replica(id), .viewChange) }
        && !world.isFaulty(id):
        let isForced: Bool = if case .command = events[0].kind { true } else { false }
        note(.timeout(next, isForced: isForced), event, at: .replica(id))
        if let before, !isForced { addTimeout(of: id, asking: next, before, world) }
      case .observed(.replica(let id), let observation): add(observation, at: id, event, world)
      default: addTraffic(event, world)
      }
    }
  }

  private mutating func addTimeout(
    of id: ReplicaID, asking next: View, _ before: World, _ after: World
  ) {
    // A replica that timed out alone, and much earlier, did not bring the view change about.
    let isFirst: Bool =
      statesBeforeTimeouts[next].map { $0.now + before.settings.viewChangeTimeout < before.now }
      ?? true
    if isFirst, before.clusterView.view < next, statesBeforeTimeouts.count < 4 {
      statesBeforeTimeouts[next] = before
    }
    let timeout: Duration = after.currentTimeout(of: id)
    if timeout > before.currentTimeout(of: id) {
      longestTimeout = max(longestTimeout ?? timeout, timeout)
    }
  }

  private mutating func add(
    _ observation: Observation, at id: ReplicaID, _ event: TraceEvent, _ world: World
  ) {
    let node: Principal = .replica(id)
    // A Paxos acceptor adopts a ballot before its owner has won the election.
    if case .view(let entered, true, _) = observation, entered > view,
      world.settings.protocol.hasBallots
        ? world.settings.primary(of: entered) == id : !world.isFaulty(id)
    {
      view = entered
      note(.viewStarted(entered), event, at: node)
    }
    guard !world.isFaulty(id) else { return }
    switch observation {
    case .executed(_, _, _, _, skipped: true): note(.repeatSkipped, event, at: node)
    case .executed(let n, _, let request, _, _) where requests.follows(RequestName(request)):
      // A faulty client can have one request executed again and again.
      if executed[RequestName(request)] == nil {
        (executed[RequestName(request)], lastSequence) = (n, max(lastSequence, n))
      }
      note(.executed, event, at: node)
    case .executedBatch(let n, let digest):
      if n <= lastSequence { lastAdvance = (event.step, event.time) }
      if digest == Batch.null.digest { note(.nullExecuted, event, at: node) }
    case .answeredRead: note(.readAnswered, event, at: node)
    case .executedTentatively: note(.executedTentatively, event, at: node)
    case .transferred: note(.stateFetched, event, at: node)
    case .rolledBack: note(.rolledBack, event, at: node)
    case .stable: note(.checkpointStable, event, at: node)
    case .epoch(let members):
      view = max(view, View(0, in: members.epoch))
      note(.membersChanged, event, at: node)
    default: break
    }
  }

  private mutating func addTraffic(_ event: TraceEvent, _ world: World) {
    if case .send(_, .request, .replica(let id), _, _) = event.kind, !world.isFaulty(id) {
      note(.requestRelayed, event, at: .replica(id))
    }
    switch event.kind {
    case .drop(_, let message, let from, let to, let loss)
    where loss == .dropped || loss == .cut || loss == .lossy:
      lost[Transmission(message, to: to), default: []].insert(Link(from, to))
      note(.network(.lost, message.kind), event, at: to, from: from)
    case .hold(_, let message, let from, let to):
      note(.network(.held, message.kind), event, at: to, from: from)
    case .duplicate(_, _, let message, let from, let to, _):
      note(.network(.duplicated, message.kind), event, at: to, from: from)
    case .drop(_, _, let from, let to, .crashed): note(.missedWhileDown, event, at: to, from: from)
    case .send(_, let message, let from, let to, .some):
      let link: LinkState = world.links.faultEffects(for: message, on: Link(from, to))
      if max(link.delay, link.jitter) > .seconds(0) {
        note(.network(.delayed, message.kind), event, at: to, from: from)
      }
    case .receive(_, let message, let from, let to, let result) where !world.isFaulty(node: to):
      let isRejected: Bool = result.verdict == .refused
      let isCounted: Bool = !isRejected && result.verdict != .nothingNew
      if let forger = message.impersonator, isCounted || result.rule == .authentic {
        note(.impersonation(by: forger, isAccepted: isCounted), event, at: to, from: message.author)
      } else if isRejected, !Self.rulesForLateMessages.contains(result.rule),
        result.rule == .authentic || world.isFaulty(node: from)
      {
        note(.rejected(message.kind, result.rule), event, at: to, from: from)
      }
      if result.rule == .voteBeforeProposal, result.verdict == .kept {
        note(.earlyVote, event, at: to, from: from)
      }
      if result.rule == .requestFresh, result.verdict == .accepted, from == message.author {
        note(.replyResent, event, at: to)
      }
      if !isRejected, !lost.isEmpty, lost.removeValue(forKey: Transmission(message, to: to)) != nil,
        isCounted
      {
        note(.lossRepaired(message.kind), event, at: to, from: from)
      }
    default: break
    }
  }

  /// These rules also reject the messages of correct replicas, so they say nothing about a fault.
  private static let rulesForLateMessages: [Rule] = [
    .active, .sameView, .replyCurrent, .viewChangingSilent, .viewChangeCurrent, .newViewCurrent,
    .keyCurrent,
  ]

  private mutating func note(
    _ kind: RunFinding.Kind, _ event: TraceEvent, at node: Principal? = nil,
    from sender: Principal? = nil
  ) {
    let index: Int = findingIndices[kind] ?? findings.count
    if index == findings.count {
      findingIndices[kind] = index
      findings.append(RunFinding(kind: kind, step: event.step, time: event.time))
    }
    findings[index].count += 1
    if let node, let sender, case let link = Link(sender, node) {
      if findings[index].countsByLink[link] == nil { findings[index].links.append(link) }
      findings[index].countsByLink[link, default: 0] += 1
    }
    if let node, !findings[index].nodes.contains(node) { findings[index].nodes.append(node) }
    if let sender, !findings[index].senders.contains(sender) {
      findings[index].senders.append(sender)
    }
  }
}

extension World {
  fileprivate func isFaulty(node: Principal) -> Bool {
    switch node {
    case .replica(let id): isFaulty(id)
    case .client(let id): isFaulty(id)
    }
  }
}
