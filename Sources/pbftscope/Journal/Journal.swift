internal import Language
internal import Platform
internal import Scenarios
internal import Screens
internal import Simulation

/// Autosaves the running session, so that it can be resumed even after a crash.
///
/// A journal has the format of a saved session. New steps are appended in one write before the next
/// frame is drawn, so everything shown on screen survives even `kill -9`, unless the write fails.
/// To survive a power cut, the file is synced to disk after that frame, so that a slow disk does not
/// delay it: at once if the interface is idle, and otherwise (as during playback) once a second.
///
/// A sync took 0.2 ms on an idle disk and 4 ms on a busy one; `pbftscope bench --only journal`
/// measures the cost with and without it.
final class Journal {
  let folder: StateFolder
  private var writer = SessionWriter()
  private let scenario: Scenario
  /// The text to write first when the file is created: the scenario and any history loaded with it.
  ///
  /// It is nil once the file exists.
  private var initialFileText: String?
  private var file: JournalFile?
  /// Lines that could not be written yet.
  private var pendingLines: [String] = []
  /// The error from the last attempt to write; nil if it succeeded.
  private(set) var lastWriteError: String?
  private var lastFailureTime = ContinuousClock.now
  /// Whether the session holds the user's own work, which may be from before it was resumed.
  var hasOwnWork: Bool = false
  /// The file that the session was last saved to, which Ctrl-S offers again after `resume`.
  var savedFile: Session.SavedFile?
  private var mustBecomeNewest: Bool = false
  /// The screen and the list with which a file was resumed, until the first change is written to it.
  private var resumedContext: SessionContext?
  /// Whether data has been written but not yet synced to disk.
  private var needsSync = false
  private var lastSyncTime = ContinuousClock.now

  /// Creates a journal for a model that was loaded from a scenario or session.
  ///
  /// The file is not created until there is a change to record.
  init(of model: Model, from loadedRun: SessionFile.LoadedRun, in folder: StateFolder) {
    self.folder = folder
    scenario = loadedRun.scenario
    startNewFile()
    let historyText: String = Self.text(takeNewLines(model))
    initialFileText?.append(historyText)
  }

  /// Creates a journal that appends to the file from which the session was read.
  init(
    of model: Model, on scenario: Scenario, continuing session: Session, in file: JournalFile,
    _ folder: StateFolder
  ) {
    self.folder = folder
    self.file = file
    self.scenario = scenario
    writer = SessionWriter(
      continuing: session, model.history, reached: model.reachedLessonStops,
      program: PBFTScope.version)
    writer.writtenContext.screen = session.screen ?? .initial
    savedFile = session.savedFile.map {
      Session.SavedFile(path: expandingHome($0.path), hash: $0.hash)
    }
    writer.writtenContext.savedFile = savedFile
    resumedContext = context(of: model)
    // A list in an older format was migrated on loading, so it is written anew.
    if session.hasPartList, session.lastHeader.formatVersion == Session.currentFormatVersion {
      writer.writtenContext.parts = model.parts
      writer.writtenContext.shownEntry = model.teachingAids.shownEntry
      writer.writtenContext.writtenNotes = model.teachingAids.writtenNotes.records
    }
  }

  /// Makes this the session that `resume` opens, from the next call of `record` on.
  func makeNewest() { mustBecomeNewest = true }

  /// Deletes the file, unless it holds the user's own work or words; returns whether it did.
  func removeIfOnlyViewed() -> Bool {
    guard let file, StateFolder.isDisposable(file.path) else { return false }
    file.remove()
    return true
  }

  private func startNewFile() {
    (file, pendingLines, writer) = (nil, [], SessionWriter())
    writer.writtenContext.screen = .initial
    initialFileText = writer.fileHeader(scenario, program: PBFTScope.version)
  }

  /// The file's path; nil if it has none yet, or is a session of the user's outside the folder.
  var pathInFolder: String? { file.flatMap { folder.contains($0) ? $0.path : nil } }

