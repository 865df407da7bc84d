package import PBFT
package import Simulation

/// Collects what the protocol did in the part of a run that an outcome covers.
package struct RunReport: Sendable {
  /// The report covers the steps after this one.
  package let startStep: Int
  package let startTime: Instant
  package private(set) var progress: RunProgress
  private(set) var requestLog: RequestLog = RequestLog()
  /// The findings in the order of their first occurrence.
  package private(set) var findings: [RunFinding] = []
  /// The view-change timeouts with which correct replicas have started their timers.
  package private(set) var timeoutsInForce: ClosedRange<Duration>?
  /// The steps in which PBFT primaries have started their views.
  private(set) var newViewSteps: [Int] = []
  /// The kinds of message that faults have stopped, or that a faulty sender has had rejected.
  private var stoppedKinds: Set<Message.Kind> = []
  private var findingIndices: [RunFinding.Kind: Int] = [:]

  init(from world: World, following followed: Set<RequestName>?) {
    startStep = world.step
    startTime = world.now
    progress = RunProgress(of: world, from: world.now)
    progress.requests.followed = followed
  }

  /// Starts the report afresh, later in the same run.
  mutating func restart(from world: World, following followed: Set<RequestName>?) {
    let regularChanges: RegularViewChanges = progress.regularChanges
    self = RunReport(from: world, following: followed)
    progress.regularChanges = regularChanges
  }

  package var requests: RequestTimes { progress.requests }

  /// The number of findings, started views and stopped kinds of message; it grows with anything new.
  var findingCount: Int { findings.count + progress.viewStarts.count + stoppedKinds.count }

  package subscript(kind: RunFinding.Kind) -> RunFinding? {
    findingIndices[kind].map { findings[$0] }
  }

  mutating func follow(_ name: RequestName) { progress.requests.followed?.insert(name) }

  /// Adds the events of the step that led to `world`.
  mutating func add(_ events: [TraceEvent], in world: World) {
    progress.add(events, in: world)
    requestLog.add(events, progress.requests)
    for event in events {
      if event.ownViewEntry != nil { newViewSteps.append(event.step) }
      switch event.kind {
      case .violation(let violation): note(.violated(violation.invariant), event)
      case .hold(_, let message, _, _): stoppedKinds.insert(message.kind)
      case .drop(_, let message, _, _, let loss) where loss != .crashed:
        stoppedKinds.insert(message.kind)
      case .receive(_, let message, .replica(let id), _, let result)
      where result.verdict == .refused && world.isFaulty(id):
        stoppedKinds.insert(message.kind)
      case .timerSet(.replica(let id), .viewChange, _) where !world.isFaulty(id):
        let timeout: Duration = world.currentTimeout(of: id)
        timeoutsInForce =
          min(
            timeoutsInForce?.lowerBound ?? timeout, timeout)...max(
            timeoutsInForce?.upperBound ?? timeout, timeout)
      default:
        guard let action = NodeAction(event, in: events), !action.isOfTwin else { break }
        if let kind = finding(in: action, among: events, in: world) { note(kind, event) }
      }
    }
  }

  private func finding(in action: NodeAction, among events: [TraceEvent], in world: World)
    -> RunFinding.Kind?
  {
    switch action.kind {
    case .send, .withhold, .decline, .reach: return nil
    case .resendRequests: return .requestResent
    case .askForView(let view, .timeout):
      // No other replica learns of a timeout whose messages a Byzantine replica withholds.
      let isHeard: Bool = events.contains { if case .send = $0.kind { true } else { false } }
      return isHeard ? .timeout(view, isForced: action.isByHand) : nil
    case .askForView(let view, .regularChange): return .regularViewChange(view)
    // A replica with a corrupted state counts as faulty, but repairs itself in this way.
    case .installState:
      return action.replica.flatMap(world.firstActiveFault) == nil ? .stateFetched : nil
    case _ where action.replica.map(world.isFaulty) ?? true: return nil
    case .skipRepeat: return .repeatSkipped
    case .execute(let name, _, _) where requests.follows(name): return .executed
    case .executeBatch(_, Batch.null.digest, _): return .nullExecuted
    case .answerRead: return .readAnswered
    case .executeTentatively: return .executedTentatively
    case .rollBack: return .rolledBack
    case .stabilise: return .checkpointStable
    case .enterEpoch: return .membersChanged
    default: return nil
    }
  }

  private mutating func note(_ kind: RunFinding.Kind, _ event: TraceEvent) {
    let index: Int = findingIndices[kind] ?? findings.count
    if index == findings.count {
      findingIndices[kind] = index
      findings.append(RunFinding(kind: kind, first: event))
    }
    if let node = event.kind.participant, !findings[index].nodes.contains(node) {
      findings[index].nodes.append(node)
    }
  }
}
