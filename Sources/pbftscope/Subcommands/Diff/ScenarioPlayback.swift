internal import Explanations
internal import FileFormats
internal import Language
internal import PBFT
internal import Scenarios
internal import Simulation

/// Runs a scenario and provides its trace events one at a time.
///
/// If the scenario branches the history, the events come from the branch that is current at the
/// end.
struct ScenarioPlayback {
  let configuration: Configuration
  /// All branches of the run, in order of creation.
  let branches: [ComparedBranch]
  /// The number of steps on the replayed branch.
  let stepCount: Int

  /// The properties of a branch that `diff` compares.
  struct ComparedBranch: Equatable {
    let name: String
    /// The step after which the branch diverges from its parent.
    let forkStep: Int
    let endStep: Int
    /// The hash of the state at the end of the branch.
    let hash: StateHash
  }

  private var replay: Replay
  private var labeller: DigestLabeller
  /// The last step that each scenario line produced, in order.
  ///
  /// The array is empty if the run has several branches or its steps were not produced in order.
  private let lastStepByLine: [(last: Int, line: Int)]

  /// Plays a scenario; an error in it ends the program with exit code 2.
  init(_ scenario: Scenario, path: String, limit: Int) throws {
    var player = ScenarioPlayer(scenario, limit: limit)
    var lastStepByLine: [(last: Int, line: Int)] = []
    do throws(LanguageError) {
      try player.play { line, traceEvents in
        guard let lastStep = traceEvents.last?.step else { return }
        if lastStepByLine.last?.line == line.number { lastStepByLine.removeLast() }
        lastStepByLine.append((lastStep, line.number))
      }
    } catch {
      throw fail("\(path): \(error.description)")
    }
    // Reject a session whose replay differs from what was saved.
    if scenario.session != nil, let failedOutcome = player.outcomes.first(where: { !$0.passed }) {
      throw fail(
        "\(path): line \(failedOutcome.line): `\(failedOutcome.text)` failed: \(failedOutcome.failure ?? "")"
      )
    }
    let history = player.history
    configuration = history.world.configuration
    branches = history.branches.enumerated().map { index, branch in
      ComparedBranch(
        name: branch.name, forkStep: branch.forkStep, endStep: branch.end,
        hash: history.stateHash(at: Moment(branch: index, step: branch.end)))
    }
    stepCount = history.end
    let runsOnlyForwards =
      branches.count == 1
      && zip(lastStepByLine, lastStepByLine.dropFirst()).allSatisfy { $0.last <= $1.last }
    self.lastStepByLine = runsOnlyForwards ? lastStepByLine : []
    labeller = DigestLabeller(
      configuration, requestLabels: history.world(at: history.end).requestLabels)
    replay = Replay(history)
  }

  var traceHeader: String { Trace.header(configuration, program: PBFTScope.version) }

  /// Returns the next event, or nil at the end of the branch.
  mutating func next() -> TraceEvent? {
    guard let traceEvent = replay.next() else { return nil }
    labeller.trackMembership(traceEvent)
    return traceEvent
  }

  /// Formats an event as `run --plain` prints it.
  func plainText(_ traceEvent: TraceEvent) -> String { labeller.formatter.traceLine(traceEvent) }

  /// Returns the number of the scenario line that produced a step, or nil if that is unknown.
  func line(of step: Int) -> Int? { lastStepByLine.first { step <= $0.last }?.line }
}
