internal import Explanations
internal import Language
internal import Scenarios
internal import Simulation

/// Plays a lesson's `outcome` and `play-answer` lines.
///
/// Such a line is one stop of the lesson, at the step of the question. Its rounds are those of any
/// other answer.
extension Model {
  /// Starts the answer of the stop at the current step; returns false if that stop has none.
  @discardableResult
  mutating func beginLessonAnswer(atStop stop: Int, from round: Int) throws(InputRefusal) -> Bool {
    guard let question = question(ofStop: stop) else { return false }
    do throws(CommandError) {
      workQueue.outcome = try history.outcomeJob(
        answering: question, to: .playLessonAnswer(stop: stop, question, round: round))
    } catch { throw InputRefusal(error) }
    try startJob()
    return true
  }

  /// Goes from the lesson's furthest stop to its outcome, if it has one; the next lines start there.
  mutating func skipLessonAnswer() throws(InputRefusal) {
    guard let stop = lesson?.reachedStops.indices.last, let question = question(ofStop: stop) else {
      return
    }
    do throws(CommandError) {
      try history.runToOutcome(of: question)
    } catch { throw InputRefusal(error) }
  }

  private func question(ofStop stop: Int) -> AskedQuestion? {
    guard let lesson, let line = lesson.answerLineIndex(ofStop: stop) else { return nil }
    // A lesson goes on after a line with an error, so its steps may differ from those of the file.
    let written: AskedQuestion? = try? lesson.scenario.whatIf(answeredAt: line)
    if let written, written.end == history.step { return written }
    return AskedQuestion([], after: history.step, upTo: history.step, at: replica)
  }

  mutating func playLessonAnswer(to question: AskedQuestion, atStop stop: Int, from round: Int) {
    guard let lesson, let shownOutcome, let line = lesson.answerLineIndex(ofStop: stop) else {
      return
    }
    let playsRounds: Bool =
      lesson.scenario.lines[line].statement == .lesson(.outcome(playsRounds: true))
    let previousStep: Int = lesson.reachedStops[..<stop].last?.step ?? 0
    let start: Int =
      playsRounds
      ? min(max(history.firstPause(in: question), previousStep), question.end) : question.end
    var answer: PlayedAnswer = PlayedAnswer(shownOutcome, from: start, in: self)
    answer.lessonStop = stop
    if !playsRounds { answer.stops.removeSubrange(1..<answer.stops.count - 1) }
    var opening: String = lesson.narration(at: stop, on: display)
    if opening.isEmpty, playsRounds {
      opening =
        question.parts.isEmpty
        ? "What happens next?" : history.phrase(for: question).sentenceCased + "."
    }
    answer.stops[0] = ShownRound(
      step: start, sentences: [opening], newView: answer.stops[0].newView, isNarration: true)
    if opening.isEmpty { answer.stops.removeFirst() }
    for remark in lesson.scenario.remarks(onAnswerAt: line) {
      answer.insert(remark.text, when: remark.condition, in: history)
    }
    play(answer, from: round)
  }

  /// Returns to the lesson's answer, at this round or else at its outcome.
  mutating func resumeLessonAnswer(at round: Int) throws(InputRefusal) {
    guard let answer = presentation.lessonAnswer, let stop = answer.lessonStop else { return }
    guard let branch = history.branches.firstIndex(where: { $0.id == answer.branchID }) else {
      return try revisitStop(stop, round: round)
    }
    history.go(to: branch, step: answer.stops[answer.index].step)
    play(answer, from: round)
  }
}

extension PlayedAnswer {
  /// Adds a stop after the first round that meets a condition, and at the latest before the outcome.
  fileprivate mutating func insert(_ text: String, when condition: Condition, in history: History) {
    var step: Int? = stops.first { history.world(at: $0.step).holds(condition) }?.step
    // A note from after the outcome is not lost.
    if step == nil, case .time = condition { step = history.step }
    guard let step else { return }
    let index: Int = stops.firstIndex { $0.step > step } ?? stops.count - 1
    var remark: ShownRound = ShownRound(step: step, sentences: [text], isNarration: true)
    // The remark has the picture of the round that it is about.
    if index > 0, stops[index - 1].step == step {
      remark.sequence = stops[index - 1].sequence
      remark.newView = stops[index - 1].newView
    }
    stops.insert(remark, at: index)
  }
}
