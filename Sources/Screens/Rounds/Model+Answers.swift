internal import Scenarios
internal import Simulation

/// Plays the answer to a question with the keys of a lesson.
extension Model {
  /// Stops playing an answer, and closes its outcome.
  mutating func leaveAnswer() {
    presentation.returnToRun()
    closeEvidence()
  }

  /// Plays the answer to the session's question with this number, from 1, or else to the current one.
  mutating func playAnswer(toQuestion number: Int?) throws(InputRefusal) {
    returnToTab()
    guard let number else {
      if presentation.isPlayingLessonAnswer { return try resumeLessonAnswer(at: 0) }
      return shownOutcome == nil
        ? try beginOutcome(to: .playAnswer(continuesList: false)) : playShownOutcome()
    }
    let questions: [RecordedQuestion] = history.recordedQuestions
    guard questions.indices.contains(number - 1) else {
      throw InputRefusal(
        "there is no question \(number); "
          + (questions.isEmpty ? "none has been asked" : "expected 1 to \(questions.count)"))
    }
    history.go(to: questions[number - 1].branch, step: questions[number - 1].question.end)
    leaveAnswer()
    try beginOutcome(
      to: .playAnswer(continuesList: !display.isPlainMode), ignoresLaterCommands: true)
  }

  mutating func playShownOutcome(beforePart nextPartID: Int? = nil) {
    guard let shownOutcome else { return }
    let start: Int = startOfAnswer(askedAt: shownOutcome.questionStep)
    var answer = PlayedAnswer(shownOutcome, from: start, in: self)
    answer.nextPartID = nextPartID
    play(answer, from: 0)
  }

  mutating func play(_ answer: PlayedAnswer, from index: Int) {
    stopSearchForCauses()
    cursor.sequence = nil
    if [.timeline, .rules, .start].contains(tab) { cursor.tab = .cluster }
    goToStop(min(index, answer.stops.count - 1), of: answer)
  }

  mutating func goToStop(_ index: Int, of answer: PlayedAnswer) {
    var answer = answer
    answer.index = index
    let earlierStep = history.step
    history.seek(answer.stops[index].step)
    isRunning = false
    let windowFollowsRun = window?.showsCurrentStep ?? false
    if answer.isAtEnd || !windowFollowsRun { returnToTab() }
    presentation.play(answer, in: history)
    animateRound(comingFrom: earlierStep)
    resumeSearchForCauses()
  }

  /// Shows the round that ends at the current step, to which the user has moved from `step`.
  mutating func showCurrentRound(comingFrom step: Int) {
    guard history.step > 0, let round = history.round(after: history.step - 1),
      round.lastStep == history.step
    else { return }
    presentation.show(ShownRound(round, in: history), in: history)
    animateRound(comingFrom: step)
  }

  /// Describes the deliveries that have just been given as one round.
  mutating func showRound(of setUp: LogSetUp) {
    let round = ShownRound(step: history.step, sentences: setUp.sentences, sequence: setUp.sequence)
    presentation.show(round, in: history)
  }

  /// Lets the messages of the shown round travel, after a move forwards.
  private mutating func animateRound(comingFrom step: Int) {
    guard step < history.step, preferences.showsAnimations, let start = shownRound?.start else {
      return
    }
    animate(StepAnimation(overRoundFrom: history.world(at: step), notBefore: start))
  }

  /// Returns the step at which the question's first commands have been given.
  func startOfAnswer(askedAt step: Int) -> Int {
    if let question = currentQuestion { return min(history.firstPause(in: question), history.step) }
    return max(history.recordedCommands(upTo: step).last?.step ?? 0, min(stepOfLatestStop, step))
  }
}
