internal import Explanations
internal import Language
internal import PBFT
internal import Scenarios
internal import Simulation

/// Turns a score into a grade, with the reasons for each missed goal.
extension Grade {
  init(_ score: Score, named name: String) {
    let attempt: Attempt = score.attempt
    // The author's remark says why the attempt failed, so it goes with the first missed goal.
    let firstMissedIndex: Int? = attempt.assignment.goals.indices.first {
      !attempt.isGoalMet(at: $0)
    }
    let goals: [Goal] = attempt.assignment.goals.enumerated().map { index, goal in
      let isReached: Bool = attempt.isGoalMet(at: index)
      return Goal(
        text: goal.text ?? goal.condition.text, points: goal.points, isReached: isReached,
        reachedOrViolatedStep: attempt.goalOutcomeSteps[index],
        reasons: isReached
          ? []
          : score.failureReasons(for: goal, at: index)
            + [index == firstMissedIndex ? attempt.latestRemark : nil].compactMap(\.self))
    }
    self.init(submissionName: name, goals: goals, commandCount: attempt.commands.count)
  }
}

extension Score {
  fileprivate func failureReasons(for goal: LessonLine.Goal, at index: Int) -> [String] {
    guard goal.mustHoldThroughout else {
      let reasons: [String] = history.world.formatter.whatHappened(
        insteadOf: goal.condition, in: history.world)
      return reasons.isEmpty
        ? ["this happened more than \(attempt.assignment.timeLimit.text) after the last command"]
        : reasons
    }
    guard let step = attempt.goalOutcomeSteps[index] else {
      return ["this goal counts only if another goal is reached"]
    }
    let world: World = history.world(at: Moment(branch: history.branch, step: step))
    return world.formatter.whatHappened(insteadOf: goal.condition, in: world) + [
      "the condition stopped holding at step \(step)"
    ]
  }
}
