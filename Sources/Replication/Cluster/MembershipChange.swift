/// A reconfiguration that the administrator requests: the replicas that join and those that leave
/// (not in the PBFT paper).
public struct MembershipChange: Hashable, Sendable, CustomStringConvertible {
  /// The epoch (the period between two reconfigurations) whose membership is to be changed.
  public let epoch: Int
  /// The replicas that join, in the order in which they will become primary.
  public let joining: [ReplicaID]
  public let leaving: [ReplicaID]

  public init(for epoch: Int, joining: [ReplicaID], leaving: [ReplicaID]) {
    self.epoch = epoch
    self.joining = joining
    self.leaving = leaving
  }

  /// The change as text, such as `members 0: +R4 -R2`.
  public var description: String {
    (["members \(epoch):"] + joining.map { "+\($0)" } + leaving.map { "-\($0)" })
      .joined(separator: " ")
  }
}

extension Membership {
  /// Returns the membership after a change.
  ///
  /// The remaining replicas keep their order in the rotation of primaries, and joining replicas
  /// come last. The new membership applies only to sequence numbers above `since`.
  package func applying(_ change: MembershipChange, since: SequenceNumber) -> Membership {
    Membership(
      epoch: epoch + 1, since: since,
      leading: primaryOrder.filter { !change.leaving.contains($0) } + change.joining)
  }
}
