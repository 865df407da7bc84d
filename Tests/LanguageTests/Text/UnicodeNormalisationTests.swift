import Language
import PBFT
import Scenarios
import Simulation
import Testing

/// Pairs of canonically equivalent strings that consist of different Unicode scalars.
private let equivalentPairs = [
  ("\u{E9}", "e\u{301}"), ("\u{1EC7}", "e\u{302}\u{323}"), ("한", "\u{1112}\u{1161}\u{11AB}"),
  ("が", "か\u{3099}"), ("שּׁ", "ש\u{5C1}\u{5BC}"), ("Å", "\u{212B}"), ("豈", "\u{F900}"),
]

@Suite struct `Unicode normalisation` {
  @Test(arguments: equivalentPairs)
  func `canonically equivalent strings parse to identical bytes`(
    composed: String, decomposed: String
  ) throws {
    func scenario(_ letter: String) throws -> Scenario {
      try Scenario(
        parsing: """
          title "\(letter)"
          say "\(letter)x"
          request alice put \(letter) "\(letter)"
          request alice "append \(letter) \(letter)"
          expect alice/1 accepted \(letter)
          name \(letter)
          note "\(letter)"
          stop "\(letter)"

          """)
    }

    let (fromComposed, fromDecomposed) = (try scenario(composed), try scenario(decomposed))

    #expect(Array(fromComposed.text.utf8) == Array(fromDecomposed.text.utf8))
    #expect(
      Array(try Scenario(parsing: fromComposed.text).text.utf8) == Array(fromComposed.text.utf8))
    var worlds = [World(Configuration()), World(Configuration())]
    _ = try worlds[0].perform(fromComposed.commands[0])
    _ = try worlds[1].perform(fromDecomposed.commands[0])
    #expect(worlds[0].stateHash == worlds[1].stateHash)
  }

  @Test func `the parser also normalises characters that are written as Unicode escape sequences`()
    throws
  {
    let command = try Command(parsing: #"request alice put x "e\u{301}""#, in: Vocabulary())

    #expect(Array(command.text.utf8) == Array("request alice put x \"\u{E9}\"".utf8))
  }

  @Test func `file names are not normalised`() throws {
    let name = "caf\("e\u{301}").pbft"
    let command = try FileCommand.table.value(parsing: "load \"\(name)\"", in: Vocabulary())

    #expect(command.text.utf8.elementsEqual("load \"\(name)\"".utf8))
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
