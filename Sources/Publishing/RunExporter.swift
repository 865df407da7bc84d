package import Cells
package import Language
internal import PBFT
package import Screens
package import Simulation

/// Turns a run that has been played into the text of a file.
package struct RunExporter {
  /// The text of an export, and what the user should know about it.
  package struct Output: Sendable {
    package let text: String
    /// What it contains, such as `3 diagrams`.
    package let contents: String
    /// Says that the run has branches that the file does not show.
    package var remark: String?
  }

  /// The most steps of one export, which bounds its memory.
  static let stepLimit: Int = 100_000

  let model: Model
  let options: ExportOptions
  let title: String
  /// The size of the screen in a recording.
  package var screenSize: Size = Size(columns: 100, rows: 30)

  /// Exports a history with the stops that its lesson has reached; `name` serves if it has no title.
  package init(_ history: History, lesson: Lesson?, name: String, options: ExportOptions) {
    model = Model(history: history, lesson: lesson)
    title = lesson?.scenario.title ?? name
    self.options = options
  }

  package func export(as format: ExportFormat) throws(ExportError) -> Output {
    switch format {
    case .html: return try webPage()
    case .cast, .animation: return try recording(isAnimation: format == .animation)
    case .svg, .mermaid, .markdown, .plantuml:
      let route: Route = try Route(alongBranchOf: model, options)
      let clusters: [RecordedCluster] = try record(route, keepingContext: false)[0]
      guard clusters.contains(where: { !$0.diagrams.isEmpty }) else {
        throw ExportError(noMessagesIn: route.steps, options)
      }
      let notes: [Note] = notes(in: route.parts[0])
      var output: Output =
        format == .svg
        ? try Figure(title: title, clusters: clusters, notes: notes).output()
        : try SequenceListing(title: title, clusters: clusters, notes: notes).output(as: format)
      output.remark = remarkOnBranches(shown: route.parts[0].branch)
      return output
    }
  }

  /// The clusters of each part of a route.
  ///
  /// - Throws: `ExportError` if `--seq` or `--view` selects nothing.
  func record(_ route: Route, keepingContext: Bool) throws(ExportError) -> [[RecordedCluster]] {
    let parts: [[RecordedCluster]] = route.parts.map {
      RecordedCluster.all(in: $0, of: model, options, keepingContext: keepingContext)
    }
    if options.selectsMessages, parts.joined().allSatisfy(\.diagrams.isEmpty) {
      throw ExportError(noMessagesIn: route.steps, options)
    }
    return parts
  }

  private func notes(in part: Route.Part) -> [Note] {
    model.history.notes(along: model.history.line(of: part.branch)).filter {
      part.steps.contains($0.step)
    }
  }

  private func remarkOnBranches(shown: Int) -> String? {
    let names: [String] = model.history.branches.map(\.name)
    guard options.branch == nil, names.count > 1 else { return nil }
    let other: String = names[shown == 0 ? 1 : 0]
    return
      "this is branch \(names[shown]) of \(names.count) branches; --branch \(other) exports another"
  }
}

extension ExportOptions {
  var selectsMessages: Bool { sequence != nil || view != nil }
}
