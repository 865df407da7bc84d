internal import Language
internal import PBFT
internal import Platform
internal import Scenarios
internal import Screens
internal import Simulation

/// Sessions in files: the page, a line that says `session`, and everything that was done.
enum SessionFile {
  /// A session, or a page on which nothing was done yet.
  struct Opened {
    let history: History
    /// The page; it may be nothing but a world.
    let page: Scenario
    let lesson: Lesson?
    /// What was read of it beside the page, where there was anything.
    let session: Session?
    /// Whether its file would lose nothing if it were saved there.
    let isWhole: Bool
    let report: ReplayReport

    /// A page on which nothing was done, or only what leads to the first picture.
    init(_ history: History, _ page: Scenario? = nil) {
      self.history = history
      self.page = page ?? Scenario(configuration: history.world.configuration, lines: [])
      lesson = page.map { Lesson($0) }
      session = nil
      isWhole = false
      report = ReplayReport()
    }

    init(_ loaded: SessionReader.Loaded) {
      history = loaded.history
      session = loaded.scenario.session
      page = loaded.scenario
      isWhole =
        session != nil && session?.ignoredLine == nil && !loaded.hasComments
        && loaded.report.matches
      report = loaded.report
      // A session that began without a page has no lines of one.
      // Without one of its stops the lesson goes on from the one before.
      let reached = loaded.reached.enumerated().prefix { $0.element.number == $0.offset + 1 }
      lesson = page.lines.isEmpty ? nil : Lesson(page, reached: reached.map(\.element.moment))
    }
  }

  /// Reads a page or session to its end; a mistake ends the program with one line and exit code 2.
  ///
  /// A caller that has read the file already passes its `text`, because a pipe can be read only once.
  static func whole(_ path: String, text: String? = nil) throws -> Opened {
    do throws(FileError) {
      return try load(path, text: text, limit: History.ordinaryLimit, toLine: nil) {
        "`pbftscope \(shellWord(path)) --to-line \($0)`"
      }
    } catch { throw fail(error.line) }
  }

  /// Reads a session from a file.
  ///
  /// One line reports what is wrong with it, what can still be loaded, and by `way` how.
  static func load(
    _ path: String, text: String? = nil, limit: Int, toLine line: Int?,
    by read: SessionReadDriver = readAtOnce,
    way: (Int) -> String
  ) throws(FileError) -> Opened {
    let contents: String = if let text { text } else { try readText(path) }
    var reader = SessionReader(contents, limit: limit, upTo: line)
    do throws(SessionProblem) {
      if try read(&reader) { return Opened(reader.loaded) }
    } catch {
      throw fileError(path, error, way)
    }
    throw stopped(path)
  }

  /// The user did not want to wait for the end.
  static func stopped(_ path: String) -> FileError {
    FileError("\(path): loading was cancelled, and nothing has changed")
  }

  /// A world of one's own: a request of alice's is on its way to the primary.
  static func waitingRequest(_ configuration: Configuration, _ limit: Int) throws(CommandError)
    -> Opened
  {
    var history = History(configuration, limit: limit)
    _ = try history.perform(.request(ClientID(0), .append(key: "x", value: "a")))
    return Opened(history)
  }

  /// A pipe would hold up the screen until somebody writes to it, and a device for ever.
  static func checkHasEnd(_ path: String) throws(FileError) {
    var status = stat()
    guard stat(path, &status) == 0, ![S_IFREG, S_IFDIR].contains(status.st_mode & S_IFMT) else {
      return
    }
    throw FileError("\(path): this is not a regular file; expected a scenario")
  }

  static func fileError(
    _ path: String, _ problem: SessionProblem, _ way: (Int) -> String
  ) -> FileError {
    let offer = problem.loaded == nil ? "" : ": \(way(problem.upTo))"
    return FileError("\(path): \(problem.description)\(offer)")
  }

  /// The whole session.
  static func text(of model: Model, on page: Scenario) -> String {
    SessionWriter.file(
      page, model.history, reached: model.reachedStops, program: PBFTScope.version)
  }
}

extension Model {
  /// The reached stops of the lesson, for the session file.
  var reachedStops: [ReachedStop] {
    (lesson?.reachedMoments ?? []).enumerated().map { ReachedStop($0.offset + 1, $0.element) }
  }
}

/// Files that are written whole or not at all.
extension SessionFile {
  /// The absolute path of a file, however it was named; links are followed, `~` is the home.
  static func place(of path: String) -> String {
    let home = FileManager.default.homeDirectoryForCurrentUser.path
    let expanded = path.hasPrefix("~/") ? home + path.dropFirst() : path
    return URL(fileURLWithPath: expanded).resolvingSymlinksInPath().path
  }

  /// Saves a session.
  ///
  /// What is there already is written over only by the session that came from there or went there.
  static func save(
    _ model: Model, on page: Scenario, to path: String, mayReplace: Bool
  ) throws(FileError) {
    var status = stat()
    if stat(path, &status) == 0 {
      guard status.st_mode & S_IFMT == S_IFREG else {
        throw FileError("\(path) is not a regular file; save under another name")
      }
      // Of a journal that is held there is more to say than that it is there.
      guard mayReplace || JournalFile.isHeld(path) else {
        throw FileError(
          "\(path) already exists with other content; save under another name")
      }
    }
    let file = try OutputFile(path, isSession: true)
    file.write(text(of: model, on: page))
    try file.finish()
  }
}
