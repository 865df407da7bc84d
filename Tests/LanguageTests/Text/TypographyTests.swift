import Language
import PBFT
import Simulation
import Testing

@Suite struct `Parsing text pasted from word processors and chat apps` {
  private func statements(_ text: String) throws(LanguageError) -> [Scenario.Statement] {
    try Scenario(parsing: text).lines.map(\.statement)
  }

  @Test(arguments: [
    ("crash\u{a0}R0", "crash R0"), ("\u{3000}crash\u{202f}R0\u{200b}", "crash R0"),
    ("heal\n\u{feff}heal", "heal\nheal"), ("heal\u{a0}# done", "heal"),
    ("request alice put x a\u{a0}", "request alice put x a"),
    ("expect not R1 holds x “a”", "expect not R1 holds x a"),
    ("request alice put x „a b“", "request alice put x \"a b\""),
    ("request alice put x ‘it’s’", "request alice put x \"it’s\""),
    ("request alice put x \"a”", "request alice put x a"),
    ("request alice “append\u{a0}x a”", "request alice append x a"),
    ("say “a “b” \"c\"”", #"say "a “b” \"c\"""#),
    ("cut R0→R1", "cut R0>R1"), ("cut R0＞R1", "cut R0>R1"), ("cut R0 -> R1", "cut R0>R1"),
    ("cut R0-->R1", "cut R0>R1"), ("cut R0<->R1", "cut R0<>R1"), ("cut R0 ↔ R1", "cut R0<>R1"),
    ("hold R1 → R2", "hold R1>R2"), ("cut R0➡️R1", "cut R0>R1"),
    ("ｃｒａｓｈ　Ｒ０", "crash R0"), ("lose R0＞R1 ５０％", "lose R0>R1 50%"),
    ("partition R0 R1｜R2 R3 ＃ two", "partition R0 R1 | R2 R3"), ("＃ one\nheal", "heal"),
    ("request alice add x −5", "request alice add x -5"),
    ("expect R1 pre‑prepared 1", "expect R1 pre-prepared 1"),
    ("expect （R1 holds x ａ）", "expect R1 holds x \"ａ\""),
    (
      "in pbft，vr request alice put x 你好，世界", "in pbft,vr request alice put x \"你好，世界\""
    ),
    ("```pbft\nheal\n```", "heal"), ("~~~\nheal\n~~~\n", "heal"), ("`heal`", "heal"),
    ("```heal```", "heal"), (": heal", "heal"), ("  :heal", "heal"), ("：heal", "heal"),
  ])
  func `a command with typographic punctuation or chat markup parses as if typed in ASCII`(
    text: String, asciiText: String
  ) throws {
    #expect(try statements(text) == statements(asciiText))
  }

  @Test(arguments: [
    ("你好，世界", "你好，世界"), ("a→b", "a→b"), ("１", "１"), ("it’s", "it’s"), ("a–b", "a–b"),
    ("\"“a”\u{a0}\"", "“a”\u{a0}"), ("\"a->b\"", "a->b"),
  ])
  func `typographic characters inside a request value are preserved`(
    sourceText: String, value: String
  )
    throws
  {
    let request = Command.request(ClientID(0), .put(key: "x", value: value))
    #expect(try statements("request alice put x \(sourceText)") == [.command(request)])
    #expect(try statements(request.text) == [.command(request)])
  }

  @Test func `typographic punctuation is accepted in the title and the configuration line`() throws
  {
    let scenario = try Scenario(parsing: "title “Crash”\nworld n＝7 latency=5ms…9ms\nheal")
    #expect(
      scenario == (try Scenario(parsing: "title \"Crash\"\nworld n=7 latency=5ms..9ms\nheal")))
  }

  @Test func `in a version 1 session file, curly quotes are read as part of a request's value`()
    throws
  {
    let text = "session 1 \"0.1\"\nrequest alice put x “a”\u{a0}\ncrash\u{a0}R0\n"
    let entries = try Scenario(parsing: text).session?.lines.map(\.entry.text)
    #expect(entries == ["request alice put x \"“a”\u{a0}\"", "crash R0"])
  }

  @Test(arguments: [
    ("run 1,5s", "line 1, column 5: a number cannot contain a comma; did you mean \"1.5s\"?"),
    ("run 1,500s", "(expected 1500s or 1.500s)"),
    ("delay R0→R1 0,5s", "did you mean \"0.5s\"?"),
    ("\u{441}rash R0", "U+0441 CYRILLIC SMALL LETTER ES"), ("cra\u{200b}sh R0", "U+200B"),
    ("cut R0←R1", "U+2190"), (": crash\u{a0}R9", "column 9"),
    ("say “open", "this quotation mark is never closed"),
    (String(repeating: "in pbft ", count: 6_000) + "heal", "`in` is nested too deeply"),
  ])
  func `text that cannot be parsed gives an error that names the cause`(
    text: String, expectedMessage: String
  ) {
    let error = #expect(throws: LanguageError.self) { try statements(text) }
    #expect(error?.description.contains(expectedMessage) == true, "\(String(describing: error))")
  }

  @Test(arguments: [
    ("note \"my last words\"", true), ("crash R2", true), ("request alice put x \"a b\"", true),
    ("step 1 # one", true), ("rule quorum off", true), ("crash R1", false), ("step 1", false),
    ("restart R2", false), ("request alice put x a", false), ("note \"my la", false),
  ])
  func `the parser ignores a session file's last line if the line could be incomplete`(
    line: String, isRead: Bool
  ) throws {
    let session = try #require(Scenario(parsing: "world n=13\nsession 1 \"0.1\"\n" + line).session)
    #expect(session.lines.count == (isRead ? 1 : 0))
    #expect(session.ignoredLastLine?.lineNumber == (isRead ? nil : 3))
  }
}
