import Cells
import Foundation
import Language
@testable import Screens
import SeedSupport
import Testing

/// Tests the program on files and pipes that have the encodings and line endings that other
/// programs produce.
@Suite struct `Files from other programs` {
  private let scratch: ScratchDirectory

  init() throws { scratch = try ScratchDirectory() }

  private func writeFile(_ text: String, _ encoding: String.Encoding, _ name: String) throws
    -> String
  {
    let path = "\(scratch.path)/\(name)"
    try #require(text.data(using: encoding)).write(to: URL(fileURLWithPath: path))
    return path
  }

  private func resume(_ path: String, typing line: String) throws -> String {
    try Program.shell("echo '\(line)' | '\(Program.path)' resume --plain \(path)").output
  }

  @Test func `curly quotes and no-break spaces do not change a scenario's meaning`() throws {
    let setupLines = "request alice put x a\u{a0}\r\nrun 1s\r\n"
    let text = setupLines + "expect R1 holds x a\r\nexpect not R1 holds x “a”\r\n"
    for encoding in [String.Encoding.utf8, .utf16] {
      let result = try Program.run("run \(try writeFile(text, encoding, "a.pbft"))")
      #expect(result.status == 1 && result.output.contains("line 4: `expect not R1 holds x a`"))
      #expect(result.output.contains("1 of 2 expectations held"), "\(result.output)")
    }
  }

