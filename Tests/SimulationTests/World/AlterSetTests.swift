import PBFT
import Simulation
import Testing

@Suite struct `Altering a part of a VIEW-CHANGE or NEW-VIEW` {
  /// Alters a faulty replica's VIEW-CHANGE or NEW-VIEW, delivers it, and returns the result of the
  /// recipient's checks.
  ///
  /// The setup makes checkpoint 2 stable and prepares sequence number 3. A VIEW-CHANGE then has
  /// both a checkpoint proof and a prepared certificate to alter.
  private func resultOfAltering(_ alteration: String, in kind: String) throws -> RuleResult? {
    var harness = try ScenarioHarness(
      "latency=60ms scheme=ideal K=2 L=4",
      """
      request alice append x a
      request alice append x b
      run until stable 2 within 9s
      run 200ms
      lose COMMIT *>*
      request alice append x c
      run 400ms
      misbehave R1 by-hand
      cut R0>*
      run until R1 sent VIEW-CHANGE
      """)
    let (link, recipient) = (
      kind == "VIEW-CHANGE" ? "R1>R2" : "R1>R3", kind == "VIEW-CHANGE" ? 2 : 3
    )
    if kind == "NEW-VIEW" { try harness.play("run until sent NEW-VIEW within 60s") }
    try harness.play("alter \(kind) \(link) \(alteration)")
    guard
      let id = harness.world.inFlight.first(where: {
        $0.message.kind.rawValue == kind && $0.to == .replica(ReplicaID(recipient))
          && $0.from == .replica(ReplicaID(1))
      })?.id
    else { return nil }
    let eventCountBefore = harness.traceEvents.count
    try harness.play("deliver #\(id)")
    for traceEvent in harness.traceEvents[eventCountBefore...] {
      if case .receive(id, _, _, _, let result) = traceEvent.kind { return result }
    }
    return nil
  }

  @Test(arguments: [
    ("VIEW-CHANGE", "view 1", Rule.viewChangeCounts), ("VIEW-CHANGE", "n 4", .stableProof),
    ("VIEW-CHANGE", "C R0 drop", .stableProof), ("VIEW-CHANGE", "C R2 digest bogus", .stableProof),
    ("VIEW-CHANGE", "C R0 n 4", .stableProof), ("VIEW-CHANGE", "P 3 digest null", .preparedProofs),
    ("VIEW-CHANGE", "P 3 view 5", .preparedProofs), ("VIEW-CHANGE", "P 3 n 2", .preparedProofs),
    ("VIEW-CHANGE", "P 3 drop", .viewChangeCounts),
    ("NEW-VIEW", "V R2 drop", .newViewQuorum), ("NEW-VIEW", "V R2 view 2", .newViewQuorum),
    ("NEW-VIEW", "O 3 drop", .newViewComputed), ("NEW-VIEW", "O 3 digest null", .newViewComputed),
    ("NEW-VIEW", "O 3 n 4", .newViewComputed), ("NEW-VIEW", "O 3 view 0", .newViewComputed),
  ])
  func `a replica rejects a VIEW-CHANGE or NEW-VIEW with a tampered proof or proposal`(
    kind: String, alteration: String, rule: Rule
  ) throws {
    let result = try #require(try resultOfAltering(alteration, in: kind))
    #expect(result.rule == rule)
    // Two test cases leave the VIEW-CHANGE valid: `view 1` sets the view that it already has, and
    // `P 3 drop` removes a whole certificate.
    let isStillValid = rule == .viewChangeCounts
    #expect((result.verdict == .accepted) == isStillValid)
  }

  @Test(arguments: [
    ("VIEW-CHANGE", "V R2 drop"), ("NEW-VIEW", "P 3 drop"), ("VIEW-CHANGE", "P 4 drop"),
    ("VIEW-CHANGE", "P 3 sender R2"), ("NEW-VIEW", "n 4"), ("VIEW-CHANGE", "C R9 drop"),
  ])
  func `altering a field or entry that the message lacks is an error`(
    kind: String, alteration: String
  ) {
    #expect(throws: (any Error).self) { try resultOfAltering(alteration, in: kind) }
  }
}
