internal import Language
internal import Platform
internal import RunExport
internal import Screens
internal import Simulation

/// Returns a file's name without its extension, for use as the export title of an untitled run.
func defaultExportTitle(of path: String) -> String {
  URL(fileURLWithPath: path).deletingPathExtension().lastPathComponent
}

extension RunExporter {
  /// Plays a built-in scenario and creates an exporter for the run; throws if the scenario fails.
  init(playing scenario: Scenario, name: String, options: ExportOptions) throws {
    var model: Model = Model(history: History(scenario.configuration), lesson: Lesson(scenario))
    if let problem = model.playLesson() { throw fail("\(name): \(problem)") }
    self.init(model.history, lesson: model.lesson, name: name, options: options)
  }
}
