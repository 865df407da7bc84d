internal import Evidence
internal import Language
internal import Screens
internal import Simulation

/// One simulation step as shown in an exported web page or screen recording.
struct Frame {
  /// The index of the range of exported steps, in `ExportPlan.parts`, that contains this frame.
  let partIndex: Int
  let moment: Moment
  /// The index of the lesson pause that this frame shows, if any.
  ///
  /// If the lesson pauses several times at one step, each pause has its own frame.
  let lessonStopIndex: Int?
  let note: String?
}

extension RunExporter {
  /// A summary of each pause in the lesson, or an empty array if all the summaries are empty.
  var lessonPauseSummaries: [StopSummary] {
    let summaries: [StopSummary] = model.lesson?.stopSummaries(in: model.history) ?? []
    return summaries.allSatisfy(\.isEmpty) ? [] : summaries
  }

  /// Returns the frames for the steps that `plan` exports, without rendering them.
  func frames(of plan: ExportPlan, hasStops: Bool) throws(ExportError) -> [Frame] {
    var frames: [Frame] = []
    let clusters: [[RecordedCluster]] =
      options.filtersMessages ? try record(plan, keepingContext: true) : []
    visitFrames(of: plan, clusters, hasStops: hasStops) { frame, _ in frames.append(frame) }
    return frames
  }

  /// Calls `body` for each frame of an export plan, with the model moved to the frame's step.
  ///
  /// As when the user steps with the arrow keys, steps with only routine background traffic are
  /// skipped, unless the export options include them.
  func visitFrames(
    of plan: ExportPlan, _ clusters: [[RecordedCluster]], hasStops: Bool,
    _ body: (Frame, Model) -> Void
  ) {
    var model: Model = model
    for (partIndex, part) in plan.parts.enumerated() {
      let ranges: [ClosedRange<Int>] =
        options.filtersMessages ? clusters[partIndex].compactMap(\.selectedSteps) : [part.steps]
      guard let first = ranges.map(\.lowerBound).min(), let last = ranges.map(\.upperBound).max()
      else { continue }
      let selectedSteps: Set<Int>? =
        options.filtersMessages ? messageSteps(in: clusters[partIndex]) : nil
      for step in first...last {
        let moment: Moment = Moment(branch: part.branch, step: step)
        model.seek(moment)
        let note: String? = model.history.note(at: step)
        var stopIndices: [Int?] =
          hasStops ? part.lessonStops.filter { $0.step == step }.map(\.index) : []
        if stopIndices.isEmpty,
          step == first || step == last || note != nil
            || showsCurrentStep(model.history, selectedSteps)
        {
          stopIndices = [nil]
        }
        for stop in stopIndices {
          body(
            Frame(partIndex: partIndex, moment: moment, lessonStopIndex: stop, note: note), model)
        }
      }
    }
  }

  private func messageSteps(in clusters: [RecordedCluster]) -> Set<Int> {
    Set(clusters.flatMap(\.diagrams).flatMap { $0.arrowHistories.joined().map(\.step) })
  }

  /// Returns whether the history's current step gets a frame.
  ///
  /// `selectedSteps` holds the steps of the messages that `--seq` or `--view` selects, and is nil
  /// without those options.
  private func showsCurrentStep(_ history: History, _ selectedSteps: Set<Int>?) -> Bool {
    let isDelivery: Bool = history.recentEvents.last?.first?.kind.messageWithID != nil
    if isDelivery, selectedSteps?.contains(history.step) == false { return false }
    return options.includesHousekeeping || !history.isAfterHousekeeping
  }
}
