import Evidence
import Language
import PBFT
import Simulation
import Testing

@testable import Screens

@Suite struct RequestCostTests {
  /// Returns six counts for a request: message delays (0 if unknown), messages, signatures made,
  /// signatures checked, MACs made and MACs checked.
  private func costCounts(_ driver: ScreenDriver, _ timestamp: Int = 1) -> [Int] {
    var tracker = MessageCostTracker()
    tracker.follow(driver.model.history)
    let name = RequestName(ClientID(0), Timestamp(timestamp))
    let cost = tracker.fullCost(of: name, upTo: driver.model.history.step)
    return [
      cost.messageDelays ?? 0, cost.messages.total, cost.signatures.computed,
      cost.signatures.verified,
      cost.macs.computed, cost.macs.verified,
    ]
  }

  // With n replicas, one request is expected to cost:
  // - messages: 1 REQUEST, n - 1 PRE-PREPAREs, (n - 1)² PREPAREs, n(n - 1) COMMITs and n REPLYs;
  // - signatures made: 1 for the REQUEST, 1 for the PRE-PREPARE, n - 1 for PREPAREs, n for COMMITs
  //   and n for REPLYs;
  // - MACs made: n for the REQUEST, and one for each other message;
  // - signatures or MACs checked: one per message, plus n - 1 for the request inside the
  //   PRE-PREPAREs.
  @Test(arguments: [
    ("", [5, 29, 13, 32, 0, 0]), ("auth=macs", [5, 29, 0, 0, 32, 32]),
    ("auth=macs requests=signed", [5, 29, 1, 4, 28, 28]), ("tentative=on", [4, 29, 13, 32, 0, 0]),
    ("n=7", [5, 92, 22, 98, 0, 0]), ("n=7 auth=macs tentative=on", [4, 92, 0, 0, 98, 98]),
    ("replies=quorum digest-replies=on seed=5", [5, 29, 13, 32, 0, 0]),
  ])
  func `a request needs as many message delays, messages and signatures as in the paper`(
    _ settings: String, _ expected: [Int]
  ) throws {
    #expect(costCounts(try ScreenDriver(settings, "run 900ms")) == expected)
  }

  @Test(arguments: [("", [2, 8, 5, 8, 0, 0]), ("auth=macs", [2, 8, 0, 0, 8, 8])])
  func `with the read-only optimisation, a read takes one round trip`(
    _ settings: String, _ expected: [Int]
  ) throws {
    let driver = try ScreenDriver(
      "reads=fast " + settings, "run 1s", "request alice get x", "run 1s")
    #expect(costCounts(driver, 2) == expected)
  }

  @Test(arguments: [4, 7])
  func `a replica's authenticator has n - 1 MACs`(_ n: Int) throws {
    let history = try ScreenDriver("auth=macs n=\(n)", "run 900ms").model.history
    let multicastMessages = history.traceEvents(in: 1...history.step).joined().compactMap(
      \.kind.messageWithID?.message
    )
    .filter { [.prePrepare, .prepare, .commit].contains($0.kind) }
    #expect(Set(multicastMessages.map(\.macCount)) == [n - 1])
  }

  @Test
  func `forwarding or resending a request adds to its hop count, but reordered messages do not`()
    throws
  {
    // R3 receives the COMMITs before the PRE-PREPARE, and the client needs R3's reply.
    let driverWithDelayedLink = try ScreenDriver(
      "replies=quorum", "cut R1>alice", "delay R0>R3 300ms", "run 900ms")
    #expect(costCounts(driverWithDelayedLink)[0] == 5)
    // The backups relay the repeated request to the primary.
    #expect(costCounts(try ScreenDriver("", "drop #1", "cut alice>R0", "run 2s"))[0] == 6)
    // The only reply with the full result is lost, so the client retransmits and the replicas
    // resend their stored replies.
    #expect(costCounts(try ScreenDriver("digest-replies=on", "cut R1>alice", "run 2s"))[0] == 7)
    let driverAfterViewChange = try ScreenDriver("", "crash R0", "run 5s")
    #expect(
      driverAfterViewChange.plainTextOutput("cost").first == "alice/1: delayed by a view change")
  }

  @Test func `the cost report for a batched request says how many requests are in the batch`()
    throws
  {
    let batchingDriver = try ScreenDriver(
      "auth=macs batch=2 W=1 clients=3", "step 1", "request bob put y b", "request carol put z c",
      "run 2s")
    #expect(batchingDriver.plainTextOutput("cost bob/1")[1].hasSuffix("votes shared by 2 requests"))
    #expect(batchingDriver.plainTextOutput("cost bob/1")[2] == "  32 MACs made, 32 checked")
    #expect(costCounts(try ScreenDriver("", "duplicate #1", "run 900ms")) == [5, 29, 13, 33, 0, 0])
  }

  @Test func `a request's message and MAC counts include only events up to the current step`()
    throws
  {
    var driver = try ScreenDriver("auth=macs", "run 900ms")
    driver.type("D")
    #expect(driver.shows("5 message delays, 29 messages, 32 MACs made, 32 checked"))
    #expect(driver.plainTextOutput("cost alice/1").last == "  32 MACs made, 32 checked")
    #expect(driver.plainTextOutput("state R1").contains { $0.hasSuffix(" 5 message delays") })
    driver.command("goto 2")
    #expect(!driver.shows("delays"))
    #expect(
      driver.plainTextOutput("cost") == [
        "alice/1: not accepted yet",
        "  messages: 4 (1 REQUEST, 3 PRE-PREPARE, 0 PREPARE, 0 COMMIT, 0 REPLY)",
        "  7 MACs made, 1 checked",
      ])
    #expect(driver.plainTextOutput("cost bob/1") == ["bob/1 has not been sent yet"])
    #expect(driver.plainTextOutput("cost nobody/1") == ["expected cost [alice/1]"])
  }
}

extension ScreenDriver {
  /// Returns the lines that the line-based `--plain` mode prints for a command, without changing
  /// the model.
  func plainTextOutput(_ line: String) -> [String] {
    var (modelCopy, lines) = (model, [String]())
    _ = modelCopy.handleLine(line) { lines.append($0) }
    return lines
  }
}
