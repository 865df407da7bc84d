import Cells
import Language
import PBFT
import Scenarios
@testable import Screens
import Simulation
import Testing

@Suite struct `Questions in a lesson` {
  private static let source = """
    title "Asking"
    world n=4 seed=1
    request alice "append x a"
    run until R1 pre-prepared 1
    show quorums 1
    focus R1
    point R1
    ask "How many PREPAREs does R1 still need?"
    choice "1"
    choice "2" because "its own counts"
    choice "3"
    answer R1 lacks PREPARE 1
    because "2f = 2, and its own is there."
    reveal
    show cluster
    ask "Who will have sent a PREPARE?"
    run until R1 prepared 1
    answer who sent PREPARE
    reveal "These."
    free "Crash somebody."
    when R2 crashed say "That was R2."
    until R2 crashed or R3 crashed
    hint "Choose a backup."
    hint "The key c."
    solution crash R2
    run until alice/1 accepted
    stop "The end."
    """

  private func driver(_ source: String = source) throws -> ScreenDriver {
    try ScreenDriver(lesson: Lesson(Scenario(parsing: source)))
  }

  @Test func `the user can answer a lesson's multiple-choice question with a digit key`()
    throws
  {
    var driver = try driver()
    driver.press(.character(" "))
    #expect(driver.model.tab.stableName == "quorums" && driver.model.replica == ReplicaID(1))
    #expect(driver.shows("[1]   [2]   [3]"))
    // The next event is hidden, because it would give the answer away.
    #expect(!driver.text.contains("\n next"))
    driver.press(.character("2"))
    #expect(
      driver.shows("✓ Answer: 1  ✗ 2: its own counts")
        && driver.shows("2f = 2, and its own is there."))
    // After the answer, digits select replicas again.
    driver.press(.character("3"))
    #expect(driver.model.replica == ReplicaID(3))
  }

  @Test func `the Space key advances through a lesson with questions, and Backspace goes back`()
    throws
  {
    var driver = try driver()
    var screens: [String] = []
    for _ in 0..<6 {
      driver.press(.character(" "))
      screens.append(driver.textWithoutTimeline)
    }
    #expect(driver.showsStop("6/6 The end."))
    for screen in screens.dropLast().reversed() {
      driver.press(.backspace)
      let rows: [Substring] = driver.textWithoutTimeline.split(separator: "\n").suffix(4)
      let expectedRows: [Substring] = screen.split(separator: "\n").suffix(4)
      #expect(rows.first == expectedRows.first)
    }
  }

  @Test func `the answer prompt shows the expected format after invalid input, and allows a retry`()
    throws
  {
    var driver = try driver()
    driver.press(.character(" "), times: 3)
    driver.press(.character("A"))
    driver.type("perhaps")
    driver.press(.enter)
    #expect(driver.shows("replicas, such as R1 R3, or none"))
    driver.press(.control("u"))
    driver.type("answer R3, R1, R2")
    driver.press(.enter)

    #expect(driver.shows("These.") && driver.shows("✓ Answer: R1 R2 R3"))
  }

  @Test
  func `a teacher can enter a show of hands for each answer and see the counts as a bar chart`()
    throws
  {
    var driver = try driver()
    driver.press(.character(" "))
    driver.command("hands 12 3 5")
    #expect(driver.shows("[1]") && driver.shows("█ 12") && driver.shows("█ 5"))
    driver.press(.character(" "))
    #expect(driver.shows("[✓ 1]") && driver.shows("█ 12"))
    driver.command("hands 1 2 3 4")
    #expect(driver.shows("the question has only 3 choices"))
  }

  @Test func `a replica crashed during a hands-on task is running again when the lesson continues`()
    throws
  {
    var driver = try driver()
    driver.press(.character(" "), times: 5)
    #expect(driver.shows("Crash somebody.") && driver.shows("· Goal: R2 crashed or R3 crashed"))
    driver.command("hint")
    #expect(driver.shows("hint 1 of 2: Choose a backup."))
    driver.command("solution")
    #expect(driver.shows("solve the task first to see the solution"))
    driver.press(.character("2"), .character("c"))
    #expect(
      driver.shows("That was R2.")
        && driver.showsOnWideScreen("solved; press space for the lesson's next stop")
    )
    driver.command("continue")
    #expect(driver.showsStop("6/6 The end.") && driver.model.history.branches.count == 2)
    #expect(!driver.model.world.isCrashed(ReplicaID(2)))
  }

  @Test(arguments: 0...4)
  func `a lesson ends in the same state even if the user adds crashes and requests midway`(
    stop: Int
  ) throws {
    var (driverWithoutInput, driverWithInput) = (try driver(), try driver())
    for stopIndex in 0..<6 {
      // These keys crash replicas, including R3, and send a request.
      if stopIndex == stop { for key in "c3cn" { driverWithInput.press(.character(key)) } }
      // During a question, typing may open the answer prompt, which must be closed before the
      // lesson can continue.
      if !driverWithInput.model.tabTakesKeys { driverWithInput.press(.escape) }
      driverWithoutInput.press(.character(" "))
      driverWithInput.press(.character(" "))
    }
    #expect(driverWithInput.showsStop("6/6 The end."))
    #expect(
      driverWithInput.model.world.replicas == driverWithoutInput.model.world.replicas, "\(stop)")
    #expect(!driverWithInput.model.world.isCrashed(ReplicaID(3)))
  }

  @Test func `pressing Space during a quiz question closes the quiz and continues the lesson`()
    throws
  {
    var driver = try driver()
    driver.press(.character(" "), .character("1"), .character("A"))
    #expect(driver.shows("0/0"))
    driver.press(.character(" "))
    #expect(driver.showsStop("3/6 Who will have sent a PREPARE?"))
  }

  @Test func `playback runs until the next point at which the lesson waits for the user`() throws {
    var driver = try driver()
    driver.press(.character("."))
    #expect(driver.model.isRunning && driver.model.history.step == 0)
    var tickCount = 0
    while driver.model.isRunning, tickCount < 1_000 {
      _ = driver.model.update(.tick)
      tickCount += 1
    }
    #expect(driver.showsStop("1/6") && driver.model.history.step == 5 && tickCount > 4)
    // Once the answer has been revealed, the "." key starts and pauses playback.
    driver.press(.character("."), .character("."), .character("."))
    #expect(driver.model.isRunning)
    _ = driver.model.update(.tick)
    driver.press(.character("."))
    #expect(!driver.model.isRunning)
  }

  @Test
  func `pressing F5 starts a lesson, but restarting the lesson takes a second press to confirm`()
    throws
  {
    var driver = try driver()
    driver.press(.function(5))
    #expect(driver.showsStop("1/6"))
    driver.press(.character(" "), .character(" "), .function(5))
    #expect(driver.showsStop("3/6") && driver.shows("press again to restart the lesson"))
    driver.press(.character("C"), .function(5))
    #expect(driver.showsStop("3/6"))
    driver.press(.function(5))
    #expect(driver.showsStop("1/6"))
  }

  @Test
  func `pressing p lists the points at which a lesson waits, and Enter jumps to the chosen one`()
    throws
  {
    var driver = try driver()
    driver.press(.character("p"))
    #expect(driver.shows("How many PREPAREs does R1 still need?"))
    driver.press(.down, .down, .down, .enter)
    #expect(
      driver.showsStop("4/6 ✓ Answer") && driver.shows("These.") && driver.model.history.step == 8)
    driver.press(.character("p"), .home, .enter)
    #expect(driver.showsStop("1/6") && driver.model.history.step == 5)
  }

  @Test(arguments: [
    "R1", "R1 prepared 1", "PREPARE R2>R3", "R1 timer view-change", "rule prepared",
  ])
  func `a lesson can highlight an item on screen, such as a replica, a message or a timer`(
    target: String
  )
    throws
  {
    let source = """
      world n=4 seed=1
      request alice "append x a"
      run until R1 pre-prepared 1
      show \(target.hasPrefix("rule") ? "rules prepared" : "cluster")
      point \(target)
      stop
      show cluster
      stop "Gone."
      """
    var driver = try driver(source)
    driver.press(.character(" "))
    let highlightedCellCount = driver.render(100, 28).cells.count {
      $0.style.emphasis.isSuperset(of: [.reverse, .underline])
    }
    #expect((1...40).contains(highlightedCellCount), "\(target): \(highlightedCellCount)")
    driver = driver.withASCIIGlyphs
    #expect(driver.shows("(look at \(target)"))
    driver.press(.character(" "))
    #expect(!driver.shows("look at"))
  }

  @Test(arguments: ["ladder", "view-change"])
  func `a lesson can highlight a message in the sequence diagram and in the view-change table`(
    tab: String
  )
    throws
  {
    var driver = try driver(
      """
      world n=4 seed=1
      request alice "append x a"
      fire R2 view-change
      show \(tab)
      point VIEW-CHANGE R2>R3
      stop
      """)
    driver.press(.character(" "))
    let screen = driver.render(100, 28)
    let firstHighlightedRow = (0..<28).first { y in
      (0..<100).contains { screen[$0, y].style.emphasis.isSuperset(of: [.reverse, .underline]) }
    }
    #expect(try #require(firstHighlightedRow) < 14, "the list of messages in flight stands below")
  }

  @Test func `the user can start and pause the simulation during a lesson's hands-on task`() throws
  {
    var driver = try driver()
    driver.press(.character(" "), times: 5)
    #expect(driver.showsStop("5/6 Crash somebody."))
    driver.press(.character("."))
    #expect(driver.model.isRunning)
    driver.press(.character("."), .character(" "))
    #expect(driver.showsStop("6/6 The end."))
  }

  @Test(arguments: [
    (#""Take a backup down" R2 crashed"#, "Take a backup down"), ("R2 crashed", "R2 crashed"),
  ])
  func `a task's goal is shown as its author's description, or else as its formal condition`(
    until: String, goal: String
  ) throws {
    var driver: ScreenDriver = try driver("free \"Try it.\"\nuntil \(until)\nstop \"The end.\"")
    driver.press(.character(" "))
    #expect(driver.shows("· Goal: \(goal)"), "\(driver.text)")
    #expect(driver.shows("R2 crashed") == (goal == "R2 crashed"), "\(driver.text)")
    driver.command("crash R2")
    #expect(driver.shows("✓ Goal: \(goal)"), "\(driver.text)")
  }

  @Test func `a lesson explains why a goal can no longer be reached`() throws {
    var driver = try driver(
      """
      world n=4 seed=1
      free "Stay in view 0."
      until R1 view = 0 and executed 1 at all correct
      stop "The end."
      """)
    driver.press(.character(" "), .character(":"))
    driver.type("fire R1 view-change")
    driver.press(.enter)
    #expect(driver.shows("was missed (R1 is already past view 0"))
    driver.press(.backspace)
    #expect(!driver.shows("was missed"))
  }
}

