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
final class ScenarioPlayback {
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

  private let history: History
  /// The replayed events that `next()` has not returned yet.
  private var pendingEvents: ArraySlice<TraceEvent> = []
  private var lastReplayedStep: Int = 0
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
        ProgressLine.report(line, traceEvents)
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
    self.history = history
  }

  var traceHeader: String { Trace.header(configuration, program: PBFTScope.version) }

  /// Skips nearly all the first steps in which two runs take the same actions on the same cluster.
  ///
  /// The simulation is deterministic, so their events are equal. A few remain as context.
  func skipSteps(sharedWith other: ScenarioPlayback) {
    guard history.world(at: 0).configuration == other.history.world(at: 0).configuration else {
      return
    }
    var (step, stepsWithEvents): (Int, [Int]) = (0, [])
    while let action = history.recordedAction(after: step),
      action == other.history.recordedAction(after: step)
    {
      if case .steps = action { stepsWithEvents.append(step) }
      step += 1
    }
    let start: Int = stepsWithEvents.dropLast(FirstDifference.contextLength).last ?? 0
    for playback in [self, other] {
      playback.lastReplayedStep = start - start % History.snapshotInterval
      playback.labeller.trackMembership(in: history.world(at: playback.lastReplayedStep))
    }
  }

  /// Returns the next event, or nil at the end of the branch.
  func next() -> TraceEvent? {
    while pendingEvents.isEmpty, lastReplayedStep < stepCount {
      ProgressLine.report(
        "comparing step \(lastReplayedStep.withThousandsSeparators) of \(stepCount.withThousandsSeparators)"
      )
      var events: [TraceEvent] = []
      history.visit(lastReplayedStep + 1...lastReplayedStep + History.snapshotInterval) {
        events += $0
      }
      pendingEvents = events[...]
      lastReplayedStep += History.snapshotInterval
    }
    guard let traceEvent = pendingEvents.popFirst() else { return nil }
    labeller.trackMembership(traceEvent)
    return traceEvent
  }

  /// The formatter for the event that was returned last.
  var formatter: EventFormatter { labeller.formatter }

  /// Returns the number of the scenario line that produced a step, or nil if that is unknown.
  func line(of step: Int) -> Int? {
    lastStepByLine[lastStepByLine.partitionPoint { step <= $0.last }...].first?.line
  }
}
