internal import Evidence
internal import Explanations
internal import Scenarios
internal import Simulation

extension Model {
  /// Runs a question of the session, counted from 1, to its outcome and returns the stops.
  package mutating func answerStops(ofQuestion number: Int) -> [AnswerStopSummary] {
    let question: AskedQuestion = history.recordedQuestions[number - 1].question
    do throws(InputRefusal) { try playAnswer(toQuestion: number) } catch { return [] }
    return takeAnswerStops(
      titled: history.typedWords(of: question) ?? "What if \(history.phrase(for: question))?")
  }

  /// Plays the answers that the lesson has reached, and returns their stops.
  package mutating func answerStopsOfLesson() -> [AnswerStopSummary] {
    guard let lesson else { return [] }
    defer { presentation.leaveLessonAnswer() }
    self.lesson?.narrations = lesson.scenario.narrations(for: .webPage)
    var stops: [AnswerStopSummary] = []
    for index in lesson.reachedStops.indices where lesson.answerLineIndex(ofStop: index) != nil {
      // A stop whose branch the user has deleted is left out.
      do throws(InputRefusal) { try revisitStop(index) } catch { continue }
      stops += takeAnswerStops(titled: nil)
    }
    return stops
  }

  private mutating func takeAnswerStops(titled title: String?) -> [AnswerStopSummary] {
    guard let answer = presentation.answer else { return [] }
    leaveAnswer()
    presentation.hideRound()
    notice = nil
    history.seek(answer.stops[answer.stops.count - 1].step)
    let quorums: TabSummary? = answer.outcome.overlap.map {
      OverlapDrawing(scene: Scene(self), overlap: $0).summary
    }
    return answer.stops.enumerated().map { index, stop in
      let isLast: Bool = index == answer.stops.count - 1
      return AnswerStopSummary(
        title: title, lessonStop: answer.lessonStop, place: (index, answer.stops.count),
        moment: Moment(branch: history.branch, step: stop.step),
        text: isLast ? answer.outcome.sentences.joined(separator: " ") : stop.sentences[0],
        panel: isLast ? quorums : viewChangeSummary(at: stop), round: stop)
    }
  }

  private func viewChangeSummary(at stop: ShownRound) -> TabSummary? {
    guard let view = stop.newView else { return nil }
    var (model, tab): (Model, ViewChangeTab) = (self, ViewChangeTab(view: view))
    model.history.seek(stop.step)
    tab.viewChangeEvents.follow(model.history)
    let scene: Scene = Scene(model)
    return tab.table(in: scene).requestFates?.fates.isEmpty == false ? tab.summary(in: scene) : nil
  }

  /// Lets the summaries show the whole cluster, and at the stop's step its sequence number.
  package mutating func useDisplaySettings(of stop: AnswerStopSummary) {
    teachingAids.exportedLessonDisplay = LessonDisplaySettings()
    presentation.show(stop.round, in: history)
  }
}
