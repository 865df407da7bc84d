import Cells
import PBFT
import Screens
import Simulation
import Testing

@Suite struct `Watched values, invariants and jumping through the history` {
  @Test func `a watched replica variable stays on screen when the user switches tabs`()
    throws
  {
    var driver = try ScreenshotState.changed.driver()
    driver.command("watch R1 view")
    let viewChangeMicroseconds = try #require(
      (1...driver.model.history.end).first {
        driver.model.history.world(at: $0).replicas[1].view == View(1)
      }.map { driver.model.history.world(at: $0).now.microseconds })
    let expectedText = "R1 view  1 since \((viewChangeMicroseconds + 5_000) / 1_000_000)."
    for tabLetter in "CLQVRTS" {
      driver.press(.character(tabLetter))
      for (columns, rows) in [(80, 24), (120, 36)] {
        #expect(driver.render(columns, rows).text.contains(expectedText), "\(tabLetter)")
      }
    }
    driver.press(.character("C"), .home, .home)
    #expect(driver.shows("R1 view  0 since 0.00") && !driver.shows("1 since"))
    driver.command("watch off")
    #expect(!driver.shows("0 since 0.00"))
  }

  @Test func `at most four values can be watched`()
    throws
  {
    var driver = try ScreenDriver()
    for index in 0..<4 { driver.command("watch R\(index) executed") }
    #expect(driver.shows("+2 more"))
    #expect(driver.render(120, 36).text.contains("R3 executed"))
    driver.command("watch R0 view")
    #expect(driver.shows("you cannot watch more than 4 values"))
  }

  @Test func `the user can watch a replica variable or jump to the step at which it last changed`()
    throws
  {
    var driver = try ScreenshotState.changed.driver()
    driver.press(.character("2"), .character("'"))
    #expect(driver.shows("Values of R2") && driver.shows("status"))
    let latestStep = driver.model.history.step
    driver.press(.down, .left)
    let changeStep = driver.model.history.step
    #expect(changeStep < latestStep && driver.model.world.replicas[2].view == View(1))
    #expect(driver.model.history.world(at: changeStep - 1).replicas[2].view == View(0))
    driver.press(.left)
    #expect(driver.shows("the watched value did not change before step \(changeStep)"))
    driver.press(.home, .enter, .escape)
    #expect(driver.model.history.watchExpressions == [WatchExpression(ReplicaID(2), .status)])
  }

  @Test func `the menu of values to watch preselects the sequence number that was just explained`()
    throws
  {
    var driver = try ScreenDriver()
    driver.command("run until alice/1 accepted")
    driver.command("request alice append x b")
    driver.command("run until R1 prepared 2")
    driver.press(.character("1"), .character("y"))
    driver.press(.character("'"))
    #expect(driver.shows("►phase 2"), "\(driver.text)")
    driver.press(.left)
    #expect(!driver.model.world.holds(.phase(.committed, SequenceNumber(2), nil, .allCorrect)))
  }

  @Test
  func `the user can list the invariants and jump to the step at which one was violated`() throws {
    var driver = try ScreenDriver()
    driver.press(.character("!"))
    let text = driver.render(100, 40).text
    for invariant in driver.model.world.invariants { #expect(text.contains("\(invariant.name) ")) }
    #expect(!text.contains("violated at"))
    // In this demo a request executes as soon as it is prepared. A later view then gives the same
    // sequence number to a different request.
    var demoDriver = try ScreenDriver(lesson: Demo.lesson("rules/committed"))
    demoDriver.press(.character(" "), times: 9)
    let violationStep = try #require(
      (1...demoDriver.model.history.end).first {
        demoDriver.model.history.eventFlags(of: $0).contains(.violation)
      })
    demoDriver.press(.character("!"))
    #expect(demoDriver.render(100, 40).text.contains("violated at step \(violationStep)"))
    let index = try #require(Invariant.allCases.firstIndex(of: .agreement))
    demoDriver.press(.down, times: index)
    demoDriver.press(.left)
    #expect(
      demoDriver.model.history.eventFlags(of: demoDriver.model.history.step).contains(.violation))
    #expect(demoDriver.model.world.holds(.violated(.agreement)))
    demoDriver.press(.left, .escape)
    demoDriver.press(.left)
    #expect(!demoDriver.model.world.holds(.violated(.agreement)))
  }

  @Test
  func `pressing Home rewinds to where the user started, and pressing it again goes to step 0`()
    throws
  {
    var driver = try ScreenDriver()
    let stepAtLaunch = driver.model.history.step
    try #require(stepAtLaunch > 0)
    driver.press(.step, times: 9)
    driver.press(.home)
    #expect(driver.model.history.step == stepAtLaunch)
    driver.press(.home)
    #expect(driver.model.history.step == 0)
    driver.press(.home)
    #expect(driver.shows("already at the first step"))
    // Crashing R2 at step 0 starts a new branch. That branch does not contain the step shown at
    // launch, so Home goes straight to step 0.
    driver.command("crash R2")
    driver.press(.step, times: 3)
    driver.press(.home)
    #expect(driver.model.history.step == 0)
  }
}
