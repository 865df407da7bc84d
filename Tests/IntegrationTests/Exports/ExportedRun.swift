import Foundation
import Language
import RunExport
import Screens
import Simulation
import Testing

/// A completed run, with helpers that export it and parse the result.
struct ExportedRun {
  var model: Model

  init(_ history: History) { model = Model(history: history) }

  init(scenario text: String) throws {
    let scenario = try Scenario(parsing: text)
    model = Model(history: History(scenario.configuration), lesson: Lesson(scenario))
    let problem = model.playLesson()
    #expect(problem == nil)
  }

  init(demo: String) throws {
    try self.init(scenario: RepositoryFiles.text(of: "demos/\(demo).pbft"))
  }

  /// Returns the export in the given format.
  ///
  /// `options` holds the flags of the `export` command, such as `--seq 1 --to 20`.
  func text(_ format: ExportFormat, _ options: String = "") throws -> String {
    guard
      case .export(_, let options) = try FileCommand.table.value(
        parsing: "export \"x\" \(options)", in: Vocabulary())
    else { throw CancellationError() }
    return try RunExporter(model.history, lesson: model.lesson, name: "run", options: options)
      .export(as: format).text
  }

  /// Returns the exported text.
  ///
  /// If the run is too large to export, retries with the smaller range of steps that the error
  /// message suggests.
  func textWithinSizeLimit(_ format: ExportFormat, _ options: String = "") throws -> String {
    do { return try text(format, options) } catch let error as ExportError {
      let suggestedRangeOptions = try #require(
        error.description.components(separatedBy: "such as ").dropFirst().first, "\(error)")
      return try text(format, options + " " + suggestedRangeOptions)
    }
  }

  /// Returns the IDs of the messages drawn in an SVG or HTML export.
  func drawnMessageIDs(_ format: ExportFormat, _ options: String = "") throws -> [Int] {
    Self.drawnMessageIDs(in: try text(format, options))
  }

  static func drawnMessageIDs(in text: String) -> [Int] {
    text.components(separatedBy: " data-message=\"").dropFirst()
      .compactMap { Int($0.prefix(while: \.isNumber)) }
  }

  /// Returns the titles of the diagrams in the SVG export.
  func titles(_ options: String = "") throws -> [String] {
    let description = try text(.svg, options).components(separatedBy: "Space-time diagrams: ")[1]
    return description.prefix { $0 != "<" }.components(separatedBy: "; ")
  }

  /// Returns the JSON data embedded in the HTML export.
  func webPageContent(_ options: String = "") throws -> PageContent {
    try Self.webPageContent(in: text(.html, options))
  }

  static func webPageContent(in html: String) throws -> PageContent {
    let json = html.components(separatedBy: "id=\"data\">")[1].components(
      separatedBy: "</script>")[0]
    return PageContent(
      data: try #require(JSONSerialization.jsonObject(with: Data(json.utf8)) as? [String: Any]))
  }
}

/// The JSON data embedded in an exported web page.
struct PageContent {
  let data: [String: Any]

  var frames: [[Any]] { data["frames"] as? [[Any]] ?? [] }
  var stringTable: [String] { data["texts"] as? [String] ?? [] }
  var steps: [Int] { frames.compactMap { $0[1] as? Int } }
  /// The indices of the lesson stops that the exported web page includes.
  ///
  /// A lesson stop is a point where a lesson waits for the user.
  var lessonStopIndices: [Int] { frames.compactMap { $0[3] as? Int } }
  var branches: [String] {
    (data["parts"] as? [[String: Any]] ?? []).compactMap { $0["branch"] as? String }
  }
}
