import Foundation
import Testing
import TmuxSupport

/// Control characters in file contents, file names and arguments must never reach the terminal
/// unescaped.
@Suite struct `Escaping of terminal output` {
  private let scratch: ScratchDirectory

  init() throws { scratch = try ScratchDirectory() }

  /// The control characters other than NUL and tab, plus Unicode line separators and text-direction
  /// controls.
  private static let unsafeScalars: [Unicode.Scalar] =
    ([0x01...0x1f, 0x7f...0x9f, 0x2028...0x202e, 0x2066...0x2069] as [ClosedRange<UInt32>])
    .flatMap { $0 }.filter { $0 != 0x09 }.compactMap(Unicode.Scalar.init)

  private static let unsafeScalarSet = Set(unsafeScalars)

  /// All the unsafe characters as one string.
  private static let unsafeText = String(String.UnicodeScalarView(unsafeScalars))
  /// The unsafe characters as `\u{…}` escapes of the scenario language, separated by the letter x.
  private static let escapedUnsafeText = escape(unsafeScalars[...])

  /// Scenario lines that send all the unsafe characters in client requests.
  ///
  /// A request's length is limited, so each client sends at most 15 of the characters.
  private static let unsafeRequestLines = ["alice", "bob", "carol", "dave", "erin", "frank"]
    .enumerated()
    .map { index, client in
      let chunk = unsafeScalars[min(index * 15, unsafeScalars.count)...].prefix(15)
      return "request \(client) append x \"\(escape(chunk))\"\n"
    }.joined()

  private static func escape(_ chunk: ArraySlice<Unicode.Scalar>) -> String {
    chunk.map { "\\u{\(String($0.value, radix: 16))}" }.joined(separator: "x")
  }

  private static func unsafeCharacters(_ text: String) -> [Unicode.Scalar] {
    text.unicodeScalars.filter { $0 != "\n" && unsafeScalarSet.contains($0) }
  }

  /// Writes a scenario whose strings contain all the unsafe characters, and returns its path.
  private func writeUnsafeScenario() throws -> String {
    let text = "\"\(Self.escapedUnsafeText)\""
    return try scratch.file(
      """
      title \(text)
      world seed=1 clients=6
      say \(text)
      \(Self.unsafeRequestLines)
      step 3
      note \(text)
      stop \(text)
      run 1s

      """)
  }

  private func expectSafeOutput(_ line: String, shows words: String = "\\u{001B}") throws {
    let result = try Program.shell("( export XDG_STATE_HOME='\(scratch.path)'; \(line) )")
    #expect(Self.unsafeCharacters(result.output) == [], "\(line)")
    #expect(result.output.contains(words), "\(line): \(result.output)")
  }

  @Test func `subcommands escape control characters in a scenario's title, narration and requests`()
    throws
  {
    let program = "'\(Program.path)'"
    let scenarioPath = try writeUnsafeScenario()
    let failingScenarioPath = try scratch.file(
      "title \"\(Self.escapedUnsafeText)\"\nrequest alice append x \"\\u{1b}\"\n"
        + "expect alice/1 accepted \"\\u{1b}\\u{202e}\"\n", "wrong.pbft")
    let harmlessScenarioPath = try scratch.file(
      "world seed=1\nrequest alice append x b\nstep\n", "other.pbft")
    try expectSafeOutput("\(program) run \(scenarioPath)")
    try expectSafeOutput("\(program) run \(scenarioPath) --plain")
    try expectSafeOutput("\(program) run \(failingScenarioPath)")
    try expectSafeOutput(
      "\(program) diff \(scenarioPath) \(harmlessScenarioPath)",
      shows: "the cluster settings differ")
    try expectSafeOutput(
      "\(program) diff \(scenarioPath) \(failingScenarioPath)", shows: "the cluster settings differ"
    )
    try expectSafeOutput("\(program) run \(scenarioPath) --trace /dev/stdout", shows: "\\u001b")
    try expectSafeOutput("\(program) shot \(scenarioPath) --tab message", shows: "signed by")
    try expectSafeOutput("\(program) shot \(scenarioPath) --format svg", shows: "<svg")
    let inputLines = [
      "", "", "notes", "where", "log alice", "messages", "message #1", "state R0", "tab ladder",
    ]
    try expectSafeOutput(
      "printf '\(inputLines.joined(separator: "\\n"))\\n' | \(program) --plain \(scenarioPath)")
    try expectSafeOutput("\(program) resume --list")
    try expectSafeOutput("printf 'notes\\n' | \(program) resume --plain")
  }

