internal import ArgumentParser
internal import Language
internal import Platform
internal import Scenarios
internal import Screens
internal import Simulation

/// `pbftscope resume [FILE]`: continues the most recent session, or the given one.
struct Resume: ParsableCommand {
  static let configuration = CommandConfiguration(
    abstract: "Continue the last session, even if pbftscope crashed.",
    discussion: """
      Every session is autosaved to a journal file in $XDG_STATE_HOME/pbftscope or ~/.local/state/pbftscope. \
      A journal with your notes, titles or edits of the list is never deleted. Of the others, the last \(StateFolder.maxJournals) with your commands are kept, \
      and as many that you only viewed.

      Without a file, this command continues the first session of --list that is not already open. That list has the \
      newest first, but a session that you only viewed comes after those with your notes, titles or edits.

      EXAMPLE:
        pbftscope resume --list
      """)

  @Argument(
    help: "A journal from --list, or a saved session. New steps are appended to it.",
    completion: .file())
  var file: String?

  @Flag(help: "List the autosaved sessions, with end time, step and title.")
  var list = false

  @Option(
    help: "The maximum number of steps in the history, including alternatives that you tried.")
  var historyLimit = History.defaultLimit

  // The options for plain mode, the theme, ASCII drawing, the mouse and animation.
  @OptionGroup var displayOptions: DisplayOptions

  func run() throws {
    guard let folder = StateFolder() else {
      throw fail("neither XDG_STATE_HOME nor HOME names a folder, so there is nothing to resume")
    }
    if file == nil {
      do { try folder.checkReadable() } catch { throw fail(error.message) }
    }
    if list {
      let lines: [String] = folder.listingLines
      try LineWriter.print(lines)
      if lines.isEmpty {
        StandardStreams.writeMessage("pbftscope: there are no autosaved sessions yet")
      }
      return
    }
    let preferences = try displayOptions.preferences()
    let limit = try validatedHistoryLimit(historyLimit)
    do {
      var eventLoop: EventLoop = try makeEventLoop(folder, limit, preferences)
      if preferences.isPlain {
        try eventLoop.runPlainMode(reporting: preferences.settingsErrors)
      } else {
        try eventLoop.run(preferences)
      }
    } catch let fileError as FileError {
      throw fail(fileError.message)
    }
  }

  /// Opens the session to resume, with the journal that continues it.
  func makeEventLoop(_ folder: StateFolder, _ limit: Int, _ preferences: ResolvedPreferences) throws
    -> EventLoop
  {
    let (journalFile, recoveredSession) = try recover(folder, limit, preferences)
    return try makeEventLoop(
      continuing: recoveredSession, in: journalFile, folder, limit, preferences)
  }

  /// The model and the loop are large, so they must not be on the stack while the file is parsed.
  @inline(never)
  private func makeEventLoop(
    continuing recoveredSession: RecoveredSession, in journalFile: JournalFile,
    _ folder: StateFolder, _ limit: Int, _ preferences: ResolvedPreferences
  ) throws -> EventLoop {
    guard let session = recoveredSession.loadedRun.session else {
      throw noSessionError(journalFile.path)
    }
    if !preferences.isPlain {
      let plainTextModeCommand =
        "pbftscope resume --plain" + (file.map { " " + shellQuoted($0) } ?? "")
      try preferences.requireTerminal(
        "`\(plainTextModeCommand)` or `pbftscope run \(shellQuoted(journalFile.path)) --plain`")
    }
    let loadedRun = recoveredSession.loadedRun
    var model = preferences.makeModel(of: loadedRun)
    let quit: String = preferences.isPlain ? "`quit`" : "quit with \(model.keys.name(of: .quit))"
    let skipsViewedSession: Bool =
      file == nil
      && folder.journals.prefix { $0.path != journalFile.path }.contains {
        StateFolder.isDisposable($0.path) && !JournalFile.isLocked($0.path)
      }
    model.showNotice(
      skipsViewedSession
        ? "resumed your last work; `pbftscope resume --list` also has what you viewed since"
        : "resumed the last session; you can \(quit) and resume it again")
    model.listParts(of: loadedRun)
    model.restoreScreen(of: loadedRun)
    let journal: Journal
    if recoveredSession.isAppendable {
      journal = Journal(
        of: model, on: loadedRun.scenario, continuing: session, in: journalFile, folder)
      model.show(report: recoveredSession.warnings)
    } else {
      journal = Journal(of: model, from: loadedRun, in: folder)
      model.show(
        report: recoveredSession.warnings + [
          "the file is unchanged, and new steps go into a new journal"
        ]
      )
    }
    journal.hasOwnWork = !StateFolder.isOnlyViewed(journalFile.path)
    if recoveredSession.isAppendable { journal.makeNewest() }
    var eventLoop = EventLoop(model, on: loadedRun.scenario, journal: journal, maxSteps: limit)
    // A resumed file of the user's is itself the one to save to.
    if journal.pathOfUsersFile == nil {
      eventLoop.savedFiles = SavedFiles(resuming: session, eventLoop.model.history)
      if eventLoop.savedFiles.latest == nil, let remark = Self.remarkOnChangedFile(of: session) {
        eventLoop.model.appendNotice(remark)
      }
    }
    return eventLoop
  }

