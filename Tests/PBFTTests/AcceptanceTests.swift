import Testing

@testable import PBFT

@Suite struct `Conditions for accepting a message (§4.1 to §4.4)` {
  @Test(arguments: RejectedMessageCase.all)
  func `a replica reports why it rejects a message, and leaves its protocol state unchanged`(
    testCase: RejectedMessageCase
  ) {
    var replica = RejectedMessageCase.fixture.replica(1)
    for message in testCase.priorMessages { replica.deliver(message) }
    let replicaBefore = replica

    let effects = replica.step(.receive(testCase.message, link: testCase.message.author))

    #expect(effects == [.observed(.judged(testCase.expectedResult))])
    // Exclude two fields from the comparison. A replica remembers who sent it messages above its
    // high watermark, because f + 1 such senders show that it has fallen behind.
    replica.epochState.votersAboveHighWatermark = replicaBefore.epochState.votersAboveHighWatermark
    // It also remembers a message that was only early.
    if [.withinWatermarks, .bufferBound].contains(testCase.expectedResult.rule) {
      replica.arrivalState = replicaBefore.arrivalState
    }
    #expect(replica == replicaBefore)
  }

  @Test func `a replica ignores a timeout from a timer that is not running`() {
    var replica = RejectedMessageCase.fixture.replica(1)
    replica.deliver(RejectedMessageCase.prePrepareForBatchA)
    let replicaBefore = replica
    #expect(
      replica.step(.timer(.viewChange, token: 99)) == [.observed(.held(.nothingNew(.timerCurrent)))]
    )
    #expect(
      replica.step(.timer(.resend, token: 99)) == [.observed(.held(.nothingNew(.timerCurrent)))])
    #expect(replica == replicaBefore)
  }

  @Test func `a request batch that arrives during a view change triggers no vote`() {
    let fixture = RejectedMessageCase.fixture
    var replica = fixture.replica(1)
    replica.deliver(.prePrepare(fixture.prePrepare(0, 1, fixture.batchA.digest), nil))
    for sender in [2, 3] {
      replica.deliver(.prepare(fixture.prepare(0, 1, fixture.batchA.digest, from: sender)))
    }
    for message in RejectedMessageCase.viewChangesToView2 { replica.deliver(message) }

    let effects = replica.step(
      .receive(
        .data(
          DataMessage(
            .batch(SequenceNumber(1), fixture.batchA.digest), .batch(fixture.batchA),
            replica: ReplicaID(2),
            by: fixture.signingKey(2))), link: .replica(ReplicaID(2))))

    #expect(effects.count == 1)
    #expect(replica.log[SequenceNumber(1)]?.batch == fixture.batchA)
  }

  @Test
  func `a backup sends PREPARE only after it has the requests that match the proposed digest`() {
    let fixture = RejectedMessageCase.fixture
    var replica = fixture.replica(1)
    let effectsWithoutBatch = replica.step(
      .receive(
        .prePrepare(fixture.prePrepare(0, 1, fixture.batchA.digest), nil),
        link: .replica(ReplicaID(0))))
    #expect(
      !effectsWithoutBatch.contains(
        .broadcast(.prepare(fixture.prepare(0, 1, fixture.batchA.digest, from: 1)))))

    let effectsWithBatch = replica.step(
      .receive(
        .prePrepare(fixture.prePrepare(0, 1, fixture.batchA.digest), fixture.batchA),
        link: .replica(ReplicaID(0))))
    #expect(
      effectsWithBatch.contains(
        .broadcast(.prepare(fixture.prepare(0, 1, fixture.batchA.digest, from: 1)))))
  }

  @Test func `a replica that lacks a proposed batch asks every replica that voted for that batch`()
  {
    let fixture = RejectedMessageCase.fixture
    var replica = fixture.replica(1)
    replica.deliver(.prePrepare(fixture.prePrepare(0, 1, fixture.batchA.digest), nil))
    for sender in [2, 3] {
      replica.deliver(.prepare(fixture.prepare(0, 1, fixture.batchA.digest, from: sender)))
    }

    let effects = replica.step(.timer(.resend, token: Replica.forcedToken))

    let fetch = Fetch(
      .batch(SequenceNumber(1), fixture.batchA.digest), replica: ReplicaID(1),
      by: fixture.signingKey(1))
    for voter in [0, 2, 3] {
      #expect(effects.contains(.send(.fetch(fetch), to: .replica(ReplicaID(voter)))))
    }
  }

  @Test func `starting a state transfer during a view change leaves the NEW-VIEW timer running`() {
    let fixture = RejectedMessageCase.fixture
    var replica = fixture.replica(1)
    for message in RejectedMessageCase.viewChangesToView2 { replica.deliver(message) }
    #expect(replica.viewChangeTimer?.purpose == .newView)
    for sender in [0, 2] {
      replica.deliver(.checkpoint(fixture.checkpoint(6, fixture.batchA.digest, from: sender)))
    }
    #expect(replica.transfer?.sequence == SequenceNumber(6))
    #expect(replica.viewChangeTimer?.purpose == .newView)
  }
}
