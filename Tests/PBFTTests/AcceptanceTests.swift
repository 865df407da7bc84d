import Testing

@testable import PBFT

@Suite struct `Every condition of acceptance (§4.1 to §4.4)` {
  @Test(arguments: Refused.all)
  func `refuses with its rule and its values, and changes nothing`(refused: Refused) {
    var replica = Refused.bench.replica(1)
    for message in refused.before { replica.take(message) }
    let before = replica

    let effects = replica.step(.receive(refused.message, link: refused.message.author))

    #expect(effects == [.observed(.judged(refused.finding))])
    // But that one other is ahead: with f + 1 of them it would know that it is left behind.
    replica.epochState.aheadOfWindow = before.epochState.aheadOfWindow
    #expect(replica == before)
  }

  @Test func `a stale timer does nothing`() {
    var replica = Refused.bench.replica(1)
    replica.take(Refused.proposed)
    let before = replica
    #expect(
      replica.step(.timer(.viewChange, token: 99)) == [.observed(.held(.nothingNew(.timerCurrent)))]
    )
    #expect(
      replica.step(.timer(.resend, token: 99)) == [.observed(.held(.nothingNew(.timerCurrent)))])
    #expect(replica == before)
  }

  @Test func `a body that comes while the view changes brings no vote`() {
    let bench = Refused.bench
    var replica = bench.replica(1)
    replica.take(.prePrepare(bench.prePrepare(0, 1, bench.a.digest), nil))
    for other in [2, 3] { replica.take(.prepare(bench.prepare(0, 1, bench.a.digest, from: other))) }
    for message in Refused.leaving { replica.take(message) }

    let effects = replica.step(
      .receive(
        .data(
          DataMessage(
            .batch(SequenceNumber(1), bench.a.digest), .batch(bench.a), replica: ReplicaID(2),
            by: bench.key(2))), link: .replica(ReplicaID(2))))

    #expect(effects.count == 1)
    #expect(replica.log[SequenceNumber(1)]?.batch == bench.a)
  }

  @Test func `a bare digest is voted for when its requests have come`() {
    let bench = Refused.bench
    var replica = bench.replica(1)
    let bare = replica.step(
      .receive(
        .prePrepare(bench.prePrepare(0, 1, bench.a.digest), nil), link: .replica(ReplicaID(0))))
    #expect(!bare.contains(.broadcast(.prepare(bench.prepare(0, 1, bench.a.digest, from: 1)))))

    let whole = replica.step(
      .receive(
        .prePrepare(bench.prePrepare(0, 1, bench.a.digest), bench.a), link: .replica(ReplicaID(0))))
    #expect(whole.contains(.broadcast(.prepare(bench.prepare(0, 1, bench.a.digest, from: 1)))))
  }

  @Test func `a missing body is asked of all who voted for it`() {
    let bench = Refused.bench
    var replica = bench.replica(1)
    replica.take(.prePrepare(bench.prePrepare(0, 1, bench.a.digest), nil))
    for other in [2, 3] { replica.take(.prepare(bench.prepare(0, 1, bench.a.digest, from: other))) }

    let effects = replica.step(.timer(.resend, token: Replica.forcedToken))

    let fetch = Fetch(
      .batch(SequenceNumber(1), bench.a.digest), replica: ReplicaID(1), by: bench.key(1))
    for other in [0, 2, 3] {
      #expect(effects.contains(.send(.fetch(fetch), to: .replica(ReplicaID(other)))))
    }
  }

  @Test func `a state transfer does not end the wait for a NEW-VIEW`() {
    let bench = Refused.bench
    var replica = bench.replica(1)
    for message in Refused.leaving { replica.take(message) }
    #expect(replica.viewChangeTimer?.purpose == .newView)
    for other in [0, 2] {
      replica.take(.checkpoint(bench.checkpoint(6, bench.a.digest, from: other)))
    }
    #expect(replica.transfer?.sequence == SequenceNumber(6))
    #expect(replica.viewChangeTimer?.purpose == .newView)
  }
}
