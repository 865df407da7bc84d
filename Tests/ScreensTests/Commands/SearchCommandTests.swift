import Cells
import Evidence
import GoldenSupport
import Language
import PBFT
import PromptLanguage
import Scenarios
import SeedSupport
import Simulation
import Testing

@testable import Screens

@Suite struct `Searching for attacks, and finding which injected faults are necessary` {
  private func branchNames(_ driver: ScreenDriver) -> [String] {
    driver.model.history.branches.map(\.name)
  }

  @Test func `the F key finds an attack, adds it to the history as a new branch and explains it`()
    throws
  {
    var driver = try ScreenDriver("", "rule committed off", "break R1 view 1")
    driver.press(.character("F"))
    #expect(
      branchNames(driver) == ["main", "attack", "with-rule"]
        && driver.model.history.branches[1].forkStep == 2)
    #expect(driver.model.world.holds(.violated(.agreement)) && driver.model.tab == .diagram)
    #expect(
      driver.text.containsWords("found `violated agreement` in") && driver.text.containsWords("1. ")
    )
    guard let lines = driver.model.shownWindow(SearchResultWindow.self)?.lines else {
      throw CommandError("no window")
    }
    driver.press(.escape)
    driver.command("break off")
    driver.command("goto 2")
    var notes: [String] = []
    while driver.model.history.step < driver.model.history.end, notes.count < 20 {
      driver.command("next note")
      notes.append(try #require(driver.model.history.note(at: driver.model.history.step)))
    }
    let numberedLines = lines.filter { $0.first?.isNumber == true }
    #expect(notes.count > 2 && notes.joined(separator: " ") == numberedLines.joined(separator: " "))
  }

  @Test func `running the same attack search twice adds its branches only once`() throws {
    var driver = try ScreenDriver("without=committed", "run 100ms", "crash R3", "run 2s")
    let originalEndStep = driver.model.history.end
    for _ in 0..<2 {
      driver.command("goto 1 of main")
      driver.command("search")
      driver.press(.escape)
      #expect(
        branchNames(driver) == ["main", "attack", "with-rule"]
          && driver.model.history.branches[0].end == originalEndStep)
      #expect(driver.model.world.holds(.violated(.agreement)))
    }
    driver.command("undo")
    #expect(driver.model.history.step == 1)
  }

  @Test(arguments: ["", "protocol=vr", "protocol=paxos", "auth=macs"])
  func `an attack found by the search survives saving and reloading the session`(settings: String)
    throws
  {
    var driver = try ScreenDriver(settings, "run 3s")
    driver.command("search violated agreement byzantine 2")
    let history = driver.model.history
    let scenario = Scenario(configuration: history.world.configuration, lines: [])
    var reader = SessionReader(
      SessionWriter.fileContents(scenario, history, reached: [], program: "test"),
      stepLimit: 10_000, upTo: nil)
    while !(try reader.continueLoading(steps: 1_000)) {}
    let loadedHistory = reader.loadedSession.history
    #expect(
      reader.loadedSession.report.matchesSavedRun
        && loadedHistory.branches.map(\.name) == ["main", "attack"])
    #expect(
      loadedHistory.world.holds(.violated(.agreement))
        && loadedHistory.note(at: loadedHistory.step) != nil)
  }

  @Test func `a search that finds no attack reports how many attack plans it tried`() throws {
    var driver = try ScreenDriver("")
    driver.command("search --plans 300")
    #expect(driver.model.notice?.text.hasPrefix("none among 300 plans") == true)
    #expect(branchNames(driver) == ["main"] && driver.model.history.end == 1)
  }

  @Test func `Enter makes the nearest miss a branch`() throws {
    var driver = try ScreenDriver("without=reply-quorum")
    driver.command("search --plans 500")
    #expect(
      driver.text.containsWords("Enter: open the nearest miss") && branchNames(driver) == ["main"])
    driver.press(.enter)
    #expect(branchNames(driver) == ["main", "nearest-miss", "with-rule"])
    #expect(driver.model.world.holds(.violated(.clientAgrees)))
  }

  @Test(arguments: Sweep.sample(["committed", "highest-view", "new-view-quorum"]))
  func `the result of a search leads to the step at which the rule matters, on both branches`(
    rule: String
  ) throws {
    var driver = try ScreenDriver("", "run 1s", "rule \(rule) off")
    driver.command("search --plans 9000")
    guard case .cause(let cause)? = driver.model.shownWindow(SearchResultWindow.self)?.offer,
      case .replica(let replica)? = cause.node
    else { throw CommandError("no cause") }
    var comparing = driver
    comparing.press(.character("v"))
    func comparedWorlds() throws -> [World] {
      try #require(comparing.model.shownWindow(BranchComparisonWindow.self)).sides.map(
        \.history.world)
    }
    func differingReplicas() throws -> [ReplicaID] {
      let logs = try comparedWorlds().map(LogGrid.init)
      return logs[0].logs.map(\.id).filter { id in
        let rows = logs.map { grid in
          (1...10).map { grid.column(SequenceNumber($0)).cells[id.index] }
        }
        return rows[0] != rows[1] || logs[0].logs[id.index].view != logs[1].logs[id.index].view
      }
    }
    let worlds = try comparedWorlds()
    #expect(worlds[0].step == cause.step && worlds[0].now == worlds[1].now)
    let differing = try differingReplicas()
    #expect(differing == [replica], "\(comparing.text)")
    comparing.press(.left)
    #expect(try differingReplicas().isEmpty)
    driver.press(.enter)
    #expect(driver.model.history.step == cause.step && driver.model.replica == replica)
    #expect(
      driver.model.history.note(at: cause.step)?.contains("at step \(cause.step), when") == true)
    driver.press(.character("v"))
    #expect(driver.shows("┃ attack ") && driver.shows("┃ with-rule "))
  }

  @Test func `a search shows its progress until its time limit expires`() throws {
    var driver = try ScreenDriver("")
    driver.model.workQueue.runsWorkInSlices = true
    driver.command("search --seconds 1")
    driver.runPendingWork(milliseconds: 50)
    #expect(driver.text.contains(#/searching: \d+ plans tried, 0 of 1 s; Esc stops/#))
    driver.finishPendingWork()
    #expect(
      driver.model.notice?.text.hasPrefix("none among") == true
        && driver.model.workQueue.progress == nil)
  }

  @Test(arguments: ["search", "needed R3 crashed"])
  func `cancelling a search with Esc at any point leaves the history unchanged`(line: String) throws
  {
    var driver = try ScreenDriver("without=committed", "delay R0>R1 1ms", "run 1s", "crash R3")
    let originalHistory = driver.model.history
    driver.model.workQueue.runsWorkInSlices = true
    driver.command(line)
    var timeSliceCount = 0
    while driver.model.isWorking {
      var driverCopy = driver
      driverCopy.press(.escape)
      #expect(!driverCopy.model.isWorking && driverCopy.shows("nothing has changed"))
      #expect(
        driverCopy.model.history.stepCount == originalHistory.stepCount
          && driverCopy.model.world == originalHistory.world)
      driver.runPendingWork(milliseconds: line == "search" ? 30 : 1)
      timeSliceCount += 1
    }
    #expect(timeSliceCount > 3 && branchNames(driver).count == (line == "search" ? 3 : 2))
  }

  @Test(arguments: [
    ("search not violated", "the goal is already true at this step"),
    ("search forked", "unknown condition"), ("search R9 view 1", "there is no replica R9"),
    ("search --seconds 0", "a search of 0 seconds cannot find anything"),
    ("search --plans 0", "a search of 0 plans cannot find anything"),
    ("search --moves 0", "a plan cannot have 0 moves"),
    ("search --byzantine 5", "5 of 4 replicas cannot be Byzantine"),
    ("search view 2 --depth 3", "expected an option"), ("search --moves", "a number after --moves"),
    ("needed view 1", "does not become true on this branch"),
  ])
  func `an invalid search command shows an error and does not advance the simulation`(
    line: String, expectedError: String
  ) throws {
    var driver = try ScreenDriver("")
    driver.command(line)
    #expect(driver.render(200, 30).text.containsWords(expectedError), "\(driver.text)")
    #expect(!driver.model.isWorking && driver.model.history.stepCount == 1)
  }

  @Test(arguments: [
    ("search", "search violated agreement"),
    ("SEARCH violated moves 3", "search violated --moves 3"),
    (
      "search alice/1 accepted seed=4 --byzantine 0",
      "search alice/1 accepted --byzantine 0 --seed 4"
    ),
    ("search alice/1 accepted seed", "search alice/1 accepted seed"),
    ("needed", "needed violated agreement"),
  ])
  func `a search command is unchanged by printing and reparsing`(
    line: String, canonicalText: String
  ) throws {
    let command = try PromptCommand(parsing: line, in: Vocabulary())
    #expect(
      try command.text == canonicalText
        && PromptCommand(parsing: canonicalText, in: Vocabulary()) == command)
  }

  @Test
  func `asking which faults are necessary adds a history branch without the unnecessary ones`()
    throws
  {
    var driver = try ScreenDriver(
      "", "run 10ms", "run 10ms", "crash R0", "run 1s", "delay R1>R2 5ms", "run 5s")
    driver.command("needed view 1")
    #expect(
      driver.text.containsWords("needs 1 of the 2 faults")
        && driver.text.contains(#/Needed:.*\n.*step 4: crash R0.*\n.*Not needed:/#))
    let history = driver.model.history
    let forkStep = try #require(history.branches.last?.forkStep)
    #expect(branchNames(driver) == ["main", "needed"] && history.world.networkFaults.isEmpty)
    #expect(
      history.recordedActions(of: 0, after: forkStep, upTo: forkStep + 1) == [
        .command(try Command(parsing: "delay R1>R2 5ms", in: Vocabulary()))
      ])
    driver.press(.escape)
    driver.command("needed view 1")
    #expect(driver.text.containsWords("needs the only fault") && branchNames(driver).count == 2)
  }

  @Test
  func `asking which faults caused a state adds no branch if all earlier faults were necessary`()
    throws
  {
    var driver = try ScreenDriver("", "crash R3", "run 1s", "crash R2")
    driver.command("needed R3 crashed")
    #expect(
      driver.text.containsWords("step 2 of the branch main") && branchNames(driver) == ["main"])
  }

  @Test func `a command pasted after a search command runs only when the search has finished`()
    throws
  {
    var driver = try ScreenDriver("")
    driver.model.workQueue.runsWorkInSlices = true
    driver.type(":")
    _ = driver.model.update(.paste("search R1 view 1\ncrash R1\n"))
    driver.finishPendingWork()
    #expect(
      driver.model.world.isCrashed(ReplicaID(1))
        && driver.model.world.viewStatus(of: ReplicaID(1))?.view == View(1))
  }

  @Test func `the attack search is unavailable during an unsolved exercise`() throws {
    let scenario = try Scenario(
      parsing: Checkout.text(of: "demos/exercises/15-no-commit-phase.pbft"))
    var driver = try ScreenDriver(lesson: Lesson(scenario))
    for line in ["pause", "continue", "goto 0"] {
      driver.command(line)
      driver.press(.character("F"))
      #expect(
        driver.text.containsWords("not available until the exercise is solved")
          && branchNames(driver).count == 1)
    }
  }

  @Test func `the attack search finds the same attack that the attack-finding lesson demonstrates`()
    throws
  {
    let scenario = try Scenario(parsing: Checkout.text(of: "demos/38-find-the-attack.pbft"))
    var driver = try ScreenDriver(lesson: Lesson(scenario))
    for _ in 0..<10 where driver.model.lesson?.assignmentProgress == nil {
      driver.press(.character(" "))
    }
    driver.press(.character("F"), .escape)
    #expect(driver.model.lesson?.assignmentProgress?.attempt.isSolved == true)
    func commands() -> [RecordedAction] {
      driver.model.history.recordedActions(upTo: driver.model.history.step).filter {
        if case .command = $0 { true } else { false }
      }
    }
    let attackCommands = commands()
    driver.press(.character(" "))
    #expect(driver.model.notice?.text.contains("your changes") != true)
    driver.press(.character(" "), times: 7)
    #expect(commands() == attackCommands && driver.model.world.holds(.violated(.agreement)))
  }
}
