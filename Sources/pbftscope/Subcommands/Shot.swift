internal import ArgumentParser
internal import Cells
internal import Language
internal import PBFT
internal import Platform
internal import Scenarios
internal import Screens
internal import Simulation

/// `pbftscope shot FILE`: takes a screenshot of any step, without a terminal.
struct Shot: ParsableCommand {
  static let configuration = CommandConfiguration(
    abstract: "Save a screenshot as SVG or text, without a terminal.",
    discussion: """
      A scenario runs to its end, or to the stop (a pause in a lesson) that --stop names. A session is \
      shown at the step where it was saved. Without --output, the screenshot is printed as text.

      EXAMPLE:
        pbftscope shot 4-equivocation --stop 2 --tab cluster -o cluster.svg
      """)

  @Argument(
    help: "A scenario or a lecture, the name or number of a demo, or a saved session.",
    completion: .scenario,
    transform: resolveScenarioPath)
  var file: String

  @Option(help: "The step to draw, or `end`.")
  var at: String?

  @Option(help: "The part of a lecture, counting from 1. Default: the first.")
  var part: Int?

  @Option(help: "Run the scenario to this stop, counting from 1.")
  var stop: Int?

  @Option(help: "The screen size in columns and rows.")
  var size = "100x28"

  @Option(
    help: ArgumentHelp("The tab to draw: \(Tab.nameList). Default: the tab that the lesson shows."),
    completion: .tab)
  var tab: String?

  @Option(help: "dark, light, high-contrast or mono.", completion: .theme)
  var theme = "dark"

  @Flag(help: "Draw with ASCII only.")
  var ascii = false

  @Option(
    help: ArgumentHelp(
      "Keys to press first, separated by spaces, such as \"2 y Down Enter\"."))
  var keys = ""

  @Option(
    name: [.short, .long], help: "The file to write, ending in .svg or .txt.", completion: .file())
  var output: String?

  @Option(help: "The format for stdout and pipes: svg or txt.")
  var format: ScreenshotFile.Format?

  func run() throws {
    let format = try outputFormat()
    guard let size = Size(ofScreen: size) else {
      throw fail("--size \(size): \(Size.invalidScreenSizeMessage)")
    }
    let chosenTab = try tab.map(Tab.init(option:))
    guard let theme = Themes.named(theme) else {
      throw fail(
        "--theme \(theme): there is no such theme; the themes are "
          + Themes.all.map(\.name).joined(separator: ", "))
    }
    let keys = try parseKeys()
    // Open the output first, so that a bad path fails before the possibly slow run.
    let outputFile = try output.map { try OutputFile($0, sparing: [file]) }
    let loadedRun = try SessionFile.loadOrExit(file)
    var model = try makeModel(loadedRun, theme)
    try seekToRequestedStep(&model)
    model.show(chosenTab ?? model.tab, at: size)
    model = try press(keys, in: model, on: loadedRun.scenario)
    model.finishHistoryScans()
    let text = ScreenshotFile.text(of: model, size, format)
    guard let outputFile else { return try LineWriter.print(text: text.dropLast()) }
    outputFile.write(text)
    try outputFile.finishAndReport()
  }

  /// Presses keys, which may open other sessions but write no file.
  private func press(_ keys: [Key], in model: Model, on scenario: Scenario) throws -> Model {
    var loop: EventLoop = EventLoop(
      model, on: scenario, journal: nil, maxSteps: History.defaultLimit)
    for key in keys {
      if case .character(let symbol) = key, loop.model.isUnknownSymbol(key) {
        throw unknownKeyError(String(symbol))
      }
      var effect: UpdateEffect = loop.model.update(.key(key))
      while effect != .none {
        switch effect {
        case .save, .export, .screenshot: loop.model.showFileError("`shot --keys` writes no files")
        default: loop.perform(effect)
        }
        // The rest of a line such as `world n=7; crash R0` runs in the new session.
        effect = loop.model.continueWork(until: .seconds(1)) { .seconds(0) }
      }
    }
    return loop.model
  }

  private func outputFormat() throws -> ScreenshotFile.Format {
    if let format { return format }
    guard let output else { return .txt }
    guard let format = ScreenshotFile.Format(path: output) else {
      throw fail(
        "--output \(output): expected a name that ends in .svg or .txt, or --format svg or txt")
    }
    return format
  }

  private func parseKeys() throws -> [Key] {
    try keys.split(separator: " ").map { word in
      guard let key = Key(nameInManual: String(word)) else { throw unknownKeyError(String(word)) }
      return key
    }
  }

  private func unknownKeyError(_ name: String) -> any Error {
    fail(
      "--keys: there is no key \"\(name)\"; expected single characters, or \(Key.examplesOfNames)")
  }

  /// Advances the run to the point to be shown.
  ///
  /// With `--stop N`, that is the Nth point at which the lesson waits for the user. Otherwise, a
  /// scenario plays to its end, and a saved session stays at its saved step.
  private func makeModel(_ loadedRun: SessionFile.LoadedRun, _ theme: Theme) throws -> Model {
    StandardStreams.writeWarnings(loadedRun.report.lines, about: file)
    var model = Model(
      history: loadedRun.history, lesson: loadedRun.lesson, theme: theme,
      glyphs: ascii ? .ascii : .unicode)
    model.scenarioLibrary.demos = findDemos(beside: file)
    model.openFilePath = demoPath(of: file, among: model.scenarioLibrary.demos)
    model.listParts(of: loadedRun)
    if let part { try open(part: part, of: loadedRun, in: &model) }
    if stop == nil, at == nil { model.restoreScreen(of: loadedRun) }
    if let stop {
      let stopCount = model.lesson?.stopCount ?? 0
      guard (1...max(stopCount, 1)).contains(stop), stopCount > 0 else {
        let validStopsText =
          stopCount == 0 ? "no stops" : stopCount == 1 ? "one stop" : "stops 1 to \(stopCount)"
        throw fail("--stop \(stop): \(file) has \(validStopsText)")
      }
    }
    guard stop != nil || loadedRun.session == nil else { return model }
    model.workQueue.reportStep = ProgressLine.report(step:)
    if let problem = model.playLesson(to: stop) { throw fail("\(file): \(problem)") }
    StandardStreams.writeWarnings(model.lesson?.warnings ?? [], about: file)
    return model
  }

  private func open(part number: Int, of loadedRun: SessionFile.LoadedRun, in model: inout Model)
    throws
  {
    let entries: [PartList.Entry] = model.parts.entries
    guard loadedRun.lecture != nil else { throw fail("--part \(number): \(file) is not a lecture") }
    guard (1...entries.count).contains(number) else {
      throw fail("--part \(number): \(file) has parts 1 to \(entries.count)")
    }
    var loop: EventLoop = EventLoop(
      model, on: loadedRun.scenario, journal: nil, maxSteps: History.defaultLimit)
    loop.openPart(at: PartList.Place(entries[number - 1].id, at: .start))
    model = loop.model
  }

  private func seekToRequestedStep(_ model: inout Model) throws {
    guard let at else { return }
    let end = model.history.end
    let step = at == "end" ? end : Int(at)
    guard let step, (0...end).contains(step) else {
      throw fail("--at \(at): expected a step from 0 to \(end), or end")
    }
    model.goTo(step: step)
  }
}

extension Tab {
  /// Creates the tab named by the `--tab` option; throws if there is no such tab.
  init(option word: String) throws {
    guard let tab = Tab(stableName: word) else {
      throw fail("--tab \(word): there is no such tab; the tabs are \(Tab.nameList)")
    }
    self = tab
  }
}