  @Test func `a settings file may have CR line endings, whether it is UTF-8 or UTF-16`() throws {
    try FileManager.default.createDirectory(
      atPath: "\(scratch.path)/pbftscope", withIntermediateDirectories: true)
    func settingsDiagnostics(_ text: String, _ encoding: String.Encoding) throws -> String {
      _ = try writeFile(text, encoding, "pbftscope/config")
      return try Program.shell(
        "XDG_CONFIG_HOME=\(scratch.path) '\(Program.path)' doctor | grep -iE 'settings|theme'",
        inNewSession: true
      ).output
    }
    #expect(try !settingsDiagnostics("# mine\rtheme\u{a0}light\r", .utf8).contains("line "))
    for encoding in [String.Encoding.utf8, .utf16] {
      #expect(
        try settingsDiagnostics("# mine\rtheme lihgt\r", encoding).contains("line 2, column 7"))
    }
    #expect(DisplayPreferences(parsing: "# mine\rtheme light\r").theme?.name == "light")
  }

  @Test func `the diff command reads its input from UTF-8 files, UTF-16 files and pipes`() throws {
    let scenario = try scratch.file("request alice put x é\nstep 3\n")
    _ = try Program.run("run \(scenario) --trace \(scratch.path)/a.jsonl")
    let trace = try scratch.text(of: "a.jsonl")
    let equivalentInputPaths = [
      try writeFile("\u{feff}" + trace, .utf8, "bom.jsonl"),
      try writeFile("\n" + trace.replacing("\n", with: "\r\n") + "\n", .utf16, "wide.jsonl"),
      "/dev/stdin",
    ]
    for otherPath in equivalentInputPaths {
      let result = try Program.shell(
        "cat \(scenario) | '\(Program.path)' diff \(scratch.path)/a.jsonl \(otherPath)")
      #expect(result.status == 0 && result.output.hasPrefix("same"), "\(result.output)")
    }
  }

  @Test func `commands pasted with Markdown fences and curly quotes work in --plain mode`()
    throws
  {
    func output(_ text: String) throws -> String {
      try Program.shell(
        "'\(Program.path)' --plain --no-journal < \(try writeFile(text, .utf8, "in"))"
      ).output
    }
    let cleanOutput = try output("crash R1\nwhy alice\nnote \"é\"\ncut R0>R2\n")
    let pastedInput = "```\r\n:crash\u{a0}R1\r\n: why\u{a0}alice\rnote “é”\r\ncut R0＞R2\r\n```"
    #expect(cleanOutput.contains("R1 crash"), "\(cleanOutput)")
    #expect(try output("\u{feff}" + pastedInput) == cleanOutput)
  }

  @Test func `grading accepts a correct solution that is saved as UTF-16 with no-break spaces`()
    throws
  {
    let exercise = "exercises/02-two-two-partition"
    let savedPath = "\(scratch.path)/saved.pbft"
    _ = try Program.shell(
      "printf '\\nheal\\nrun 5s\\nsave \"\(savedPath)\"\\n' | '\(Program.path)' --plain \(exercise)"
    )
    let text = try scratch.text(of: "saved.pbft")
    let sessionStart = try #require(text.firstRange(of: "\nsession ")).lowerBound
    let mangled = text[..<sessionStart] + text[sessionStart...].replacing(" ", with: "\u{a0}")
    let result = try Program.run(
      "grade \(exercise) \(try writeFile(String(mangled), .utf16, "anna"))")
    #expect(result.output.contains("5 of 5 points"), "\(result.output)")
  }

  private static let session = "world seed=1\nsession 1 \"0.1\"\nrequest alice get x\n"

  @Test(arguments: [("\n", "step 0"), ("", "empty session")])
  func `a listed journal has begun once its session line is complete`(
    ending: String, summary: String
  ) throws {
    try scratch.createFiles([
      "pbftscope/2027-01-05-193456-10293-viewed.pbft": "world seed=1\nsession 1 \"0.1\"" + ending
    ])
    let result = try Program.shell("XDG_STATE_HOME=\(scratch.path) '\(Program.path)' resume --list")
    #expect(result.output.contains(summary), "\(result.output)")
  }

  @Test func `resuming a session adds a missing final newline before appending to the file`() throws
  {
    let text = Self.session + "note \"my last words\""
    let path = try scratch.file(text)
    #expect(try resume(path, typing: "crash R2").contains("note: my last words"))
    #expect(try scratch.text(of: "page.pbft").hasPrefix(text + "\n"))
    let lines = try #require(Scenario(parsing: scratch.text(of: "page.pbft")).session).textLines
    #expect(lines.contains("note \"my last words\"") && lines.contains("crash R2"))
  }

  @Test
  func `resuming a session leaves its file unchanged if it is UTF-16 or has a damaged last line`()
    throws
  {
    for (lastLine, encoding) in [
      ("step 1", String.Encoding.utf8), ("crsh R1\n", .utf8), ("", .utf16),
    ] {
      let url = URL(fileURLWithPath: try writeFile(Self.session + lastLine, encoding, "mine.pbft"))
      let originalData = try Data(contentsOf: url)
      let output = try resume(url.path, typing: "crash R2")
      #expect(output.contains("new steps go into a new journal"), "\(output)")
      #expect(output.contains("line 4: ignored the last line") == !lastLine.isEmpty, "\(output)")
      #expect(try Data(contentsOf: url) == originalData)
    }
  }

  /// Each of these takes seconds.
  private static let filesWithTooManyCommands = [
    // The parser would stop at the first line.
    (
      "(echo 'world n=0'; yes heal | head -n 1000010)", "run /dev/stdin",
      "line 1000002, column 1: the file has too many commands"
    ),
    (
      "(echo 'session 1 \"0.1\"'; yes heal | head -n 1000001)", "run /dev/stdin",
      "too many commands"
    ),
  ]

  @Test(
    arguments: [
      ("head -c 60000000 /dev/zero | tr '\\0' '\\n'", "run /dev/stdin", "at most 5 million"),
      ("head -c 2000000 /dev/zero | tr '\\0' a", "run /dev/stdin", "line 1: the line is too long"),
      ("yes | tr -d '\\n'", "--plain", "standard input: line 1: the line is too long"),
    ] + Sweep.sample(filesWithTooManyCommands))
  func `oversized input is refused`(inputCommand: String, arguments: String, expectedError: String)
    throws
  {
    let result = try Program.shell("\(inputCommand) | '\(Program.path)' \(arguments)")
    #expect(result.status == 2 && result.output.contains(expectedError), "\(result.output)")
  }
}
