internal import Language
internal import RunExport
internal import Screens
internal import Simulation

extension EventLoop {
  /// Runs the `:export` command, which writes the current run to `path`.
  mutating func export(to path: String, _ options: ExportOptions) {
    guard let format = options.format ?? ExportFormat(path: path) else {
      return model.showFileError("\(path): \(ExportFormat.unknownExtensionHelp)")
    }
    let resolvedPath: String = SessionFile.absolutePath(of: path)
    let title: String =
      model.openFilePath.map(defaultExportTitle) ?? "A run of \(model.world.protocolName)"
    do {
      try OutputFile.requireSafeToOverwrite(resolvedPath)
      let file: OutputFile = try OutputFile(resolvedPath)
      let exporter: RunExporter = RunExporter(
        model.history, lesson: model.lesson, name: title, options: options)
      let result: RunExporter.Output = try exporter.export(as: format)
      file.write(result.text)
      try file.finish()
      model.showNotice(
        "exported: \(path), \(result.summary)" + (result.warning.map { "; \($0)" } ?? ""))
    } catch {
      model.showFileError((error as? FileError)?.message ?? "\(error)")
    }
  }
}
