internal import Language
internal import Screens
internal import Simulation

/// Finds the stops of an export: those of the lesson, and then those of the session's questions.
extension RunExporter {
  /// A stop that plays an answer is replaced by its rounds, and one on a deleted branch is left out.
  var stopPositions: [ExportPlan.StopPosition] {
    let ofLesson: [Moment?] = model.lesson?.lessonStopPositions ?? []
    func positions(inAnswerOf lessonStop: Int?) -> [ExportPlan.StopPosition] {
      answerStops.enumerated().filter { $1.lessonStop == lessonStop }.map {
        (firstAnswerStopIndex + $0, $1.moment)
      }
    }
    var all: [ExportPlan.StopPosition] = []
    for (index, moment) in ofLesson.enumerated() {
      let rounds: [ExportPlan.StopPosition] = positions(inAnswerOf: index)
      all += rounds
      let isShown: Bool = answerStops.isEmpty || index < firstAnswerStopIndex
      if rounds.isEmpty, isShown, let moment { all.append((index, moment)) }
    }
    return all + positions(inAnswerOf: nil)
  }

  private var titleOfQuestions: String? {
    let titles: [String] = answerStops.filter { $0.place.index == 0 }.compactMap(\.title)
    return titles.count > 1 ? "Questions about \(model.world.protocolName)" : titles.first
  }

  func answerStop(_ index: Int) -> AnswerStopSummary? {
    let offset: Int = index - firstAnswerStopIndex
    return answerStops.indices.contains(offset) ? answerStops[offset] : nil
  }

  /// Returns a copy with each question run to its outcome, unless the options select steps or messages.
  func answeringQuestions() throws(ExportError) -> RunExporter {
    let history: History = model.history
    guard !options.filtersMessages, options.firstStep == nil, options.lastStep == nil,
      history.stepCount <= Self.stepLimit
    else { return self }
    var (copy, player): (RunExporter, Model) = (self, model)
    func isSelected(_ moment: Moment) -> Bool {
      guard let name = options.branch else { return true }
      return history.index(named: name).map { player.history.branch($0, passesThrough: moment) }
        ?? false
    }
    copy.answerStops = player.answerStopsOfLesson().filter { isSelected($0.moment) }
    for (index, (branch, question)) in history.recordedQuestions.enumerated()
    where isSelected(Moment(branch: branch, step: question.end)) {
      let isOnCurrentBranch: Bool = history.branch(
        history.branch, passesThrough: Moment(branch: branch, step: question.end))
      let isSlip: Bool = !question.isAnswered && !isOnCurrentBranch && options.branch == nil
      if isSlip { continue }
      let progress: ExportProgress = ExportProgress(
        pass: .reading, step: question.end, lastStep: history.branches[branch].end)
      player.workQueue.isInterruptRequested = { [shouldContinue] in !shouldContinue(progress) }
      let stops: [AnswerStopSummary] = player.answerStops(ofQuestion: index + 1)
      try report(.reading, step: progress.step, of: progress.lastStep)
      if stops.allSatisfy({ isSelected($0.moment) }) { copy.answerStops += stops }
    }
    guard !copy.answerStops.isEmpty else { return self }
    player.seek(Moment(branch: history.branch, step: history.step))
    copy.model = Model(history: player.history, lesson: model.lesson)
    copy.title = ownTitle ?? copy.titleOfQuestions ?? title
    copy.firstAnswerStopIndex = lessonStopSummaries.count
    return copy
  }
}
