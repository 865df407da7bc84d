package import PBFT
package import Simulation

/// Collects what the protocol did in the part of a run that an outcome covers.
package struct RunReport: Sendable {
  /// The report covers the steps after this one.
  package let startStep: Int
  package let startTime: Instant
  package private(set) var progress: RunProgress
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
      case .timerFired(_, .retry): note(.requestResent, event)
      case .timerSet(.replica(let id), .viewChange, _) where !world.isFaulty(id):
        let timeout: Duration = world.currentTimeout(of: id)
        timeoutsInForce =
          min(
            timeoutsInForce?.lowerBound ?? timeout, timeout)...max(
            timeoutsInForce?.upperBound ?? timeout, timeout)
      case .observed(.replica(let id), .view(let next, false, _))
      where events.contains { $0.kind == .timerFired(.replica(id), .viewChange) }
        && !Self.withholdsAll(events):
        let isForced: Bool = if case .command = events[0].kind { true } else { false }
        note(.timeout(next, isForced: isForced), event)
      case .observed(.replica(let id), .view(let next, false, _))
      where events.contains { $0.kind == .timerFired(.replica(id), .rotate) }:
        note(.regularViewChange(next), event)
      // A replica with a corrupted state counts as faulty, but repairs itself in this way.
      case .observed(.replica(let id), .transferred) where world.firstActiveFault(of: id) == nil:
        note(.stateFetched, event)
      case .observed(.replica(let id), let observation) where !world.isFaulty(id):
        if let kind = kind(of: observation) { note(kind, event) }
      default: break
      }
    }
  }

  /// Whether a Byzantine replica sends nothing in a step, so that no other learns of it.
  private static func withholdsAll(_ events: [TraceEvent]) -> Bool {
    !events.contains { if case .send = $0.kind { true } else { false } }
  }

  private func kind(of observation: Observation) -> RunFinding.Kind? {
    switch observation {
    case .executed(_, _, _, _, skipped: true): .repeatSkipped
    case .executed(_, _, let request, _, _) where requests.follows(RequestName(request)): .executed
    case .executedBatch(_, Batch.null.digest): .nullExecuted
    case .answeredRead: .readAnswered
    case .executedTentatively: .executedTentatively
    case .rolledBack: .rolledBack
    case .stable: .checkpointStable
    case .epoch: .membersChanged
    default: nil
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
