import Cells
import Evidence
import Language
import PBFT
import Simulation
import Testing

@testable import Questions
@testable import Screens

@Suite struct `A set-up that runs to a stage` {
  private func crash(withSetUp title: String, after commands: String) throws -> ScreenDriver {
    var driver = try ScreenDriver("", commands)
    driver.model.isRunning = false
    try driver.ask("b1")
    try driver.choose(title, in: .setUp)
    return driver
  }

  @Test(arguments: [
    "cut REPLY *>bob; request bob put y 1",
    "cut CHECKPOINT *>*" + String(repeating: "; request alice append x b", count: 10),
  ])
  func `lets one request finish if a client always waits`(commands: String) throws {
    var driver = try crash(withSetUp: "let a request finish first", after: commands)
    let first = try #require(driver.model.world.clients[0].outstandingRequest)
    driver.press(.enter)
    let world = driver.model.world
    #expect(world.isCrashed(ReplicaID(1)) && !world.clients[0].unansweredRequests.contains(first))
  }

  @Test func `lets a replica prepare if another cannot`() throws {
    var driver = try crash(
      withSetUp: "let the replicas vote for a request first", after: "cut R3<>*")
    driver.press(.enter)
    let world = driver.model.world
    #expect(world.isCrashed(ReplicaID(1)))
    #expect(world.machines.contains { world.hasReached(.prepared, SequenceNumber(1), at: $0) })
  }

  @Test(arguments: [
    ("let the primary propose a request first", "no request is proposed"),
    ("let the replicas vote for a request first", "no request gets enough votes"),
    ("let the replacement of the primary begin first", "no replica times out"),
    ("let a request finish first", "no request finishes"),
  ])
  func `is refused if it is a moment that never comes`(title: String, reason: String) throws {
    var driver = try crash(withSetUp: title, after: "cut alice>*; drop #1")
    let end = driver.model.history.end
    #expect(driver.shows("unavailable: \(reason)"), "\(driver.text)")
    driver.press(.enter)
    #expect(driver.model.history.end == end)
  }

  @Test(arguments: [
    "the primary R0 crashes in the middle of a request", "R1 crashes after the request",
  ])
  func `is refused when it is typed too`(text: String) throws {
    var driver = try ScreenDriver("", "crash R2; crash R3")
    #expect(driver.plainAnswer("what-if " + text).contains("in a trial run"))
    #expect(driver.model.world.faultCount == 2)
  }

  @Test func `is not refused if the line names no moment`() throws {
    var driver = try ScreenDriver("", "partition R0 R1 | R2 R3")
    try driver.ask("bevery replica crashes and restarts")
    let plan = try #require(driver.menu?.plan)
    #expect(plan.problem == nil && plan.setUp == nil)
    driver.press(.enter)
    let history = driver.model.history
    let given = history.recordedCommands(after: 2, upTo: history.end).map(\.command)
    let replicas = history.world.machines
    #expect(given == replicas.map(Command.crash) + replicas.map(Command.restart))
  }

  @Test func `gives a warning if it is no moment`() throws {
    var driver = try ScreenDriver("", "crash R3")
    try driver.ask("bR2 restarts from its disk")
    #expect(driver.plannedLines == "crash R2; restart R2")
    #expect(driver.shows("no request finishes in a trial run of the set-up"), "\(driver.text)")
  }
}
