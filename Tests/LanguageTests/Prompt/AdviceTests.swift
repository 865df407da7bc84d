import PBFT
import SeedSupport
import Simulation
import Testing

@testable import Language
@testable import PromptLanguage

@Suite struct `Advice for invalid or ambiguous prompt input` {
  @Test(arguments: [
    ("slow", "delay R1>R0 500ms"), ("slow R2", "delay R2>* 500ms"),
    ("delay R0 R1", "delay R0>R1 500ms"),
    ("delay R0 R1 5", "delay R0>R1 5s"), ("delay R0>R1 1,5s", "delay R0>R1 1.5s"),
    ("delay R0 1,5s", "delay R0>R1 500ms"), ("R0->R1", "delay R0>R1 500ms"), ("run 10", "run 10s"),
    ("make R2 byzantine", "equivocate R2"), ("view change", "force view change"),
    ("timeout R2", "fire R2 view-change"), ("partition R0 R1", "partition R2 R3 | R0 R1"),
    ("partition R0 R1 R2 R3", "partition R0 R1 | R2 R3"), ("drop R1", "cut R1>*"),
    ("crash", "crash R1"), ("crash 2 replicas", "crash R1"), ("crash R3 for 5s", "crash R3"),
    ("don't crash R0", "crash R0"), ("crsh 0", "crash R0"), ("R2 crsh", "crash R2"),
    ("kil primary", "crash R0"), ("put x hello world", "request alice put x \"hello world\""),
    ("set thme light", "theme light"), ("set primary R1", "force view change"),
    ("theme solarized", "theme light"), ("save", "save \"session.pbft\""),
    ("export", "export \"run.html\""), ("export mermaid", "export \"run.mmd\""),
    ("R3 preprared 1", "expect R3 prepared 1"), ("frobnicate", "help commands"),
    ("rc", "back 1s"), ("until committed", "run until committed 1 at all correct"),
    ("break view-change", "break changing 1 at any correct"), ("hide checkpoints", "show ladder"),
    ("filter commit", "show ladder"), ("set timeout 1000", "timeout R1 1s"),
    ("crash R0 after prepare", "run until R0 prepared 1"), ("checkpoint", "load 300ms"),
  ])
  func `the error for an invalid or ambiguous command suggests what to type instead`(
    line: String, suggestion: String
  )
    throws
  {
    let error = try rejection(of: line, in: clusterHistory().world)
    #expect(
      error.suggestions.first == suggestion && error.message.contains("`\(suggestion)`"), "\(error)"
    )
  }

  @Test(arguments: [
    ("request admin members 0: +R4", "spare="), ("request alice members 0: +R4", "spare="),
    ("add R4", "spare="), ("carol put x 1", "clients=3"), ("kill R6", "n=7"),
  ])
  func `the error for a command that needs a larger cluster names the setting to change`(
    line: String, setting: String
  ) throws {
    #expect(
      try rejection(of: line, in: clusterHistory().world).message.contains("the setting \(setting)")
    )
  }

  @Test(arguments: [
    ("slow R1", "say how long the delay is; try `delay R1>* 500ms`"),
    ("request admin members 0: +R4", "the setting spare=; try `world spare=2`"),
    ("crash primary", "so a file or `;` cannot use it; try `crash R0`"),
    ("recover R2", "so a file or `;` cannot use it; try `restart R2`"),
    ("crash R1; crsh R2", "did you mean \"crash\"? Try `crash R2`"),
    ("inspect R1", "`state R1` works at the prompt, but not in a file"),
    ("put x 1; stop", "`stop` needs a line of its own"),
    ("stop R0", "(expected text in quotation marks)"),
    ("titel \"a\"", "did you mean \"title\"? (expected a command: step, run, deliver, …)"),
  ])
  func `a wording that a file cannot accept gets an error with a correction`(
    line: String, ending: String
  ) {
    let error = #expect(throws: LanguageError.self) {
      try Scenario(reading: "step\n\(line)\n")
    }
    #expect(error?.line == 2 && error?.message.hasSuffix(ending) == true, "\(error as Any)")
  }

  @Test func `a very long line is rejected without being interpreted`() throws {
    let world = try clusterHistory().world
    #expect(
      try canonicalCommands("kill " + String(repeating: "the ", count: 70) + "R0", in: world)
        == "crash R0")
    let longLineError = try rejection(
      of: "kill " + String(repeating: "the ", count: 200) + "R0", in: world)
    #expect(longLineError.suggestions.isEmpty)
    #expect(
      try rejection(of: "export \"a.svg", in: world).suggestions.first == "export \"run.html\"")
    // Each comma can be parsed in two ways, so parsing this line would take exponential time
    // without caching.
    let commaListError = try rejection(
      of: "kill " + String(repeating: "0 , ", count: 38) + "x", in: world)
    #expect(commaListError.suggestions == ["crash R1"])
  }

  @Test(arguments: ["n=4", "n=7 spare=1", "protocol=vr"])
  func `every command that an error message suggests is valid`(settings: String) throws {
    let world = try clusterHistory(settings).world
    let sampleCommands = `Other wordings of a command`.wordings.flatMap(\.1).map {
      $0.split(separator: " ")
    }
    let words = sampleCommands.flatMap { $0 }
    var generator = SyntaxGenerator(seed: 35)
    var rejectedCount = 0
    for _ in 0..<Sweep.count(100) {
      var line = sampleCommands[generator.integer(below: sampleCommands.count)]
      line[generator.integer(below: line.count)] = words[generator.integer(below: words.count)]
      let text = line.joined(separator: " ")
      do throws(LanguageError) {
        _ = try canonicalCommands(text, in: world)
      } catch {
        rejectedCount += 1
        #expect(!error.suggestions.isEmpty, "\(text): \(error)")
        for suggestion in error.suggestions {
          #expect(throws: Never.self, "\(text): \(error)") {
            try canonicalCommands(suggestion, in: world)
          }
        }
      }
    }
    #expect(rejectedCount > Sweep.threshold(30))
  }
}

