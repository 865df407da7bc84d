import PBFT
import Simulation
import Testing

@Suite struct `The catalogue of Byzantine faults` {
  @Test(arguments: FaultKind.all(in: .pbft))
  func `every fault kind has a description and a working example command`(kind: FaultKind)
    throws
  {
    #expect(!kind.title.isEmpty && !kind.explanation.isEmpty && !kind.explanation.hasSuffix("."))
    #expect((kind.parameterForm == .none) == kind.parameterHelp.isEmpty)
    for replica in [r0, r3] {
      var testCluster = TestCluster()
      let command = kind.suggestion(for: replica, in: testCluster.world)
      #expect(kind.validationError(for: replica, in: testCluster.world) == nil)
      try testCluster.perform(command)
      #expect(testCluster.world.activeFaults(of: replica).map(\.label) == [kind.keyword])
      #expect(testCluster.world.isFaulty(replica))
      try testCluster.request(alice, "a")
      try testCluster.run(until: .accepted(alice), within: 300)
      #expect(testCluster.world.violations.isEmpty)
    }
  }

  @Test(arguments: ReplicationProtocol.allCases)
  func `each fault is listed under exactly one replica role, such as primary`(
    replicationProtocol: ReplicationProtocol
  ) {
    let kindsInRoleOrder = FaultKind.Role.allCases.flatMap {
      FaultKind.all($0, in: replicationProtocol)
    }
    #expect(kindsInRoleOrder.count == Set(kindsInRoleOrder).count)
    if replicationProtocol == .pbft {
      #expect(kindsInRoleOrder == FaultKind.all(in: replicationProtocol))
    }
    #expect(Set(kindsInRoleOrder) == Set(FaultKind.all(in: replicationProtocol)))
    #expect(Set(FaultKind.allCases.map(\.title)).count == FaultKind.allCases.count)
  }

