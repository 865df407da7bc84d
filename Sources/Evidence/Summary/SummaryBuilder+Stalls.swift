internal import PBFT
internal import Simulation

/// Finds the step that leaves a client waiting.
extension SummaryBuilder {
  func stepToStall(of subject: RequestCourse) -> Step {
    if let obstacle = lastingObstacle(to: subject) {
      return Step(
        claims: [.obstacle(obstacle, step: world.step, nil)],
        faults: faults(behind: obstacle, at: world.step))
    }
    let need: QuorumNeed? = QuorumNeed(
      faults[decisiveFaults].filter { $0.repair == nil }, in: world)
    if let reason = rejection(of: decisiveFaults) ?? need.map(OutcomeClaim.quorumNeed) {
      return Step(claims: [reason])
    }
    if let failed = lastFailedView, let obstacle = failed.obstacle {
      let view: View? = failed.view < world.clusterView.view ? failed.view : nil
      return Step(claims: [.obstacle(obstacle, step: failed.step, view)])
    }
    let obstacle: Obstacle? =
      Obstacle(leftViewIn: world) ?? outcome.waits.first.flatMap { Obstacle($0, in: world) }
    return Step(
      claims: obstacle.map { [.obstacle($0, step: world.step, nil)] } ?? [],
      faults: faults(behind: obstacle, at: world.step))
  }

  /// What the final state shows, if the decisive faults alone produce it too.
  private func lastingObstacle(to subject: RequestCourse) -> Obstacle? {
    if let obstacle = causes.result.obstacle {
      guard let decisive = causes.attribution?.decisive else { return obstacle }
      if let other = decisive.result.obstacle, obstacle.isKind(of: other) { return obstacle }
    }
    for case .partition(let sides) in faults[decisiveFaults].filter(\.isInForce).map(\.command) {
      let obstacle: Obstacle? =
        Obstacle(partition: sides, in: world)
        ?? Obstacle(sideOf: subject.name.client, among: sides, in: world)
      if let obstacle { return obstacle }
    }
    let absent: [ReplicaID] = faults[decisiveFaults].compactMap { $0.absentReplica(in: world) }
    let voters: [ReplicaID] = world.members.replicas.filter { !absent.contains($0) }
    let quorum: Int = world.settings.voteThresholds.quorum
    return voters.count < quorum ? .tooFewVoters(voters, quorum: quorum) : nil
  }

  /// The latest of the last few views whose end shows more than that replicas have left it.
  private var lastFailedView: FailedView? {
    let views: [View] = endedViews(in: outcome.progress.lastAdvance.step...world.step)
    for view in views.suffix(4).reversed() {
      guard let failed = failedView(view, before: world.step) else { continue }
      switch failed.obstacle {
      case nil, .tooFewInView, .primaryHasLeft, .missing(.awaitsNewView, _),
        .missing(.fewActive, _):
        continue
      default: return failed
      }
    }
    return views.first.flatMap { failedView($0, before: world.step) }
  }
}
