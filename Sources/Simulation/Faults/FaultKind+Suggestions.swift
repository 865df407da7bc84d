public import PBFT

extension FaultKind {
  /// Returns the command that a menu offers for injecting this fault, with parameters that suit the
  /// replica's current state.
  public func suggestion(for replica: ReplicaID, in world: World) -> Command {
    let replicaState: any CorruptibleReplica = world.corruptibleReplica(replica)
    let otherReplicas = world.machines.filter { $0 != replica }
    let lastPeer = Principal.replica(otherReplicas[otherReplicas.count - 1])
    var parameter: FaultSpecification.Parameter?
    var target = FaultTarget.everything
    switch parameterForm {
    case .none: if self == .badMAC { target = FaultTarget(to: [lastPeer]) }
    case .message:
      // By default, a primary withholds its proposals from one backup, and a backup withholds its
      // commit votes from all replicas.
      let currentProtocol = world.settings.protocol
      parameter = .message(
        replicaState.isPrimary ? currentProtocol.proposalKind : currentProtocol.commitVoteKind)
      if replicaState.isPrimary { target = FaultTarget(to: [lastPeer]) }
    case .client:
      parameter = .client(replicaState.firstWaitingClient ?? world.clients[0].id)
    case .time:
      // Stay just below the view-change timeout, so that the backups do not suspect the primary.
      parameter = .time(
        Duration(microseconds: world.settings.viewChangeTimeout.microseconds / 10 * 9))
    case .count: parameter = .count(3)
    case .view: parameter = .view((0..<5).reduce(replicaState.view) { view, _ in view.next })
    case .replica: parameter = .replica(otherReplicas[otherReplicas.count - 1])
    case .words(let words): parameter = words.first.map { .word($0) }
    }
    return .misbehave(replica, FaultSpecification(self, parameter, target: target))
  }

  /// Returns the protocol's fault kinds for one replica role, such as primary, in menu order.
  public static func all(
    _ role: Role, in protocol: ReplicationProtocol = .pbft
  ) -> [FaultKind] {
    all(in: `protocol`).filter { $0.role == role }
  }
}
