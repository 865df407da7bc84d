import Language
import PBFT
import Scenarios
import Simulation
import Testing

@Suite struct `Letters outside ASCII` {
  @Test func `a decomposed accent is kept as it was written`() throws {
    let line = "request alice put x \"e\u{301}\""

    #expect(try Command(parsing: line, in: Vocabulary()).text.utf8.elementsEqual(line.utf8))
  }

  @Test func `a value in decomposed Unicode form survives saving and loading a session`() throws {
    var history = History(Configuration())
    try history.perform(.request(ClientID(0), .put(key: "x", value: "e\u{301}")))
    let scenario = try Scenario(parsing: "step\n")

    let loaded = try SessionReader.read(
      SessionWriter.fileContents(scenario, history, program: "0.1"))

    #expect(loaded.history.world.stateHash == history.world.stateHash)
  }

  @Test(arguments: ["主崩溃", "Ünïcode-1", "שלום", "हिन्दी", "एक_2", "Жук", "É"])
  func `a branch name may use any writing system`(name: String) throws {
    #expect(
      try TimeCommand.table.value(parsing: "name \(name)", in: Vocabulary()).text == "name \(name)")
    var history = History(Configuration())
    try history.perform(.name(name))
    #expect(history.branches[0].name == name)
  }

  @Test(arguments: ["😀", "a\u{200D}b", "\u{301}a", "12", "١٢", "a.b", "a\u{202E}b", "主 节"])
  func `emoji, invisible characters, dots, spaces and bare numbers are invalid branch names`(
    name: String
  ) {
    #expect(!Branch.isValidName(name))
  }
}

@Suite struct `Very long input` {
  static let repeatCount = 10_000

  /// Command templates, in which `%` marks where the long word is inserted.
  static let templates = [
    "%", "% x", "crash %", "run %", "run until %", "run until R0 %", "run until view %", "fire %",
    "run until executed % at all correct", "run until alice/% accepted", "deliver %",
    "deliver PREPARE %", "deliver PREPARE R0>R1 %", "alter #1 %", "request %", "request alice %",
    "request alice put %", "request alice add x %", "lose R0>R1 %", "rule %", "misbehave R0 %",
    "misbehave R0 mute-to %", "twin R0 %", "forge R0>R1 %", "forge R0>R1 COMMIT v0 n1 %",
    "equivocate R0 %", "goto %", "goto 1 of %", "name %", "back %", "next %", "note %",
    "note \"%\"", "step %", "title \"%\"", "say \"%\"", "stop %", "world %", "world n=%",
    "world without=%", "world latency=%", "world scheme=%", "world idle=%", "world seed=%",
    "session %", "timers %", "load %", "partition %", "expect %", "heal %", "crash R0 %",
  ]

  static let repeatedFragments = [
    ("letters", "x"), ("digits", "1"), ("zeros", "0"), ("Chinese", "主"), ("replicas", "R0"),
    ("marks", "\u{301}"), ("slashes", "alice/"), ("parentheses", "("), ("negations", "not "),
    ("commas", ","), ("dots", "."), ("unequal accents", "\u{301}\u{323}"), ("blanks", "x "),
  ]

  @Test(arguments: repeatedFragments)
  func `a very long word in any part of a command does not produce a very long error message`(
    name: String, word: String
  ) {
    let longWord = String(repeating: word, count: Self.repeatCount)
    for template in Self.templates {
      let line = template.replacing("%", with: longWord, maxReplacements: 1)
      do throws(LanguageError) {
        _ = try Scenario(parsing: line + "\n")
      } catch {
        #expect(error.description.utf8.count < 2_000, "\(template) with \(name)")
      }
    }
  }

  @Test func `very long valid input is parsed`() throws {
    let rules = String(repeating: "join,back-off,", count: Self.repeatCount) + "join"
    let configuration = try Configuration(parsing: "without=\(rules)", base: Configuration())

    #expect(configuration.settings.rulesOff.rules.count == 2)
    let scenario = try Scenario(parsing: String(repeating: "say \"主\"\n", count: 20_000) + "step\n")
    #expect(scenario.lines.count == 20_001)
  }

  @Test(arguments: ["(", "not ", "idle and ", "not (idle or "])
  func `a deeply nested condition is rejected`(opening: String) {
    let line = String(repeating: opening, count: Self.repeatCount) + "idle"

    #expect(throws: LanguageError.self) { try Condition(parsing: line, in: Vocabulary()) }
  }

  @Test func `a character with more than 30 combining marks is rejected`() {
    let accents = String(repeating: "\u{301}", count: 30)
    for line in ["note \"e\u{301}\(accents)\"", "name e\u{301}\(accents)"] {
      #expect(throws: LanguageError.self) {
        try TimeCommand.table.value(parsing: line, in: Vocabulary())
      }
    }
    #expect(throws: Never.self) {
      try TimeCommand.table.value(parsing: "note \"e\(accents)\"", in: Vocabulary())
    }
  }
}
