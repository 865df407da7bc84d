import Cells
import Language
import PBFT
import Questions
import Scenarios
import SeedSupport
import Simulation
import Testing

@testable import Screens

@Suite struct `Exercises that can be solved from the screen` {
  /// Opens an exercise, and presses Space for its task, and again for its goals.
  private func exercise(_ number: Int) throws -> HeadlessProgram {
    var program = try HeadlessProgram()
    let exercises = program.model.scenarioLibrary.demos.filter { $0.kind == .exercise }
    try #require(exercises.count == 26)
    program.command("open \"\(exercises[number - 1].path)\"")
    program.type("  ")
    try #require(program.model.hasUnsolvedExercise)
    return program
  }

  @Test(arguments: Sweep.sample(1...26))
  func `the screen states the limits, and the commands of the hints solve the task`(number: Int)
    throws
  {
    var program = try exercise(number)
    let assignment = try #require(program.model.limitedAssignment)
    for goal in assignment.goals {
      let row = "▌ · \(goal.text ?? "") (\(pluralised(goal.points, "point")))"
      #expect(program.screen.text.split(separator: "\n").contains(row[...]), "\(row)")
    }
    #expect(program.screen.text.contains("────"), "the diagram stays")
    program.press(.backspace)
    program.expect(assignment.text, "Limits: ", "goals within 60 s of your last command")
    if let limit = assignment.maxCommands { program.expect("Limits: \(limit) command") }
    if assignment.namesCommands {
      program.expect("only " + assignment.allowedCommands.joinedAsList())
    }
    if let limit = assignment.maxFaults {
      program.expect(limit == 0 ? "no faulty replica" : "at most \(limit) faulty")
    }

    if assignment.namesCommands {
      var menu = program
      menu.type("b")
      let items = try #require(menu.model.window as? WhatIfWindow).items.filter(\.actsOnCluster)
      let plans = items.map { $0.plan(in: menu.model.questionContext).commands }
      let offered = Set(plans.joined().filter(\.countsTowardsCommandLimit).map(\.keyword))
      let solution = assignment.solution.filter(\.countsTowardsCommandLimit)
      let first = try #require(solution.first)
      #expect(offered.contains(first.keyword) && offered.isSubset(of: assignment.allowedCommands))
    }

    for hint in assignment.hints {
      program.type(":hint\n")
      program.expect(hint)
      var trial = program
      for line in Self.commands(in: hint) {
        trial.type(line + "\n")
        #expect(!trial.model.isPromptOpen, "\(line)\n\(trial.screen.text)")
      }
    }
    let lastHint = try #require(assignment.hints.last)
    let repetitions = lastHint.hasSuffix("four times.") ? 4 : 1
    for line in repeatElement(Self.commands(in: lastHint), count: repetitions).joined() {
      program.type(line + "\n")
    }
    program.type("O")
    program.expect("▌ Solved.")
    #expect(program.model.hasSolvedTask)
  }

