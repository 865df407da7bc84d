import Cells
import Evidence
import Explanations
import Language
import PBFT
import Scenarios
import Simulation
import Testing

@testable import Screens

private let request = "request alice append x a"

@Suite struct `The waiting line` {
  static let cases: [(script: String, line: String)] = [
    (request, "Waiting for alice's request at the primary R0"),
    (
      "\(request); drop #1",
      "alice's REQUEST to R0 was lost. Waiting for alice to resend the request"
    ),
    ("crash R3; \(request); run 100ms", "Waiting for 2 PREPAREs for seq 1 at R0"),
    ("crash R0; \(request)", "The primary R0 has crashed. Waiting for a timeout and a view change"),
    ("\(request); run 100ms; crash R0", "Waiting for seq 1 to be pre-prepared at R2"),
    (
      "delay R0>* 500ms; \(request); run 100ms",
      "PRE-PREPAREs from R0 are delayed. Waiting for 2 PREPAREs for seq 1 at R0"
    ),
    (
      "\(request); run 1s; crash R0; restart R0 amnesia; request bob put y 1; run 500ms",
      "R0 has lost its disk; R1, R2 and R3 have executed another request at seq 1. Waiting for a timeout and a view change"
    ),
    (
      "partition R0 R1 R2 | R3; \(request); run 5s",
      "A partition separates R3 from R0, R1 and R2. Waiting for R3 to execute seq 1; type :heal"
    ),
    (
      "fire R3 view-change; \(request); run 20s",
      "R3 alone has asked for view 1; the cluster is in view 0"
    ),
    (
      "fire R1 view-change; fire R2 view-change; run until R1 view 1; drop each NEW-VIEW; crash R1; \(request); run 500ms",
      "NEW-VIEWs from R1 were lost; R1 has crashed. Waiting for a timeout and a view change"
    ),
    (
      "crash R1; crash R2; crash R3; \(request); run 500ms",
      "R1, R2 and R3 have crashed. Waiting for 2 PREPAREs for seq 1 at R0; type :restart R1, then :restart R2"
    ),
    (
      "world protocol=paxos; crash R0; \(request)",
      "The leader R0 has crashed. Waiting for a timeout and an election"
    ),
  ]

  @Test(arguments: cases)
  func `names the cause, what is awaited, and commands only if they are needed`(
    script: String, line: String
  ) throws {
    let driver = try ScreenDriver(playing: script)
    driver.expect(line)
    #expect(driver.model.commentary.waitReasonTexts[0] == line)
    // The web page has no commands, and shortens a line of more than 100 characters.
    let webLine = line.replacing(#/; type :.*/#, with: "")
    #expect(
      StepSummary(driver.model).waitingForText
        == (webLine.count > 100 ? webLine.replacing(" and a view change", with: "") : webLine))
  }

  @Test(arguments: ["n=4", "n=7 auth=macs", "protocol=vr", "protocol=paxos"])
  func `has no time, and starts with a cause however short it is`(settings: String) throws {
    var (run, causeCount) = (try RandomRun(settings, seed: 5), 0)
    for _ in 0..<40 {
      run.advance()
      let scene = run.driver.scene
      let texts = CommentaryDrawing(scene: scene).waitReasonTexts
      #expect(
        !texts.contains { $0.contains(#/\d s\b/#) } && texts.contains { $0.columns <= 78 },
        "\(texts)")
      guard scene.overview.waits.first?.causes.isEmpty == false else { continue }
      causeCount += 1
      #expect(!texts.contains { $0.hasPrefix("Waiting") }, "\(texts)")
    }
    #expect(causeCount > 0)
  }

  @Test func `in a terminal the remedy follows between frames, and then the program rests`() throws
  {
    let script = "crash R2; crash R3; \(request); run 500ms"
    var driver = try ScreenDriver(playing: script)
    driver.model.workQueue.runsWorkInSlices = true
    driver.pressKeys("y")
    #expect(
      driver.shows("R2 and R3 have crashed") && !driver.shows("restart")
        && driver.model.tickInterval != nil)
    driver.model.finishHistoryScans()
    #expect(driver.shows("type :restart R2") && driver.model.tickInterval == nil)
    #expect(try driver.text == ScreenDriver(playing: script, keys: "y").text)
    driver.pressKeys("enter")
    #expect(!driver.shows("type :restart") && !driver.model.world.isCrashed(ReplicaID(2)))
  }

  @Test func `an undecided look-ahead leaves the present facts`() throws {
    let driver = try ScreenDriver(
      playing: "world T=3600s scheme=ideal; cut *>alice; \(request); load 100ms; run 500ms",
      keys: "y")
    #expect(driver.scene.overview.waits.first?.forecast == nil)
    #expect(
      driver.model.commentary.waitReasonTexts[0]
        == "Replies to alice are lost on cut links. Waiting for 2 replies at alice")
  }
}