@Suite struct `Quiz questions about the current step` {
  @Test func `pressing "A" starts a quiz that keeps the user's score`() throws {
    var driver = try ScreenshotState.request.driver()
    driver.press(.character("A"))
    let activeQuiz = try #require(driver.model.activeQuiz)
    #expect(driver.shows("0/0") && activeQuiz.question.choices.count > 1)
    driver.command("answer " + activeQuiz.question.choices[0])
    let solution = try #require(driver.model.activeQuiz?.response.solution)
    let isRight = solution.correctChoices == [0]
    #expect(driver.shows(isRight ? "1/1" : "0/1") && driver.shows("✓ "))
    driver.press(.character("A"))
    #expect(
      driver.model.activeQuiz?.question != activeQuiz.question
        && driver.model.activeQuiz?.isRevealed == false)
    driver.press(.escape)
    #expect(
      driver.model.activeQuiz == nil
        && driver.shows("\(isRight ? 1 : 0) of 1 answers were correct"))
  }

  @Test func `the quiz explains that it is unavailable while a protocol rule is disabled`() throws {
    var driver = try ScreenshotState.request.driver()
    driver.command("rule join off")
    driver.press(.character("A"))
    #expect(driver.shows("but a rule is disabled"))
  }
}

@Suite struct `Exercises on the screen` {
  private static let source = """
    title "Crash one"
    world n=4 seed=1
    task "Crash a backup."
    goal 2 "A backup is down" R1 crashed or R2 crashed or R3 crashed
    limit 2 commands
    hint "c"
    solution crash R1
    """

