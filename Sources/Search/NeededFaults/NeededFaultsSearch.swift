internal import PBFT
package import Simulation

/// Finds which faults on a history branch are needed to make a condition true.
///
/// The search incrementally replays the branch with fewer and fewer faults, until none can be left
/// out.
package struct NeededFaultsSearch: Sendable {
  /// An injected fault: its command, its step on the original branch, and whether the search found
  /// it necessary.
  package struct Fault: Hashable, Sendable {
    package let step: Int
    package let command: Command
    package let isNeeded: Bool
  }

  package let condition: Condition
  /// The number of completed replays.
  package private(set) var replayCount: Int = 0
  /// All commands of the best replay so far, which is the one that met the condition with the
  /// fewest faults.
  package private(set) var bestReplayCommands: [Command] = []
  package private(set) var isFinished: Bool = false

  private let initialWorld: World
  private var recordedRun: RecordedRun
  /// The current replay with a subset of the faults; nil while the original run is still being
  /// recorded.
  @CopyOnWrite private var replay: PartialReplay?
  /// The delta-debugging search that shrinks the list of faults; nil until a replay with all faults
  /// has met the condition.
  ///
  /// Each fault is an index into `recordedRun.entries`.
  private var faultMinimiser: DeltaDebugger<Int>?

  /// Creates a search for the faults that are needed to make `condition` true.
  ///
  /// If the condition holds at the current step, the search covers the branch up to that step.
  /// Otherwise it covers the whole branch.
  ///
  /// - Throws: `CommandError` if the condition is invalid for this simulation, or the protocol does
  ///   not support fault injection.
  package init(for condition: Condition, in history: History) throws(CommandError) {
    try history.world.require(.faultInjection)
    try history.world.validate(condition)
    self.condition = condition
    initialWorld = World(history.world.configuration).copyForTrialRun(for: condition)
    let lastStep: Int = history.world.holds(condition) ? history.step : history.end
    recordedRun = RecordedRun(history.recordedActions(upTo: lastStep), from: initialWorld)
  }

  /// The faults that the search considers, in the order of injection, each marked as needed or not.
  package var faults: [Fault] {
    let neededIndices: Set<Int> = Set(faultMinimiser?.shortestPassingList ?? faultIndices)
    return faultIndices.compactMap { index in
      let entry: RecordedRun.Entry = recordedRun.entries[index]
      return entry.command.map {
        Fault(step: entry.step, command: $0, isNeeded: neededIndices.contains(index))
      }
    }
  }

  private var faultIndices: [Int] {
    recordedRun.entries.indices.filter { recordedRun.entries[$0].command?.isFault ?? false }
  }

  /// Continues the search for about `steps` simulation steps.
  ///
  /// - Throws: `CommandError` if `condition` stays false even in the replay that keeps every fault.
  package mutating func advance(bySteps steps: Int) throws(CommandError) {
    guard !isFinished else { return }
    guard replay != nil else {
      if recordedRun.continueRecording(for: steps) {
        beginReplay(keeping: faultIndices, grace: .seconds(0))
      }
      return
    }
    replay?.advance(bySteps: steps)
    guard let replay, let wasConditionMet = replay.wasConditionMet else { return }
    replayCount += 1
    guard wasConditionMet || faultMinimiser != nil else {
      throw CommandError(
        "the condition does not become true on this branch",
        help: "run until it does, or use `search` to find faults that make it true")
    }
    if wasConditionMet { bestReplayCommands = replay.commands }
    if faultMinimiser == nil {
      faultMinimiser = DeltaDebugger(replay.injectedFaultIndices)
    } else if wasConditionMet {
      faultMinimiser?.accept(replay.injectedFaultIndices)
    } else {
      faultMinimiser?.reject()
    }
    guard let candidate = faultMinimiser?.candidate else {
      isFinished = true
      return
    }
    // Leaving out faults changes the random latencies, so the condition may become true slightly
    // later than in the original run. Allow a grace period, but keep it short, so that an unrelated
    // timeout does not satisfy the condition.
    let maxLatency: Duration = initialWorld.configuration.mostLatency
    beginReplay(keeping: candidate, grace: Duration(microseconds: 5 * maxLatency.microseconds))
  }

  private mutating func beginReplay(keeping faults: [Int], grace: Duration) {
    replay = PartialReplay(
      recordedRun.entries, leavingOut: Set(faultIndices).subtracting(faults), from: initialWorld,
      until: condition, gracePeriod: grace)
  }
}
