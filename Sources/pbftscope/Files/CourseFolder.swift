internal import FileFormats
internal import Language
internal import RunExport
internal import Screens

/// The folder that `export --course` fills with the built-in lessons.
struct CourseFolder {
  let path: String

  /// Writes a web page for each lesson and an index page, and returns the number of lessons.
  ///
  /// All lesson pages are generated before any is written. Only empty files and earlier exports may
  /// be overwritten; if another file is in the way, nothing is written.
  func write(_ options: ExportOptions) throws -> Int {
    let site: CourseSite = CourseSite(
      try BuiltInScenario.lessons.map {
        CourseSite.Entry(
          DemoFile($0), scenario: try Scenario(parsing: $0.text))
      })
    let names: [String] = site.entries.map(\.fileName) + [CourseSite.indexFile]
    for name in names { try OutputFile.requireSafeToOverwrite(joinPath(path, name)) }
    let pages: [String] = try site.entries.enumerated().map { index, entry in
      ProgressLine.report("exporting lesson \(index + 1) of \(site.entries.count)")
      return try site.page(
        at: index, RunExporter(playing: entry.scenario, name: entry.name, options: options))
    }
    try makeFolder(path)
    for (name, text) in zip(names, pages + [site.indexPageHTML]) {
      let file: OutputFile = try OutputFile(joinPath(path, name))
      file.write(text.withExportHash)
      try file.finishAndReport()
    }
    return pages.count
  }
}
