internal import Cells
internal import Language
internal import RunExport
internal import Screens
internal import Simulation
internal import Terminal

extension EventLoop {
  /// Runs the `:export` command, which writes the current run to `path`.
  ///
  /// `wait` returns the finished output, or nil if the user stops the export.
  mutating func export(
    to path: String, _ options: ExportOptions,
    waitingWith wait: (inout EventLoop, BackgroundExport) throws -> RunExporter.Output?
  ) {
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
      let job: BackgroundExport = BackgroundExport(exporter, format: format)
      guard let result = try wait(&self, job) else {
        job.cancel()
        deferredInputs = []
        return model.showInterruption("stopped the export; \(path) was not written")
      }
      file.write(result.text)
      try file.finish()
      model.showNotice(
        "exported: \(path), \(result.summary)" + (result.warning.map { "; \($0)" } ?? "")
          + (format == .html ? remarkOnEarlierQuestions : ""))
    } catch {
      model.showFileError((error as? FileError)?.message ?? "\(error)")
    }
  }

  /// Shows the progress of an export on the screen until it ends or the user stops it.
  mutating func wait(for job: BackgroundExport, on console: inout Console) throws -> RunExporter
    .Output?
  {
    if let output = try job.output(withinMilliseconds: progressDelayMilliseconds) { return output }
    while true {
      var progressModel: Model = model
      progressModel.showNotice("\(job.progressText); Esc stops")
      console.present(draw(progressModel, console.size), theme: model.preferences.theme)
      for input in console.wait(milliseconds: 2 * workSliceMilliseconds) {
        switch input {
        case .key(.escape), .key(.control("c")), .quit(.interrupt): return nil
        case .quit(let reason):
          quitReason = reason
          return nil
        case .resize, .key(.control("l")), .backgroundColour, .wideSymbols:
          _ = model.update(input)
          console.setNeedsFullRedraw()
        case .key, .paste: deferredInputs.append(input)
        case .mouse, .tick: break
        }
      }
      if let output = try job.output(withinMilliseconds: 0) { return output }
    }
  }

  /// Waits for an export in plain mode, where Ctrl-C stops it.
  func waitWithoutScreen(for job: BackgroundExport) throws -> RunExporter.Output? {
    while !model.workQueue.isInterruptRequested() {
      if let output = try job.output(withinMilliseconds: workSliceMilliseconds) { return output }
      ProgressLine.report(job.progressText)
    }
    return nil
  }
}