  @Test func `control characters in file names, file contents and arguments are escaped`() throws {
    let program = "'\(Program.path)'"
    let unsafePath = "\(scratch.path)/\(Self.unsafeText)"
    try "world seed=1\ncrsh\n".write(toFile: unsafePath, atomically: false, encoding: .utf8)
    let header = "{\"format\":\"pbftscope-trace\",\"version\":1,\"program\":\"0.1\"}\n"
    let unsafeEventKind = String(
      String.UnicodeScalarView(Self.unsafeScalars.filter { $0 != "\n" && $0 != "\r" }))
    let tracePaths = try ["a", "b"].map { name in
      try scratch.file(
        header + "{\"step\":1,\"t\":0,\"kind\":\"\(unsafeEventKind)\(name)\"}\n",
        "\(name).jsonl")
    }
    let unsafeContentPath = try scratch.file(
      Self.unsafeText.replacing("\n", with: "") + "\n", "words.pbft")
    try expectSafeOutput("\(program) run '\(unsafePath)'")
    try expectSafeOutput("\(program) run '\(unsafePath)nowhere'")
    try expectSafeOutput("\(program) '\(unsafePath)'")
    try expectSafeOutput("\(program) run \(unsafeContentPath)", shows: "line 1")
    try expectSafeOutput("\(program) diff \(tracePaths[0]) \(tracePaths[1])", shows: "\\u001b")
    try expectSafeOutput("\(program) rules '\(Self.unsafeText)'", shows: "control character")
    try expectSafeOutput("\(program) rules 'a\u{202e}b'", shows: "a\\u{202E}b")
    try expectSafeOutput("\(program) --world 'n=\u{2028}'", shows: "\\u{2028}")
    try expectSafeOutput("\(program) run x '--no\(Self.unsafeText)'")
    try expectSafeOutput("\(program) shot '\(unsafePath)' --size '\(Self.unsafeText)'")
    // An error message quotes only the beginning of the offending word.
    try expectSafeOutput(
      "printf '%s\\n' '\(Self.unsafeText)' | \(program) --plain", shows: "\\u{0001}")
  }

  @Test func `a line break in a scenario's narration is escaped, so it cannot fake an output line`()
    throws
  {
    let fakeOutputLine = "   99     9.999     violated   agreement"
    let scenarioPath = try scratch.file("say \"a\\n\(fakeOutputLine)\"\nrequest alice get x\n")
    let result = try Program.run("run \(scenarioPath) --plain")
    #expect(result.output.hasPrefix("# a\\n\(fakeOutputLine)\n"), "\(result.output)")
  }

  @Test func `the error message stays short when a scenario contains a 999,000-letter word`() throws
  {
    let word = String(repeating: "a", count: 999_000)
    for text in [word, "request \(word)", "say \"\(word)\"", "world without=\(word)"] {
      let result = try Program.run("run \(try scratch.file(text + "\n"))")
      #expect(result.status == 2)
      #expect(result.output.utf8.count < 1_100, "\(result.output.prefix(2_000))")
      #expect(result.output.contains("page.pbft: line 1, column "))
    }
  }

  @Test
  func `an error message shows a long Japanese file path in full, exactly once`()
    throws
  {
    let path = Array(repeating: String(repeating: "語", count: 50), count: 8).joined(separator: "/")
    let output = try Program.run("run '\(path)'").output
    #expect(output.contains(path) && output.count { $0 == "語" } == 400, "\(output)")
  }
}

/// Checks exit codes and messages when stdout or stderr is closed, full or a broken pipe.
@Suite struct `Failing to write to stdout or stderr` {
  @Test(arguments: [
    ("run nosuch.pbft", 2), ("run --nosuch", 64), ("rules nosuch", 2), ("--help", 0),
    ("--version", 0), ("resume --list", 0), ("soak --seconds 0", 2), ("--world n=17", 2),
  ])
  func `the exit code stays correct when stderr is closed, full or a broken pipe`(
    arguments: String, status: Int
  ) throws {
    let scratch = try ScratchDirectory()
    for stream in [HostSystem.failingStandardError, "2>&-", "2>&- >&- <&-", "2> >(true)"] {
      let result = try Program.shell(
        "XDG_STATE_HOME='\(scratch.path)' bash -c \"'\(Program.path)' \(arguments) \(stream); exit \\$?\""
      )
      // `--help` and `--version` fail if stdout is closed, because their output is lost.
      let isOutputLost = stream.contains(">&- <") && arguments.hasPrefix("--") && status == 0
      #expect(Int(result.status) == (isOutputLost ? 2 : status), "\(arguments) \(stream)")
    }
  }

  @Test func `the program prints no error if its output is piped to a command that exits early`()
    throws
  {
    let result = try Program.shell(
      "( '\(Program.path)' run demos/2-primary-crash.pbft --plain | head -n 1 )")
    #expect(result.output.split(separator: "\n").count == 1, "\(result.output)")
    // The output is the same when the program ignores SIGPIPE.
    let resultIgnoringSIGPIPE = try Program.shell(
      "( trap '' PIPE; '\(Program.path)' run demos/2-primary-crash.pbft --plain | head -n 1 )")
    #expect(resultIgnoringSIGPIPE.output == result.output)
  }

  @Test(.enabled(if: HostSystem.hasFullDevice, "needs /dev/full"))
  func `the program reports an error and exits with code 2 if stdout is on a full disk`()
    throws
  {
    let result = try Program.shell("( '\(Program.path)' rules > /dev/full )")
    #expect(result.status == 2)
    #expect(result.output.hasPrefix("pbftscope: stdout: the output is incomplete: "))
  }
}
