internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// Checks, while a lesson plays, that its statements agree with the state of the simulation.
extension ScenarioPlayer {
  /// Checks the lesson statement at `index` against the simulation.
  ///
  /// For example, the answer to a question must agree with the simulation's state, and a task must
  /// be solvable.
  mutating func checkLessonLine(_ index: Int) {
    guard case .lesson(let lessonStatement) = scenario.lines[index].statement else { return }
    switch lessonStatement {
    // A highlighted item need not exist until the lesson next waits for the user, so defer the
    // check until then.
    case .highlight(_?), .show(.message(_?)): uncheckedHighlightLines.append(index)
    case .screen(let screen) where screen.message != nil: uncheckedHighlightLines.append(index)
    case .highlight(nil): uncheckedHighlightLines = []
    case .reveal:
      // Skip a `reveal` line that has no question, because `lessonErrors` reports that mistake.
      guard let question = scenario.question(revealedAt: index) else { return }
      do throws(CommandError) {
        questionSolutions[index] = try question.solution(in: history.world)
        recordOutcome(index, nil)
      } catch { recordOutcome(index, error.description) }
    case .freePlay, .task: checkSolution(index)
    default: break
    }
  }

  /// Runs to the outcome that the line at `index` asks for.
  mutating func playAnswer(at index: Int, _ onEvents: (Scenario.Line, [TraceEvent]) -> Void)
    throws(LanguageError)
  {
    let line: Scenario.Line = scenario.lines[index]
    let previousStepCount: Int = history.stepCount
    let question: AskedQuestion = questionTracker.question(in: history.world)
    do throws(CommandError) {
      let outcome: Outcome = try history.runToOutcome(of: question)
      reachedOutcomes[index] = ReachedOutcome(outcome: outcome, history: history)
    } catch { try handleRejection(error, line) }
    questionTracker = QuestionTracker(after: history.step)
    history.visitSteps(addedSince: previousStepCount) { onEvents(line, $0) }
  }

  /// Checks that the newly highlighted items exist; called when the lesson waits for the user.
  mutating func checkHighlights() {
    for index in uncheckedHighlightLines {
      switch scenario.lines[index].statement {
      case .lesson(.highlight(let target?)) where target.canBeMissing:
        recordOutcome(index, target.whyMissing(in: history.world))
      case .lesson(.show(.message(let message?))):
        recordOutcome(index, HighlightTarget.message(message).whyMissing(in: history.world))
      case .lesson(.screen(let screen)):
        recordOutcome(index, screen.message.flatMap(whyMissingFromScreen))
      default: break
      }
    }
    uncheckedHighlightLines = []
  }

  /// A number may also name a message that has already arrived.
  private func whyMissingFromScreen(_ message: MessageReference) -> String? {
    if case .number(let id) = message, id <= history.world.copiesSent { return nil }
    return HighlightTarget.message(message).whyMissing(in: history.world)
  }

  private mutating func recordOutcome(
    _ index: Int, _ failure: String?, because reasons: [String] = []
  ) {
    let line = scenario.lines[index]
    outcomes.append(
      LineResult(
        line: line.number, text: line.statement.text, failure: failure, because: reasons))
  }

  /// Checks that the model solution in the scenario file meets the assignment's goals.
  ///
  /// The solution runs on a copy of the history, so the lesson is unaffected.
  private mutating func checkSolution(_ index: Int) {
    guard let assignment = scenario.assignment(at: index) else { return }
    if let problem = assignment.impossibleConditionReason(in: history.world) {
      return recordOutcome(index, problem)
    }
    guard !assignment.goals.isEmpty else { return }
    var historyCopy = history
    var attempt = Attempt(assignment, from: historyCopy)
    if let metGoalIndex = assignment.goals.indices.first(where: {
      !assignment.goals[$0].mustHoldThroughout && attempt.goalOutcomeSteps[$0] != nil
    }) {
      let goalText = assignment.goals[metGoalIndex].condition.text
      return recordOutcome(index, "`\(goalText)` is already true at the start")
    }
    guard !assignment.omitsSolution else { return recordOutcome(index, nil) }
    for command in assignment.solution {
      do throws(CommandError) {
        try historyCopy.perform(command)
      } catch {
        return recordOutcome(index, "the solution fails at `\(command.text)`: \(error.description)")
      }
    }
    attempt.updateProgress(from: historyCopy)
    attempt.conclude(in: &historyCopy)
    if let brokenTaskRule = attempt.restrictionViolation {
      return recordOutcome(
        index, "the solution breaks the rules of the task: \(brokenTaskRule.text)")
    }
    guard
      let missedGoalIndex = assignment.goals.indices.first(where: { !attempt.isGoalMet(at: $0) })
    else {
      return recordOutcome(index, nil)
    }
    let condition = assignment.goals[missedGoalIndex].condition
    let failure =
      assignment.solution.isEmpty
      ? "waiting does not make `\(condition.text)` true; add `solution` lines with commands that do"
      : "the solution does not make `\(condition.text)` true"
    recordOutcome(
      index, failure,
      because: historyCopy.world.formatter.whyNot(condition, in: historyCopy.world))
  }
}