@Suite struct `The prompt's tables of alternative wordings and command help` {
  @Test func `every placeholder and help topic named in the table of command patterns is defined`()
    throws
  {
    let context = PromptContext(try clusterHistory().world)
    #expect(Phrasing.all.map(\.helpTopic).filter { CommandGuide(meaning: $0)?.name != $0 } == [])
    for form in Phrasing.all.flatMap(\.patterns)
      + PlaceholderPatterns.patternsByPlaceholder.values.joined()
    {
      let placeholders = form.elements.flatMap(\.choices).filter(CommandPattern.isPlaceholder)
      #expect(
        placeholders.filter {
          PatternPlaceholder(rawValue: $0) == nil
            && PlaceholderPatterns.patternsByPlaceholder[$0] == nil
        }
          == [])
      switch form.matchAction {
      case .commands(let template), .settings(let template), .error(_, let template):
        // `expand` crashes if the template uses an undefined variable, such as `$3` when only two
        // values were captured.
        let lines = context.expand(
          template, form.elements.filter(\.hasPlaceholder).map { _ in ["x"] })
        #expect(!lines.contains { $0.contains("$") })
      }
    }
  }

  @Test func `every command has a help entry with a summary`() {
    let words =
      ScreenCommand.SimpleCommand.allCases.map(\.rawValue)
      + ScreenCommand.DisplayOption.allCases.map(\.rawValue)
    #expect(words.filter { CommandGuide(meaning: $0)?.name != $0 } == [])
    #expect(CommandGuide.all.filter(\.summary.isEmpty).map(\.name) == [])
  }

  @Test(arguments: ["n=4", "n=7"])
  func `the help gives a usable example of every command`(
    settings: String
  ) throws {
    let context = PromptContext(try clusterHistory(settings).world)
    for guide in CommandGuide.all {
      let isForSimulation = Command.table.keywords.contains(guide.name)
      var history = try clusterHistory(
        settings, after: isForSimulation ? context.expand(guide.setUpTemplate) : [])
      let example = try #require(
        guide.examples(in: PromptContext(history.world)).first, "\(guide.name)")
      #expect(example.hasPrefix(guide.name))
      guard
        let command = try? Command(parsing: example, in: Vocabulary(history.world.configuration))
      else { continue }
      #expect(throws: Never.self, "\(example)") { try history.perform(command) }
    }
  }

  @Test
  func `the error for crashing a nonexistent replica advises a larger cluster`() {
    func parseErrorText(_ line: String) -> String? {
      #expect(throws: LanguageError.self) {
        try Scenario(reading: line)
      }?.problem
    }
    #expect(parseErrorText("crash R5")?.hasSuffix("(the setting n=6 adds it)") == true)
    #expect(parseErrorText("omit x R5")?.contains("adds it") == false)
  }
}
