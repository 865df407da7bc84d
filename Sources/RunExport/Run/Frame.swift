internal import Evidence
internal import Language
internal import Screens
internal import Simulation

/// One step of a run that a web page or a recording shows.
struct Frame {
  /// The index in `ExportPlan.parts` of the part that contains this frame.
  let part: Int
  let moment: Moment
  /// The index of the lesson's pause at this step, if any; a step with several pauses has a frame
  /// for each.
  let stop: Int?
  let note: String?
}

extension RunExporter {
  /// A summary of each pause in the lesson, or an empty array if all the summaries are empty.
  var stops: [StopSummary] {
    let all: [StopSummary] = model.lesson?.stopSummaries(in: model.history) ?? []
    return all.allSatisfy(\.isEmpty) ? [] : all
  }

  /// Returns the frames that a plan shows, without rendering them.
  func frames(of plan: ExportPlan, hasStops: Bool) throws(ExportError) -> [Frame] {
    var frames: [Frame] = []
    let clusters: [[RecordedCluster]] =
      options.selectsMessages ? try record(plan, keepingContext: true) : []
    visitFrames(of: plan, clusters, hasStops: hasStops) { frame, _ in frames.append(frame) }
    return frames
  }

  /// Calls `body` for each frame of a plan, with the model moved to the frame's step.
  ///
  /// Steps of routine background traffic are skipped unless the options include them. Stepping with
  /// the arrow keys skips the same steps.
  func visitFrames(
    of plan: ExportPlan, _ clusters: [[RecordedCluster]], hasStops: Bool,
    _ body: (Frame, Model) -> Void
  ) {
    var model: Model = model
    for (partIndex, part) in plan.parts.enumerated() {
      let ranges: [ClosedRange<Int>] =
        options.selectsMessages ? clusters[partIndex].compactMap(\.selectedSteps) : [part.steps]
      guard let first = ranges.map(\.lowerBound).min(), let last = ranges.map(\.upperBound).max()
      else { continue }
      let selected: Set<Int>? =
        options.selectsMessages ? messageSteps(in: clusters[partIndex]) : nil
      for step in first...last {
        let moment: Moment = Moment(branch: part.branch, step: step)
        model.seek(moment)
        let note: String? = model.history.note(at: step)
        var stops: [Int?] = hasStops ? part.stops.filter { $0.step == step }.map(\.index) : []
        if stops.isEmpty,
          step == first || step == last || note != nil || isShown(model.history, selected)
        {
          stops = [nil]
        }
        for stop in stops {
          body(Frame(part: partIndex, moment: moment, stop: stop, note: note), model)
        }
      }
    }
  }

  private func messageSteps(in clusters: [RecordedCluster]) -> Set<Int> {
    Set(clusters.flatMap(\.diagrams).flatMap { $0.tracks.joined().map(\.step) })
  }

  /// Returns whether the history's current step gets a frame.
  ///
  /// `selectedSteps` holds the steps of the messages that `--seq` or `--view` selects, and is nil
  /// without those options.
  private func isShown(_ history: History, _ selected: Set<Int>?) -> Bool {
    let isDelivery: Bool = history.recentEvents.last?.first?.kind.messageWithID != nil
    if isDelivery, selected?.contains(history.step) == false { return false }
    return options.includesHousekeeping || !history.isAfterHousekeeping
  }
}
