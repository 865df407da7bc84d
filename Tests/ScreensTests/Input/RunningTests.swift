import Cells
import Language
import PBFT
import Simulation
import Testing

@testable import Questions
@testable import Screens

@Suite struct `Space runs, and the cluster stays live` {
  private static let fileWithoutStops = "request alice append x a\ncrash R3\n"

  @Test(arguments: ["space", "c O esc space", "O esc space"])
  func `a run ends without an error, and Space then sends a request`(keys: String) throws {
    var driver = try ScreenDriver("")
    driver.pressKeys(keys)
    #expect(driver.model.isRunning && driver.model.notice == nil)
    driver.runToEnd()
    #expect(driver.model.notice == nil && driver.footer.hasPrefix("space send"))
    let count = driver.commands.count
    driver.pressKeys("space")
    #expect(driver.model.isRunning && driver.commands.count == count + 1)
  }

  @Test func `Space sends no request in an exercise`() throws {
    var driver = try ScreenDriver(
      lesson: Lesson(Scenario(parsing: "task \"Crash one.\"\ngoal R1 crashed")))
    driver.pressKeys("space space space")
    #expect(driver.model.history.end == 0 && !driver.footer.contains("space"))
    driver.expect("nothing more will happen until you act")
  }

  @Test(arguments: [
    "c", "d", "e", "n", "b enter", "c c", "d d", "enter c", "b esc",
    "1 : c r a s h space R 1 enter",
  ])
  func `a fault, a repair or a request leaves the run running`(keys: String) throws {
    var driver = try ScreenDriver("")
    driver.pressKeys("a")
    #expect(driver.model.isRunning && driver.commands == ["load 300ms"])
    driver.tickToNextEvent()
    driver.pressKeys(keys)
    #expect(driver.model.isRunning && driver.footer.hasPrefix("space pause"))
  }

  @Test func `the run waits while the menu is open, and a paused one stays paused`() throws {
    var driver = try ScreenDriver("")
    driver.pressKeys("a b")
    #expect(driver.model.tickInterval == nil)
    driver.pressKeys("esc space b enter")
    #expect(!driver.model.isRunning && driver.model.world.faultCount == 1)
  }

  @Test func `a violation pauses the run`() throws {
    var driver = try ScreenDriver("")
    driver.pressKeys("space")
    try driver.ask("btwo byz\n")
    #expect(driver.model.isRunning)
    driver.runToEnd()
    #expect(!driver.model.world.violations.isEmpty && driver.shows("paused: "))
  }

  @Test(arguments: ["", "n=7", "auth=macs"])
  func `under traffic, the watermarks move within 25 seconds`(settings: String) throws {
    var driver = try ScreenDriver(settings)
    driver.pressKeys("a")
    let seconds = driver.measurePlaybackSeconds { $0.model.world.replicas[0].lowWatermark > .zero }
    #expect((5...25).contains(seconds))
  }

  @Test func `a lesson with traffic plays one event at a time`() throws {
    var driver = try ScreenDriver(lesson: Lesson(Scenario(parsing: "load 300ms\nrun 1s\nstop")))
    driver.pressKeys(".")
    for _ in 0..<10 { driver.tickToNextEvent() }
    #expect(driver.model.playback.animation?.eventTimes.count == 1)
  }

  @Test(arguments: ["", "crash R0"])
  func `the bold line changes once a round`(command: String) throws {
    var driver = try ScreenDriver("", command)
    var byRounds = driver
    var expected: [String] = []
    while byRounds.model.world.hasWaitingRequest(of: nil) {
      byRounds.pressKeys("Z")
      expected.append(byRounds.headline)
    }
    driver.pressKeys("space")
    #expect(
      Array(driver.headlines { !$0.model.isRunning }.dropFirst().prefix(expected.count)) == expected
    )
  }

  @Test func `under traffic, the bold line changes only at major events`() throws {
    var driver = try ScreenDriver("")
    driver.pressKeys("a")
    var lines = driver.headlines { $0.model.world.replicas.allSatisfy { $0.lowWatermark > .zero } }
    driver.pressKeys("c")
    lines += driver.headlines { $0.model.world.replicas[3].enteredView == View(1) }
    let subjects = [
      "keep coming", "cluster is in view 0", "Checkpoint 5", "R0 crashes", "R0 has crashed",
      "resends",
      "R1 and R2 time out", "backups time out", "starts view 1",
    ]
    #expect(
      lines.count == subjects.count && zip(lines, subjects).allSatisfy { $0.contains($1) },
      "\(lines)")
  }

  @Test func `the header says that the cluster runs, also beside a link fault`() throws {
    var driver = try ScreenDriver("", "delay R0<>R1 500ms")
    driver.pressKeys("space")
    driver.expect("running x1", "link R0-R1 slow")
  }

  @Test(arguments: ["space", "O"]) func `a file without stops is played, and is no lesson`(
    key: String
  )
    throws
  {
    var driver = try ScreenDriver(lesson: Lesson(Scenario(parsing: Self.fileWithoutStops)))
    #expect(!driver.shows("lesson") && driver.footer.hasPrefix("space play"))
    driver.pressKeys(key)
    #expect(driver.commands == ["crash R3"] && driver.shows("alice gets a result") == (key == "O"))
    driver.pressKeys("I")
    #expect(driver.model.teachingAids.tour != nil)
  }

  @Test(arguments: ["", "outcome"]) func `plain mode plays a file without stops`(line: String)
    throws
  {
    var driver = try ScreenDriver(lesson: Lesson(Scenario(parsing: Self.fileWithoutStops)))
    let answer = driver.plainAnswer(line)
    #expect(
      driver.commands == ["crash R3"] && !answer.contains("lesson") && !answer.contains("stop"))
    #expect(answer.contains("Outcome: ") == (line == "outcome"))
  }

  @Test func `a click on "paused" runs, the wheel steps, and a right click opens a menu`() throws {
    var driver = try ScreenDriver("")
    try driver.click(on: "paused")
    #expect(driver.model.isRunning)
    try driver.click(on: "running")
    #expect(!driver.model.isRunning)
    let parts = parts(of: driver.model, driver.size)
    let cells = (0..<24).flatMap { y in (0..<80).map { Position(x: $0, y: y) } }
    let lanes = ClusterLayout(BodyLayout(driver.scene).tabContent, driver.scene).diagramRegion
    for (button, step) in [(MouseEvent.Button.wheelDown, 2), (.wheelUp, 1)] {
      _ = driver.model.update(.mouse(MouseEvent(button, at: lanes.origin.moved(down: 2))))
      #expect(driver.model.history.step == step && driver.model.notice == nil)
    }
    let logRow = try #require(
      cells.first { cell in
        let target = parts.last { $0.region.contains(cell) }?.target(at: cell)
        return if case .sequence(_, ReplicaID(2)) = target { true } else { false }
      })
    _ = driver.model.update(.mouse(MouseEvent(.right, at: logRow)))
    #expect(driver.model.window is ActionsMenu && driver.model.selection == .replica(ReplicaID(2)))
  }
}

extension ScreenDriver {
  var footer: String { words(of: "footer") }

  mutating func runToEnd() { _ = measurePlaybackSeconds { _ in false } }

  fileprivate var headline: String { model.commentary.headlineTexts[0] }

  /// Runs until the test passes, and returns the bold lines that the run has shown.
  fileprivate mutating func headlines(until isDone: (ScreenDriver) -> Bool) -> [String] {
    var lines: [String] = []
    _ = measurePlaybackSeconds {
      if lines.last != $0.headline { lines.append($0.headline) }
      return isDone($0)
    }
    return lines
  }
}
