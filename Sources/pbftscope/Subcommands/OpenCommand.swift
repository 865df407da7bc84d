internal import ArgumentParser
internal import Language
internal import PBFT
internal import Scenarios
internal import Screens
internal import Simulation

/// `pbftscope [FILE]`: opens the interactive screen.
struct OpenCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "open",
    abstract: "Open a scenario, a session or a new cluster.",
    discussion: """
      Settings are read from $XDG_CONFIG_HOME/pbftscope/config or ~/.config/pbftscope/config. Each line \
      holds one setting, such as `theme light`, `ascii on`, `mouse off` or `pace x2` (double speed). The manual lists them all.

      EXAMPLES:
        pbftscope 2-primary-crash
        pbftscope --world "n=7 seed=3" --tab network
      """)

  @Argument(
    help: ArgumentHelp(
      "A scenario or a lecture, the name or number of a demo, or a saved session.",
      valueName: "file"),
    completion: .scenario, transform: { ScenarioName($0) })
  var name: ScenarioName?

  private var file: String? { name?.path }

  @Option(help: "Load the session file up to, but not including, this line.")
  var toLine: Int?

  @Option(
    help:
      "Cluster settings, such as \"n=7 K=5 L=10 seed=3\": the replica count, checkpoint interval, distance between the watermarks and random seed. Add auth=macs, tentative=on or reads=fast for the optimisations of section 5."
  )
  var world: String?

  @Option(
    help: "Protocol rules to disable, separated by commas. `pbftscope rules` lists them.",
    completion: .rule)
  var without: [String] = []

  @Flag(
    inversion: .prefixedNo, help: "Show the five-step tour. Default: on the first start only.")
  var tour: Bool?

  @Option(
    help: ArgumentHelp("The tab to start on: \(Tab.nameList)."), completion: .tab)
  var tab: String?

  // The options for plain mode, the theme, ASCII drawing, the mouse and animation.
  @OptionGroup var displayOptions: DisplayOptions
  // The options for the history limit and autosave.
  @OptionGroup var historyOptions: HistoryOptions

  func run() throws {
    let preferences = try displayOptions.preferences()
    let tab = try self.tab.map(Tab.init(option:))
    let maxSteps = try historyOptions.validatedLimit()
    // Record the file's size and modification time before reading it, so that `save` does not
    // overwrite a change that another program makes meanwhile.
    let path: String? = file.map(SessionFile.absolutePath)
    let version: SavedFiles.FileVersion? = path.flatMap(SavedFiles.FileVersion.init)
    let loadedRun = try openSession(maxSteps, preferences)
    let scenarioArgument = file.map(shellQuoted) ?? "1-normal-case"
    if !preferences.isPlain {
      let plainCommand = "pbftscope --plain" + (file.map { " " + shellQuoted($0) } ?? "")
      try preferences.requireTerminal(
        "`\(plainCommand)`, `pbftscope run \(scenarioArgument) --plain` or `pbftscope shot \(scenarioArgument)`"
      )
    }
    var model = preferences.makeModel(of: loadedRun)
    model.listParts(of: loadedRun)
    model.restoreScreen(of: loadedRun)
    let stateFolder = historyOptions.journal ? StateFolder() : nil
    // By default, show the introductory tour on the first start. Skip it if a file was given, in plain
    // mode, or if autosave is off.
    func isTourDue() -> Bool {
      guard !preferences.isPlain, file == nil, let stateFolder else { return false }
      return stateFolder.checkAndRecordFirstRun()
    }
    if tour ?? isTourDue() { model.toggleTour() }
    if let tab { model.start(on: tab) }
    let autosaveJournal = stateFolder.map { Journal(of: model, from: loadedRun, in: $0) }
    // `pbftscope notes` follows the newest journal, so a lesson has one before its first key.
    if loadedRun.lesson != nil, loadedRun.session == nil { autosaveJournal?.makeNewest() }
    model.scenarioLibrary.isAutosaved = stateFolder != nil
    if historyOptions.journal, stateFolder == nil {
      model.showFileError("autosave is off because neither XDG_STATE_HOME nor HOME names a folder")
    }
    model.show(report: [name?.remark].compactMap(\.self) + loadedRun.reportLines)
    if !preferences.isPlain { model.announceQuestions() }
    var eventLoop = EventLoop(
      model, on: loadedRun.scenario, journal: autosaveJournal, maxSteps: maxSteps, launchFile: file)
    if let path, toLine == nil {
      eventLoop.savedFiles = SavedFiles(loading: loadedRun, from: path, version)
    }
    eventLoop.lacksStateFolder = historyOptions.journal && stateFolder == nil
    if file == nil { eventLoop.firstConfiguration = loadedRun.history.world.configuration }
    if let lecture = loadedRun.lecture {
      eventLoop.model.display.isPlainMode = preferences.isPlain
      eventLoop.offerUnexportedEdits(of: lecture.value, at: lecture.path)
    }
    if preferences.isPlain {
      try eventLoop.runPlainMode(reporting: preferences.settingsErrors)
    } else {
      try eventLoop.run(preferences)
    }
  }

  private func openSession(
    _ maxSteps: Int, _ preferences: ResolvedPreferences
  ) throws -> SessionFile.LoadedRun {
    if let toLine, toLine < 1 {
      throw fail("--to-line \(toLine): expected a line number, such as 56")
    }
    if let file {
      if world != nil {
        throw fail("--world: \(file) sets up its own cluster; edit its `world` line instead")
      }
      if !without.isEmpty { return try openWithRulesDisabled(file, maxSteps) }
      do throws(FileError) {
        return try SessionFile.load(file, limit: maxSteps, toLine: toLine) {
          reader throws(SessionProblem) in
          try preferences.isPlain ? readInPlainMode(&reader) : preferences.read(&reader, of: file)
        } partialLoadCommand: {
          "`pbftscope \(shellQuoted(file)) --to-line \($0)`"
        }
      } catch {
        throw fail(error.message)
      }
    }
    guard toLine == nil else { throw fail("--to-line needs a session file") }
    var configuration = Configuration()
    if let world {
      do throws(LanguageError) {
        configuration = try Configuration(parsing: world, base: configuration)
      } catch {
        throw fail("--world: \(error.message)")
      }
    }
    try configuration.disableRules(without)
    return try SessionFile.makeInitialRun(configuration, maxSteps)
  }

  /// Opens a scenario with the rules named by `--without` disabled from the start.
  private func openWithRulesDisabled(_ file: String, _ maxSteps: Int) throws
    -> SessionFile.LoadedRun
  {
    var scenario = try readScenario(file)
    guard scenario.session == nil else {
      throw fail("--without: \(file) is a saved session, so its rules cannot be changed")
    }
    try scenario.configuration.disableRules(without)
    return SessionFile.LoadedRun(History(scenario.configuration, limit: maxSteps), scenario)
  }
}
