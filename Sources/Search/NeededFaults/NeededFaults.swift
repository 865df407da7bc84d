internal import PBFT
package import Simulation

/// Finds which faults on a history branch are needed to make a condition true.
///
/// The search incrementally replays the branch with fewer and fewer faults, until none can be left
/// out.
package struct NeededFaults: Sendable {
  /// A command that injected a fault, with its step on the original branch and whether the
  /// condition depends on it.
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
  package private(set) var commands: [Command] = []
  package private(set) var isOver: Bool = false

  private let initialWorld: World
  private var recordedRun: RecordedRun
  /// The replay in progress; nil while the original branch is still being recorded.
  private var replay: PartialReplay?
  /// The delta-debugging search that shrinks the list of faults; nil until a replay with all faults
  /// has met the condition.
  ///
  /// Each fault is an index into `recordedRun.entries`.
  private var faultMinimiser: DeltaDebugger<Int>?

  /// Prepares to examine the current branch: up to the current step if the condition holds there,
  /// otherwise to its end.
  ///
  /// - Throws: `CommandError` if the condition is invalid for this simulation.
  package init(for condition: Condition, in history: History) throws(CommandError) {
    try history.world.require(.faultInjection)
    try history.world.validate(condition)
    self.condition = condition
    initialWorld = World(history.world.configuration).trialCopy(for: condition)
    let lastStep: Int = history.world.holds(condition) ? history.step : history.end
    recordedRun = RecordedRun(history.recordedActions(upTo: lastStep), from: initialWorld)
  }

  /// All faults of the branch, in order.
  package var faults: [Fault] {
    let neededIndices: Set<Int> = Set(faultMinimiser?.shortestPassing ?? faultIndices)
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

  /// Advances the search by about `steps` simulation steps.
  ///
  /// - Throws: `CommandError` if the condition does not become true on the branch.
  package mutating func proceed(for steps: Int) throws(CommandError) {
    guard !isOver else { return }
    guard replay != nil else {
      if recordedRun.continueRecording(for: steps) {
        beginReplay(keeping: faultIndices, grace: .seconds(0))
      }
      return
    }
    replay?.proceed(for: steps)
    guard let replay, let isMet = replay.wasConditionMet else { return }
    replayCount += 1
    guard isMet || faultMinimiser != nil else {
      throw CommandError(
        "the condition does not become true on this branch",
        help: "run until it does, or use `search` to find faults that make it true")
    }
    if isMet { commands = replay.commands }
    if faultMinimiser == nil {
      faultMinimiser = DeltaDebugger(replay.usedFaultIndices)
    } else if isMet {
      faultMinimiser?.accept(replay.usedFaultIndices)
    } else {
      faultMinimiser?.reject()
    }
    guard let candidate = faultMinimiser?.candidate else {
      isOver = true
      return
    }
    // Run a little past the original end, because leaving out faults changes the random latencies.
    // The extra time is kept short, so that an unrelated event such as a later timeout cannot make
    // the condition true.
    let maxLatency: Duration = initialWorld.configuration.mostLatency
    beginReplay(keeping: candidate, grace: Duration(microseconds: 5 * maxLatency.microseconds))
  }

  private mutating func beginReplay(keeping faults: [Int], grace: Duration) {
    replay = PartialReplay(
      recordedRun.entries, leavingOut: Set(faultIndices).subtracting(faults), from: initialWorld,
      until: condition, gracePeriod: grace)
  }
}
