internal import ArgumentParser
internal import Language
internal import Scenarios
internal import Teaching

extension ExportCommand {
  /// The value of `--format`: a picture of a run, or the students' copy of a file.
  enum Format: Equatable, ExpressibleByArgument {
    case run(ExportFormat)
    case handout

    static let allValueStrings: [String] = ExportFormat.allValueStrings + ["handout"]

    init?(argument: String) {
      if argument == "handout" {
        self = .handout
      } else if let format = ExportFormat(argument: argument) {
        self = .run(format)
      } else {
        return nil
      }
    }

    var ofRun: ExportFormat? { if case .run(let format) = self { format } else { nil } }
  }

  /// Writes a copy of an exercise or a lecture without solutions and speaker notes.
  func exportHandout(of file: String, to output: String?, _ options: ExportOptions) throws {
    if let option = options.argumentTexts.first ?? request.map({ "--request \($0)" }) {
      throw fail("\(option): a handout is a copy of the whole file; leave this option out")
    }
    let outputFile: OutputFile? = try output.map {
      try OutputFile.requireSafeToOverwrite($0)
      return try OutputFile($0, isSession: true, sparing: [file])
    }
    let loadedRun: SessionFile.LoadedRun = try SessionFile.loadOrExit(file)
    var handout: Handout = Handout(keepsHints: keepHints)
    if let lecture = loadedRun.lecture {
      var list: PartList = PartList()
      list.open(handout.copy(of: lecture.value), at: lecture.path)
      let path: String = SessionFile.absolutePath(of: output ?? "handout.pbft")
      try write(.lecture(list, path: path), of: file, to: outputFile)
    } else {
      var original: Scenario = loadedRun.scenario
      original.session = loadedRun.session
      try write(handout.copy(of: original, with: loadedRun.comments).text, to: outputFile)
    }
    StandardStreams.writeMessage("pbftscope: \(file): \(handout.report)")
  }
}
