import Language
import PBFT
import Scenarios
import Simulation
import Testing

@Suite struct `Message commands with the "if any" suffix` {
  @Test(arguments: ["deliver", "drop", "duplicate", "hold", "release", "alter"])
  func `an "if any" command does nothing without a match and acts normally with one`(word: String)
    throws
  {
    let change = word == "alter" ? " corrupt" : ""
    let line = "\(word) COMMIT *>R2\(change) if any"
    var page = try ScenarioHarness()
    let before = page.world
    try page.play(line)
    #expect(page.world.step == before.step + 1 && page.world.inFlight == before.inFlight)
    #expect(page.world.stateHash == before.stateHash)

    try page.play("request alice append x a\nrun until R1 prepared 1")
    if word == "release" { try page.play("hold COMMIT *>R2") }
    var plain = page
    try page.play(line)
    try plain.play(line.replacingIfAny)
    #expect(page.world.stateHash == plain.world.stateHash)
    #expect(page.world.stateHash != before.stateHash)
  }

  @Test func `hold and release with "if any" skip messages already in that state`() throws {
    var page = try ScenarioHarness()
    try page.play("request alice append x a\nrun until R1 prepared 1")
    let count = page.world.inFlight.count { $0.message.kind == .commit }
    for _ in 0..<(count + 2) { try page.play("hold COMMIT *>* if any") }
    let held = page.world.inFlight.filter { $0.message.kind == .commit }
    #expect(held.count == count && held.allSatisfy(\.isHeld))
    for _ in 0..<(count + 2) { try page.play("release COMMIT *>* if any") }
    #expect(page.world.inFlight.allSatisfy { !$0.isHeld })
    #expect(throws: CommandError.self) { try page.play("release COMMIT *>*") }
  }

  @Test func `the "if any" suffix does not suppress errors other than a missing message`() throws {
    var page = try ScenarioHarness()
    try page.play("request alice append x a\nrun 60ms")
    // R0 is correct, so the messages that it signs cannot be altered.
    #expect(throws: CommandError.self) { try page.play("alter PRE-PREPARE R0>R1 view 3 if any") }
    #expect(throws: CommandError.self) { try page.play("drop PREPARE R1>R1 if any") }
  }

  @Test func `after an unmet "run until", invalid commands are failed checks instead of errors`() throws {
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

    // Without the unmet `run until`, the invalid `drop` is a scenario error.
    var other = script
    other.lines.remove(at: 1)
    var second = ScenarioPlayer(other)
    let error = #expect(throws: LanguageError.self) { try second.play() }
    #expect(error?.line == 4)
  }
}

extension String {
  fileprivate var replacingIfAny: String {
    String(dropLast(" if any".count))
  }
}
