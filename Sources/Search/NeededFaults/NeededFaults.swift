internal import PBFT
package import Simulation

/// Finds the faults on a branch without which a condition does not become true.
///
/// It replays the branch with fewer and fewer faults, in increments, until none can be left out.
package struct NeededFaults: Sendable {
  /// A fault command and the step of the original branch that it led to.
  package struct Fault: Hashable, Sendable {
    package let step: Int
    package let command: Command
    package let isNeeded: Bool
  }

  package let condition: Condition
  /// How many replays are finished.
  package private(set) var replayCount: Int = 0
  /// The run with the fewest faults so far, from step 0.
  package private(set) var commands: [Command] = []
  package private(set) var isOver: Bool = false

  private let start: World
  private var recorded: RecordedRun
  /// Nil while the branch is being recorded.
  private var replay: PartialReplay?
  /// Nil until the replay with all faults has met the condition.
  private var debugger: DeltaDebugger<Int>?

  /// Examines the present line up to the current step if the condition holds there, and else to its end.
  ///
  /// - Throws: `CommandError` if the condition makes no sense in this simulation.
  package init(for condition: Condition, in history: History) throws(CommandError) {
    try history.world.require(.faultInjection)
    try history.world.resolve(condition)
    self.condition = condition
    start = World(history.world.configuration).trialCopy(for: condition)
    let last: Int = history.world.holds(condition) ? history.step : history.end
    recorded = RecordedRun(history.recordedActions(upTo: last), from: start)
  }

  /// All faults of the branch, in order.
  package var faults: [Fault] {
    let needed: Set<Int> = Set(debugger?.kept ?? faultIndices)
    return faultIndices.compactMap { index in
      let entry: RecordedRun.Entry = recorded.entries[index]
      return entry.command.map {
        Fault(step: entry.step, command: $0, isNeeded: needed.contains(index))
      }
    }
  }

  private var faultIndices: [Int] {
    recorded.entries.indices.filter { recorded.entries[$0].command?.isFault ?? false }
  }

  /// Continues for about `steps` steps.
  ///
  /// - Throws: `CommandError` if the condition does not become true on the branch.
  package mutating func proceed(for steps: Int) throws(CommandError) {
    guard !isOver else { return }
    guard replay != nil else {
      if recorded.proceed(for: steps) { beginReplay(keeping: faultIndices, grace: .seconds(0)) }
      return
    }
    replay?.proceed(for: steps)
    guard let replay, let isMet = replay.result else { return }
    replayCount += 1
    guard isMet || debugger != nil else {
      throw CommandError(
        "the condition does not become true on this branch",
        help: "run until it does, or use `search` to find faults that make it true")
    }
    if isMet { commands = replay.commands }
    if debugger == nil {
      debugger = DeltaDebugger(replay.usedFaults)
    } else if isMet {
      debugger?.accept(replay.usedFaults)
    } else {
      debugger?.reject()
    }
    guard let candidate = debugger?.candidate else {
      isOver = true
      return
    }
    // Enough for other random latencies, but not for another cause such as a later timeout.
    let latency: Duration = start.configuration.mostLatency
    beginReplay(keeping: candidate, grace: Duration(microseconds: 5 * latency.microseconds))
  }

  private mutating func beginReplay(keeping faults: [Int], grace: Duration) {
    replay = PartialReplay(
      recorded.entries, leavingOut: Set(faultIndices).subtracting(faults), from: start,
      until: condition, grace: grace)
  }
}
