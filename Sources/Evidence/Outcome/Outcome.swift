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
    /// No waiting request has advanced for this long, and the look-ahead has reached its limit.
    case undecided(after: Duration)
  }

  package let ending: Ending
  /// The simulation at the end.
  @CopyOnWrite package private(set) var world: World
  package let report: RunReport
  /// The request that the words and the picture are about; nil if there is none.
  @CopyOnWrite package private(set) var subject: RequestCourse?
  let votes: VoteLog
  /// The step from which the run was left to itself.
  let questionEnd: Int
  let question: AskedQuestion?
  /// No fault comes before this step, so replays can start from it.
  let firstReplayedStep: Int
  /// Nil unless the run settles under load.
  let laterTraffic: LaterTraffic?
  /// The first few waits that remain.
  package internal(set) var waits: [Wait] = []
  package internal(set) var remedy: Remedy?
  package internal(set) var wayOut: WayOut?
  /// The same commands under default settings, if the question is about a setting.
  @CopyOnWrite package internal(set) var comparison: SettingComparison?

  package var progress: RunProgress { report.progress }

  /// A violation from before the question, which the run has gone on from.
  package var earlierViolation: Violation? {
    if case .violated = ending { nil } else { progress.violation }
  }

  /// The running, correct replicas that lack a request which another has executed.
  package var laggingReplicas: [ReplicaID] { world.replicas(behind: progress.lastSequence) }

  /// The time from the last event of a run without progress to the end of the stated period.
  package var remainingTime: Duration? {
    switch ending {
    case .stalled(let duration?), .undecided(let duration):
      let end: Instant = progress.lastAdvance.time + duration
      return end > world.now
        ? Duration(microseconds: end.microseconds - world.now.microseconds) : nil
    default: return nil
    }
  }

  /// The results that the first few clients lack, or else what a lagging replica lacks.
  var openGoals: [WaitGoal] {
    let waiting: [RequestName] = progress.requests.waiting
    let subjectFirst: [RequestName] = (waiting.filter { $0 == subject?.name } + waiting).uniqued()
    let results: [WaitGoal] = subjectFirst.prefix(3).map(WaitGoal.result)
    guard results.isEmpty else { return results }
    return laggingReplicas.prefix(1).map {
      .phase(.executed, world.lastExecuted(of: $0).next, at: $0)
    }
  }
}
