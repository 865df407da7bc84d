internal import PBFT
internal import Simulation

/// Explains a run that leaves a client waiting.
extension MechanismBuilder {
  func explainStall() {
    if let obstacle = lastingObstacle {
      addFaults(decisiveFaults + faults(behind: obstacle, at: world.step))
      add(.obstacle(obstacle))
    } else {
      let need: QuorumNeed? = addFaultsAndQuorum(
        decisiveFaults, among: decisiveFaults.filter { faults[$0].repair == nil })
      let isRejected: Bool = addRejection(of: decisiveFaults)
      if !isRejected, let obstacle = missingMessages {
        if case .missing(.viewChanges(_, let view, _, _, _), _) = obstacle {
          addReplicasWithoutTimer(before: view)
        }
        add(.obstacle(obstacle), isEssential: need == nil)
      }
    }
    addViewChangeForOthers()
    let count: Int = outcome.progress.viewStartsAfterFailure.count {
      $0.event.step > outcome.progress.lastAdvance.step
    }
    if count > 0, lastingObstacle != .viewsTooShort {
      add(.futileViewChanges(count), isEssential: false)
    }
  }

  private func addReplicasWithoutTimer(before view: View) {
    let timed: [Principal] = world.pendingTimers.filter { $0.name == .viewChange }.map(\.owner)
    let ids: [ReplicaID] = world.correctReplicas.filter {
      world.summary(of: $0).view < view && !timed.contains(.replica($0))
    }
    if !ids.isEmpty { add(.noTimer(ids)) }
  }

  /// Names a view change that has served some requests, although others are left waiting.
  private func addViewChangeForOthers() {
    guard world.loadInterval == nil, let answer = outcome.report.requests.slowest else { return }
    let wait: Range<Int> = answer.requestStep..<answer.acceptance.step
    if let start = outcome.progress.viewStarts.last(where: { wait.contains($0.event.step) }) {
      add(.servedInNewView(answer, start.view))
    }
  }

  /// What the final state shows, if the decisive faults alone produce it too.
  private var lastingObstacle: Obstacle? {
    if let obstacle = causes.result.obstacle {
      guard let decisive = causes.attribution?.decisive else { return obstacle }
      if let other = decisive.result.obstacle, obstacle.isKind(of: other) { return obstacle }
    }
    for case .partition(let sides) in faults[decisiveFaults].filter(\.isInForce).map(\.command) {
      if let obstacle = Obstacle(partition: sides, in: world) { return obstacle }
      if let client = outcome.explainedRequest?.client,
        let obstacle = Obstacle(sideOf: client, among: sides, in: world)
      {
        return obstacle
      }
    }
    let absent: [ReplicaID] = faults[decisiveFaults].compactMap { $0.absentReplica(in: world) }
    let voters: [ReplicaID] = world.members.replicas.filter { !absent.contains($0) }
    let quorum: Int = world.settings.voteThresholds.quorum
    return voters.count < quorum ? .tooFewVoters(voters, quorum: quorum) : nil
  }

  /// What is missing at the first timeout that shows anything, or else at the end.
  private var missingMessages: Obstacle? {
    failedViews(in: outcome.progress.lastAdvance.step...world.step).compactMap(\.obstacle).first
      ?? outcome.waits.first.flatMap { Obstacle($0, in: world) }
  }
}
