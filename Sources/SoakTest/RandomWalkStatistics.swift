package import PBFT
internal import Simulation

/// Event counts for one or more randomised runs.
package struct RandomWalkStatistics: Hashable, Sendable {
  package internal(set) var runCount = 0
  /// The number of runs on timely links, which `runCount` does not include.
  package internal(set) var timelyRunCount: Int = 0
  /// The number of crash points tried; see ``CrashPointWalk``.
  package internal(set) var crashPointCount: Int = 0
  package internal(set) var stepCount = 0
  /// The total number of messages delivered.
  package private(set) var deliveryCount = 0
  /// The number of sequence numbers executed, summed over all replicas.
  package private(set) var executionCount = 0
  /// The number of new views entered, summed over all replicas.
  package private(set) var enteredViewCount = 0
  /// The highest view that any replica was active in.
  package private(set) var highestView = View(0)
  package internal(set) var violationCount = 0
  /// The number of runs in which the cluster failed to make progress in time.
  package internal(set) var livenessFailureCount = 0
  /// The number of runs that were stopped before the liveness check reached a verdict.
  package internal(set) var abandonedRunCount = 0
  /// The number of runs in which a dropped message left a correct replica lagging even after the
  /// network had healed.
  package internal(set) var runsWithLagAfterMessageLoss = 0
  /// The number of runs in which a replica fell behind because it started a view change that no
  /// other replica had a reason to join.
  package internal(set) var runsWithUnilateralViewChange = 0
  /// The number of messages that each rule rejected, indexed by the rule's raw value.
  private var rejectionCounts = Array(repeating: 0, count: Rule.allCases.count)

  package init() {}

  /// The number of messages that each rule rejected, in the order of `Rule.allCases`; zero counts
  /// are omitted.
  package var rejections: [(rule: Rule, count: Int)] {
    zip(Rule.allCases, rejectionCounts).compactMap { $1 > 0 ? ($0, $1) : nil }
  }

  mutating func record(_ traceEvent: TraceEvent) {
    switch traceEvent.kind {
    case .receive(_, _, _, _, let result):
      deliveryCount += 1
      if result.verdict == .refused { rejectionCounts[Int(result.rule.rawValue)] += 1 }
    case .observed(_, .judgedLater(_, let result)):
      if result.verdict == .refused { rejectionCounts[Int(result.rule.rawValue)] += 1 }
    case .observed(_, .executedBatch): executionCount += 1
    case .observed(_, .view(let view, active: true, _)):
      enteredViewCount += 1
      highestView = max(highestView, view)
    default: break
    }
  }

  /// Adds the counts of other runs.
  package mutating func add(_ other: RandomWalkStatistics) {
    runCount += other.runCount
    timelyRunCount += other.timelyRunCount
    crashPointCount += other.crashPointCount
    stepCount += other.stepCount
    deliveryCount += other.deliveryCount
    executionCount += other.executionCount
    enteredViewCount += other.enteredViewCount
    highestView = max(highestView, other.highestView)
    violationCount += other.violationCount
    livenessFailureCount += other.livenessFailureCount
    abandonedRunCount += other.abandonedRunCount
    runsWithLagAfterMessageLoss += other.runsWithLagAfterMessageLoss
    runsWithUnilateralViewChange += other.runsWithUnilateralViewChange
    for index in rejectionCounts.indices { rejectionCounts[index] += other.rejectionCounts[index] }
  }
}
