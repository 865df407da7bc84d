internal import Language
internal import PBFT
internal import Platform
internal import Questions
internal import Scenarios
internal import Screens
internal import Simulation

/// Loads and saves session files, which hold a scenario followed by the user's recorded actions.
enum SessionFile {
  /// A loaded session, or a scenario that has not been played yet.
  struct LoadedRun {
    let history: History
    /// The scenario, which may consist of just a cluster configuration.
    let scenario: Scenario
    let lesson: Lesson?
    /// The user's actions as recorded in the file; nil if the file holds only a scenario.
    let session: Session?
    /// Whether the session can be saved back to its file without losing anything, such as comments.
    let isSafeToOverwrite: Bool
    let report: ReplayReport
    /// The lecture whose first part this is, with the path from which it can be read again.
    var lecture: (value: Lecture, path: String)?
    /// The lesson or file that holds the scenario, and no session.
    var source: Lecture.Part.Source?
    /// The comments of that file.
    var comments: Comments = Comments()

    init(_ part: Lecture.Part, limit: Int) {
      self.init(History(part.scenario.configuration, limit: limit), part.scenario)
    }

    /// What the user should know about the file.
    var reportLines: [String] {
      report.lines + [lecture.flatMap { $0.value.remarkOnStandIns(at: $0.path) }].compactMap(\.self)
    }

    /// The list of lessons and questions, if the file is a journal.
    var journalledParts: JournalledPartList? { session.flatMap { JournalledPartList($0) } }

    /// Creates a run from an initial history and an optional scenario, with no recorded user
    /// actions.
    init(_ history: History, _ scenario: Scenario? = nil) {
      self.history = history
      self.scenario = scenario ?? Scenario(configuration: history.world.configuration, lines: [])
      lesson = scenario.flatMap { $0.lines.isEmpty ? nil : Lesson($0) }
      session = nil
      isSafeToOverwrite = false
      report = ReplayReport()
    }

    init(_ loaded: SessionReader.LoadedSession) {
      history = loaded.history
      session = loaded.scenario.session
      scenario = loaded.scenario
      isSafeToOverwrite =
        session != nil && session?.ignoredLastLine == nil && !loaded.hasComments
        && loaded.report.matchesSavedRun
      report = loaded.report
      // The file lists the lesson stops (points where the lesson waits) that the user has reached.
      // Ignore those after a gap: given stops 1, 2 and 4, the lesson resumes from stop 2.
      let consecutiveLessonStops = loaded.reachedLessonStops.enumerated().prefix {
        $0.element.number == $0.offset + 1
      }
      // A session that began without a scenario has no lesson.
      lesson =
        scenario.lines.isEmpty
        ? nil
        : Lesson(scenario, reachedStops: consecutiveLessonStops.map(\.element.historyPosition))
    }
  }

  /// Loads a whole scenario or session; an error ends the program with exit code 2.
  static func loadOrExit(_ path: String) throws -> LoadedRun {
    do throws(FileError) {
      let run: LoadedRun = try loadWhole(path)
      run.lecture?.value.printRemarkOnStandIns(at: path)
      return run
    } catch { throw fail(error.message) }
  }

  static func loadWhole(_ path: String) throws(FileError) -> LoadedRun {
    try load(path, limit: History.defaultLimit, toLine: nil) {
      "`pbftscope \(shellQuoted(path)) --to-line \($0)`"
    }
  }

