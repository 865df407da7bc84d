package import PBFT
package import Simulation

/// What can be done about something that has not happened.
package struct Remedies: Hashable, Sendable {
  /// In the order in which they are worth trying.
  package let acts: [Command]
  /// Trying it has shown that the first is enough by itself.
  package let isEnough: Bool
}

/// What is enough: found out by trying it in a copy.
extension World {
  /// How long a remedy is given in a copy before it counts as not enough.
  private static let trial = Duration.seconds(10)

  /// The commands that bring a number to a milestone at a replica: those that are enough by themselves come first.
  package func remedies(
    for reason: Reason, _ milestone: Milestone, _ n: SequenceNumber, at replica: ReplicaID
  ) -> Remedies {
    // It may have reached the milestone in an earlier view, and with a state it comes to be executed without votes.
    let goals = [milestone.condition(n, replica), .executed(n, nil, .replica(replica))]
    return remedies(for: reason, until: goals.filter { !holds($0) })
  }

  /// What can be done so that one of these becomes true: time alone where that is enough, otherwise the first act
  /// of the chain after which it is, and then the others in their order.
  package func remedies(for reason: Reason, until goals: [Condition]) -> Remedies {
    var copy = self
    // Signing takes the most time, and changes nothing that happens.
    copy.use(.ideal)
    for goal in goals where copy.reaches(goal) {
      return Remedies(acts: [.runUntil(goal, within: nil)], isEnough: true)
    }
    let acts = reason.remedies.filter { if case .run = $0 { false } else { true } }
    // Where one link is named others may be at fault too.
    let heals = acts.contains { if case .heal(.some) = $0 { true } else { false } }
    let candidates =
      acts.prefix(6) + (heals && !acts.contains(.heal(nil)) ? [.heal(nil)] : [])
      // What is missing may be a rule that no chain names.
      + Rule.allCases.filter(rulesOff.contains).prefix(4).map { .rule($0, isOn: true) }
    let enough = candidates.first { act in
      var tried = copy
      guard (try? tried.perform(act)) != nil else { return false }
      return goals.contains(where: tried.reaches)
    }
    return Remedies(
      acts: (enough.map { [$0] } ?? []) + reason.remedies.filter { $0 != enough },
      isEnough: enough != nil)
  }

  private func reaches(_ goal: Condition) -> Bool {
    var copy = self
    return (try? copy.perform(.runUntil(goal, within: Self.trial))) != nil
  }
}

extension Milestone {
  /// As a condition: `R2 committed 3`.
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
