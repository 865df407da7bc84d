import Evidence
import PBFT
import Simulation
import Testing

@Suite struct `Backups that collude with an equivocating primary` {
  private func runWithCollusion(_ replicaCount: Int, accomplices: [Int]) throws -> TestCluster {
    var cluster = TestCluster(cluster: try #require(Cluster(replicaCount: replicaCount)))
    try cluster.perform(.equivocate(r0, Equivocation()))
    for index in accomplices {
      try cluster.perform(.equivocate(ReplicaID(index), Equivocation(with: r0)))
    }
    try cluster.request(alice, "a")
    try cluster.request(bob, "b")
    try cluster.run(8_000)
    return cluster
  }

  @Test(arguments: [(4, [1]), (4, [2]), (4, [3]), (7, [1, 5]), (10, [2, 3, 9])])
  func `f + 1 colluding replicas break agreement`(replicaCount: Int, accomplices: [Int]) throws {
    #expect(
      try runWithCollusion(replicaCount, accomplices: accomplices).world.violations.contains {
        $0.invariant == .agreement
      })
  }

  @Test(arguments: [(7, [1]), (7, [6]), (10, [2, 3])])
  func `f colluding replicas break neither safety nor liveness`(
    replicaCount: Int, accomplices: [Int]
  )
    throws
  {
    let world = try runWithCollusion(replicaCount, accomplices: accomplices).world
    #expect(world.violations.isEmpty && world.clients.allSatisfy { $0.outstandingRequest == nil })
  }

  @Test func `a primary and a backup break agreement even if the backup starts colluding late`()
    throws
  {
    var cluster = TestCluster()
    try cluster.perform(.equivocate(r0, Equivocation()))
    try cluster.request(alice, "a")
    try cluster.request(bob, "b")
    try cluster.run(60)
    try cluster.perform(.equivocate(r1, Equivocation(with: r0)))
    try cluster.run(500)
    #expect(cluster.world.violations.contains { $0.invariant == .agreement })
  }

  @Test(arguments: [Command.honest(ReplicaID(1)), .crash(ReplicaID(1))])
  func `the primary still equivocates after the colluding backup crashes or turns honest`(
    _ commandEndingCollusion: Command
  )
    throws
  {
    var cluster = TestCluster()
    try cluster.perform(.equivocate(r0, Equivocation()))
    try cluster.perform(.equivocate(r1, Equivocation(with: r0)))
    try cluster.perform(commandEndingCollusion)
    try cluster.request(alice, "a")
    try cluster.request(bob, "b")
    try cluster.run(500)
    // On its own, the primary sends one request to R1 and R2, the other to R3, and no COMMIT.
    let digests = [r2, r3].map { cluster.world.progress(of: SequenceNumber(1), at: $0).digest }
    #expect(digests[0] != digests[1])
    let primarySentCommit = cluster.traceEvents.contains {
      if case .send(_, .commit, .replica(r0), _, _) = $0.kind { true } else { false }
    }
    #expect(!primarySentCommit)
  }

  @Test
  func `a replica cannot collude with an honest replica or with a backup that already colludes`()
    throws
  {
    var cluster = TestCluster()
    #expect(
      cluster.world.validationError(for: .equivocate(r1, Equivocation(with: r0)))?.help
        == "run `equivocate R0` first")
    try cluster.perform(.equivocate(r0, Equivocation()))
    try cluster.perform(.equivocate(r1, Equivocation(with: r0)))
    for (replica, partner) in [(r0, r0), (r2, r1), (r0, r1), (r2, ReplicaID(9))] {
      #expect(
        cluster.world.validationError(for: .equivocate(replica, Equivocation(with: partner))) != nil
      )
    }
  }
}
