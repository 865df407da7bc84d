import Replication
import Testing

/// Tests the quorum sizes and the order of primaries of a membership.
@Suite struct `Membership quorums` {
  private func members(_ numbers: some Sequence<Int>) -> [ReplicaID] {
    numbers.map { ReplicaID($0) }
  }

  /// The arguments are n, f and the quorum size for each PBFT cluster size from 4 to 16.
  @Test(arguments: [
    (4, 1, 3), (5, 1, 4), (6, 1, 4), (7, 2, 5), (8, 2, 6), (9, 2, 6), (10, 3, 7), (11, 3, 8),
    (12, 3, 8), (13, 4, 9), (14, 4, 10), (15, 4, 10), (16, 5, 11),
  ])
  func `any two quorums share a correct member at every cluster size`(n: Int, f: Int, quorum: Int) {
    let membership = Membership(epoch: 1, since: .zero, leading: members(0..<n))
    #expect(membership.cluster.faultsTolerated == f)
    #expect(membership.cluster.quorum == quorum)
    // Two quorums share more than f members, and the correct members alone form a quorum.
    #expect(2 * quorum - n > f && quorum <= n - f)
    #expect(membership.isQuorum(ReplicaSet(members(0..<quorum))))
    #expect(!membership.isQuorum(ReplicaSet(members(1..<quorum))))
    #expect(membership.includesCorrectReplica(ReplicaSet(members(0...f))))
    #expect(!membership.includesCorrectReplica(ReplicaSet(members(1...f))))
  }

  @Test func `a non-member never counts towards a quorum or becomes primary`() {
    let membership = Membership(epoch: 2, since: SequenceNumber(8), leading: members([3, 5, 4, 6]))
    #expect((0..<5).map { membership.primary(of: View($0)).index } == [3, 5, 4, 6, 3])
    #expect(membership.isQuorum(ReplicaSet(members([3, 4, 6]))))
    #expect(!membership.isQuorum(ReplicaSet(members([0, 1, 2, 3, 4]))))
    #expect(!membership.contains(ReplicaID(0)) && !membership.contains(ReplicaID(40)))
  }
}
