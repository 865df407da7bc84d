package import PBFT

/// The ordinary commands that take a sequence number to a phase, and what they do on the way.
package struct AdvancePlan: Sendable {
  /// A phase that one replica reaches.
  package struct Move: Hashable, Sendable {
    package let replica: ReplicaID
    package let phase: Milestone
    package let sequence: SequenceNumber
  }

  /// The simulation after the commands.
  @CopyOnWrite package internal(set) var world: World
  /// What each replica had executed before the commands.
  package let lastExecutedBefore: [SequenceNumber]
  package internal(set) var commands: [Command] = []
  package internal(set) var moves: [Move] = []
  /// The replicas that were asked to advance, and have done so.
  package internal(set) var advanced: [ReplicaID] = []
  /// The running replicas that `advance all` leaves behind.
  package internal(set) var blocked: [ReplicaID] = []
  /// The clients that had to get a result before they could send another request.
  package internal(set) var answeredClients: [ClientID] = []
  /// The replicas that had to enter the view first.
  package internal(set) var enteringReplicas: [ReplicaID] = []
}

extension World {
  /// Plans `advance` for one replica or, for nil, for every replica that can reach the phase.
  ///
  /// - Throws: `CommandError` with what is missing, if no replica can advance.
  package func planAdvance(of replica: ReplicaID?, to phase: Milestone, _ n: SequenceNumber)
    throws(CommandError) -> AdvancePlan
  {
    guard supports(.certificates), phase <= .executed else {
      throw CommandError(
        "`advance` knows only the phases of PBFT", help: "deliver the messages one by one")
    }
    if let replica { try check(.replica(replica)) }
    guard n > .zero else { throw CommandError("sequence numbers start at 1") }
    let planner: AdvancePlanner = AdvancePlanner(self)
    let targets: [ReplicaID] = (replica.map { [$0] } ?? members.replicas).filter {
      !planner.hasReached(phase, n, at: $0)
    }
    var errors: [CommandError] = []
    // A replica that the user has held back is not the one whose obstacle is of interest.
    let isExcused: (ReplicaID) -> Bool = { isCrashed($0) || isHoldingBack(n, from: $0) }
    for id in targets.filter({ !isExcused($0) }) + targets.filter(isExcused) {
      let before: AdvancePlan = planner.plan
      do throws(CommandError) {
        try planner.reach(phase, n, at: id)
        planner.plan.advanced.append(id)
      } catch {
        planner.plan = before
        errors.append(error)
        if !isCrashed(id) { planner.plan.blocked.append(id) }
      }
    }
    if planner.plan.advanced.isEmpty, let error = errors.first { throw error }
    return planner.plan
  }

  /// Returns the phase after the one that a PBFT replica has reached in the latest view.
  package func nextPhase(of n: SequenceNumber, at id: ReplicaID) -> Milestone {
    guard n > lastExecuted(of: id) else { return .executed }
    guard isActiveInLatestView(id) else { return .prePrepared }
    return [.prePrepared, .prepared, .committed].first { !hasReached($0, n, at: id) } ?? .executed
  }

  /// Whether the replica is active, and no NEW-VIEW for a later view is on its way to it.
  func isActiveInLatestView(_ id: ReplicaID) -> Bool {
    guard let status = viewStatus(of: id), status.isActive else { return false }
    guard machines.contains(where: { replicas[$0.index].enteredView > status.view }) else {
      return true
    }
    return !inFlight.contains {
      $0.to == .replica(id) && $0.message.kind == .newView && !$0.isHeld
        && $0.message.view ?? status.view > status.view
    }
  }
}
