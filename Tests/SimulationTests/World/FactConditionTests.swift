import PBFT
import Simulation
import Testing

@Suite struct `Scenario conditions on messages, rules, disks and timers` {
  /// Returns a run whose primary has just crashed, with a request prepared at R1 and R2 but unknown
  /// to R3.
  private func harnessBeforeViewChange() throws -> ScenarioHarness {
    try ScenarioHarness(
      "latency=60ms scheme=ideal K=2 L=4",
      """
      cut R3<>*
      lose COMMIT *>*
      request alice append x a
      run until R1 prepared 1
      run 300ms
      crash R0
      heal
      """)
  }

  @Test func `conditions can inspect the sets C, P, V and O of view-change messages`() throws {
    var harness = try harnessBeforeViewChange()
    #expect(
      try !harness.holds("R1 P 1") && !harness.holds("R1 P empty") && !harness.holds("R1 O empty"))
    try harness.play("run until view 1 at any correct within 60s\nrun 200ms")
    #expect(try harness.holds("R1 P 1 alice/1 and R2 P 1 and R3 P empty and not R3 P 1"))
    #expect(try harness.holds("R1 P 1 and not R1 P 1 null and not R1 P 2"))
    #expect(try harness.holds("C empty at any correct and not R1 C R2"))
    #expect(try harness.holds("R1 V R2 and R1 V R3 and not R1 V R0 and R2 V R1"))
    #expect(try harness.holds("R1 O 1 alice/1 and R2 O 1 and not R1 O 2 and not R1 O empty"))
    #expect(try harness.holds("R1 sent VIEW-CHANGE v1 and not R1 sent VIEW-CHANGE v2"))
    #expect(try harness.holds("R1 sent NEW-VIEW v1 = 3 and sent NEW-VIEW R1>R2 <= 1"))
    try harness.play(
      "request bob append x b\nrequest bob append x c\nrun until R2 stable 2 within 60s\nfire R2 view-change"
    )
    #expect(try harness.holds("R2 C R1 and R2 C R2 and R2 sent VIEW-CHANGE n2 and not R2 P 1"))
  }

  @Test func `a scenario can compare a replica's view or sequence number with a given value`()
    throws
  {
    var harness = try ScenarioHarness("latency=60ms scheme=ideal")
    try harness.play("request alice append x a\nrequest alice append x b\nrun until executed 2")
    #expect(try harness.holds("executed = 2 and R1 executed <= 2 and executed >= 1 and executed 1"))
    #expect(try !harness.holds("executed = 1 or R1 executed <= 1 or executed 3"))
    #expect(try harness.holds("view = 0 and view <= 3 and not changing <= 9 and stable = 0"))
    try harness.play("fire R3 view-change")
    #expect(try harness.holds("R3 changing = 1 and not R3 view <= 9 and view = 0 at any correct"))
  }

  @Test func `a scenario can test whether a replica has applied a given protocol rule`() throws {
    var harness = try ScenarioHarness("latency=60ms scheme=ideal K=2 L=4")
    try harness.play("cut R3<>*")
    for text in "abcdef" { try harness.play("request alice append x \(text)") }
    try harness.play("run until executed 6 at any correct within 60s\nrun 500ms")
    #expect(try !harness.holds("R3 accepted state-transfer"))
    try harness.play(
      "heal\nrequest bob get x\nrequest bob get x\nrun until R3 executed 6 within 60s")
    #expect(try harness.holds("R3 accepted state-transfer and not R0 accepted state-transfer"))
    #expect(try harness.holds("accepted state-transfer at any correct"))
    // If the condition says that a replica applied a rule, the simulator's coverage statistics must
    // agree.
    for rule in Rule.allCases where rule.applies(to: .pbft) && rule.feature == nil {
      let holdsAtAnyReplica = try harness.holds("accepted \(rule.name) at any correct")
      if holdsAtAnyReplica { #expect(harness.world.coverage[rule].accepted > 0, "\(rule.name)") }
    }
    #expect(try harness.holds("R0 accepted within-watermarks"))
  }

  @Test
  func `a scenario condition such as "sent PREPARE = 3" counts the same messages as the trace`()
    throws
  {
    var harness = try ScenarioHarness(
      "scheme=ideal seed=9 K=2 L=4 clients=3",
      "load 200ms\nlose *>* 10%\nrun 4s\ntwin R2 R0 | R1\nrun 1s\nfire R1 view-change\nfire R3 view-change\nrun 5s"
    )
    try harness.play("crash R0\nrun 5s")
    struct SendRecord: Hashable {
      let kind: Message.Kind
      let from: Principal
      let to: Principal
      let view: View?
      let n: SequenceNumber?
    }
    let sentMessages = harness.traceEvents.compactMap { traceEvent -> SendRecord? in
      guard case .send(_, let message, let from, let to, _) = traceEvent.kind.unwrappingTwin else {
        return nil
      }
      return SendRecord(
        kind: message.kind, from: from, to: to, view: message.view, n: message.sequence)
    }
    for kind in Message.Kind.all(under: harness.world.settings) {
      let messagesOfKind = sentMessages.filter { $0.kind == kind }
      #expect(try harness.holds("sent \(kind.rawValue) = \(messagesOfKind.count)"))
      let messagesFromR1 = messagesOfKind.filter { $0.from == .replica(ReplicaID(1)) }
      #expect(try harness.holds("R1 sent \(kind.rawValue) = \(messagesFromR1.count)"))
      let messagesToR3InView1 = messagesFromR1.filter {
        $0.view == View(1) && $0.to == .replica(ReplicaID(3))
      }
      #expect(try harness.holds("sent \(kind.rawValue) R1>R3 v1 = \(messagesToR3InView1.count)"))
      let messagesInSequenceRange = messagesOfKind.filter {
        $0.n.map { (2...5).contains($0.number) } ?? false
      }
      #expect(try harness.holds("sent \(kind.rawValue) n2..5 = \(messagesInSequenceRange.count)"))
    }
    #expect(sentMessages.contains { $0.view == View(1) })
  }

  @Test func `the "disk" condition reflects what a replica has persisted`() throws {
    var harness = try ScenarioHarness("latency=60ms scheme=ideal K=2 L=4")
    try harness.play("request alice append x a\nrun until R1 pre-prepared 1")
    #expect(try harness.holds("R1 disk pre-prepared 1 alice/1 and not R1 disk prepared 1"))
    try harness.play("run until R1 executed 1")
    #expect(
      try harness.holds("R1 disk prepared 1 and R1 disk committed 1 alice/1 and R1 disk view 0"))
    try harness.play("fire R1 view-change")
    #expect(
      try harness.holds("R1 disk changing 1 and not R1 disk view 0 and disk view 0 at any correct"))
    try harness.play("crash R1\nrestart R1 amnesia")
    #expect(try !harness.holds("R1 disk prepared 1") && harness.holds("R2 disk prepared 1"))
    try harness.play("request bob append x b\nrun until R2 stable 2 within 60s")
    #expect(try harness.holds("R2 disk stable 2 and not R2 disk stable 3"))
  }

  @Test func `the "timer" condition holds while the named timer is running`() throws {
    var harness = try ScenarioHarness("latency=60ms scheme=ideal")
    #expect(try !harness.holds("alice timer retry") && !harness.holds("R1 timer view-change"))
    try harness.play("cut R0>*\nrequest alice append x a\nrun 60ms")
    #expect(try harness.holds("alice timer retry and not bob timer retry"))
    try harness.play("fire alice retry\nrun 60ms")
    for timer in harness.world.pendingTimers {
      #expect(try harness.holds("\(timer.owner) timer \(timer.name.keyword)"))
    }
    #expect(try harness.holds("R1 timer view-change and not R0 timer view-change"))
    #expect(throws: CommandError.self) { try harness.holds("R1 timer retry") }
    #expect(throws: CommandError.self) { try harness.holds("alice timer resend") }
  }
}
