import Testing

@testable import PBFT

@Suite struct `A message above the high watermark` {
  private var fixture = ReplicaFixture()

  private func proposal(_ n: Int, _ batch: Batch) -> Message {
    .prePrepare(fixture.prePrepare(0, n, batch.digest), batch)
  }

  /// Executes null requests at seq 1 and 2 and makes that checkpoint stable, so that H becomes 6.
  private func moveWatermarks(of replica: inout Replica) {
    for n in 1...2 {
      replica.deliver(proposal(n, .null))
      replica.deliver(.prepare(fixture.prepare(0, n, Batch.null.digest, from: 2)))
      for sender in [0, 2] {
        replica.deliver(.commit(fixture.commit(0, n, Batch.null.digest, from: sender)))
      }
    }
    for sender in [0, 2] {
      replica.deliver(
        .checkpoint(
          Checkpoint(
            sequence: SequenceNumber(2), digest: replica.state.digest, replica: ReplicaID(sender),
            in: 0, by: fixture.signingKey(sender))))
    }
  }

  @Test func `it is rejected, and enters the log only when the watermarks reach it`() {
    var replica = fixture.replica(1)
    for n in [5, 7] {
      let result = replica.deliver(proposal(n, fixture.batchA))
      #expect(result?.rule == .withinWatermarks && result?.verdict == .refused)
    }
    #expect(replica.log.slots.isEmpty)
    moveWatermarks(of: &replica)
    #expect(replica.log.slots.map(\.sequence.number) == [5])
    #expect(replica.phase(of: SequenceNumber(5)) == .prePrepared)
  }

  @Test mutating func `a sender's flood takes bounded memory`() {
    fixture.settings.maxClockDifference = .milliseconds(200)
    var replica = fixture.replica(1)
    for n in 5...500 { replica.deliver(proposal(n, fixture.batchA)) }
    #expect(replica.arrivals.earlyMessages.map(\.position) == Array(485...500))
    #expect(replica.arrivals.proposalTimes.count == 16)
  }

  @Test func `forwarded copies with other requests do not displace the primary's proposal`() {
    var replica = fixture.replica(1)
    for timestamp in 1...60 {
      if timestamp == 30 { replica.deliver(proposal(5, fixture.batchA)) }
      let copy = Message.prePrepare(
        fixture.prePrepare(0, 5, fixture.batchA.digest), Batch([fixture.request(1, timestamp)]))
      _ = replica.step(.receive(copy, link: .replica(ReplicaID(3))))
    }
    moveWatermarks(of: &replica)
    #expect(replica.log[SequenceNumber(5)]?.batch == fixture.batchA)
  }

  @Test(arguments: [(1_200, 5_000, true), (1_201, 5_000, false), (799, 1_000, false)])
  mutating func `its time is judged by its first arrival`(arrival: Int, use: Int, isAccepted: Bool)
  {
    fixture.settings.maxClockDifference = .milliseconds(200)
    var replica = fixture.replica(1)
    for clock in [arrival, use] {
      replica.clock = clock
      replica.deliver(proposal(5, Batch([fixture.request(0)], clock: 1_000)))
    }
    moveWatermarks(of: &replica)
    #expect(replica.phase(of: SequenceNumber(5)) == (isAccepted ? .prePrepared : .empty))
  }
}
