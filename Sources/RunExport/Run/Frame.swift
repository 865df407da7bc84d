internal import Evidence
internal import Language
internal import Screens
internal import Simulation

/// One simulation step as shown in an exported web page or screen recording.
struct Frame {
  /// The index in `ExportPlan.parts` of the step range that contains this frame.
  let stepRangeIndex: Int
  let moment: Moment
  /// The index of the lesson stop (a point where the lesson waits) that this frame shows, if any.
  ///
  /// If the lesson stops several times at one step, each stop has its own frame.
  let lessonStopIndex: Int?
  /// The notes of the step that are not on another frame's stop.
  let notes: [Note]
  /// Whether this is the last step of its range.
  let isLast: Bool
  /// Whether the frame is, or leads to, a stop in the answer to a question.
  let isInAnswer: Bool

  var note: String? { notes.isEmpty ? nil : notes.map(\.text).joined(separator: " ") }
}

extension RunExporter {
  /// One summary for each point at which the lesson stops and waits; empty if no stop has anything
  /// to show.
  var lessonStopSummaries: [LessonStopSummary] {
    let summaries: [LessonStopSummary] = model.lesson?.lessonStopSummaries(in: model.history) ?? []
    return summaries.allSatisfy(\.isEmpty) ? [] : summaries
  }

  /// Returns the frames for the steps that `plan` exports, without rendering them.
  func frames(of plan: ExportPlan, includingStops: Bool) throws(ExportError) -> [Frame] {
    var frames: [Frame] = []
    let clusterRecordings: [[ClusterRecording]] =
      options.filtersMessages ? try collectMessages(plan, keepingContext: true) : []
    try visitFrames(of: plan, clusterRecordings, includingStops: includingStops, pass: .reading) {
      frame, _ in
      frames.append(frame)
    }
    return frames
  }

  /// Calls `body` for each frame of an export plan, with the model moved to the frame's step.
  ///
  /// Not every step gets a frame. By default, steps that do not affect the protocol are skipped, as
  /// they are when the user steps with the arrow keys.
  func visitFrames(
    of plan: ExportPlan, _ clusterRecordings: [[ClusterRecording]], includingStops: Bool,
    pass: ExportProgress.Pass, _ body: (Frame, Model) -> Void
  ) throws(ExportError) {
    var model: Model = model
    for (partIndex, part) in plan.parts.enumerated() {
      let ranges: [ClosedRange<Int>] =
        options.filtersMessages
        ? clusterRecordings[partIndex].compactMap(\.selectedSteps) : [part.steps]
      guard let first = ranges.map(\.lowerBound).min(), let last = ranges.map(\.upperBound).max()
      else { continue }
      let selectedSteps: Set<Int>? =
        options.filtersMessages ? messageSteps(in: clusterRecordings[partIndex]) : nil
      let stopsByStep: [Int: [ExportPlan.LessonStop]] = Dictionary(
        grouping: part.lessonStops, by: \.step)
      var upcomingStops: ArraySlice<ExportPlan.LessonStop> = part.lessonStops[...]
      for step in first...last {
        upcomingStops = upcomingStops.drop { $0.step < step }
        try report(pass, step: step, of: last)
        let moment: Moment = Moment(branch: part.branch, step: step)
        model.seek(moment)
        if pass == .drawing { model.updateMessageLog() }
        let notes: [Note] = model.history.notes(at: step)
        var lessonStopIndices: [Int?] =
          includingStops ? stopsByStep[step, default: []].map(\.index) : []
        // The first and last steps of the exported range always get a frame, as does any step
        // between them that has a note.
        if lessonStopIndices.isEmpty,
          step == first || step == last || !notes.isEmpty
            || showsCurrentStep(model.history, selectedSteps)
        {
          lessonStopIndices = [nil]
        }
        for lessonStopIndex in lessonStopIndices {
          // The steps that lead to a lesson stop show the same parts as that stop.
          let stop: Int? = lessonStopIndex ?? (upcomingStops.first ?? part.lessonStops.last)?.index
          let answerStop: AnswerStopSummary? = stop.flatMap(answerStop)
          if let answerStop {
            model.useDisplaySettings(of: answerStop)
          } else if let stop {
            model.useDisplaySettings(ofStop: stop, isAtStop: lessonStopIndex != nil)
          }
          body(
            Frame(
              stepRangeIndex: partIndex, moment: moment, lessonStopIndex: lessonStopIndex,
              notes: notes.filter { $0.belongs(toStop: lessonStopIndex, of: lessonStopIndices) },
              isLast: step == last, isInAnswer: answerStop != nil), model)
        }
      }
    }
  }

  private func messageSteps(in clusterRecordings: [ClusterRecording]) -> Set<Int> {
    Set(clusterRecordings.flatMap(\.diagrams).flatMap { $0.arrowHistories.joined().map(\.step) })
  }

  /// Returns whether the history's current step passes the export's filters.
  ///
  /// `selectedSteps` lists the steps whose messages match the option `--seq` or `--view`. It is nil
  /// if neither option is given.
  private func showsCurrentStep(_ history: History, _ selectedSteps: Set<Int>?) -> Bool {
    let isDelivery: Bool = history.recentEvents.last?.first?.kind.messageWithID != nil
    if isDelivery, selectedSteps?.contains(history.step) == false { return false }
    return options.includesBackgroundTraffic || !history.isCurrentStepHousekeeping
  }
}

extension Note {
  /// A note that was written at one of a step's stops is shown only there.
  fileprivate func belongs(toStop stop: Int?, of stops: [Int?]) -> Bool {
    guard let number = screen?.details[.stop], stops.contains(number - 1) else { return true }
    return number - 1 == stop
  }
}
