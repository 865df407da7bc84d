internal import PBFT
internal import Simulation

/// One attempt at an attack: the commands to perform in each of several consecutive views.
///
/// Time is counted in ticks. A tick is half the maximum network latency, so the same plan works at
/// any latency.
struct Plan: Hashable, Sendable {
  var stages: [Stage] = []

  /// The part of a plan that covers one view, or the preparations before the first view.
  struct Stage: Hashable, Sendable {
    /// The stage's actions, sorted by tick.
    var actions: [Action] = []
    var end: End = .whenQuiet
  }

  /// The condition that ends a stage.
  enum End: Hashable, Sendable {
    /// The stage ends when no more messages are about to arrive.
    case whenQuiet
    /// The stage ends at this tick, even if messages are in flight.
    case atTick(Int)
    /// The stage lasts for this many view-change timeouts, so that timers expire naturally.
    case afterTimeouts(Int)
    /// The stage ends when every client has its results, or after a few timeouts.
    case whenAnswered
  }

  /// A command, scheduled for one tick of a stage.
  struct Action: Hashable, Sendable {
    let move: Move
    let tick: Int
    let command: Command
    /// For a command that forces a timeout, the view to which the timeout should lead.
    ///
    /// The command is skipped if its replica has already reached that view.
    var unlessInView: View?

    /// Two special ticks at the start of a stage: the second is for forced timeouts, and the first
    /// for actions that must precede them.
    ///
    /// Both are negative so that they sort before all other ticks. No simulated time passes between
    /// them.
    static let (beforeTimeoutsTick, timeoutsTick): (Int, Int) = (-2, -1)
  }

  /// One fault, view change or request, which may take several commands.
  struct Move: Hashable, Sendable {
    let id: Int
    /// Whether the move counts towards the search's limit on faults and view changes; false for a
    /// client request.
    let isCounted: Bool
  }

  /// Returns a copy of the plan with only the actions that satisfy `isKept`.
  func filter(_ isKept: (Action) -> Bool) -> Plan {
    Plan(stages: stages.map { Stage(actions: $0.actions.filter(isKept), end: $0.end) })
  }
}

extension [Plan.Action] {
  /// The faults, view changes and requests to which these actions belong, in order of first
  /// appearance.
  var moves: [Plan.Move] {
    var moves: [Plan.Move] = []
    for action in self where !moves.contains(action.move) { moves.append(action.move) }
    return moves
  }
}
