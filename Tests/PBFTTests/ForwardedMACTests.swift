import PBFT
import Testing

@Suite struct `A message with MACs that another replica forwards` {
  @Test(arguments: [(2, true, true), (3, true, false), (3, false, true)])
  func `a forwarded PREPARE with MACs is rejected unless the ban on forwarding is disabled`(
    _ sender: Int, _ isRuleOn: Bool, _ isCounted: Bool
  ) throws {
    var fixture = ReplicaFixture()
    fixture.settings.usesMACs = true
    if !isRuleOn { fixture.settings.rulesOff.insert(.ownWords) }
    var replica = fixture.replica(1)
    let proposal = fixture.prePrepare(0, 1, fixture.batchA.digest, by: fixture.replica(0).signer)
    replica.deliver(.prePrepare(proposal, fixture.batchA))
    let prepare = fixture.prepare(
      0, 1, fixture.batchA.digest, from: 2, by: fixture.replica(2).signer)
    let message = Message.prepare(prepare)
    try #require(message.macCount == 3 && message.isAuthentic(for: replica.id))

    let effects = replica.step(.receive(message, link: .replica(ReplicaID(sender))))
    guard case .observed(.judged(let result))? = effects.first else {
      Issue.record("no verdict in \(effects)")
      return
    }
    #expect(result.verdict == (isCounted ? .accepted : .refused))
    #expect(isCounted || result.rule == .ownWords)
    let voters = replica.log[SequenceNumber(1)]?.prepares.map(\.replica) ?? []
    #expect(voters.contains(ReplicaID(2)) == isCounted)
  }
}
