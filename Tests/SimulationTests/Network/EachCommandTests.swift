import Language
import PBFT
import Scenarios
import Simulation
import Testing

@Suite struct `Applying a command to each matching message` {
  private func harnessWithCommitsInFlight() throws -> ScenarioHarness {
    var harness = try ScenarioHarness()
    try harness.play("request alice append x a\nrun until prepared 1 at all correct")
    return harness
  }

  @Test(
    arguments: ["drop", "hold", "deliver"],
    ["COMMIT", "COMMIT *>R2", "COMMIT R1>* v0 n1", "COMMIT n1"])
  func `dropping, holding or delivering messages gives the same state in bulk as one by one`(
    verb: String, pattern: String
  )
    throws
  {
    var allAtOnceHarness = try harnessWithCommitsInFlight()
    var oneByOneHarness = allAtOnceHarness
    guard
      case .each(let action, let messagePattern) = try Command(
        parsing: "\(verb) each \(pattern)", in: Vocabulary())
    else {
      Issue.record("\(pattern) was not read as a pattern")
      return
    }
    let ids = allAtOnceHarness.world.inFlight.filter {
      messagePattern.matches($0.link) && $0.message.kind == .commit
    }
    .map(
      \.id
    ).sorted()
    #expect(ids.count > 1 && action.rawValue == verb)
    var world = allAtOnceHarness.world
    _ = try world.perform(.each(action, messagePattern))
    try allAtOnceHarness.play("\(verb) each \(pattern)")
    for id in ids { try oneByOneHarness.play("\(verb) #\(id)") }
    #expect(
      allAtOnceHarness.world.stateHash == oneByOneHarness.world.stateHash
        && world.stateHash == oneByOneHarness.world.stateHash)
    #expect(
      allAtOnceHarness.world.step == oneByOneHarness.world.step
        - (verb == "deliver" ? 0 : ids.count - 1)
    )
  }

  @Test
  func `a bulk delivery leaves in flight any new messages that are sent in response`()
    throws
  {
    var harness = try ScenarioHarness()
    try harness.play(
      "request alice append x a\ndrop REQUEST alice>R0\nfire alice retry\ndeliver each REQUEST")
    #expect(
      harness.world.inFlight.count { $0.message.kind == .request && $0.to == .replica(r0) } == 3)
  }

  @Test(arguments: ["drop", "hold", "deliver", "release"])
  func `a command that matches no message fails, unless it ends with the words "if any"`(
    verb: String
  )
    throws
  {
    var harness = try harnessWithCommitsInFlight()
    let hashBefore = harness.world.stateHash
    #expect(throws: CommandError.self) { try harness.play("\(verb) each NEW-VIEW") }
    try harness.play("\(verb) each NEW-VIEW if any")
    #expect(harness.world.stateHash == hashBefore)
  }

  @Test
  func `an exercise that limits the number of commands forbids dropping messages in bulk`()
    throws
  {
    let scenario = try Scenario(parsing: "task \"Stop it.\"\ngoal view 1\nlimit 2 commands\n")
    let assignment = try #require(scenario.exercise?.assignment)
    #expect(
      assignment.rejectionReason(
        for: try Command(parsing: "drop each COMMIT if any", in: Vocabulary()))
        != nil)
    #expect(
      assignment.rejectionReason(for: try Command(parsing: "drop COMMIT *>*", in: Vocabulary()))
        == nil)
  }
}