  /// Loads a scenario or session from a file.
  ///
  /// If a saved session can be loaded only in part, the error suggests a command to load that part.
  /// `partialLoadCommand` builds this command from the number of the first invalid line.
  static func load(
    _ path: String, limit: Int, toLine line: Int?,
    by read: SessionReadFunction = readWithoutScreen,
    partialLoadCommand: (Int) -> String
  ) throws(FileError) -> LoadedRun {
    let text: String = try readText(path).text
    if let lecture = try Lecture(text, at: path) {
      var run: LoadedRun = LoadedRun(lecture.parts[0], limit: limit)
      run.lecture = (lecture, access(path, F_OK) == 0 ? absolutePath(of: path) : path)
      return run
    }
    var reader = SessionReader(text, stepLimit: limit, upTo: line)
    do throws(SessionProblem) {
      if try read(&reader) {
        var run: LoadedRun = LoadedRun(reader.loadedSession)
        if run.session == nil {
          run.source = LectureReader.File(at: path, text: text).source
          run.comments = Comments(in: text)
        }
        return run
      }
    } catch {
      throw fileError(path, error, partialLoadCommand)
    }
    throw cancelledError(path)
  }

  /// Returns the error for a load that the user cancelled.
  static func cancelledError(_ path: String) -> FileError {
    FileError("\(path): loading was cancelled, and nothing has changed")
  }

  /// Creates a run of a new cluster in which the first client has just sent one request.
  static func makeInitialRun(_ configuration: Configuration, _ limit: Int) throws(CommandError)
    -> LoadedRun
  {
    var history = History(configuration, limit: limit)
    _ = try history.perform(NewSession.firstRequest)
    return LoadedRun(history)
  }

  /// Throws if the path is a pipe or a device, because reading one could block the screen
  /// indefinitely.
  static func rejectSpecialFile(_ path: String) throws(FileError) {
    var status = stat()
    guard stat(path, &status) == 0, ![S_IFREG, S_IFDIR].contains(status.st_mode & S_IFMT) else {
      return
    }
    throw FileError("\(path): this is not a regular file; expected a scenario")
  }

  static func fileError(
    _ path: String, _ problem: SessionProblem, _ partialLoadCommand: (Int) -> String
  ) -> FileError {
    let suggestion =
      problem.loadedPart == nil ? "" : ": \(partialLoadCommand(problem.firstUnloadableLine))"
    return FileError("\(path): \(problem.description)\(suggestion)")
  }

  /// Returns the complete text of the session file; with the list of parts, that is a journal's.
  static func text(of model: Model, on scenario: Scenario, withList hasList: Bool = false) -> String
  {
    var context: SessionContext = hasList ? model.sessionContext : SessionContext()
    context.screen = model.shownScreen == .initial ? nil : model.shownScreen
    return SessionWriter.fileContents(
      scenario, model.history, reached: model.reachedLessonStops, context: context,
      program: PBFTScope.version, writingPathsWith: pathFromHome)
  }
}

/// Path resolution and atomic saving.
extension SessionFile {
  /// Returns the absolute path of a file, with a leading `~/` expanded and symbolic links resolved.
  static func absolutePath(of path: String) -> String {
    // Reading the environment is slow, and most paths do not need it.
    var home: String {
      homeFolder(ProcessInfo.processInfo.environment)
        ?? FileManager.default.homeDirectoryForCurrentUser.path
    }
    return realPath(of: path.hasPrefix("~/") ? home + path.dropFirst() : path)
  }

  /// Saves a session's text; an existing file is overwritten only if `mayReplace` is true.
  ///
  /// Returns a clause that says where the old file now is, if it was kept.
  static func save(_ text: String, to path: String, mayReplace: Bool, keepsOldFile: Bool)
    throws(FileError) -> String?
  {
    var status = stat()
    if stat(path, &status) == 0 {
      guard status.st_mode & S_IFMT == S_IFREG else {
        throw FileError("\(path) is not a regular file; save under another name")
      }
      // Do not report a locked file here. It is an autosave file in use, which `OutputFile` rejects
      // below with a more specific error.
      guard mayReplace || JournalFile.isLocked(path) else {
        throw FileError(
          "\(path) already exists with other content; save under another name")
      }
    }
    let file = try OutputFile(path, isSession: true)
    file.write(text)
    return try file.finish(keepsOldFile: keepsOldFile)
  }
}
