internal import PBFT
package import Scenarios
internal import Simulation

/// Reads what is presented at the current step.
extension SharedState {
  var shownRound: ShownRound? { presentation.round(in: history) }
  var shownOutcome: ShownOutcome? { presentation.outcome }
  var openOutcome: OpenOutcome? { presentation.openOutcome }

  /// The answer that the lesson is in, also during a digression, unless the user has gone back before it.
  var currentLessonAnswer: PlayedAnswer? {
    presentation.lessonAnswer.flatMap { $0.stops[0].step <= history.step ? $0 : nil }
  }

  /// The index of the lesson's latest stop on this branch, at or before the current step.
  package var latestStopIndex: Int? {
    guard let stops = lesson?.reachedStops else { return nil }
    if let currentLessonAnswer { return currentLessonAnswer.lessonStop }
    let history = history
    let candidates: [Int]
    if lesson?.areStopsInOrder ?? false {
      // A recording can have thousands of stops.
      let end: Int = stops.partitionPoint { $0.step > history.step }
      let latest: Int? = (0..<end).last { stops[$0].isOnCurrentBranch(of: history) }
      candidates = [presentation.visitedStop, latest].compactMap(\.self).filter {
        (0..<end).contains($0)
      }
    } else {
      candidates = Array(stops.indices)
    }
    var passed = candidates.filter {
      stops[$0].step <= history.step && stops[$0].isOnCurrentBranch(of: history)
    }
    // A lesson that goes back in time has several stops at a step, and later steps at earlier stops.
    if let visited = presentation.visitedStop, passed.contains(visited) {
      passed = [visited] + passed.filter { $0 > visited && stops[$0].step > stops[visited].step }
    }
    return passed.max { (stops[$0].step, $0) < (stops[$1].step, $1) }
  }

  package var lessonPlace: LessonPlace {
    LessonPlace(
      stopsReached: latestStopIndex.map { $0 + 1 } ?? 0, round: currentLessonAnswer?.index ?? 0)
  }

  /// The lesson's own text at the current stop of its answer.
  var narrationOfAnswer: String? {
    guard let answer = presentation.answer else { return nil }
    let stop: ShownRound = answer.stops[answer.index]
    return stop.isNarration && stop.step == history.step ? stop.sentences[0] : nil
  }

  /// Whether nothing has happened since the lesson's latest stop or, before that, since its start.
  var isAtLatestStop: Bool {
    guard let lesson else { return false }
    if currentLessonAnswer != nil { return narrationOfAnswer != nil }
    let step: Int = latestStopIndex.map { lesson.reachedStops[$0].step } ?? 0
    return step == history.step
  }

  var stepOfLatestStop: Int {
    if let answer = currentLessonAnswer { return answer.stops[0].step }
    return lesson.flatMap { lesson in
      latestStopIndex.map { lesson.reachedStops[$0].step }
    } ?? 0
  }
}
