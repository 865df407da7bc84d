internal import Evidence
package import Language
internal import PBFT
package import Screens
package import Simulation

/// Exports a simulation run as a web page, a screen recording or diagrams.
package struct RunExporter: Sendable {
  /// The text of the exported file, with a summary and an optional warning for the user.
  package struct Output: Sendable {
    package let text: String
    /// A short summary of the export, such as `3 diagrams`.
    package let summary: String
    /// An optional warning that the export omits some branches of the run.
    package var warning: String?

    package init(text: String, summary: String, warning: String? = nil) {
      self.text = text
      self.summary = summary
      self.warning = warning
    }
  }

  /// The maximum number of steps in one export, which bounds memory use.
  static let stepLimit: Int = 100_000

  var model: Model
  /// The stops of the answers to the session's questions, which are numbered after the lesson's.
  var answerStops: [AnswerStopSummary] = []
  var firstAnswerStopIndex: Int = 0
  let options: ExportOptions
  /// The title of the lesson, if it has one.
  let ownTitle: String?
  var title: String
  /// Receives the progress at each step, and returns false to cancel the export.
  package var shouldContinue: @Sendable (ExportProgress) -> Bool = { _ in true }

  /// Creates an exporter for a history and an optional lesson.
  ///
  /// The export takes the lesson's title, or `name` if there is no title.
  package init(_ history: History, lesson: Lesson?, name: String, options: ExportOptions) {
    model = Model(history: history, lesson: lesson?.withoutShownHints)
    ownTitle = lesson?.scenario.title.flatMap { $0.allSatisfy(\.isWhitespace) ? nil : $0 }
    title = ownTitle ?? name
    self.options = options
  }

  /// The total number of steps on all branches.
  package var stepCount: Int { model.history.stepCount }

  package func export(as format: ExportFormat) throws(ExportError) -> Output {
    guard options.screenSize == nil || format == .cast || format == .animation else {
      throw ExportError(
        "--size: only a recording has a screen size; leave it out for \(format.rawValue)")
    }
    guard options.axis == nil || format == .svg || format == .html else {
      throw ExportError(
        "--axis: only a figure or a web page has this axis; leave it out for \(format.rawValue)")
    }
    guard options.request == nil || format == .svg && !options.filtersMessages else {
      throw ExportError(
        "--request: this selects one figure; use it for svg, without --seq or --view")
    }
    return try (format == .html ? answeringQuestions() : self).output(as: format)
  }

  private func output(as format: ExportFormat) throws(ExportError) -> Output {
    let plan: ExportPlan =
      format.canReplayLesson
      ? try ExportPlan(following: stopPositions, in: model.history, options)
      : try ExportPlan(alongBranchOf: model.history, stops: stopPositions, options)
    var output: Output =
      switch format {
      case .html: try webPage(plan)
      case .cast, .animation: try recording(plan, isAnimation: format == .animation)
      case .svg, .mermaid, .markdown, .plantuml: try exportDiagrams(plan, as: format)
      }
    if options.branch == nil, let omittedBranch = plan.omittedBranches.first {
      let otherBranchCount: Int = plan.omittedBranches.count - 1
      output.warning =
        (otherBranchCount == 0
          ? "branch \(omittedBranch) is"
          : "branch \(omittedBranch) and \(otherBranchCount) more are")
        + " left out; --branch \(omittedBranch) exports it"
    }
    return output
  }

  private func exportDiagrams(_ plan: ExportPlan, as format: ExportFormat) throws(ExportError)
    -> Output
  {
    let clusters: [ClusterRecording] = try collectMessages(plan, keepingContext: false)[0]
    guard clusters.contains(where: { !$0.diagrams.isEmpty }) else {
      throw options.request.map {
        ExportError(unknownRequest: $0, clusters[0].source.log.requestNames)
      }
        ?? ExportError(noMessagesIn: plan.steps, options)
    }
    let (part, history): (ExportPlan.Part, History) = (plan.parts[0], model.history)
    let notes: [Note] = history.notes(along: history.path(of: part.branch)).filter {
      part.steps.contains($0.step)
    }
    let title: String =
      title + (history.branches.count > 1 ? " (branch \(history.branches[part.branch].name))" : "")
    return format == .svg
      ? try Figure(title: title, recordings: clusters, notes: notes).output()
      : try TextSequenceDiagram(title: title, clusters: clusters, notes: notes).output(as: format)
  }

  /// Collects the messages to export, also into the diagrams of whole requests among `subjects`.
  ///
  /// - Returns: The messages, grouped first by range of steps (`plan.parts`) and then by cluster.
  /// - Throws: `ExportError` if `--seq` or `--view` selects nothing.
  func collectMessages(
    _ plan: ExportPlan, keepingContext: Bool, showing subjects: Set<MessageDiagram.Subject> = []
  ) throws(ExportError) -> [[ClusterRecording]] {
    let recordingsByStepRange: [[ClusterRecording]] = try plan.parts.map {
      part throws(ExportError) in
      try ClusterRecording.recordClusters(
        in: part, for: self, keepingContext: keepingContext, showing: subjects)
    }
    if options.filtersMessages, recordingsByStepRange.joined().allSatisfy(\.diagrams.isEmpty) {
      throw ExportError(noMessagesIn: plan.steps, options)
    }
    return recordingsByStepRange
  }
}

extension ExportOptions {
  var filtersMessages: Bool { sequence != nil || view != nil }
}