  @Test func `a replica can have several faults, and the "honest" command clears them all`() throws
  {
    var testCluster = TestCluster()
    try testCluster.makeByzantine(r3, .lieToClients)
    try testCluster.makeByzantine(r3, .withhold, .message(.prepare), to: [r1])
    try testCluster.makeByzantine(r3, .withhold, .message(.commit))
    try testCluster.makeByzantine(r3, .repeatVotes, .count(2))
    try testCluster.makeByzantine(r3, .repeatVotes, .count(3))
    #expect(
      testCluster.world.activeFaults(of: r3).map(\.label)
        == ["lie-to-clients", "withhold", "withhold", "repeat-votes"])
    try testCluster.request(alice, "a")
    try testCluster.run(600)
    // R3 sends three PREPAREs each to R0 and R2, none to R1, no COMMIT, and a wrong reply to alice.
    #expect(testCluster.sentCount(of: .prepare, by: r3) == 6)
    #expect(testCluster.sentCount(of: .commit, by: r3) == 0)
    #expect(testCluster.acceptedResults(of: alice).first?.contains("R3") == false)
    try testCluster.perform(.honest(r3))
    #expect(testCluster.world.activeFaults(of: r3).isEmpty && testCluster.world.isFaulty(r3))
    try testCluster.request(alice, "b")
    try testCluster.run(600)
    #expect(testCluster.sentCount(of: .commit, by: r3) == 3)
  }

  @Test func `a fault can be limited to given recipients, sequence numbers and views`() throws {
    var testCluster = TestCluster()
    try testCluster.perform(
      .misbehave(
        r3,
        FaultSpecification(
          .withhold, .message(.prepare),
          target: FaultTarget(
            to: [.replica(r0)], numbers: SequenceNumber(2)...SequenceNumber(3), views: v0...v0))))
    for text in ["a", "b", "c", "d"] { try testCluster.request(alice, text) }
    try testCluster.run(until: .accepted(alice, 4))
    let withheldMessages = testCluster.traceEvents.compactMap {
      if case .drop(_, let message, _, let to, .withheld) = $0.kind {
        "\(message.kind.rawValue) \(message.view ?? v0) \(message.sequence?.number ?? 0) \(to)"
      } else {
        nil
      }
    }
    #expect(Set(withheldMessages) == ["PREPARE v0 2 R0", "PREPARE v0 3 R0"])
  }

  private static let invalidFaults:
    [(ReplicaID, FaultKind, FaultSpecification.Parameter?, FaultTarget, String)] = [
      (
        ReplicaID(9), .byHand, nil, .everything, "there is no replica R9; the replicas are R0 to R3"
      ),
      (
        r3, .withhold, nil, .everything,
        "withhold needs a parameter; give the message type to withhold, such as COMMIT"
      ),
      (r3, .usurp, .count(3), .everything, "usurp takes no parameter"),
      (
        r3, .censor, .client(ClientID(7)), .everything,
        "there is no client heidi; the clients are alice, bob, carol"
      ),
      (
        r3, .forgeSender, .replica(r3), .everything,
        "R3 cannot impersonate itself; name another replica"
      ),
      (
        r3, .askForView, .view(v0), .everything,
        "R3 is already in view 0, so a VIEW-CHANGE for view 0 would be ignored; use view 1 or higher"
      ),
      (
        r3, .wrongVotes, nil, FaultTarget(to: [.replica(r3)]),
        "R3 does not send messages to itself; name other recipients"
      ),
      (
        r3, .wrongVotes, nil, FaultTarget(to: [.client(alice)]),
        "alice receives none of the messages that wrong-votes affects; name a replica"
      ),
      (
        r3, .lieToClients, nil, FaultTarget(to: [.replica(r1)]),
        "R1 receives none of the messages that lie-to-clients affects; name a client"
      ),
      (
        r2, .wrongDigest, nil, FaultTarget(views: v0...View(1)),
        "this fault needs a primary, and R2 is not the primary of any of the given views; R2 is the primary of view 2"
      ),
      (
        r0, .twoNewViews, nil, FaultTarget(views: v0...View(3)),
        "this fault needs a primary, and R0 is not the primary of any of the given views; R0 is the primary of view 4"
      ),
      (
        r3, .hideProofs, nil, FaultTarget(numbers: n1...n1),
        "hide-proofs affects messages that have no sequence number; remove `n …`"
      ),
      (
        r3, .repeatVotes, .count(1), .everything,
        "the count 1 is out of range; give the number of copies of each vote, 2 to 20"
      ),
      (r3, .wrongVotes, .word("lunch"), .everything, "wrong-votes needs a parameter; "),
    ]

  @Test(arguments: invalidFaults.indices)
  func `an invalid fault command is rejected with a reason and a suggestion`(index: Int) throws {
    let (replica, kind, parameter, target, expectedMessage) = Self.invalidFaults[index]
    var testCluster = TestCluster()
    let stepBefore = testCluster.world.step
    let command = Command.misbehave(replica, FaultSpecification(kind, parameter, target: target))
    let error = #expect(throws: CommandError.self) { try testCluster.perform(command) }
    #expect(error?.description.hasPrefix(expectedMessage) == true, "\(error?.description ?? "")")
    #expect(testCluster.world.step == stepBefore && testCluster.world.faultCount == 0)
  }

  @Test func `a pointless fault, such as making a crashed replica lie, is rejected`()
    throws
  {
    var testCluster = TestCluster()
    try testCluster.perform(.crash(r2))
    #expect(throws: CommandError("R2 has crashed", help: "run `restart R2` first")) {
      try testCluster.makeByzantine(r2, .lieToClients)
    }
    try testCluster.perform(.silence(r3))
    #expect(
      throws: CommandError(
        "R3 is silent and sends no messages", help: "run `honest R3` first")
    ) { try testCluster.makeByzantine(r3, .lieToClients) }
    try testCluster.forceTimeout(at: r1)
    #expect(
      throws: CommandError(
        "R1 is already in view 1 and cannot return to an earlier view", help: "use view 1 or higher"
      )
    ) {
      try testCluster.perform(
        .misbehave(r1, FaultSpecification(.wrongVotes, target: FaultTarget(views: v0...v0))))
    }
  }

  @Test
  func `the user is told in which view a primary-only fault given to a backup will take effect`() {
    let world = TestCluster().world
    #expect(
      FaultKind.skipNumber.deferralReason(for: r2, in: world)
        == "R2 is a backup in view 0, so the fault starts when R2 becomes the primary in view 2")
    #expect(FaultKind.skipNumber.deferralReason(for: r0, in: world) == nil)
    #expect(FaultKind.wrongVotes.deferralReason(for: r2, in: world) == nil)
    #expect(
      FaultKind.thinNewView.deferralReason(for: r0, in: world)
        == "the fault starts when R0 becomes the primary of a new view (view 4 at the earliest)")
  }

  @Test
  func `an "equivocate" command cannot make a backup propose, or reuse an executed request`()
    throws
  {
    var testCluster = TestCluster()
    let plan = Equivocation(shares: [
      .init(requestName(alice), [r1]), .init(requestName(bob), [r3]),
    ])
    #expect(
      throws: CommandError(
        "R2 is a backup in view 0 and cannot propose alice/1",
        help: "use the primary, R0, or run `equivocate R2` alone for conflicting votes")
    ) { try testCluster.perform(.equivocate(r2, plan)) }
    try testCluster.request(alice, "a")
    try testCluster.run(600)
    #expect(
      throws: CommandError(
        "alice/1 has already been executed and will not be proposed again",
        help: "the client's next request would be alice/2")
    ) { try testCluster.perform(.equivocate(r0, plan)) }
    #expect(testCluster.world.faultCount == 0)
    try testCluster.perform(.equivocate(r2, Equivocation()))
  }

  @Test func `a command to forge a message is rejected if the sender or recipient does not exist`()
    throws
  {
    var testCluster = TestCluster()
    let noR9Error = CommandError("there is no replica R9", help: "the replicas are R0 to R3")
    let vote = Forgery.Content.commit(v0, n1, .bogus)
    let r9 = ReplicaID(9)
    #expect(throws: noR9Error) { try testCluster.forge(r9, r1, vote) }
    #expect(throws: noR9Error) { try testCluster.forge(r1, r9, vote) }
    // Unlike the real sender, the claimed sender may be a non-member such as R9. R16 is still
    // rejected, because no cluster has IDs above R15.
    let noR16Error = CommandError("there is no replica R16", help: "the replicas are R0 to R3")
    #expect(throws: noR16Error) {
      try testCluster.perform(
        .forge(Forgery(from: r1, to: .replica(r2), claim: ReplicaID(16), content: vote)))
    }
    #expect(testCluster.world.faultCount == 0)
    try testCluster.forge(r1, r2, vote)
    #expect(testCluster.world.isFaulty(r1))
    try testCluster.perform(.forge(Forgery(from: r1, to: .replica(r2), claim: r9, content: vote)))
    try testCluster.run(1_000)
    #expect(testCluster.discardCount(.knownSender, by: r2) == 1)
  }

  @Test
  func `a notice gives the view that a faulty backup will lead, for a random order of primaries`()
    throws
  {
    for seed in UInt64(1)...8 {
      let settings = Settings(primaries: .permuted(seed: seed))
      let world = World(
        Configuration(settings: settings, seed: seed, clientCount: 1, scheme: .ideal))
      for backup in world.replicas where !backup.isPrimary {
        let firstViewAsPrimary = try #require(
          (1...4).first { settings.primary(of: View($0)) == backup.id })
        let deferralReason = FaultKind.wrongDigest.deferralReason(for: backup.id, in: world)
        #expect(deferralReason?.hasSuffix("in view \(firstViewAsPrimary)") == true, "seed \(seed)")
        // Validating a huge view number must not iterate over the views before it.
        let distantView = View(9_000_000_000_000_000_000 + firstViewAsPrimary)
        for (views, isPrimary) in [
          (distantView...distantView, true), (distantView.next...distantView.next, false),
        ] {
          let fault = FaultSpecification(.wrongDigest, target: FaultTarget(views: views))
          var worldCopy = world
          let traceEvents = try? worldCopy.perform(.misbehave(backup.id, fault))
          #expect((traceEvents != nil) == isPrimary, "seed \(seed)")
        }
      }
    }
  }
}
