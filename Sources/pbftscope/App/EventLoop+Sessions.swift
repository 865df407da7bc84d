internal import Language
internal import PBFT
internal import Platform
internal import Questions
internal import Scenarios
internal import Screens
internal import Simulation

/// Replaces the session with another.
extension EventLoop {
  /// Each earlier session keeps its journal open, and macOS allows 256 open files.
  static let maxEarlierSessions: Int = 100

  mutating func load(
    _ path: String, toLine line: Int?, by read: SessionReadFunction = readWithoutScreen
  ) {
    guard let (autosaveNote, run) = replaceSession(path, toLine: line, by: read) else { return }
    model.showNotice(
      "loaded: \(path), step \(model.history.step) of \(model.history.end)\(autosaveNote)")
    finishOpening(run)
  }

  private mutating func finishOpening(_ run: SessionFile.LoadedRun) {
    model.listParts(of: run)
    // The list may have the user's own version of the lecture's first part.
    if let first = run.lecture?.value.parts[0], let entry = model.parts.entries.first,
      entry.part != first
    {
      openPart(at: PartList.Place(entry.id, at: .start))
    }
    model.restoreScreen(of: run)
    if let lecture = run.lecture { offerUnexportedEdits(of: lecture.value, at: lecture.path) }
    model.show(report: run.reportLines)
  }

  /// Replaces the current session with a demo, scenario or saved session, given by name or path.
  @discardableResult
  mutating func open(_ name: String, by read: SessionReadFunction = readWithoutScreen)
    -> SessionFile.LoadedRun?
  {
    let named: ScenarioName = ScenarioName(name)
    let path: String = named.path
    guard
      access(SessionFile.absolutePath(of: path), F_OK) == 0 || BuiltInScenario(named: path) != nil
        || name.contains(where: "./~".contains)
    else {
      model.showFileError(
        "there is no demo or file \(name); try `open 2-primary-crash`, or `demos` for a list")
      return nil
    }
    guard let (autosaveNote, run) = replaceSession(path, toLine: nil, by: read) else { return nil }
    let continueLessonHint = model.lesson == nil ? "" : "; \(model.hint(.nextLessonStop))"
    // Plain mode has no Start tab from which the user would know the title.
    let title: String? = model.display.isPlainMode ? run.scenario.title : nil
    let titleNote: String = title.map { " (\($0))" } ?? ""
    // The prompt has already replaced the name of a listed file with its path.
    let builtIn: BuiltInScenario? = BuiltInScenario(named: defaultExportTitle(of: path))
    let remark: String? =
      named.remark ?? (run.session == nil ? builtIn?.remark(onStandIn: path) : nil)
    model.showNotice(
      "\(remark ?? "opened: \(path)")\(titleNote)\(continueLessonHint)\(autosaveNote)")
    finishOpening(run)
    return run
  }

  /// Replaces the current session with a new cluster of this configuration.
  mutating func startCluster(_ configuration: Configuration) {
    let question: NewSession? = NewSession(configuration, after: model.world.configuration)
    guard let autosaveNote = question.map({ ask(in: $0) }) ?? replaceSession(with: configuration)
    else { return }
    model.showNotice("new cluster: \(configuration.text)\(autosaveNote)")
  }

  /// Starts the session that a question needs, and keeps the current one to return to.
  ///
  /// Returns a note on whether the previous session was autosaved; nil if the new one cannot start.
  @discardableResult
  mutating func ask(in session: NewSession) -> String? {
    let sessions: [HeldSession] = earlierSessions + [currentSession]
    let autosaveNote: String? =
      switch session {
      case .cluster(let configuration, _): replaceSession(with: configuration)
      case .moreClients(let configuration, _, _, _):
        replaceSession(with: SessionFile.LoadedRun(History(configuration, limit: maxSteps)))
      case .demo(let path, _):
        replaceSession(ScenarioName(path).path, toLine: nil, by: readWithoutScreen)?.autosaveNote
      }
    guard let autosaveNote else { return nil }
    earlierSessions = sessions.suffix(Self.maxEarlierSessions)
    var remark: String = model.scenarioLibrary.isAutosaved ? "" : autosaveNote
    if case .demo(let path, _) = session, let ambiguity = ScenarioName(path).remark {
      remark += "; \(ambiguity)"
    }
    model.setUp(session, remark: remark)
    return autosaveNote
  }

