internal import Language
internal import Screens
internal import Simulation

/// Finds the stops of an export: those of the lesson, and then those of the session's questions.
extension RunExporter {
  /// Stops on deleted branches are left out.
  var stopPositions: [ExportPlan.StopPosition] {
    let ofLesson: [Moment?] = model.lesson?.lessonStopPositions ?? []
    let all: [Moment?] =
      answerStops.isEmpty
      ? ofLesson : ofLesson.prefix(firstAnswerStopIndex) + answerStops.map(\.moment)
    return all.enumerated().compactMap { index, moment in moment.map { (index, $0) } }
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
    for (index, (branch, question)) in history.recordedQuestions.enumerated()
    where isSelected(Moment(branch: branch, step: question.end)) {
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
    copy.firstAnswerStopIndex = lessonStopSummaries.count
    return copy
  }
}
