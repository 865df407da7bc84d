internal import Cells
internal import Language
internal import RunExport
internal import Screens
internal import Simulation

extension Bench {
  /// Measures the milliseconds to record notes, to open their session, and to export it.
  ///
  /// The notes are two steps apart, in a run with traffic.
  func measureNotes(_ name: String, count: Int) throws {
    guard begins(name) else { return }
    func measure(_ task: String, _ body: () throws -> Void) rethrows {
      let start: ContinuousClock.Instant = ContinuousClock.now
      try body()
      Self.print("\(name)-\(task)", Self.seconds(since: start) * 1_000, "ms")
    }
    var model: Model = try Self.makeModel(afterKeys: ":load 300ms\r")
    measure("record") {
      for number in 1...count {
        let inputs: [Input] = [
          .key(.right), .key(.right), .key(.character("\"")), .paste("Note \(number)"),
          .key(.enter),
        ]
        for input in inputs { _ = model.update(input) }
      }
    }
    let scratch: ScratchFolder = try ScratchFolder()
    let path: String = "\(scratch.path)/notes.pbft"
    let text: String = SessionFile.text(
      of: model, on: SessionFile.LoadedRun(model.history).scenario)
    _ = try SessionFile.save(text, to: path, mayReplace: false, keepsOldFile: false)
    try measure("open") {
      let run: SessionFile.LoadedRun = try SessionFile.loadWhole(path)
      model = Model(history: run.history, lesson: run.lesson)
      model.listParts(of: run)
    }
    let jobs: [(task: String, job: ExportJob)] = [
      ("lecture", try ExportJob(lectureOf: model, to: path, options: ExportOptions())),
      ("page", ExportJob(model, as: .html, name: name, options: ExportOptions())),
    ]
    for (task, job) in jobs { try measure(task) { _ = try job.run { _ in true } } }
  }
}