  mutating func returnToEarlierSession() {
    guard let earlier = earlierSessions.popLast() else {
      return model.showFileError(
        "the earlier session is no longer open; see `pbftscope resume --list`")
    }
    laterSessions.append(currentSession)
    var autosaveNote: String = closeJournal()
    if !model.playback.hasOwnWork, let journal, journal.removeIfOnlyViewed() {
      autosaveNote = ""
      unwrittenJournals.removeAll { $0 === journal }
    }
    model.returnToEarlierSession(earlier.model, remark: autosaveNote)
    takeFiles(of: earlier)
  }

  mutating func returnToLaterSession() {
    guard let later = laterSessions.popLast() else {
      return model.showFileError(
        "the later session is no longer open; see `pbftscope resume --list`")
    }
    earlierSessions.append(currentSession)
    _ = closeJournal()
    model.returnToLaterSession(later.model)
    takeFiles(of: later)
  }

  /// Unlocks the journals of the sessions that `redo` can no longer return to.
  mutating func releaseLaterSessions() {
    if !model.canReturnToLaterSession { laterSessions = [] }
  }

  /// Starts the session with which the program starts, and keeps the current one to return to.
  mutating func startOver() {
    let isWorthKeeping: Bool = !model.isAtFirstStart(of: firstConfiguration)
    let sessions: [HeldSession] = earlierSessions + (isWorthKeeping ? [currentSession] : [])
    guard let autosaveNote = replaceSession(with: firstConfiguration) else { return }
    earlierSessions = sessions.suffix(Self.maxEarlierSessions)
    model.showFirstScreen(
      hasEarlierSession: !sessions.isEmpty,
      remark: model.scenarioLibrary.isAutosaved ? "" : autosaveNote)
  }

  var currentSession: HeldSession { (model, scenario, savedFiles, journal) }

  private mutating func takeFiles(of session: HeldSession) {
    scenario = session.scenario
    savedFiles = session.savedFiles
    journal = session.journal
    journal?.makeNewest()
  }

  /// Returns a note on whether the previous session was autosaved; nil if the cluster cannot start.
  private mutating func replaceSession(with configuration: Configuration) -> String? {
    do {
      return replaceSession(with: try SessionFile.makeInitialRun(configuration, maxSteps))
    } catch {
      model.showFileError("cannot start this cluster: \(error.description)")
      return nil
    }
  }

  mutating func replaceSession(with run: SessionFile.LoadedRun) -> String {
    let autosaveNote = closeJournal()
    startSession(run, from: nil)
    savedFiles = SavedFiles()
    return autosaveNote
  }

  /// Replaces the current session with the contents of a file.
  ///
  /// Returns a note on whether the previous session was autosaved, and the contents of the
  /// file. If the file cannot be loaded, the method shows an error, keeps the current session and
  /// returns nil.
  private mutating func replaceSession(
    _ path: String, toLine line: Int?, by read: SessionReadFunction
  ) -> (autosaveNote: String, run: SessionFile.LoadedRun)? {
    let resolvedPath = SessionFile.absolutePath(of: path)
    let sourcePath = access(resolvedPath, F_OK) == 0 ? resolvedPath : path
    do throws(FileError) {
      try SessionFile.rejectSpecialFile(resolvedPath)
      let version = SavedFiles.FileVersion(of: resolvedPath)
      let loadedRun = try SessionFile.load(sourcePath, limit: maxSteps, toLine: line, by: read) {
        FileCommand.load(path, toLine: $0).text
      }
      let autosaveNote = closeJournal()
      startSession(loadedRun, from: path)
      // A later save may overwrite this file only if nothing would be lost. The file must be a
      // saved session (not a scenario) that has no comments and was replayed exactly and in full.
      savedFiles =
        line == nil ? SavedFiles(loading: loadedRun, from: resolvedPath, version) : SavedFiles()
      return (autosaveNote, loadedRun)
    } catch {
      model.showFileError(error.message)
      return nil
    }
  }

  /// Switches to a newly opened scenario or session, and restarts autosaving if it is enabled.
  private mutating func startSession(_ loadedRun: SessionFile.LoadedRun, from file: String?) {
    model.open(loadedRun.history, loadedRun.lesson)
    model.openFilePath = file.map { demoPath(of: $0, among: model.scenarioLibrary.demos) }
    scenario = loadedRun.scenario
    (earlierSessions, laterSessions) = ([], [])
    journal = journal.map { Journal(of: model, from: loadedRun, in: $0.folder) }
    journal?.makeNewest()
  }
}
