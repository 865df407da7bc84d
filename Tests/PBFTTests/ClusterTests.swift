import PBFT
import Testing

@Suite struct `Quorums (§4)` {
  @Test(arguments: [
    (4, 1, 3, 2), (5, 1, 4, 2), (6, 1, 4, 2), (7, 2, 5, 3), (8, 2, 6, 3), (9, 2, 6, 3),
    (10, 3, 7, 4), (13, 4, 9, 5), (16, 5, 11, 6),
  ])
  func `quorum sizes are correct for 4 to 16 replicas`(n: Int, f: Int, quorum: Int, weakQuorum: Int)
    throws
  {
    let cluster = try #require(Cluster(replicaCount: n))

    #expect(cluster.faultsTolerated == f)
    #expect(cluster.quorum == quorum)
    #expect(cluster.prepareQuorum == quorum - 1)
    #expect(cluster.weakQuorum == weakQuorum)
    // Any two quorums share a correct replica.
    #expect(2 * cluster.quorum - n > f)
    // The correct replicas can form a quorum on their own.
    #expect(n - f >= cluster.quorum)
    // A weak quorum (f + 1) includes a correct replica.
    #expect(cluster.weakQuorum > f)
    #expect(cluster.replicas.count == n)
  }

  @Test(arguments: [-1, 0, 1, 3, 17, 256])
  func `a cluster of fewer than 4 or more than 16 replicas is rejected`(n: Int) {
    #expect(Cluster(replicaCount: n) == nil)
  }

  @Test func `the primary of view v is replica v mod n`() {
    #expect(
      (0..<9).map { Settings().primary(of: View($0)).index } == [0, 1, 2, 3, 0, 1, 2, 3, 0])
  }
}