  private static func commands(in hint: String) -> [String] {
    hint.matches(of: #/`(:[^`]+)`/#).map { String($0.1) }
  }

  @Test(arguments: [
    (1, "3c"), (6, "1f2f"), (7, "\t\t\t\tnnnn"), (9, "3c"), (12, "b\n1f"), (5, "b↓\n"), (13, "b\n"),
    (16, "b↓↓\n"), (14, "c1c"),
  ])
  func `keys and the menu solve a task`(number: Int, keys: String) throws {
    var program = try exercise(number)
    for character in keys {
      program.press(character == "\t" ? .tab : HeadlessProgram.key(for: character))
    }
    program.type("O")
    program.expect("▌ Solved.")
  }

  @Test func `the reasons of an outcome repeat no sentence`() throws {
    var program = try exercise(22)
    program.type("2fOy")
    #expect(program.words.ranges(of: "alone").count == 1)
  }

  @Test func `Ctrl-X counts once`() throws {
    var program = try exercise(17)
    #expect(program.footer.contains("↓ message"))
    for key in [Key.right, .right, .down] { program.press(key) }
    var menu = program
    menu.type("\n/drop")
    menu.expect("Drop all 3 copies (3 commands)")
    program.press(.control("x"))
    program.expect("2 commands left")
    program.type("O")
    program.expect("▌ Solved.")
  }

  @Test func `no notice recommends a command that the task forbids`() throws {
    var program = try exercise(10)
    for line in ["run until R1 sent PREPARE", "drop PREPARE R1>*"] { program.command(line) }
    program.expect("took 1 of 3 copies")
    #expect(!program.words.contains("takes all"))
  }

  @Test func `the help of lose shows how to name a view and a sequence number`() throws {
    var program = try HeadlessProgram()
    #expect(program.enter("help lose").contains("example: lose PREPARE *>* v0 n1"))
  }

  @Test func `the footer and both menus offer only what the task allows`() throws {
    var program = try exercise(6)
    #expect(program.footer.contains("f time out R0  0-9 replica  : command"), "\(program.footer)")
    for forbidden in ["crash", "delay", "equivocate"] {
      #expect(!program.footer.contains(forbidden))
    }
    for key in ["b", "\n"] {
      var menu = program
      menu.type(key)
      #expect(menu.words.contains(#/times? out now/#.ignoresCase()))
      #expect(!menu.words.contains(#/crash|equivocate|conflicting|traffic/#.ignoresCase()))
    }
    program.type("fb")
    program.expect("times out now")
    program.type("␛3f")
    #expect(!program.footer.contains("time out"))
  }

  @Test(arguments: [
    (6, "c", "crash is not allowed here; you may use fire"),
    (17, "c", "1 replica would be faulty, but the limit is 0"),
    (17, "ddd", "this would be command 4, but the limit is 3"),
    (6, "a", "load is not allowed here"),
  ])
  func `a key that would exceed a limit says so, and acts only when it is repeated`(
    number: Int, keys: String, warning: String
  ) throws {
    var program = try exercise(number)
    if keys.count > 1 { program.type(keys) }
    let key = String(keys.suffix(1))
    let commands = program.commands
    program.type(key)
    program.expect(warning, "Nothing was done")
    #expect(program.commands == commands && !program.model.isRunning)
    program.type(key)
    #expect(program.commands.count == commands.count + 1)
    #expect(program.model.lesson?.assignmentProgress?.attempt.restrictionViolation != nil)
  }

  @Test(arguments: [
    (16, "release COMMIT R0>R1", "\"alice gets her result\" came too late: the limit is 60 s."),
    (9, "restart R2", "Not solved: \"alice has her result\" is not reached."),
    (25, "misbehave R0 slow 9s", "\"No correct replica leaves view 0\" did not stay true"),
    (6, "crash R0", "Not solved: crash is not allowed here"),
  ])
  func `the outcome says first which goal is not met`(number: Int, line: String, expected: String)
    throws
  {
    var program = try exercise(number)
    program.command(line)
    var plain = program
    program.type("O")
    program.expect("▌ Not solved: ", expected)
    #expect(plain.enter("outcome").contains(expected))
  }

  @Test func `equivocation asks for requests only if two are not waiting`() throws {
    var program = try exercise(11)
    program.type("e")
    #expect(program.model.world.isFaulty(ReplicaID(0)) && !program.words.contains("needs requests"))
    var withOneRequest = try exercise(1)
    withOneRequest.type("e")
    withOneRequest.expect("R0 needs requests from two clients")
  }
}

extension HeadlessProgram {
  /// The screen's text, with single spaces and without line breaks in a panel.
  fileprivate var words: String {
    let text = screen.text.replacing("\n▌ Solved", with: " ▌ Solved")
      .replacing("\n▌ Not solved", with: " ▌ Not solved").replacing("\n▌", with: " ")
    return text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
  }

  fileprivate func expect(_ texts: String..., sourceLocation: SourceLocation = #_sourceLocation) {
    let words = words
    for text in texts {
      let isShown = words.contains(text)
      #expect(isShown, "\(text) is not on\n\(screen.text)", sourceLocation: sourceLocation)
    }
  }
}
