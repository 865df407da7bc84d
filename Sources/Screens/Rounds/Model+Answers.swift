internal import Language
internal import PBFT
internal import Scenarios
internal import Search
internal import Simulation

/// Plays the answer to a question with the keys of a lesson.
extension Model {
  /// Whether a lesson has stops left for its keys; a rule's demo that answers a question does not count.
  var lessonKeepsItsKeys: Bool {
    lesson != nil && !isPastLastStop && currentQuestion?.opensSession != true
  }

  /// Whether the key for the next stop starts the open outcome's answer, which a lesson prevents.
  var offersAnswer: Bool {
    window is OutcomeWindow && teachingAids.answer == nil && !lessonKeepsItsKeys
  }

  /// Whether the key for the next (1) or previous (-1) stop moves through an answer.
  ///
  /// After the answer's last stop, a lesson gets that key back.
  func movesThroughAnswer(_ direction: Int) -> Bool {
    guard let answer = teachingAids.answer else { return direction > 0 && offersAnswer }
    return direction < 0 || answer.neighbour(1, of: history.step) != nil || !lessonKeepsItsKeys
  }

  /// Stops playing an answer, and closes its outcome.
  mutating func leaveAnswer() {
    teachingAids.answer = nil
    if window is OutcomeWindow { overlay = nil }
  }

  mutating func moveThroughAnswer(_ direction: Int) {
    guard let answer = teachingAids.answer else { return playShownOutcome() }
    guard let index = answer.neighbour(direction, of: history.step) else {
      if direction < 0, let stop = answer.lessonStop { return goToStop(before: stop) }
      if direction > 0, isAtEndOfLecture { return announceEndOfLecture() }
      return notice = Notice(
        direction > 0 ? "this is the end of the answer; \(hint(.takeBack))" : "this is the question"
      )
    }
    goToStopOfAnswer(index)
  }

  /// Plays the answer to the session's question with this number, from 1, or else to the current one.
  mutating func playAnswer(toQuestion number: Int?) {
    overlay = nil
    guard let number else {
      if teachingAids.answer?.lessonStop != nil { return resumeLessonAnswer(at: 0) }
      return shownOutcome == nil
        ? beginOutcome(to: .playAnswer(continuesList: false)) : playShownOutcome()
    }
    let questions: [RecordedQuestion] = history.recordedQuestions
    guard questions.indices.contains(number - 1) else {
      return showError(
        "there is no question \(number); "
          + (questions.isEmpty ? "none has been asked" : "expected 1 to \(questions.count)"))
    }
    history.go(to: questions[number - 1].branch, step: questions[number - 1].question.end)
    teachingAids.answer = nil
    beginOutcome(to: .playAnswer(continuesList: !display.isPlainMode), ignoresLaterCommands: true)
  }

  mutating func playShownOutcome() {
    guard let shownOutcome else { return }
    let start: Int = startOfAnswer(askedAt: shownOutcome.questionStep)
    play(PlayedAnswer(shownOutcome, from: start, in: self), from: 0)
  }

  mutating func play(_ answer: PlayedAnswer, from index: Int) {
    teachingAids.answer = answer
    stopSearchForCauses()
    cursor.sequence = nil
    if [.timeline, .rules, .start].contains(tab) { cursor.tab = .cluster }
    goToStopOfAnswer(min(index, answer.stops.count - 1))
  }

  mutating func goToStopOfAnswer(_ index: Int) {
    guard let answer = teachingAids.answer else { return }
    let step: Int = history.step
    history.seek(answer.stops[index].step)
    teachingAids.answer?.index = index
    teachingAids.pageOfStop = 0
    if answer.lessonStop != nil { lesson?.answer?.index = index }
    isRunning = false
    if window?.showsCurrentStep != true { overlay = nil }
    show(answer.stops[index], comingFrom: step)
    if index == answer.stops.count - 1 {
      reopen(answer.outcome)
    }
  }

  /// Returns the step at which the question's first commands have been given.
  func startOfAnswer(askedAt step: Int) -> Int {
    if let question = currentQuestion { return min(history.firstPause(in: question), history.step) }
    return max(history.recordedCommands(upTo: step).last?.step ?? 0, min(stepOfLatestStop, step))
  }

  /// Forgets a round or an answer that the user has left.
  mutating func refreshRounds() {
    if shownRound == nil { playback.shownRound = nil }
    if teachingAids.answer?.includesPosition(of: history) == false { teachingAids.answer = nil }
  }
}
