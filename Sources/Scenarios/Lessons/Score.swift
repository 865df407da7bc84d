internal import Language
internal import PBFT
package import Simulation

/// What an attempt scores if the student gives no further command.
///
/// The screen, `outcome`, the list of solved exercises and `grade` all use it. The commands count up
/// to the first that the task forbids, and the simulation then runs on without any.
package struct Score: Sendable {
  /// The attempt with the final outcomes of its goals.
  package private(set) var attempt: Attempt
  /// The run that was scored, at the step where the score became final.
  package private(set) var history: History

  /// Scores an attempt that has been evaluated up to the history's current step.
  package init(of attempt: Attempt, in history: History) {
    self.attempt = attempt
    self.history = history
    self.attempt.conclude(in: &self.history)
  }

  /// Scores the whole of the history's current branch.
  package init(of attempt: Attempt, onBranchOf history: History) {
    var attempt: Attempt = attempt
    var history: History = history
    history.seek(history.end)
    attempt.updateProgress(from: history)
    self.init(of: attempt, in: history)
  }

  /// States whether the task is solved, which goal is not met in `world`, and the points.
  package func text(in world: World) -> String {
    guard let violation = attempt.restrictionViolation else {
      let result: String = attempt.isSolved ? "Solved" : "Not solved: \(unmetGoals(in: world))"
      return "\(result). \(attempt.pointsText)."
    }
    return attempt.isSolved
      ? "Solved. \(attempt.pointsText); \(violation.text)."
      : "Not solved: \(violation.text). \(attempt.pointsText)."
  }

  private func unmetGoals(in world: World) -> String {
    var missed: [LessonLine.Goal] = []
    var late: [LessonLine.Goal] = []
    var broken: [LessonLine.Goal] = []
    for (goal, step) in zip(attempt.assignment.goals, attempt.goalOutcomeSteps) {
      if goal.mustHoldThroughout {
        if step != nil { broken.append(goal) }
      } else if step == nil {
        let isLate = attempt.isPastTimeLimit(in: world) && world.holds(goal.condition)
        if isLate { late.append(goal) } else { missed.append(goal) }
      }
    }
    let timeLimit: String = attempt.assignment.timeLimit.textInLargestUnit
    let clauses = [
      Self.clause(broken, "did not stay true"),
      Self.clause(missed, missed.count == 1 ? "is not reached" : "are not reached"),
      Self.clause(late, "came too late: the limit is \(timeLimit)"),
    ]
    return clauses.compactMap(\.self).joined(separator: "; ")
  }

  private static func clause(_ goals: [LessonLine.Goal], _ predicate: String) -> String? {
    guard !goals.isEmpty else { return nil }
    return goals.map { "\"\($0.text ?? $0.condition.text)\"" }.joinedAsList() + " " + predicate
  }
}

extension History {
  /// Extends the current branch to the step at which a task is solved, if waiting solves it.
  ///
  /// A task's last goal can come after the cluster has settled or stalled, where an outcome would stop.
  package mutating func runToSolution(of attempt: Attempt) {
    let score: Score = Score(of: attempt, onBranchOf: self)
    let extendsBranch: Bool = score.history.branch == branch && score.history.step > end
    if score.attempt.isSolved, extendsBranch { self = score.history }
  }
}

extension Attempt {
  /// A phrase such as "3 of 5 points for the commands before `crash R0`".
  package var pointsText: String {
    let maxPoints: Int = assignment.goals.reduce(0) { $0 + $1.points }
    var text: String = "\(points) of \(pluralised(maxPoints, "point"))"
    if let command = restrictionViolation?.command {
      text += " for the commands before `\(command.text)`"
    }
    if let lastCountedStep { text += ", without the commands after step \(lastCountedStep)" }
    return text
  }
}
