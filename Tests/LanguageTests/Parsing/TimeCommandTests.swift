import Language
import PBFT
import PromptLanguage
import Scenarios
import SeedSupport
import Simulation
import Testing

private let largeClusterVocabulary = Vocabulary(replicaCount: 13, clientCount: 12)

@Suite struct `Parsing time-travel commands (back, goto) and file commands (save, open)` {
  @Test(arguments: 0..<SyntaxGenerator.historyCommandVariantCount)
  func `printing a time-travel command and parsing the text gives the same command`(form: Int)
    throws
  {
    var generator = SyntaxGenerator(seed: UInt64(form) + 500)
    for _ in 0..<Sweep.count(200) {
      let command = generator.historyCommand(form: form)
      #expect(
        try TimeCommand.table.value(parsing: command.text, in: largeClusterVocabulary) == command,
        "\(command.text)")
      #expect(
        try Scenario.Statement(parsing: command.text, in: largeClusterVocabulary)
          == .historyCommand(command),
        "\(command.text)")
    }
  }

  @Test(arguments: [
    ("step 1", "step 1"), ("STEP 012", "step 12"), ("back 1", "back"), ("back", "back"),
    ("back 0.5s", "back 500ms"), ("back until (idle)", "back until idle"),
    ("next view", "next view"), ("next AT r2", "next at R2"), ("back at R2", "back at R2"),
    ("goto start", "goto 0"), ("goto end", "goto end"), ("goto end of calm", "goto calm"),
    ("goto Calm", "goto Calm"), ("goto 41 of crash-R2", "goto 41 of crash-R2"),
    ("goto start of calm", "goto 0 of calm"), ("goto 2nd", "goto 2nd"), ("note \"\"", "note \"\""),
    ("break off", "break off"), ("break off idle", "break off idle"),
    ("name delay-R1_2", "name delay-R1_2"),
  ])
  func `different spellings of a command are printed in one canonical form`(
    typedText: String, canonicalText: String
  ) throws {
    #expect(try TimeCommand.table.value(parsing: typedText, in: Vocabulary()).text == canonicalText)
  }

  @Test(arguments: [
    (
      "step twelve",
      "line 1, column 6: \"twelve\" is not a number (expected a number of steps, such as 12)"
    ),
    ("step 0", "line 1, column 6: the number of steps cannot be 0 (expected at least 1)"),
    (
      "back 99999999999",
      "line 1, column 6: \"99999999999\" is too large (expected at most 1000000000)"
    ),
    (
      "back vieww",
      "line 1, column 6: \"vieww\" is not a kind of event; did you mean \"view\"? (expected a number of steps, a time such as 500ms, until and a condition, or a kind of event: phase, round, event, view, refusal, violation, checkpoint, fault, timeout, note, at, change)"
    ),
    (
      "next",
      "line 1, column 5: the line ends too early (expected a kind of event: phase, round, event, view, refusal, violation, checkpoint, fault, timeout, note, at, change)"
    ),
    ("next at R9", "line 1, column 9: there is no replica R9; the replicas are R0, R1, R2, R3"),
    (
      "goto",
      "line 1, column 5: the line ends too early (expected a step such as 41, a time such as 3.2s, a branch name, start or end)"
    ),
    (
      "goto 41 of 42",
      "line 1, column 12: \"42\" is not a valid branch name (expected 1 to 24 letters, digits, - or _, but not digits alone, as in crash-R2)"
    ),
    ("goto 41 in calm", "line 1, column 9: unexpected \"in\" (expected the end of the line)"),
    (
      "name off",
      "line 1, column 6: \"off\" is not a valid branch name (expected 1 to 24 letters, digits, - or _, but not digits alone, as in crash-R2)"
    ),
    (
      "name abcdefghijklmnopqrstuvwxy",
      "line 1, column 6: \"abcdefghijklmnopqrstuvwxy\" is not a valid branch name (expected 1 to 24 letters, digits, - or _, but not digits alone, as in crash-R2)"
    ),
    ("note calm", "line 1, column 6: unexpected \"calm\" (expected text in quotation marks)"),
    (
      "bck 12",
      "line 1, column 1: unknown command \"bck\"; did you mean \"back\"? (expected a command: step, run, deliver, …)"
    ),
    (
      "state 5 ~0000000000000000",
      "line 1, column 1: `state` is only allowed in a saved session (expected a `session` line before it)"
    ),
  ])
  func `an invalid time-travel command gives an error with its line and column`(
    text: String, message: String
  ) {
    let error = #expect(throws: LanguageError.self) {
      try Scenario.Statement(parsing: text, in: Vocabulary())
    }
    #expect(error?.description == message)
  }

  @Test func `automatically generated names of history branches are valid`() throws {
    var generator = SyntaxGenerator(seed: 77)
    var branchCount = 0
    for form in 0..<SyntaxGenerator.commandFormCount {
      for _ in 0..<40 {
        let command = generator.command(form: form)
        var history = History(Configuration(scheme: .ideal))
        try history.perform(.request(ClientID(0), .get(key: "x")))
        history.seek(0)
        // A command that does not apply to this cluster creates no branch.
        guard (try? history.perform(command)) != nil, history.branches.count > 1 else { continue }
        branchCount += 1
        let name = history.branches[1].name
        #expect(Branch.isValidName(name), "\(command.text): \(name)")
      }
    }
    #expect(branchCount > 200)
  }

  @Test func `automatic branch names stay unique when they are truncated to the maximum length`()
    throws
  {
    var history = History(Configuration(scheme: .ideal))
    try history.perform(.request(ClientID(0), .get(key: "x")))
    try history.perform(.step)
    for step in [0, 1] {
      history.go(to: 0, step: step)
      try history.perform(.rule(.voteForOtherDigest, isOn: false))
    }
    #expect(
      history.branches.map(\.name)
        == ["main", "vote-for-other-digest-of", "vote-for-other-digest--2"])
    #expect(history.branches.map(\.id) == [0, 1, 2])
    for name in ["of", "a b", "12", ""] {
      #expect(throws: CommandError.self) { try history.perform(.name(name)) }
    }
  }

  @Test(arguments: [
    ("save \"a b.pbft\"", FileCommand.save("a b.pbft")),
    ("open \"a b.pbft\"", .open("a b.pbft")), ("open demos/a.pbft", .open("demos/a.pbft")),
    ("open 2-primary-crash", .open("2-primary-crash")), ("open \"again\"", .open("again")),
    ("OPEN Again", .openAgain), ("world seed=7", .world(Configuration(seed: 7))),
    ("world n=4 scheme=ideal", .world(Configuration(scheme: .ideal))),
    ("SAVE \"x\"", .save("x")), ("load \"x\"", .load("x", toLine: nil)),
    ("load \"x\" to line 56", .load("x", toLine: 56)),
    (" load  \"x\\\"y\"", .load("x\"y", toLine: nil)),
  ])
  func `file commands parse correctly and survive printing and reparsing`(
    text: String, command: FileCommand
  ) throws {
    #expect(try PromptCommand(parsing: text, in: Vocabulary()) == .file(command))
    #expect(try FileCommand.table.value(parsing: text, in: Vocabulary()) == command)
    #expect(try FileCommand.table.value(parsing: command.text, in: Vocabulary()) == command)
  }

  @Test(arguments: [
    (
      "save",
      "line 1, column 5: the line ends too early (expected a file name in quotation marks)"
    ),
    (
      "save x",
      "line 1, column 6: unexpected \"x\" (expected a file name in quotation marks)"
    ),
    (
      "save \"\"",
      "line 1, column 6: the file name is empty (expected a file name in quotation marks)"
    ),
    (
      #"save "a\u{0}b""#,
      "line 1, column 6: a file name cannot contain the character U+0000 (expected a file name in quotation marks)"
    ),
    ("load \"x\" line 5", "line 1, column 10: unexpected \"line\" (expected the end of the line)"),
    (
      "load \"x\" to 5",
      "line 1, column 13: unexpected \"5\" (expected the word line and a line number)"
    ),
    (
      "load \"x\" to line 0",
      "line 1, column 18: \"0\" is not a line number (expected a line number, such as 56)"
    ),
  ])
  func `an invalid file command gives an error that says what was expected`(
    text: String, message: String
  ) {
    let error = #expect(throws: LanguageError.self) {
      try FileCommand.table.value(parsing: text, in: Vocabulary())
    }
    #expect(error?.description == message)
  }

  @Test
  func `"load 300ms" and "load off" control the client workload and are not file commands`()
    throws
  {
    #expect(
      try PromptCommand(parsing: "load off", in: Vocabulary())
        == .statement(.command(.load(every: nil))))
    #expect(
      try Command(parsing: "load 300ms", in: Vocabulary()) == .load(every: .milliseconds(300)))
  }

  @Test func `each step is reported only once, even if a scenario rewinds and replays it`() throws {
    let scenario = try Scenario(
      parsing: """
        world seed=3 scheme=ideal
        request alice append x 1
        step 12
        expect not idle
        back 5
        crash R2
        name crashed
        expect R2 crashed
        goto main
        expect not R2 crashed
        goto 8 of crashed
        step 3
        expect R2 crashed

        """)
    var player = ScenarioPlayer(scenario)
    var reportedStepCount = 0
    var lastReportedStep = 0
    try player.play { _, traceEvents in
      for traceEvent in traceEvents where traceEvent.step != lastReportedStep {
        reportedStepCount += 1
        lastReportedStep = traceEvent.step
      }
    }
    #expect(player.passed && player.outcomes.count == 4)
    #expect(player.history.branches.map(\.name) == ["main", "crashed"])
    #expect(player.history.step == 11 && player.history.branch == 1)
    // The main branch has 13 steps, and the branch `crashed` adds 3.
    #expect(player.history.stepCount == 16 && reportedStepCount == 16)
  }
}
