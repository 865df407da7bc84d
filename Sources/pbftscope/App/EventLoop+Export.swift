internal import Cells
internal import Language
internal import RunExport
internal import Scenarios
internal import Screens
internal import Simulation
internal import Terminal

extension EventLoop {
  /// Runs the `:export` command, which writes the current run or the list of parts to `path`.
  ///
  /// `wait` returns the finished output, or nil if the user stops the export.
  mutating func export(
    to path: String, _ options: ExportOptions,
    waitingWith wait: (inout EventLoop, BackgroundExport) throws -> RunExporter.Output?
  ) {
    let resolvedPath: String = SessionFile.absolutePath(of: path)
    do {
      let export: ExportJob = try exportJob(to: path, options)
      try OutputFile.requireSafeToOverwrite(resolvedPath)
      let file: OutputFile = try OutputFile(resolvedPath, isSession: export.writesLecture)
      let job: BackgroundExport = BackgroundExport(export)
      guard let result = try wait(&self, job) else {
        job.cancel()
        for input in deferredInputs { model.keepIfText(input) }
        deferredInputs = []
        return model.showInterruption("stopped the export; \(path) was not written")
      }
      file.write(result.text)
      let backupRemark: String? = try file.finish()
      if export.writesLecture { model.recordExportOfParts(to: resolvedPath) }
      report(result, of: export, to: path, backupRemark)
    } catch {
      model.showFileError((error as? FileError)?.message ?? "\(error)")
    }
  }

  private func exportJob(to path: String, _ options: ExportOptions) throws(FileError) -> ExportJob {
    guard let format = options.format ?? ExportFormat(path: path) else {
      if ExportFormat.isLecture(path: path) {
        return try ExportJob(lectureOf: model, to: path, options: options)
      }
      throw FileError("\(path): \(ExportFormat.unknownExtensionHelp)")
    }
    let title: String =
      model.openFilePath.map(defaultExportTitle) ?? "A run of \(model.world.protocolName)"
    return ExportJob(model, as: format, name: title, options: options)
  }

  private mutating func report(
    _ result: RunExporter.Output, of job: ExportJob, to path: String, _ backupRemark: String?
  ) {
    var clauses: [String] = ["exported: \(path), \(result.summary)"]
    if let backupRemark { clauses.append(backupRemark) }
    if job.writesLecture { clauses.append("pbftscope \(shellQuoted(path)) plays it") }
    if job.writesLecture, let demo = BuiltInScenario(named: defaultExportTitle(of: path)) {
      clauses.append("in its folder, the built-in \(demo.name) now needs the name \(demo.path)")
    }
    if job.isOfList, model.hasUnlistedRun {
      let branch: String = model.history.branches[model.history.branch].name
      clauses.append("the run on the screen is not in the list")
      if !job.writesLecture { clauses.append("--branch \(branch) exports it") }
    }
    if !job.isOfList, let warning = result.warning { clauses.append(warning) }
    model.showNotice(clauses.joined(separator: "; "))
    if job.isOfList, let warning = result.warning {
      model.show([warning], titled: "Parts that are left out")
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
