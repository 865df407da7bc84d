internal import PBFT
package import Simulation

/// A world that commands are tried on: what makes sense is done and noted, what does not is left out.
package struct Trial: Sendable {
  package private(set) var world: World
  /// What was done.
  ///
  /// Done to a new world of the same configuration, the same happens.
  package private(set) var commands: [Command] = []
  /// How many of the commands came before the faults stopped; nil until they do.
  var faultCommands: Int?
  private var counted = Tally()
  /// What happened, where it is kept.
  package private(set) var happenings: [Happening] = []
  private let keepsHappenings: Bool
  /// What has not been done long after the faults stopped.
  var unsettled: Unsettled?
  /// How correct replicas were apart when all links had come back and nobody waited for anything.
  var partings: Set<Parting> = []
  /// Bit i: replica i has sent or should have got what a lossy link or a command took away.
  var robbed: UInt16 = 0
  /// Whether it was ended before it was known if everything is done.
  var isGivenUp = false
  /// Whether the demands of `soak --mixed` apply.
  let isMixed: Bool

  package init(_ configuration: Configuration, mixed: Bool = false, keepingHappenings: Bool = false)
  {
    isMixed = mixed
    world = World(configuration)
    keepsHappenings = keepingHappenings
  }

  /// What happened so far, as numbers.
  package var tally: Tally {
    var tally = counted
    tally.worlds = 1
    tally.steps = world.step
    tally.violations = world.violations.count
    tally.unsettled = unsettled == nil ? 0 : 1
    tally.givenUp = isGivenUp ? 1 : 0
    tally.apartByLoss = partings.contains(.byLoss) ? 1 : 0
    tally.apartAlone = partings.contains(.alone) ? 1 : 0
    return tally
  }

  /// Carries out a command if it makes sense now.
  package mutating func attempt(_ command: Command) {
    guard let happenings = try? world.perform(command) else { return }
    note(command)
    for happening in happenings {
      counted.count(happening)
      if case .drop(_, _, let from, let to, .lossy) = happening.kind { rob(from, to) }
      if case .drop(_, _, let from, let to, .dropped) = happening.kind { rob(from, to) }
    }
    if keepsHappenings { self.happenings += happenings }
  }

  private mutating func rob(_ ends: Principal...) {
    for case .replica(let replica) in ends { robbed |= 1 << UInt16(replica.index) }
  }

  /// Whether something from it or to it was lost on a link that never came back, since it was never down.
  func hasLost(_ replica: ReplicaID) -> Bool { robbed & (1 << UInt16(replica.index)) != 0 }

  /// Time that passes in several pieces passes as one.
  private mutating func note(_ command: Command) {
    if case .run(let more) = command, commands.count > faultCommands ?? 0,
      case .run(let before)? = commands.last
    {
      commands[commands.count - 1] = .run(
        Duration(microseconds: before.microseconds + more.microseconds))
    } else {
      commands.append(command)
    }
  }
}
