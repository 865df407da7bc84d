internal import PBFT
internal import Simulation

/// One attempt at an attack: the commands to perform in each of several consecutive views.
///
/// Time is counted in ticks. A tick is half the maximum network latency, so the same plan works at
/// any latency.
///
/// A fork takes dozens of steps, too many for a breadth-first search, and random faults on single
/// messages rarely combine. A fault therefore applies to all messages of one kind in one view,
/// which reduces a fork to five or six choices.
struct AttackPlan: Hashable, Sendable {
  var stages: [Stage] = []
  /// How much longer to wait once the network is idle, to leave time for slower messages when the
  /// attack is repeated with other latencies.
  var spareTicks: Int = 0

  var lastMoveID: Int { stages.reduce(0) { $1.actions.reduce($0) { max($0, $1.move.id) } } }

  /// One part of a plan, usually the actions for one view.
  ///
  /// The first stages may instead prepare the cluster for the attack, for example by restarting
  /// crashed replicas.
  struct Stage: Hashable, Sendable {
    /// The stage's actions, sorted by tick.
    var actions: [Action] = []
    var endCondition: EndCondition = .whenNetworkIdle
  }

  /// The condition that ends a stage.
  enum EndCondition: Hashable, Sendable {
    /// The stage ends when no message is about to arrive, or at a time limit.
    ///
    /// It does not wait for messages that are delayed beyond the normal network latency.
    case whenNetworkIdle
    /// The stage ends at this tick, even if messages are in flight.
    case atTick(Int)
    /// The stage lasts for this many view-change timeouts, so that timers expire naturally.
    case afterTimeouts(Int)
    /// The stage ends when every client has its results, or after a few timeouts.
    case whenRequestsComplete
  }

  /// A command, scheduled for one tick of a stage.
  struct Action: Hashable, Sendable {
    /// The attacker's move, such as a fault or a view change, that this command is part of.
    let move: Move
    /// The time since the start of the stage, in units of half the maximum network latency.
    var tick: Int
    let command: Command
    /// The view that a forced timeout should move its replica to.
    ///
    /// The timeout is skipped if the replica has already reached that view.
    var targetView: View?

    /// Two negative `tick` values that order the actions at the very start of a stage.
    ///
    /// The attacker forces view-change timers to expire at `timeoutsTick`. Actions at
    /// `beforeTimeoutsTick` run just before, at the same simulated time.
    static let (beforeTimeoutsTick, timeoutsTick): (Int, Int) = (-2, -1)
  }

  /// One move by the attacker, such as a fault, a view change or a request.
  ///
  /// A move may take several commands.
  struct Move: Hashable, Sendable {
    let id: Int
    /// Whether this move counts towards the limit on an attack's length.
    ///
    /// For example, faults and view changes count, but client requests do not.
    let countsTowardsLimit: Bool
  }

  /// Returns a copy of the plan with only the actions that satisfy `isKept`.
  func filter(_ isKept: (Action) -> Bool) -> AttackPlan {
    AttackPlan(
      stages: stages.map {
        Stage(actions: $0.actions.filter(isKept), endCondition: $0.endCondition)
      }, spareTicks: spareTicks)
  }
}

extension [AttackPlan.Action] {
  /// The attacker's moves that these actions belong to, in order and without duplicates.
  ///
  /// An action is one command. A move, such as forcing a view change, can take several actions.
  var distinctMoves: [AttackPlan.Move] {
    var moves: [AttackPlan.Move] = []
    for action in self where !moves.contains(action.move) { moves.append(action.move) }
    return moves
  }
}

/// An attack plan with its position, counted from 1, among the plans of a search.
typealias NumberedPlan = (number: Int, plan: AttackPlan)
