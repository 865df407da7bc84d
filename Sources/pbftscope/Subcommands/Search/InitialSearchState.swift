internal import Language
internal import PBFT
internal import Scenarios
internal import Simulation

/// The initial state for `pbftscope search`, together with the scenario statements that reproduce
/// that state.
struct InitialSearchState {
  private(set) var world: World
  private(set) var statements: [Scenario.Statement] = []

  /// The commands that lead from a new cluster to this state.
  var commands: [Command] {
    statements.flatMap { statement -> [Command] in
      switch statement {
      case .command(let command): [command]
      case .historyCommand(.forward(let count)): Array(repeating: .step, count: count)
      default: []
      }
    }
  }

  /// Starts from the final state of `file`, or from a new cluster if no file is given.
  init(file: String?, settings: String?, rulesOff: [String]) throws {
    guard let file else {
      var configuration: Configuration = Configuration()
      do throws(LanguageError) {
        if let settings {
          configuration = try Configuration(parsing: settings, base: configuration)
        }
      } catch { throw fail("--world: \(error.message)") }
      try configuration.disableRules(rulesOff)
      world = World(configuration)
      return
    }
    guard settings == nil else {
      throw fail("--world: \(file) sets up its own cluster; edit its `world` line instead")
    }
    let loadedRun: SessionFile.LoadedRun = try SessionFile.loadOrExit(file)
    if loadedRun.lecture != nil { throw fail(FileError.unexpectedLecture(file).message) }
    let history: History =
      loadedRun.session == nil ? try Self.play(loadedRun.scenario, of: file) : loadedRun.history
    StandardStreams.writeWarnings(loadedRun.report.lines, about: file)
    world = history.world
    statements = Self.statements(leadingTo: history, of: loadedRun.scenario)
    try disableRules(rulesOff)
  }

  /// Plays a scenario and returns its history.
  ///
  /// A failed assertion in the scenario only prints a warning. A search can therefore start from a
  /// failing scenario, such as one saved by the random tester `pbftscope soak`.
  private static func play(_ scenario: Scenario, of file: String) throws -> History {
    var player: ScenarioPlayer = ScenarioPlayer(scenario)
    do throws(LanguageError) { try player.play(onEvents: ProgressLine.report) } catch {
      throw fail("\(file): line \(error.line): \(error.message)")
    }
    for outcome in player.outcomes {
      guard let failure = outcome.failure else { continue }
      StandardStreams.writeMessage(
        "pbftscope: \(file): line \(outcome.line): \(outcome.text): \(failure)")
    }
    return player.history
  }

  private mutating func disableRules(_ names: [String]) throws {
    var configuration: Configuration = world.configuration
    configuration.settings.rulesOff = world.rulesOff
    try configuration.disableRules(names)
    for rule in configuration.settings.rulesOff.rules where !world.rulesOff.contains(rule) {
      let command: Command = .rule(rule, isOn: false)
      do throws(CommandError) { _ = try world.perform(command) } catch {
        throw fail("--without: \(error.description)")
      }
      statements.append(.command(command))
    }
  }

  /// Returns scenario statements that reproduce the current state of `history`.
  ///
  /// Where possible, these are the commands of `scenario`. Otherwise, they are built from the
  /// actions recorded in `history`.
  private static func statements(leadingTo history: History, of scenario: Scenario)
    -> [Scenario.Statement]
  {
    var replay: History = History(withoutPast: history.world.configuration)
    if scenario.session == nil, history.branches.count == 1,
      scenario.commands.allSatisfy({ (try? replay.perform($0) { _ in }) != nil }),
      replay.step == history.step, replay.world.stateHash == history.world.stateHash
    {
      return scenario.commands.map { .command($0) }
    }
    return history.recordedActions(upTo: history.step).compactMap { action in
      switch action {
      case .steps(let count): .historyCommand(.forward(count))
      case .wait(let duration): .command(.run(duration))
      case .command(let command): .command(command)
      case .skipped: nil
      }
    }
  }
}