  private func driver() throws -> ScreenDriver {
    var driver = try ScreenDriver(lesson: Lesson(Scenario(parsing: Self.source)))
    driver.model.scenarioLibrary.demos = ["01-one", "02-two"].map {
      DemoFile(
        name: $0, path: "demos/exercises/\($0).pbft", title: $0, lessonStopCount: 1, kind: .exercise
      )
    }
    driver.model.openFilePath = "demos/exercises/01-one.pbft"
    return driver
  }

  @Test func `solving an exercise records the result and shows the shortest known solution`()
    throws
  {
    var driver = try driver()
    driver.press(.character(" "))
    #expect(driver.shows("Crash a backup."))
    driver.press(.character(" "))
    #expect(driver.shows("· A backup is down (2 points)"))
    driver.press(.character("0"), .character("c"), .character("2"), .character("c"))
    #expect(driver.showsOnWideScreen("solved with 2 commands (shortest known solution: crash R1)"))
    #expect(driver.model.scenarioLibrary.solvedExercises.fewestCommands == ["01-one": 2])
    #expect(driver.press(.character(" ")) == .open("demos/exercises/02-two.pbft"))
    driver.press(.character("E"))
    #expect(driver.shows("✓ 2 commands") && driver.shows("to do"))
    driver.press(.escape)
    driver.type(":reset")
    #expect(driver.press(.enter) == .open("demos/exercises/01-one.pbft"))
    #expect(driver.model.scenarioLibrary.solvedExercises.fewestCommands == ["01-one": 2])
    driver.press(.character("E"), .up)
    driver.type(":reset")
    driver.press(.enter)
    #expect(driver.model.scenarioLibrary.solvedExercises.fewestCommands.isEmpty)
  }

