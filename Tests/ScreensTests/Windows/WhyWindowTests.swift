import Cells
import PBFT
import SeedSupport
@testable import Screens
import Simulation
import Testing

@Suite struct `The Why window, which explains what a replica is waiting for` {
  @Test func `pressing "y" opens a window that explains why a replica has not committed a request`()
    throws
  {
    var driver = try ScreenshotState.request.driver()
    driver.press(.character("1"), .character("y"))
    #expect(driver.shows("Why R1 has not committed seq 1"))
    driver.press(.character("y"))
    #expect(driver.model.tabTakesKeys)
  }

  @Test
  func `the arrow keys select the phase and sequence number to explain`() throws {
    var driver = try ScreenshotState.request.driver()
    driver.press(.character("1"), .character("y"), .left)
    #expect(driver.shows("Why R1 has prepared seq 1"))
    #expect(driver.shows("2 of 2 matching PREPAREs (2f"))
    driver.press(.left, .left, .left)
    #expect(driver.shows("Why R1 has pre-prepared seq 1"))
    driver.press(.down)
    #expect(driver.shows("Why R1 has not pre-prepared seq 2"))
    driver.press(.right, .right, .right, .right, .right)
    #expect(driver.shows("Why R1 has not executed seq 2"))
    driver.press(.up, .up, .up)
    #expect(driver.shows("Why R1 has not executed seq 1"))
  }

  @Test
  func `the user can advance the simulation or select a replica while the Why window is open`()
    throws
  {
    var driver = try ScreenshotState.request.driver()
    driver.press(.character("1"), .character("y"), .left)
    let step = driver.model.history.step
    driver.press(.character("l"))
    #expect(driver.model.history.step == step + 1)
    driver.press(.character("2"))
    #expect(driver.shows("Why R2"))
    driver.press(.escape)
    #expect(driver.model.tabTakesKeys)
  }

  @Test func `the Why window names the protocol rule behind the most recent event`() throws {
    var driver = try ScreenshotState.request.driver()
    driver.press(.character("y"))
    let text = driver.render(120, 36).text
    #expect(text.contains("rule prepare-counts (section 4.2): A PREPARE counts"))
    #expect(text.contains("This rule protects safety."))
  }

  @Test func `the Why window suggests a command, and Enter runs it`() throws {
    var driver = try ScreenshotState.request.driver()
    driver.command("crash R0")
    driver.command("request bob append x b")
    driver.press(.character("2"), .character("y"), .left, .left, .left, .down)
    #expect(driver.shows("Why R2 has not pre-prepared seq 2"))
    // The other replicas make progress without R0, so the suggestion is just to keep running.
    #expect(driver.shows("R0 has crashed") && driver.shows("Enter: skip the wait"))
    driver.press(.enter)
    #expect(driver.model.world.replicas[2].phase(of: SequenceNumber(2)) >= .prePrepared)
    #expect(driver.shows("Why R2"))
  }

  @Test
  func `opening the Why window moves the selection from a crashed replica to a running one`()
    throws
  {
    var driver = try ScreenshotState.request.driver()
    driver.press(.character("0"), .character("c"), .character("y"))
    #expect(driver.model.world.isCrashed(ReplicaID(0)) && driver.shows("Why R1"))
    driver.press(.character("0"))
    #expect(driver.shows("Why R0"))
  }

  @Test func `typing a "why" question at the prompt shows the answer in the Why window`() throws {
    var driver = try ScreenshotState.request.driver()
    driver.command("why R3 committed 1")
    #expect(driver.shows("Why R3") && driver.shows("R3 has not committed seq 1"))
    driver.press(.escape)
    driver.command("why alice")
    #expect(driver.shows("━ why alice ━") && driver.shows("alice/1 is waiting:"))
    driver.press(.escape)
    driver.command("why R3 sleeps 1")
    #expect(driver.model.isPromptOpen && driver.shows("is not a phase"))
  }

  @Test(arguments: zip(ScreenshotState.allCases, ScreenshotState.allCases.indices))
  func `the Why window has an explanation for every replica and phase`(
    _ state: ScreenshotState, offset: Int
  )
    throws
  {
    var driver = try state.driver()
    for replica in Sweep.sample(0..<4, offset: offset) {
      driver.press(.character(Character(String(replica))), .character("y"))
      driver.press(.up, times: 12)
      for _ in 0..<4 {
        driver.press(.stepBack, times: 4)
        for _ in 0..<4 {
          for (columns, rows) in ScreenRenderingTests.sizes {
            let text = driver.render(columns, rows).text
            let lines = text.split(separator: "\n").map(String.init)
            let questionIndex = lines.firstIndex { $0.contains(#/┏━ Why /#) }
            let questionRow = try #require(questionIndex, "at \(columns)x\(rows)\n\(text)")
            let answer = lines[questionRow + 1]
            #expect(answer.contains(#/┃ \S.*┃/#), "at \(columns)x\(rows)\n\(text)")
          }
          driver.press(.right)
        }
        driver.press(.down)
      }
      driver.press(.escape)
    }
  }

  @Test func `the Why window reports the highest view in which a request was prepared`() throws {
    var driver = try ScreenDriver()
    for line in ["lose COMMIT *>* v0", "request alice put x 1", "run until view = 1", "run 200ms"] {
      driver.command(line)
    }
    driver.press(.character("2"), .character("y"), .up, .left, .left, .left, .right)
    driver.expect("R2 has prepared A at seq 1 in view 1")
  }

  @Test(arguments: ["pbft", "vr", "paxos"])
  func `the headings are whole words or abbreviations at every width`(name: String) throws {
    var driver = try ScreenDriver("protocol=\(name)")
    driver.type("y")
    let phases = Milestone.all(in: driver.model.world.settings.protocol).map(\.name)
    for columns in 44...70 {
      let row = try #require(
        driver.render(columns, 16).text.split(separator: "\n").first { $0.contains("R0 seq") })
      let headings = row.split { " ┃".contains($0) }.dropFirst(2)
      #expect(
        headings.elementsEqual(phases) {
          $0 == $1 || $0.last == "." && $1.hasPrefix($0.dropLast())
        }, "\(row)")
    }
  }
}

@Suite struct `The replica state window` {
  @Test
  func `the state window shows both copies of a Byzantine replica that runs as two copies`()
    throws
  {
    var driver = try ScreenshotState.request.driver()
    driver.command("twin R2 R1 alice | R0 R3")
    driver.press(.character("2"))
    #expect(driver.render(120, 36).text.contains("R2 ◆ TWO COPIES"))
    driver.press(.character("k"))
    let text = driver.render(120, 50).text
    #expect(text.contains("second copy") && text.contains("executed up to seq 0, view 0"))
  }

  @Test func `the state window shows the contents of a replica's disk`() throws {
    var driver = try ScreenshotState.request.driver()
    driver.press(.character("1"), .character("k"))
    let text = driver.render(120, 50).text
    #expect(text.contains("┃ Disk ") && text.contains("accepted A in view 0"))
  }
}
