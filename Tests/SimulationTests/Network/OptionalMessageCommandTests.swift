import Language
import PBFT
import Scenarios
import Simulation
import Testing

@Suite struct `Message commands with the "if any" suffix` {
  @Test(arguments: ["deliver", "drop", "duplicate", "hold", "release", "alter"])
  func `the suffix "if any" turns a command into a no-op only when no message matches`(verb: String)
    throws
  {
    let change = verb == "alter" ? " corrupt" : ""
    let line = "\(verb) COMMIT *>R2\(change) if any"
    var harness = try ScenarioHarness()
    let before = harness.world
    try harness.play(line)
    #expect(harness.world.step == before.step + 1 && harness.world.inFlight == before.inFlight)
    #expect(harness.world.stateHash == before.stateHash)

    try harness.play("request alice append x a\nrun until R1 prepared 1")
    if verb == "release" { try harness.play("hold COMMIT *>R2") }
    var withoutSuffix = harness
    try harness.play(line)
    try withoutSuffix.play(line.droppingIfAny)
    #expect(harness.world.stateHash == withoutSuffix.world.stateHash)
    #expect(harness.world.stateHash != before.stateHash)
  }

  @Test func `with "if any", hold skips held messages and release skips messages that are not held`() throws {
    var harness = try ScenarioHarness()
    try harness.play("request alice append x a\nrun until R1 prepared 1")
    let count = harness.world.inFlight.count { $0.message.kind == .commit }
    for _ in 0..<(count + 2) { try harness.play("hold COMMIT *>* if any") }
    let held = harness.world.inFlight.filter { $0.message.kind == .commit }
    #expect(held.count == count && held.allSatisfy(\.isHeld))
    for _ in 0..<(count + 2) { try harness.play("release COMMIT *>* if any") }
    #expect(harness.world.inFlight.allSatisfy { !$0.isHeld })
    #expect(throws: CommandError.self) { try harness.play("release COMMIT *>*") }
  }

  @Test func `the "if any" suffix does not suppress errors other than a missing message`() throws {
    var harness = try ScenarioHarness()
    try harness.play("request alice append x a\nrun 60ms")
    // R0 is correct, so the messages that it signs cannot be altered.
    #expect(throws: CommandError.self) { try harness.play("alter PRE-PREPARE R0>R1 view 3 if any") }
    #expect(throws: CommandError.self) { try harness.play("drop PREPARE R1>R1 if any") }
  }

  @Test func `after a failed "run until", an invalid command is reported but the scenario continues`()
    throws
  {
    let script = try Scenario(
      parsing: """
        world latency=60ms scheme=ideal
        request alice append x a
        run until R1 executed 5 within 1s
        drop COMMIT R0>R1
        restart R0
        expect executed 1
        """)
    var player = ScenarioPlayer(script)
    try player.play()
    #expect(player.outcomes.map(\.passed) == [false, false, false, true] && !player.passed)
    #expect(player.outcomes.map(\.line) == [3, 4, 5, 6])

    // If no `run until` has failed before it, the invalid `drop` stops the scenario with an error.
    var withoutRunUntil = script
    withoutRunUntil.lines.remove(at: 1)
    var secondPlayer = ScenarioPlayer(withoutRunUntil)
    let error = #expect(throws: LanguageError.self) { try secondPlayer.play() }
    #expect(error?.line == 4)
  }
}

extension String {
  fileprivate var droppingIfAny: String {
    String(dropLast(" if any".count))
  }
}
