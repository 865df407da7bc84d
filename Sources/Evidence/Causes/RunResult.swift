package import PBFT
package import Simulation

/// What a run and its replays are compared by.
package struct RunResult: Sendable {
  package enum Ending: Hashable, Sendable {
    case settled, stalled, undecided
    case violated(Invariant)
  }

  package let ending: Ending
  /// Whether a new view started after a failure; for a violation, before it.
  package let hasViewChanged: Bool
  /// Regular view changes do not count.
  package let viewChangeCount: Int
  package let waitingClients: [ClientID]
  package let laggingReplicas: [ReplicaID]
  package let slowest: RequestTimes.Cost?
  package let resultCount: Int
  /// In microseconds.
  private let meanLatency: Int
  /// The range of one message's latency, in microseconds.
  private let latencySpread: Int
  let obstacle: Obstacle?
  /// The view in which the question begins.
  let firstView: View
  /// Empty under load, where a request's name does not identify it in another run.
  private let costs: [RequestName: RequestTimes.Cost]
  private let slowestName: RequestName?
  private let violation: Violation?
  private let firstViewStart: Instant?

  init(_ ending: Ending, _ progress: RunProgress, in world: World) {
    let lastStep: Int = if case .violated = ending { progress.violationStep } else { .max }
    let answers: [RequestTimes.Answer] = progress.requests.answered
    self.ending = ending
    violation = progress.violation
    let viewStarts: [(view: View, event: TraceEvent)] = progress.viewStartsAfterFailure
    firstViewStart = viewStarts.first?.event.time
    firstView = progress.firstView
    slowestName = progress.requests.slowest?.name
    costs = Dictionary(world.loadInterval == nil ? answers.map { ($0.name, $0.cost) } : []) {
      first, _ in first
    }
    hasViewChanged = viewStarts.contains { $0.event.step <= lastStep }
    let allChangesCount: Int = world.viewChangeCount(from: progress.firstView, to: progress.view)
    viewChangeCount = max(allChangesCount - progress.regularViews.count, viewStarts.count)
    waitingClients = progress.requests.waiting.map(\.client).uniqued()
    laggingReplicas = world.replicas(behind: progress.lastSequence)
    slowest = progress.requests.slowest?.cost
    resultCount = answers.count
    meanLatency = answers.reduce(0) { $0 + $1.cost.latency.microseconds } / max(answers.count, 1)
    latencySpread =
      world.configuration.mostLatency.microseconds - world.configuration.leastLatency.microseconds
    obstacle =
      ending == .stalled || ending == .undecided ? Obstacle(atEndOf: progress, in: world) : nil
  }

  init(_ outcome: Outcome) {
    let ending: Ending =
      switch outcome.ending {
      case .settled: .settled
      case .stalled: .stalled
      case .undecided: .undecided
      case .violated(let violation): .violated(violation.invariant)
      }
    self.init(ending, outcome.progress, in: outcome.world)
  }

  func isSameKind(as other: RunResult) -> Bool {
    ending == other.ending && hasViewChanged == other.hasViewChanged
  }

  /// Returns whether the other run also shows the same wrong result, or changes its view at about the same time.
  func resembles(_ other: RunResult) -> Bool {
    guard ending == other.ending else { return false }
    if case .violated = ending {
      return violation?.acceptedResult == other.violation?.acceptedResult
    }
    guard ending == .settled, let own = firstViewStart?.microseconds,
      let others = other.firstViewStart?.microseconds
    else { return isSameKind(as: other) }
    return abs(own - others) <= 2 * tolerance(for: slowest?.latency.microseconds ?? 0)
  }

  /// Returns by how many microseconds two waits of about this length may differ by chance.
  ///
  /// That is twice the range of one message's latency, plus 4% of the wait for timer jitter.
  private func tolerance(for microseconds: Int) -> Int { 2 * latencySpread + microseconds / 25 }

  /// Returns what a request costs in this run; under load, what the slowest does.
  package func cost(of name: RequestName?) -> RequestTimes.Cost? {
    name.flatMap { costs[$0] } ?? slowest
  }

  /// Returns whether a request of another run has waited longer than latencies and timer jitter explain.
  func isFaster(than answer: RequestTimes.Answer) -> Bool {
    guard let own = cost(of: answer.name)?.latency.microseconds else { return false }
    return answer.cost.latency.microseconds - own > tolerance(for: own)
  }

  /// Returns whether the requests wait longer than other latencies and timer jitter would explain.
  package func isSlower(than other: RunResult) -> Bool {
    guard let own = slowest?.latency.microseconds,
      let others = other.cost(of: slowestName)?.latency.microseconds
    else { return false }
    let tolerance: Int = tolerance(for: min(own, others))
    if abs(own - others) > tolerance { return own > others }
    return meanLatency - other.meanLatency > tolerance
  }

  /// Returns the main difference between this result and that of the run without a fault.
  ///
  /// The values that clients receive, and the memory that replicas use, are not compared.
  func effect(comparedWith other: RunResult) -> FaultEffect {
    if violation != nil, other.violation == nil, ending == .settled || ending == .stalled {
      return .earlierViolation
    }
    guard isSameKind(as: other) else { return .other }
    if case .violated = ending { return .nothing }
    let lagging: [ReplicaID] = laggingReplicas.filter { !other.laggingReplicas.contains($0) }
    guard ending == .settled else {
      let blocked: [ClientID] = waitingClients.filter { !other.waitingClients.contains($0) }
      guard blocked.isEmpty, resultCount == other.resultCount else {
        return blocked.isEmpty ? .other : .blocks(blocked)
      }
      if isSlower(than: other) { return .delay }
      return lagging.isEmpty ? .nothing : .leavesBehind(lagging)
    }
    if isSlower(than: other) {
      return viewChangeCount > other.viewChangeCount ? .furtherViewChange : .delay
    }
    if other.isSlower(than: self) { return .speedUp }
    if !lagging.isEmpty { return .leavesBehind(lagging) }
    if viewChangeCount == other.viewChangeCount { return .nothing }
    return viewChangeCount > other.viewChangeCount ? .furtherViewChange : .other
  }
}

/// What a fault changes that is not needed for the kind of result.
package enum FaultEffect: Hashable, Sendable {
  case nothing, delay, speedUp, furtherViewChange
  case blocks([ClientID])
  case leavesBehind([ReplicaID])
  /// A violation from before the question needs it.
  case earlierViolation
  case other
  /// The run differs without the fault, but other random numbers alone can make it differ so.
  case unclear
}
