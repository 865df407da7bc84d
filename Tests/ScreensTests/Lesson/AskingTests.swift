import Cells
import Language
import PBFT
import Scenarios
import Screens
import Simulation
import Testing

@Suite struct `A lesson that asks` {
  private static let page = """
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

  private func stage(_ page: String = page) throws -> Stage {
    try Stage(lesson: Lesson(Script(parsing: page)))
  }

  @Test func `turns the page, and takes a digit for an answer`() throws {
    var stage = try stage()
    stage.press(.character(" "))
    #expect(stage.model.page.word == "quorums" && stage.model.replica == ReplicaID(1))
    #expect(stage.shows("[1]   [2]   [3]"))
    // What happens next would tell the answer.
    #expect(!stage.text.contains("\n next"))
    stage.press(.character("2"))
    #expect(
      stage.shows("✓ Answer: 1  ✗ 2: its own counts")
        && stage.shows("2f = 2, and its own is there."))
    // Digits choose replicas again.
    stage.press(.character("3"))
    #expect(stage.model.replica == ReplicaID(3))
  }

  @Test func `goes its way by the great key alone, and back`() throws {
    var stage = try stage()
    var seen: [String] = []
    for _ in 0..<6 {
      stage.press(.character(" "))
      seen.append(stage.page)
    }
    #expect(stage.shows("6/6 The end."))
    for page in seen.dropLast().reversed() {
      stage.press(.backspace)
      #expect(
        stage.page.split(separator: "\n").suffix(4).first
          == page.split(separator: "\n").suffix(4).first)
    }
  }

  @Test func `takes a typed answer, and tells it when it has come true`() throws {
    var stage = try stage()
    stage.press(.character(" "), times: 3)
    stage.press(.character("A"))
    stage.type("perhaps")
    stage.press(.enter)
    #expect(stage.shows("replicas, such as R1 R3, or none"))
    stage.press(.control("u"))
    stage.type("answer R3, R1, R2")
    stage.press(.enter)

    #expect(stage.shows("These.") && stage.shows("✓ Answer: R1 R2 R3"))
  }

  @Test func `counts hands`() throws {
    var stage = try stage()
    stage.press(.character(" "))
    stage.command("hands 12 3 5")
    #expect(stage.shows("[1]") && stage.shows("█ 12") && stage.shows("█ 5"))
    stage.press(.character(" "))
    #expect(stage.shows("[✓ 1]") && stage.shows("█ 12"))
    stage.command("hands 1 2 3 4")
    #expect(stage.shows("the question has only 3 choices"))
  }

  @Test func `hands over, gives hints, and goes on beside what was done`() throws {
    var stage = try stage()
    stage.press(.character(" "), times: 5)
    #expect(stage.shows("Crash somebody.") && stage.shows("· Goal: R2 crashed or R3 crashed"))
    stage.command("hint")
    #expect(stage.shows("hint 1 of 2: Choose a backup."))
    stage.command("solution")
    #expect(stage.shows("solve the task first to see the solution"))
    stage.press(.character("2"), .character("c"))
    #expect(
      stage.shows("That was R2.") && stage.tells("solved; press space for the lesson's next stop")
    )
    stage.command("continue")
    #expect(stage.shows("6/6 The end.") && stage.model.history.branches.count == 2)
    #expect(!stage.model.world.isCrashed(ReplicaID(2)))
  }

  @Test(arguments: 0...4)
  func `goes its own way, whatever is done at a stop`(stop: Int) throws {
    var (plain, busy) = (try stage(), try stage())
    for number in 0..<6 {
      if number == stop { for key in "c3cn" { busy.press(.character(key)) } }
      // At a question the keys have begun an answer.
      if busy.model.overlay != nil { busy.press(.escape) }
      plain.press(.character(" "))
      busy.press(.character(" "))
    }
    #expect(busy.shows("6/6 The end."))
    #expect(busy.model.world.replicas == plain.model.world.replicas, "\(stop)")
    #expect(!busy.model.world.isCrashed(ReplicaID(3)))
  }

  @Test func `is seen again as soon as it leads on from a question about the moment`() throws {
    var stage = try stage()
    stage.press(.character(" "), .character("1"), .character("A"))
    #expect(stage.shows("0/0"))
    stage.press(.character(" "))
    #expect(stage.shows("3/6 Who will have sent a PREPARE?"))
  }

  @Test func `runs to its next stop, and pauses there`() throws {
    var stage = try stage()
    stage.press(.character("."))
    #expect(stage.model.isRunning && stage.model.history.step == 0)
    var ticks = 0
    while stage.model.isRunning, ticks < 1_000 {
      _ = stage.model.update(.tick)
      ticks += 1
    }
    #expect(stage.shows("1/6") && stage.model.history.step == 5 && ticks > 4)
    // From the reveal on events happen again; a second press pauses them.
    stage.press(.character("."), .character("."), .character("."))
    #expect(stage.model.isRunning)
    _ = stage.model.update(.tick)
    stage.press(.character("."))
    #expect(!stage.model.isRunning)
  }

  @Test func `begins with F5, and asks before it restarts`() throws {
    var stage = try stage()
    stage.press(.function(5))
    #expect(stage.shows("1/6"))
    stage.press(.character(" "), .character(" "), .function(5))
    #expect(stage.shows("3/6") && stage.shows("press again to restart the lesson"))
    stage.press(.character("C"), .function(5))
    #expect(stage.shows("3/6"))
    stage.press(.function(5))
    #expect(stage.shows("1/6"))
  }

  @Test func `lists its stops to jump to`() throws {
    var stage = try stage()
    stage.press(.character("p"))
    #expect(stage.shows("How many PREPAREs does R1 still need?"))
    stage.press(.down, .down, .down, .enter)
    #expect(stage.shows("4/6 These.") && stage.model.history.step == 8)
    stage.press(.character("p"), .home, .enter)
    #expect(stage.shows("1/6") && stage.model.history.step == 5)
  }

  @Test(arguments: [
    "R1", "R1 prepared 1", "PREPARE R2>R3", "R1 timer view-change", "rule prepared",
  ])
  func `marks what it points at, and says it where no mark is seen`(thing: String) throws {
    let page = """
      world n=4 seed=1
      request alice "append x a"
      run until R1 pre-prepared 1
      show \(thing.hasPrefix("rule") ? "rules prepared" : "cluster")
      point \(thing)
      stop
      show cluster
      stop "Gone."
      """
    var stage = try stage(page)
    stage.press(.character(" "))
    let marked = stage.picture(100, 28).cells.count {
      $0.style.emphasis.isSuperset(of: [.reverse, .underline])
    }
    #expect((1...40).contains(marked), "\(thing): \(marked)")
    stage.press(.character("i"))
    #expect(stage.shows("(look at \(thing)"))
    stage.press(.character(" "))
    #expect(!stage.shows("look at"))
  }

  @Test(arguments: ["ladder", "view-change"])
  func `marks a message on each page that tells of it`(page: String) throws {
    var stage = try stage(
      """
      world n=4 seed=1
      request alice "append x a"
      fire R2 view-change
      show \(page)
      point VIEW-CHANGE R2>R3
      stop
      """)
    stage.press(.character(" "))
    let picture = stage.picture(100, 28)
    let first = (0..<28).first { y in
      (0..<100).contains { picture[$0, y].style.emphasis.isSuperset(of: [.reverse, .underline]) }
    }
    #expect(try #require(first) < 14, "the list of messages in flight stands below")
  }

  @Test func `leaves time to whoever plays freely`() throws {
    var stage = try stage()
    stage.press(.character(" "), times: 5)
    #expect(stage.shows("5/6 Crash somebody."))
    stage.press(.character("."))
    #expect(stage.model.isRunning)
    stage.press(.character("."), .character(" "))
    #expect(stage.shows("6/6 The end."))
  }

  @Test(arguments: [
    (#""Take a backup down" R2 crashed"#, "Take a backup down"), ("R2 crashed", "R2 crashed"),
  ])
  func `shows the text of a goal, or its condition if it has no text`(
    until: String, goal: String
  ) throws {
    var stage: Stage = try stage("free \"Try it.\"\nuntil \(until)\nstop \"The end.\"")
    stage.press(.character(" "))
    #expect(stage.shows("· Goal: \(goal)"), "\(stage.text)")
    #expect(stage.shows("R2 crashed") == (goal == "R2 crashed"), "\(stage.text)")
    stage.command("crash R2")
    #expect(stage.shows("✓ Goal: \(goal)"), "\(stage.text)")
  }

  @Test func `says why something can no longer come true`() throws {
    var stage = try stage(
      """
      world n=4 seed=1
      free "Stay in view 0."
      until R1 view = 0 and executed 1 at all correct
      stop "The end."
      """)
    stage.press(.character(" "), .character(":"))
    stage.type("fire R1 view-change")
    stage.press(.enter)
    #expect(stage.shows("was missed (R1 is already past view 0"))
    stage.press(.backspace)
    #expect(!stage.shows("was missed"))
  }
}

@Suite struct `Questions about any moment` {
  @Test func `come with a key, and keep the score`() throws {
    var stage = try Moment.request.stage()
    stage.press(.character("A"))
    let posed = try #require(stage.model.posed)
    #expect(stage.shows("0/0") && posed.question.choices.count > 1)
    stage.command("answer " + posed.question.choices[0])
    let solution = try #require(stage.model.posed?.answered.solution)
    let isRight = solution.right == [0]
    #expect(stage.shows(isRight ? "1/1" : "0/1") && stage.shows("✓ "))
    stage.press(.character("A"))
    #expect(stage.model.posed?.question != posed.question && stage.model.posed?.isRevealed == false)
    stage.press(.escape)
    #expect(stage.model.posed == nil && stage.shows("\(isRight ? 1 : 0) of 1 answers were correct"))
  }

  @Test func `say why there are none wbut a rule is disabled`() throws {
    var stage = try Moment.request.stage()
    stage.command("rule join off")
    stage.press(.character("A"))
    #expect(stage.shows("but a rule is disabled"))
  }
}

@Suite struct `Exercises on the screen` {
  private static let page = """
    title "Crash one"
    world n=4 seed=1
    task "Crash a backup."
    goal 2 "A backup is down" R1 crashed or R2 crashed or R3 crashed
    limit 2 commands
    hint "c"
    solution crash R1
    """

  private func stage() throws -> Stage {
    var stage = try Stage(lesson: Lesson(Script(parsing: Self.page)))
    stage.model.demos = ["01-one", "02-two"].map {
      DemoFile(name: $0, path: "demos/exercises/\($0).pbft", title: $0, stops: 1, kind: .exercise)
    }
    stage.model.openFile = "demos/exercises/01-one.pbft"
    return stage
  }

  @Test func `are praised with the shortest way, kept, and lead on`() throws {
    var stage = try stage()
    stage.press(.character(" "))
    #expect(stage.shows("1/1 Crash a backup.") && stage.shows("· A backup is down (2)"))
    stage.press(.character("0"), .character("c"), .character("2"), .character("c"))
    #expect(stage.tells("solved with 2 commands (shortest known solution: crash R1)"))
    #expect(stage.model.solved.fewest == ["01-one": 2])
    #expect(stage.press(.character(" ")) == .open("demos/exercises/02-two.pbft"))
    stage.press(.character("E"))
    #expect(stage.shows("✓ 2 commands") && stage.shows("to do"))
    stage.press(.escape)
    stage.type(":reset")
    #expect(stage.press(.enter) == .open("demos/exercises/01-one.pbft"))
    #expect(stage.model.solved.fewest.isEmpty)
  }

  @Test(arguments: ["in pbft rule quorum off", "disable quorum"])
  func `forbid a command in a wrapper or an alias too`(line: String) throws {
    var stage = try stage()
    stage.press(.character(" "))
    stage.command(line)
    stage.command("crash R1")
    #expect(stage.tells("rules cannot be changed here"))
    #expect(stage.model.solved.fewest.isEmpty)
  }

  @Test func `count how many are solved, and claim nothing before the list is read`() throws {
    var listed = try stage()
    var unlisted = try Stage(lesson: Lesson(Script(parsing: Self.page)))
    listed.press(.character(" "), .character("1"), .character("c"))
    unlisted.press(.character(" "), .character("1"), .character("c"))
    #expect(listed.tells("1 of 2 exercises solved"))
    #expect(unlisted.tells("solved with 1 command") && !unlisted.tells("every exercise"))
  }

  @Test(arguments: [("task", false), ("free", true)])
  func `suggest no command in the status line`(handover: String, suggests: Bool) throws {
    let page = """
      partition R0 R1 | R2 R3 alice
      request alice append x a
      run 10s
      \(handover) "Get alice her result."
      goal alice/1 accepted
      """
    var stage = try Stage(lesson: Lesson(Script(parsing: page)))
    stage.press(.character(" "))
    #expect(stage.tells("blocked by the partition") && stage.tells("type :heal") == suggests)
  }

  @Test func `say what is against their rules, and lead back`() throws {
    var stage = try stage()
    stage.press(.character(" "))
    for _ in 0..<3 { stage.press(.character("0"), .character("c")) }
    #expect(stage.tells("this is command 3, but the limit is 2"))
    stage.press(.backspace)
    #expect(stage.shows("0 of 2 commands"))
  }
}

extension Stage {
  /// Whether a wide screen shows these words, which a narrow one may break.
  fileprivate func tells(_ words: String) -> Bool { picture(220, 40).text.contains(words) }
}