  /// The path of such a session, which the user has resumed.
  var pathOfUsersFile: String? { file.flatMap { folder.contains($0) ? nil : $0.path } }

  /// Whether the journal file exists and no lines are waiting to be written.
  var isFullySaved: Bool { file != nil && pendingLines.isEmpty }

  private func context(of model: Model) -> SessionContext {
    var context: SessionContext = model.sessionContext
    context.savedFile = savedFile
    return context
  }

  /// Returns the journal lines for everything that happened since the last call.
  private func takeNewLines(_ model: Model) -> [String] {
    var context: SessionContext = context(of: model)
    let lines: [String] = writer.lines(model.history, reached: model.reachedLessonStops)
    if let resumedContext, lines.isEmpty, context.entries(since: resumedContext).isEmpty {
      return []
    }
    resumedContext = nil
    // Looking around is no reason to start a journal.
    if file == nil, lines.isEmpty, !mustBecomeNewest {
      context.screen = writer.writtenContext.screen
      context.savedFile = writer.writtenContext.savedFile
    }
    return lines + writer.lines(context, writingPathsWith: pathFromHome)
  }

  private static func text(_ lines: [String]) -> String {
    lines.map { $0 + "\n" }.joined()
  }

  /// Appends the model's new changes to the journal.
  func record(_ model: Model, isLast: Bool = false) {
    // The whole session then goes to a new file.
    if let file, file.isTakenAway { startNewFile() }
    pendingLines += takeNewLines(model)
    hasOwnWork = hasOwnWork || model.playback.hasOwnWork
    writePendingLines(isLast: isLast)
  }

  /// Writes all that the file lacks, even if the session has not changed since it was resumed.
  func flush(_ model: Model) {
    resumedContext = nil
    record(model, isLast: true)
  }

  /// Writes what has been recorded, and sets `lastWriteError`.
  ///
  /// After a failure the lines are kept, since a full disk may soon have space again. The write is
  /// retried once a second, and when `isLast` is true.
  func writePendingLines(isLast: Bool) {
    if lastWriteError != nil, !isLast, lastFailureTime.duration(to: .now) < .seconds(1) { return }
    do throws(FileError) {
      if !pendingLines.isEmpty || mustBecomeNewest { try append(pendingLines) }
      pendingLines = []
      mustBecomeNewest = false
      // After a failure, only a sync shows that all is well again.
      if isLast || lastWriteError != nil { try syncNow() }
      lastWriteError = nil
    } catch { recordFailure(error) }
  }

  /// Syncs what has been written to disk; if `isThrottled`, at most once a second.
  func sync(isThrottled: Bool) {
    guard lastWriteError == nil, !isThrottled || lastSyncTime.duration(to: .now) >= .seconds(1)
    else { return }
    do throws(FileError) { try syncNow() } catch { recordFailure(error) }
  }

  private func recordFailure(_ error: FileError) {
    lastFailureTime = .now
    lastWriteError = error.message
  }

  private func append(_ lines: [String]) throws(FileError) {
    if let file {
      if hasOwnWork { try folder.markAsOwnWork(file) }
      if !lines.isEmpty { try file.append(Self.text(lines)) }
    } else {
      try folder.create()
      let file = try folder.newJournal(isOwnWork: hasOwnWork)
      do throws(FileError) {
        try file.append((initialFileText ?? "") + Self.text(lines))
      } catch {
        // Delete the empty file. Only a limited number of journals are kept, so an empty one could
        // displace an older session that can still be resumed.
        file.remove()
        throw error
      }
      self.file = file
      initialFileText = nil
    }
    if let file, folder.contains(file) { file.touch() }
    needsSync = true
  }

  private func syncNow() throws(FileError) {
    guard needsSync, let file else { return }
    try file.sync()
    needsSync = false
    lastSyncTime = .now
  }
}
