internal import FileFormats
internal import Language
internal import RunExport
internal import Scenarios
internal import Screens

/// What an export writes: one run, or the whole list of parts.
enum ExportJob: Sendable {
  case run(RunExporter, ExportFormat)
  case lecturePage(LectureExporter)
  case lecture(PartList, path: String)

  /// A web page has the whole list, unless the options select a run, or the session shows the same.
  init(_ model: Model, as format: ExportFormat, name: String, options: ExportOptions) {
    if format == .html, LectureExporter.accepts(options), Self.needsList(model) {
      self = .lecturePage(LectureExporter(model.parts, options: options))
    } else {
      self = .run(
        RunExporter(model.history, lesson: model.lesson, name: name, options: options), format)
    }
  }

  init(lectureOf model: Model, to path: String, options: ExportOptions) throws(FileError) {
    if let option = options.argumentTexts.first {
      throw FileError("\(option): a lecture has whole parts; leave this option out")
    }
    self = .lecture(model.parts, path: SessionFile.absolutePath(of: path))
  }

  private static func needsList(_ model: Model) -> Bool {
    guard !model.parts.entries.isEmpty else { return false }
    return model.playingPartID != nil || model.parts.isEdited || model.partCountBeyondSession > 0
      || model.hasOwnNotes
  }

  var writesLecture: Bool { if case .lecture = self { true } else { false } }
  var isOfList: Bool { if case .run = self { false } else { true } }

  /// `shouldContinue` receives the progress, and returns false to cancel.
  func run(shouldContinue: @escaping @Sendable (String) -> Bool) throws -> RunExporter.Output {
    switch self {
    case .run(var exporter, let format):
      exporter.shouldContinue = { shouldContinue($0.description) }
      return Self.addingHash(to: try exporter.export(as: format))
    case .lecturePage(let exporter):
      return Self.addingHash(to: try exporter.webPage(shouldContinue: shouldContinue))
    case .lecture(let list, let path):
      let writer = LectureWriter(to: path) { LectureReader.onDisk(adding: $0) }
      let output: LectureWriter.Output = try writer.write(list) {
        shouldContinue("exporting: replaying part \($0)")
      }
      return RunExporter.Output(
        text: output.text, summary: pluralised(output.partCount, "part"),
        warning: output.omissions.isEmpty ? nil : output.omissions.joined(separator: "; "))
    }
  }

  private static func addingHash(to output: RunExporter.Output) -> RunExporter.Output {
    RunExporter.Output(
      text: output.text.withExportHash, summary: output.summary, warning: output.warning)
  }
}