  @Test(arguments: ["in pbft rule quorum off", "disable quorum"])
  func `an exercise does not let the student disable the quorum check`(
    line: String
  ) throws {
    var driver = try driver()
    driver.press(.character(" "))
    driver.command(line)
    driver.command("crash R1")
    #expect(driver.showsOnWideScreen("rules cannot be changed here"))
    #expect(driver.model.scenarioLibrary.solvedExercises.fewestCommands.isEmpty)
  }

  @Test
  func `solving an exercise shows the overall progress, such as "1 of 2 exercises solved"`()
    throws
  {
    var driverWithExerciseList = try driver()
    var driverWithoutExerciseList = try ScreenDriver(lesson: Lesson(Scenario(parsing: Self.source)))
    driverWithExerciseList.press(.character(" "), .character("1"), .character("c"))
    driverWithoutExerciseList.press(.character(" "), .character("1"), .character("c"))
    #expect(driverWithExerciseList.showsOnWideScreen("1 of 2 exercises solved"))
    #expect(
      driverWithoutExerciseList.showsOnWideScreen("solved with 1 command")
        && !driverWithoutExerciseList.showsOnWideScreen("every exercise"))
  }

  @Test(arguments: [("task", false), ("free", true)])
  func `a lesson hints at how to heal a network partition, but an exercise does not`(
    keyword: String, expectsSuggestion: Bool
  ) throws {
    let source = """
      partition R0 R1 | R2 R3 alice
      request alice append x a
      run 10s
      \(keyword) "Get alice her result."
      goal alice/1 accepted
      """
    var driver = try ScreenDriver(lesson: Lesson(Scenario(parsing: source)))
    driver.press(.character(" "), .right)
    #expect(
      driver.showsOnWideScreen("A partition separates")
        && driver.showsOnWideScreen("type :heal") == expectsSuggestion)
  }

  @Test func `an exercise reports when the user has entered more commands than it allows`() throws {
    var driver = try driver()
    driver.press(.character(" "))
    for _ in 0..<3 { driver.press(.character("0"), .character("c")) }
    #expect(driver.showsOnWideScreen("this would be command 3, but the limit is 2"))
    driver.press(.character("c"))
    #expect(driver.showsOnWideScreen("this is command 3, but the limit is 2"))
    driver.press(.backspace)
    #expect(driver.shows("2 commands left"))
  }
}

extension ScreenDriver {
  /// Returns whether `words` appears on a 220-column screen, a width that avoids line wrapping.
  fileprivate func showsOnWideScreen(_ words: String) -> Bool {
    render(220, 40).text.contains(words)
  }
}
