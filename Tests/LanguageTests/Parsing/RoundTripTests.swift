import Language
import PBFT
import SeedSupport
import Simulation
import Testing

/// The names of all replicas and clients that the randomly generated commands can mention.
private let validParticipantNames = Vocabulary(replicaCount: 13, clientCount: 12)

@Suite struct `Printing and reparsing commands and conditions` {
  @Test(arguments: 0..<SyntaxGenerator.commandFormCount)
  func `every command is unchanged by printing and reparsing`(form: Int) throws {
    var generator = SyntaxGenerator(seed: UInt64(form) + 1)
    for _ in 0..<Sweep.count(200) {
      let command = generator.command(form: form)
      let reparsed = try Command(parsing: command.text, in: validParticipantNames)
      #expect(reparsed == command, "\(command.text)")
      #expect(reparsed.text == command.text)
    }
  }

  @Test func `every condition is unchanged by printing and reparsing`() throws {
    var generator = SyntaxGenerator(seed: 99)
    for _ in 0..<Sweep.count(2_000) {
      let condition = generator.condition(depth: 4)
      #expect(
        try Condition(parsing: condition.text, in: validParticipantNames) == condition,
        "\(condition.text)")
    }
  }

  @Test(arguments: [
    ("  crash   r0 # the primary", "crash R0"),
    ("request ALICE \"append x 1\"", "request alice append x 1"),
    ("request alice append \"x\" \"a b\"", "request alice append x \"a b\""),
    ("run 1500ms", "run 1.5s"), ("run 0.8ms", "run 800us"), ("run 0ms", "run 0s"),
    (
      "run until (R2 prepared n1) and (view v1 or idle) within 60s",
      "run until R2 prepared 1 and (view 1 at all correct or idle) within 60s"
    ),
    ("deliver prepare r2 > r3 v0 n1", "deliver PREPARE R2>R3 v0 n1"),
    ("drop #31", "drop #31"), ("hold #31", "hold #31"), ("hold R1>*", "hold R1>*"),
    ("delay R1<>alice 500ms", "delay R1<>alice 500ms"), ("lose *>R2 10%", "lose *>R2 10%"),
    ("partition r0 r1 alice|r2 r3", "partition R0 R1 alice | R2 R3"),
    ("equivocate R0 alice/1>R1,R2 bob/1>R3 votes", "equivocate R0 alice/1>R1,R2 bob/1>R3 votes"),
    ("misbehave r0 wrong-digest", "misbehave R0 wrong-digest"),
    (
      "misbehave R0 WITHHOLD commit to r1 , r2 n 1..3 v 0..0",
      "misbehave R0 withhold COMMIT to R1,R2 n 1..3 v 0"
    ),
    ("misbehave R3 wrong-votes view to R1", "misbehave R3 wrong-votes view to R1"),
    ("misbehave R3 wrong-votes n 2", "misbehave R3 wrong-votes n 2"),
    ("misbehave R0 slow 1800ms", "misbehave R0 slow 1.8s"),
    ("misbehave R3 ask-for-view 9", "misbehave R3 ask-for-view v9"),
    ("misbehave R0 censor bob", "misbehave R0 censor bob"),
    ("forge R0>R1 COMMIT 0 1 a", "forge R0>R1 COMMIT v0 n1 A"),
    (
      "forge R1>R2 as R0 pre-prepare v1 n2 alice/1+bob/2",
      "forge R1>R2 as R0 PRE-PREPARE v1 n2 alice/1+bob/2"
    ),
    (
      "forge R1>R2 VIEW-CHANGE v1 prepared n1 v0 a prepared n2 v0 null",
      "forge R1>R2 VIEW-CHANGE v1 prepared n1 v0 A prepared n2 v0 null"
    ),
    (
      "forge r3>r1 view-change 1 stable 10 bogus from r0 r1 r3 prepared n11 v0 a",
      "forge R3>R1 VIEW-CHANGE v1 stable n10 bogus from R0 R1 R3 prepared n11 v0 A"
    ),
    ("forge R3>R1 VIEW-CHANGE v1 stable n5 null", "forge R3>R1 VIEW-CHANGE v1 stable n5 null"),
    ("forge R1>R2 NEW-VIEW v1 from R1 R2 R3 empty", "forge R1>R2 NEW-VIEW v1 from R1 R2 R3 empty"),
    ("alter #31 view v3", "alter #31 view 3"),
    ("alter prepare r2>r3 v0 n1 n 5", "alter PREPARE R2>R3 v0 n1 n 5"),
    ("alter COMMIT R2>R3 view 2", "alter COMMIT R2>R3 view 2"),
    ("alter REPLY R2>alice result LIE", "alter REPLY R2>alice result LIE"),
    ("alter #31 repeat 0.5s", "alter #31 repeat 500ms"), ("alter #3 stale", "alter #3 stale"),
    ("misbehave alice only-to r2", "misbehave alice only-to R2"),
    ("misbehave bob slow 3000ms", "misbehave bob slow 3s"), ("honest alice", "honest alice"),
    ("twin r3", "twin R3"), ("twin R3 r1 alice|r0 r2", "twin R3 R1 alice | R0 R2"),
    ("lose COMMIT *>R2 n 1..3", "lose COMMIT *>R2 n1..3 100%"),
    ("lose 10% R0>* v 0", "lose R0>* v0 10%"), ("cut prepare r1<>r2", "cut PREPARE R1<>R2"),
    ("delay PREPARE R1>* 300ms", "delay PREPARE R1>* 300ms"),
    ("jitter R1>* 0.05s", "jitter R1>* 50ms"),
    ("duplicate 20% R0>*", "duplicate R0>* 20%"),
    ("duplicate COMMIT R0>R1 20%", "duplicate COMMIT R0>R1 20%"),
    ("duplicate COMMIT R0>R1 if any", "duplicate COMMIT R0>R1 if any"),
    ("hold every COMMIT R0>R1", "hold every COMMIT R0>R1"), ("hold every R0>R1", "hold R0>R1"),
    ("hold COMMIT R0>R1 IF ANY", "hold COMMIT R0>R1 if any"),
    ("drop commit *>r2 v 0 n 1", "drop COMMIT *>R2 v0 n1"),
    ("heal COMMIT *>R2", "heal COMMIT *>R2"), ("cut R3'<>R1", "cut R3'<>R1"),
    ("timeout r2 500ms", "timeout R2 500ms"), ("run 5m", "run 300s"),
    ("alter NEW-VIEW R1>R2 o n1 digest null", "alter NEW-VIEW R1>R2 O 1 digest null"),
    ("alter VIEW-CHANGE R1>R2 v1 c R3 drop if any", "alter VIEW-CHANGE R1>R2 v1 C R3 drop if any"),
    ("partition R0 alice | R1 alice", "partition R0 alice | R1 alice"),
    ("run until R1 view = 2", "run until R1 view = 2"),
    ("run until r1 executed >= 3", "run until R1 executed 3"),
    ("run until executed<=3", "run until executed <= 3 at all correct"),
    ("run until R1 sent view-change v 2", "run until R1 sent VIEW-CHANGE v2"),
    ("run until sent PREPARE <= 9", "run until sent PREPARE <= 9"),
    ("run until sent COMMIT R1>* >= 1", "run until R1 sent COMMIT"),
    ("run until alice sent REQUEST = 2", "run until alice sent REQUEST = 2"),
    ("run until R1 accepted state-transfer", "run until R1 accepted state-transfer"),
    (
      "run until R1 p 1 alice/1 and O empty",
      "run until R1 P 1 alice/1 and O empty at all correct"
    ),
    ("run until R1 disk prepared n1", "run until R1 disk prepared 1"),
    ("run until alice timer retry", "run until alice timer retry"),
    ("run until alice/1 accepted at", "run until alice/1 accepted at"),
    ("heal", "heal"), ("load off", "load off"), ("fire R1 view-change", "fire R1 view-change"),
  ])
  func `different spellings of a command are printed in one canonical form`(
    typedText: String, canonicalText: String
  ) throws {
    #expect(try Command(parsing: typedText, in: Vocabulary()).text == canonicalText)
  }

  @Test func `"not" binds tighter than "and", which binds tighter than "or"`() throws {
    let parsed = try Condition(parsing: "idle or not R0 crashed and violated", in: Vocabulary())
    #expect(
      parsed == .or(.idle, .and(.not(.crashed(ReplicaID(0))), .violated(nil))))
  }

  @Test
  func `the parser accepts A or AA as a digest's short name, but rejects keywords such as "at"`() {
    for index in 0..<20_000 {
      #expect(DigestShortNames.index(of: DigestShortNames.name(of: index)) == index)
    }
    #expect(["at", "OR", "as", "null", "aB"].allSatisfy { DigestShortNames.index(of: $0) == nil })
    #expect([0, 25, 26].map(DigestShortNames.name) == ["A", "Z", "AA"])
    #expect(DigestShortNames.index(of: "b") == 1, "small letters are read too")
  }
}
