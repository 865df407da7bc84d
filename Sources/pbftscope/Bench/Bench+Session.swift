internal import Cells
internal import Language
internal import PBFT
internal import Platform
internal import Screens
internal import Simulation

/// Benchmarks for the autosave journal and for session files.
extension Bench {
  /// Measures the microseconds per journal write, during automatic playback and after key presses.
  ///
  /// A write after a key press is also synced to disk.
  func measureJournal(_ name: String) throws {
    guard begins(name) else { return }
    let scratch = try ScratchFolder()
    var history = History(Configuration())
    try history.perform(.load(every: .milliseconds(200)))
    try history.perform(.run(.seconds(2)))
    var model = Model(history: history)
    _ = model.update(.key(.character(".")))
    try measureJournalWrites(name, &model, .tick, scratch)
    _ = model.update(.key(.character(".")))
    try measureJournalWrites("\(name)-synced", &model, .key(.right), scratch)
  }

  private func measureJournalWrites(
    _ name: String, _ model: inout Model, _ input: Input, _ scratch: ScratchFolder
  ) throws {
    guard let folder = StateFolder(["XDG_STATE_HOME": "\(scratch.path)/\(name)"]) else { return }
    let journal = Journal(of: model, from: SessionFile.LoadedRun(model.history), in: folder)
    var microsecondsPerWrite: [Double] = []
    for _ in 0..<1_000 {
      _ = model.update(input)
      let start = ContinuousClock.now
      journal.record(model)
      journal.sync(isThrottled: model.tickInterval != nil)
      if let problem = journal.lastWriteError { throw fail(problem) }
      microsecondsPerWrite.append(Self.seconds(since: start) * 1_000_000)
    }
    let journalByteCount =
      folder.journals.first.flatMap { try? readText($0.path).text.utf8.count } ?? 0
    Self.print(
      name, medianOf: microsecondsPerWrite, "us/command",
      extraFields: "\"bytes\":\(journalByteCount)")
  }

  /// Measures the milliseconds to save a session and to load it.
  func measureSession(_ name: String, _ scheme: Scheme) throws {
    guard begins(name) else { return }
    let scratch = try ScratchFolder()
    let path = "\(scratch.path)/session.pbft"
    let (history, _) = try Self.makeHistoryUnderLoad(scheme, steps)
    let model = Model(history: history)
    do throws(FileError) {
      var start = ContinuousClock.now
      let text = SessionFile.text(of: model, on: SessionFile.LoadedRun(history).scenario)
      _ = try SessionFile.save(text, to: path, mayReplace: false, keepsOldFile: false)
      let saveMilliseconds = Self.seconds(since: start) * 1_000
      let fileByteCount = try readText(path).text.utf8.count
      Self.print(
        "\(name)-save", saveMilliseconds, "ms",
        extraFields: "\"steps\":\(history.step),\"bytes\":\(fileByteCount)")
      start = ContinuousClock.now
      let loadedRun = try SessionFile.load(path, limit: history.limit, toLine: nil) { "line \($0)" }
      precondition(loadedRun.history.step == history.step, "a session leads elsewhere")
      Self.print("\(name)-load", Self.seconds(since: start) * 1_000, "ms")
    } catch {
      throw fail(error.message)
    }
  }
}

/// A temporary folder for a benchmark's files, deleted when this object is released.
final class ScratchFolder {
  let path: String

  init() throws {
    path =
      FileManager.default.temporaryDirectory
      .appendingPathComponent("pbftscope-\(UUID().uuidString)").path
    try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: true)
  }

  deinit { try? FileManager.default.removeItem(atPath: path) }
}