  /// Work under `resume FILE` goes to that file alone, so the journal that saved it lacks that work.
  private static func remarkOnChangedFile(of session: Session) -> String? {
    guard let saved = session.savedFile else { return nil }
    let path: String = expandingHome(saved.path)
    guard sizeOfRegularFile(path) != nil else { return nil }
    let name: String = relativePath(of: path)
    return
      "\(name) has changed since this session used it; `\(resumeCommand(for: name))` continues that"
  }

  private func noSessionError(_ path: String) -> FileError {
    FileError(
      "\(path): this file holds no session to resume; open it with `pbftscope \(shellQuoted(path))`"
    )
  }

  /// Opens and replays the journal (autosave file) of the session to resume.
  private func recover(
    _ folder: StateFolder, _ limit: Int, _ preferences: ResolvedPreferences
  ) throws(FileError) -> (JournalFile, RecoveredSession) {
    let journal = try openJournal(folder)
    do throws(FileError) {
      let recoveredSession = try RecoveredSession(of: journal, limit: limit) {
        reader throws(SessionProblem) in
        try preferences.isPlain
          ? readInPlainMode(&reader) : preferences.read(&reader, of: journal.path)
      }
      return (journal, recoveredSession)
    } catch {
      guard file == nil else { throw error }
      // The automatically chosen journal (autosave file) failed to load, so suggest an older one
      // that does load.
      let fallbackJournal = folder.journalsToResume.drop { $0.path != journal.path }.dropFirst()
        .first { entry in
          guard let olderJournal = try? JournalFile(appendingTo: entry.path) else { return false }
          return (try? RecoveredSession(of: olderJournal, limit: limit))?.loadedRun.session != nil
        }
      let suggestion =
        fallbackJournal.map {
          "resume the previous session with `\(resumeCommand(for: $0.path))`"
        }
        ?? "there is no other session to resume in \(folder.path)"
      throw FileError("\(error.message); \(suggestion)")
    }
  }

  /// Opens and locks the journal (autosave file) to resume from: the named file, or else the first
  /// usable one.
  private func openJournal(_ folder: StateFolder) throws(FileError) -> JournalFile {
    if let file {
      let journal = try JournalFile(appendingTo: SessionFile.absolutePath(of: file))
      if let kind = try FileKind(of: InputFile(journal.path, expected: "a session")) {
        throw kind.wrongKindError(file, expected: "a session from `pbftscope resume --list`")
      }
      guard try RecoveredSession.hasSessionHeader(journal) else { throw noSessionError(file) }
      return journal
    }
    for entry in folder.journalsToResume {
      // Skip journals that another process is using, and journals whose `session` header line was
      // lost in a power cut.
      if let journal = try? JournalFile(appendingTo: entry.path),
        (try? RecoveredSession.hasSessionHeader(journal)) == true
      {
        return journal
      }
    }
    throw FileError(
      folder.journals.contains { JournalFile.isLocked($0.path) }
        ? "there is nothing to resume: every session in \(folder.path) is open in a running program"
        : "there is nothing to resume in \(folder.path)")
  }
}
