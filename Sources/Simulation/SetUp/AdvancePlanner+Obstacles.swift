internal import PBFT

/// Says why a quorum is out of reach.
extension AdvancePlanner {
  func missingQuorum(
    _ kind: Message.Kind, _ n: SequenceNumber, at id: ReplicaID, without voters: [ReplicaID]
  ) -> CommandError {
    let thresholds: Thresholds = self[id].settings.voteThresholds
    let need: String =
      kind == .prepare
      ? "prepare seq \(n.number): it needs PREPAREs from \(thresholds.prepares) backups"
      : "commit seq \(n.number): it needs COMMITs from \(thresholds.quorum) prepared replicas"
    let obstacles: [(voter: ReplicaID, text: String)] = voters.sorted().map {
      ($0, obstacle(to: kind, n, from: $0, to: id))
    }
    let groups: [String] = obstacles.map(\.text).uniqued().map { text in
      obstacles.filter { $0.text == text }.map(\.voter.description).joined(separator: ", ") + ": "
        + text
    }
    return CommandError(
      "\(id) cannot \(need), and can get only \(voteCount(kind, n, at: id)) (\(groups.joined(separator: "; ")))"
    )
  }

  private func obstacle(
    to kind: Message.Kind, _ n: SequenceNumber, from voter: ReplicaID, to id: ReplicaID
  ) -> String {
    if isHeld(kind, n, from: voter, to: id) { return "vote held back" }
    if plan.world.isCrashed(voter) { return "crashed" }
    let before: AdvancePlan = plan
    defer { plan = before }
    let phase: Milestone = kind == .prepare ? .prePrepared : .prepared
    try? reach(phase, n, at: voter)
    if !self[voter].isActive || self[voter].view != self[id].view {
      return "not in view \(self[id].view.name)"
    }
    if plan.world.misbehaves(voter) { return "Byzantine" }
    if let digest = self[voter].log[n]?.prePrepare?.digest,
      digest != self[id].log[n]?.prePrepare?.digest
    {
      return "another request"
    }
    if hasReached(phase, n, at: voter) { return "no valid vote in flight" }
    if plan.world.isHoldingBack(n, from: voter) { return "held back" }
    return kind == .prepare ? "no PRE-PREPARE" : "cannot prepare"
  }

  /// Whether such a message is held back, or would be if it were sent.
  func isHeld(_ kind: Message.Kind, _ n: SequenceNumber, from sender: ReplicaID, to id: ReplicaID)
    -> Bool
  {
    let (link, view): (Link, View) = (Link(.replica(sender), .replica(id)), self[id].view)
    let filter: MessageFilter = MessageFilter(kind, views: view...view, numbers: n...n)
    return plan.world.links.faultEffects(for: kind, view, n, on: link).isHeld
      || plan.world.inFlight.contains { $0.isHeld && $0.link == link && filter.matches($0.message) }
  }
}
