internal import PBFT
internal import Simulation

/// One attempt at an attack: the commands to perform in each of several consecutive views.
///
/// Time is counted in ticks of half the longest latency, so a plan fits any latency.
struct Plan: Hashable, Sendable {
  var stages: [Stage] = []

  /// The part of a plan for one view, or for the preparations before the first.
  struct Stage: Hashable, Sendable {
    /// In the order of their ticks.
    var actions: [Action] = []
    var end: End = .whenQuiet
  }

  /// When a stage ends.
  enum End: Hashable, Sendable {
    /// When no more messages are about to arrive.
    case whenQuiet
    /// At this tick, even if messages are in flight.
    case atTick(Int)
    /// After this many view-change timeouts, so that timers expire by themselves.
    case afterTimeouts(Int)
    /// When every client has its results, or after a few timeouts.
    case whenAnswered
  }

  /// One command of a move.
  struct Action: Hashable, Sendable {
    let move: Move
    let tick: Int
    let command: Command
    /// A replica that has already reached this view skips the command, which is then its timeout.
    var unlessInView: View?

    /// The ticks that order the actions at the start of a stage; no time passes between them.
    static let (beforeTimeouts, timeouts): (Int, Int) = (-2, -1)
  }

  /// One fault, view change or request, which may take several commands.
  struct Move: Hashable, Sendable {
    let id: Int
    /// Requests do not count towards the limit on moves.
    let isCounted: Bool
  }

  /// The same plan with only some of its actions.
  func filter(_ isKept: (Action) -> Bool) -> Plan {
    Plan(stages: stages.map { Stage(actions: $0.actions.filter(isKept), end: $0.end) })
  }
}

extension [Plan.Action] {
  /// The moves to which these actions belong, in order of first appearance.
  var moves: [Plan.Move] {
    var moves: [Plan.Move] = []
    for action in self where !moves.contains(action.move) { moves.append(action.move) }
    return moves
  }
}
