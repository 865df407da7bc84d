import Language
import PBFT
import Scenarios
import Simulation
import Testing

@Suite struct `Message commands made optional by the suffix "if any"` {
  @Test(arguments: ["deliver", "drop", "duplicate", "hold", "release", "alter"])
  func `a command ending in "if any" acts on a matching message, or does nothing if none exists`(
    verb: String
  )
    throws
  {
    let alterationText = verb == "alter" ? " corrupt" : ""
    let line = "\(verb) COMMIT *>R2\(alterationText) if any"
    var harness = try ScenarioHarness()
    let worldBefore = harness.world
    try harness.play(line)
    #expect(
      harness.world.step == worldBefore.step + 1 && harness.world.inFlight == worldBefore.inFlight)
    #expect(harness.world.stateHash == worldBefore.stateHash)

    try harness.play("request alice append x a\nrun until R1 prepared 1")
    if verb == "release" { try harness.play("hold COMMIT *>R2") }
    var harnessWithoutSuffix = harness
    try harness.play(line)
    try harnessWithoutSuffix.play(line.withoutIfAnySuffix)
    #expect(harness.world.stateHash == harnessWithoutSuffix.world.stateHash)
    #expect(harness.world.stateHash != worldBefore.stateHash)
  }

  @Test
  func `"hold ... if any" succeeds even if all matching messages are already held back`()
    throws
  {
    var harness = try ScenarioHarness()
    try harness.play("request alice append x a\nrun until R1 prepared 1")
    let commitCount = harness.world.inFlight.count { $0.message.kind == .commit }
    for _ in 0..<(commitCount + 2) { try harness.play("hold COMMIT *>* if any") }
    let heldCommits = harness.world.inFlight.filter { $0.message.kind == .commit }
    #expect(heldCommits.count == commitCount && heldCommits.allSatisfy(\.isHeld))
    for _ in 0..<(commitCount + 2) { try harness.play("release COMMIT *>* if any") }
    #expect(harness.world.inFlight.allSatisfy { !$0.isHeld })
    #expect(throws: CommandError.self) { try harness.play("release COMMIT *>*") }
  }

  @Test func `an invalid command is rejected even if it ends in "if any"`() throws {
    var harness = try ScenarioHarness()
    try harness.play("request alice append x a\nrun 60ms")
    // R0 is not Byzantine, so nobody can change the view number in a message that it signed.
    #expect(throws: CommandError.self) { try harness.play("alter PRE-PREPARE R0>R1 view 3 if any") }
    #expect(throws: CommandError.self) { try harness.play("drop PREPARE R1>R1 if any") }
  }

  @Test
  func `after "run until" times out, a scenario reports later errors instead of aborting`()
    throws
  {
    let scenario = try Scenario(
      parsing: """
        world latency=60ms scheme=ideal
        request alice append x a
        run until R1 executed 5 within 1s
        drop COMMIT R0>R1
        restart R0
        expect executed 1
        """)
    var player = ScenarioPlayer(scenario)
    try player.play()
    #expect(player.outcomes.map(\.passed) == [false, false, false, true] && !player.passed)
    #expect(player.outcomes.map(\.line) == [3, 4, 5, 6])

    // Without the `run until` that times out, the invalid `drop` aborts the scenario.
    var scenarioWithoutRunUntil = scenario
    scenarioWithoutRunUntil.lines.remove(at: 1)
    var secondPlayer = ScenarioPlayer(scenarioWithoutRunUntil)
    let error = #expect(throws: LanguageError.self) { try secondPlayer.play() }
    #expect(error?.line == 4)
  }
}

extension String {
  fileprivate var withoutIfAnySuffix: String {
    String(dropLast(" if any".count))
  }
}
