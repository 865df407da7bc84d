import Language
import PBFT
import Search
import Simulation
import Testing

@Suite struct `Finding which injected faults were needed to cause an outcome` {
  /// Returns the faults in `history` that are needed for the condition `text`, and checks that the
  /// minimised run still meets the condition.
  private func neededFaults(_ text: String, in history: History, workPerCall: Int = 1_000) throws
    -> [String]
  {
    let condition = try history.world.condition(text)
    var analysis = try NeededFaultsSearch(for: condition, in: history)
    while !analysis.isFinished { try analysis.advance(bySteps: workPerCall) }
    var minimisedHistory = History(history.world.configuration)
    for command in analysis.bestReplayCommands { try minimisedHistory.perform(command) }
    #expect(minimisedHistory.world.holds(condition))
    for fault in analysis.faults {
      #expect(history.recordedAction(after: fault.step - 1) == .command(fault.command))
    }
    return analysis.faults.filter(\.isNeeded).map(\.command.text)
  }

  @Test(arguments: ["", "latency=60ms", "protocol=vr", "protocol=paxos", "auth=macs"], [1, 1_000])
  func `fault minimisation separates needed faults from irrelevant ones`(
    settings: String, workPerCall: Int
  ) throws {
    let history = try playScenario(
      settings, "delay R1>R2 20ms", "run 1s", "cut R1>bob", "run 10ms", "heal", "crash R0",
      "request alice put x 1", "run 8s")
    #expect(try neededFaults("R1 view 1", in: history, workPerCall: workPerCall) == ["crash R0"])
  }

  @Test
  func `fault minimisation preserves the order of a crash and deliveries at the same instant`()
    throws
  {
    let history = try playScenario(
      "latency=60ms", "request alice put x 1", "duplicate #1", "step 4", "crash R2", "run 1s")
    let condition = "R1 pre-prepared 1 and not R2 pre-prepared 1 and R3 executed 1"
    let historyWithEarlierCrash = try playScenario(
      "latency=60ms", "request alice put x 1", "duplicate #1", "step 3", "crash R2", "run 1s")
    #expect(try neededFaults(condition, in: historyWithEarlierCrash) == ["crash R2"])
    #expect(throws: CommandError.self) { try neededFaults(condition, in: history) }
  }

  @Test
  func `fault minimisation drops the right message even if its ID changes in a replay`()
    throws
  {
    let history = try playScenario(
      "latency=60ms", "request alice put x 1", "duplicate #1", "run 60ms", "drop #5", "run 400ms")
    #expect(try neededFaults("R1 executed 1 and not R3 pre-prepared 1", in: history) == ["drop #5"])
  }

  @Test func `fault minimisation finds the faults that kept a request from completing`() throws {
    let history = try playScenario(
      "", "crash R1", "delay R0>R3 5ms", "crash R2", "request alice put x 1", "run 5s")
    #expect(try neededFaults("not alice/1 accepted", in: history) == ["crash R1", "crash R2"])
  }

  @Test func `no fault is reported as needed for an outcome that also occurs without faults`()
    throws
  {
    var history = try playScenario(
      "", "request alice put x 1", "run 10ms", "crash R3", "restart R3", "run 2s")
    history.seek(1)
    #expect(try neededFaults("alice/1 accepted", in: history) == [])
  }

  @Test func `lowering the PREPARE quorum is reported as a cause of the resulting violation`()
    throws
  {
    var history = try playScenario("", "delay R3>bob 1ms", "rule prepared off")
    for command in try #require(history.world.search().attack).commands {
      try history.perform(command)
    }
    let faults = try neededFaults("violated agreement", in: history)
    #expect(faults.first == "rule prepared off" && faults.count > 2)
  }
}
