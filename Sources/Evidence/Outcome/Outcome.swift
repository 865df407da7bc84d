package import PBFT
package import Simulation

/// How a run ends if the user gives no further command, and what happens on the way.
package struct Outcome: Sendable {
  package enum Ending: Hashable, Sendable {
    /// The requests have their results, and the replicas have caught up or stopped catching up.
    case settled
    case violated(Violation)
    /// No waiting request has advanced for this long; nil if no event is left.
    case stalled(for: Duration?)
  }

  package let ending: Ending
  /// The simulation at the end.
  package let world: World
  package let report: RunReport
  /// What is still awaited, with any remedy.
  package let diagnosis: Diagnosis?
  /// The slowest request in the same run without faults; nil if there is nothing to compare.
  package internal(set) var withoutFaults: RequestTimes.Cost?
  /// The same commands under default settings, if the question is about a setting.
  package internal(set) var comparison: SettingComparison?
  package let overlap: QuorumOverlap?

  /// A violation from before the question, which the run has gone on from.
  package var earlierViolation: Violation? {
    if case .violated = ending { nil } else { world.gravestViolation }
  }

  /// The running, correct replicas that lack a request which another has executed.
  package var laggingReplicas: [ReplicaID] {
    world.correctReplicas.filter { world.lastExecuted(of: $0) < report.lastSequence }
  }

  /// The time from the last event of a stalled run to the end of the stated period.
  package var remainingTime: Duration? {
    guard case .stalled(let duration?) = ending, case let end = report.lastAdvance.time + duration,
      end > world.now
    else { return nil }
    return Duration(microseconds: end.microseconds - world.now.microseconds)
  }

  package var remedy: [Command] { diagnosis?.waits.first?.remedy ?? [] }

  /// The high watermark, if a quorum has executed up to it and so can accept nothing more (§4.3).
  package var reachedHighWatermark: SequenceNumber? {
    let full: [ReplicaSummary] = world.correctReplicas.map(world.summary).filter {
      $0.lastExecuted == $0.watermarks?.upperBound
    }
    return full.count >= world.cluster.quorum ? full.map(\.lastExecuted).max() : nil
  }
}
