package import PBFT
package import Simulation

/// The commands suggested to the user for getting a stalled request or sequence number moving.
package struct Remedies: Hashable, Sendable {
  /// The suggested commands, most promising first.
  package let commands: [Command]
  /// Whether the first command ended the stall by itself in a test run on a copy of the simulation.
  package let firstCommandEndsStall: Bool
}

/// Finds the commands that unblock a stalled request or sequence number, by trying them on a copy
/// of the simulation.
extension World {
  /// How long to simulate when testing whether a suggested command ends the stall.
  private static let trialDuration = Duration.seconds(10)

  /// Returns the commands that may bring sequence number `n` to the given phase at a replica.
  ///
  /// If a test run shows that one command is enough on its own, that command comes first.
  package func remedies(
    for reason: Reason, _ milestone: Milestone, _ n: SequenceNumber, at replica: ReplicaID
  ) -> Remedies {
    // Executing `n` also counts as success, because the replica may skip the requested phase. It
    // may have completed that phase in an earlier view, or may catch up by state transfer.
    let goals = [milestone.condition(n, replica), .executed(n, nil, .replica(replica))]
    return remedies(for: reason, until: goals.filter { !holds($0) })
  }

  /// Returns the commands that may make one of `goals` true.
  ///
  /// If waiting for up to `trialDuration` is enough, the result is a single `run until` command.
  /// Otherwise it lists the commands that `reason` suggests. If a test run on a copy of the
  /// simulation finds a command that works, that command heads the list.
  package func remedies(for reason: Reason, until goals: [Condition]) -> Remedies {
    var scratchWorld = self
    // Use simulated signatures, which are much faster than real ones and give the same outcome.
    scratchWorld.useSignatureScheme(.ideal)
    for goal in goals where scratchWorld.reachesByWaiting(goal) {
      return Remedies(commands: [.runUntil(goal, within: nil)], firstCommandEndsStall: true)
    }
    let commands = reason.remedies.filter { if case .run = $0 { false } else { true } }
    // If `reason` names one faulty link, other links may be faulty too, so also try healing all
    // links.
    let healsOneLink = commands.contains { if case .heal(.some) = $0 { true } else { false } }
    let candidates =
      commands.prefix(6) + (healsOneLink && !commands.contains(.heal(nil)) ? [.heal(nil)] : [])
      // The stall may be caused by a disabled rule that `reason` does not mention.
      + Rule.allCases.filter(rulesOff.contains).prefix(4).map { .rule($0, isOn: true) }
    let unblockingCommand = candidates.first { command in
      var trialWorld = scratchWorld
      guard (try? trialWorld.perform(command)) != nil else { return false }
      return goals.contains(where: trialWorld.reachesByWaiting)
    }
    return Remedies(
      commands: (unblockingCommand.map { [$0] } ?? [])
        + reason.remedies.filter { $0 != unblockingCommand },
      firstCommandEndsStall: unblockingCommand != nil)
  }

  private func reachesByWaiting(_ goal: Condition) -> Bool {
    var copy = self
    return (try? copy.perform(.runUntil(goal, within: Self.trialDuration))) != nil
  }
}

extension Milestone {
  /// Returns a condition, such as `R2 committed 3`, that holds when sequence number `n` has reached
  /// this phase at the replica.
  func condition(_ n: SequenceNumber, _ replica: ReplicaID) -> Condition {
    switch self {
    case .prePrepared: .phase(.prePrepared, n, nil, .replica(replica))
    case .prepared: .phase(.prepared, n, nil, .replica(replica))
    case .committed: .phase(.committed, n, nil, .replica(replica))
    case .executed: .executed(n, nil, .replica(replica))
    case .logged: .phase(.logged, n, nil, .replica(replica))
    case .accepted: .phase(.accepted, n, nil, .replica(replica))
    case .chosen: .phase(.chosen, n, nil, .replica(replica))
    }
  }
}
