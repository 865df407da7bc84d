/// A reconfiguration that the administrator requests: the replicas that join and those that leave
/// (not in the PBFT paper).
public struct MembershipChange: Hashable, Sendable, CustomStringConvertible {
  /// The epoch that it is made for: in another one there are other members.
  public let epoch: Int
  /// In the order in which they will lead.
  public let joining: [ReplicaID]
  public let leaving: [ReplicaID]

  public init(for epoch: Int, joining: [ReplicaID], leaving: [ReplicaID]) {
    self.epoch = epoch
    self.joining = joining
    self.leaving = leaving
  }

  /// `members 0: +R4 -R2`.
  public var description: String {
    (["members \(epoch):"] + joining.map { "+\($0)" } + leaving.map { "-\($0)" })
      .joined(separator: " ")
  }
}

extension Membership {
  /// The members after a change: who stays keeps the order, and who joins leads last.
  ///
  /// Up to the number `since` those of now decide.
  package func after(_ change: MembershipChange, since: SequenceNumber) -> Membership {
    Membership(
      epoch: epoch + 1, since: since,
      leading: leaders.filter { !change.leaving.contains($0) } + change.joining)
  }
}
