import Foundation
import Testing

/// Tests which autosaved sessions `pbftscope resume` continues and which it rejects.
@Suite struct `The resume command` {
  private let scratch: ScratchDirectory

  init() throws { scratch = try ScratchDirectory() }

  private let scenario = "world seed=1\nrequest alice append x a\nrun 10ms\n"
  private let sessionHeaderLine = "session 1 \"0.1\"\n"

  /// Writes an autosave file to the state directory and returns its path.
  ///
  /// A higher `number` gives the file a later modification date.
  private func writeAutosaveFile(_ number: Int, _ text: String) throws -> String {
    let folder = "\(scratch.path)/pbftscope"
    try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
    let path = "\(folder)/2026-01-01-00000\(number)-7.pbft"
    try text.write(toFile: path, atomically: false, encoding: .utf8)
    let date = Date(timeIntervalSince1970: 1_000_000 + Double(number))
    try FileManager.default.setAttributes([.modificationDate: date], ofItemAtPath: path)
    return path
  }

  private func resume(_ arguments: String = "") throws -> (status: Int32, output: String) {
    try Program.shell("XDG_STATE_HOME='\(scratch.path)' '\(Program.path)' resume \(arguments)")
  }

  @Test func `the "resume" command picks the newest autosave file that is not truncated`()
    throws
  {
    let olderPath = try writeAutosaveFile(1, scenario + sessionHeaderLine + "crash R1\n")
    let truncatedContents = [
      "", "world se", scenario, scenario + sessionHeaderLine.dropLast(), scenario + "sess",
      "\0\0\0\0",
    ]
    for (index, text) in truncatedContents.enumerated() {
      _ = try writeAutosaveFile(2 + index, text)
    }
    let result = try resume()
    #expect(result.output.contains("the screen needs a terminal"), "\(result.output)")
    #expect(result.output.contains("`pbftscope run \(olderPath) --plain`"), "\(result.output)")
    // `resume` must refuse a file that lacks the `session` header line. Without the header,
    // commands autosaved to the file could not be loaded as a session.
    for (index, text) in truncatedContents.enumerated() where !text.isEmpty {
      let path = try writeAutosaveFile(2 + index, text)
      let result = try resume(path)
      #expect(result.status == 2)
      #expect(result.output.contains("this file holds no session to resume"), "\(result.output)")
      #expect(try String(contentsOfFile: path, encoding: .utf8) == text)
    }
    try FileManager.default.removeItem(atPath: olderPath)
    let nothingToResumeResult = try resume()
    #expect(nothingToResumeResult.status == 2)
    #expect(
      nothingToResumeResult.output.hasPrefix("pbftscope: there is nothing to resume in "),
      "\(nothingToResumeResult.output)")
  }

  @Test func `an autosave file with a truncated header line is rejected and left unchanged`()
    throws
  {
    let text = scenario + "session 1\n"
    let path = try writeAutosaveFile(1, text)
    let result = try resume()
    #expect(result.status == 2)
    #expect(result.output.contains("this file holds no session to resume"), "\(result.output)")
    #expect(try String(contentsOfFile: path, encoding: .utf8) == text)
  }

  private static let validSession = "world seed=1\nsession 1 \"0.1\"\ncrash R1\n"

  @Test(arguments: [
    "world n=17\nsession 1 \"0.1\"\ncrash R1\n", "crsh R1\nsession 1 \"0.1\"\ncrash R1\n",
    "world seed=1\nsession 1 \"0.1\"\ncrash R1\nrestart R0\nstep\n",
  ])
  func `if the newest autosave file is invalid, "pbftscope resume" suggests an older one`(
    text: String
  ) throws {
    let olderPath = try writeAutosaveFile(1, Self.validSession)
    let unparsablePath = try writeAutosaveFile(2, "crsh R1\nsession 1 \"0.1\"\ncrash R1\n")
    let newestPath = try writeAutosaveFile(3, text)
    let result = try resume()
    #expect(result.status == 2)
    #expect(result.output.hasPrefix("pbftscope: \(newestPath): line "), "\(result.output)")
    #expect(result.output.split(separator: "\n").count == 1, "\(result.output)")
    let suggestionMatch = result.output.firstMatch(
      of: #/resume the previous session with `pbftscope (resume \S+)`\n$/#)
    #expect(
      suggestionMatch.map { String($0.output.1) } == "resume \(olderPath)", "\(result.output)")
    let resumeResult = try resume("\(olderPath) --plain")
    #expect(
      resumeResult.status == 0 && resumeResult.output.contains("resumed the last session"),
      "\(resumeResult.output)")
    _ = try writeAutosaveFile(1, "")
    #expect(try resume().output.contains("there is no other session to resume in"))
    #expect(try String(contentsOfFile: unparsablePath, encoding: .utf8).hasPrefix("crsh"))
  }

  @Test func `"pbftscope resume --list" marks unreadable, empty and oversized autosave files`()
    throws
  {
    _ = try writeAutosaveFile(
      1, "title \"Mine\"\n" + Self.validSession + "state 1 ~0123456789abcdef\n")
    _ = try writeAutosaveFile(2, "crsh R1\nsession 1 \"0.1\"\ncrash R1\n")
    _ = try writeAutosaveFile(3, scenario)
    let oversizedPath = try writeAutosaveFile(4, Self.validSession)
    try #require(truncate(oversizedPath, 300_000_000) == 0)
    let lines = try resume("--list").output.split(separator: "\n")
    #expect(lines.count == 4)
    #expect(lines[0].contains("  unreadable: longer than 64 MB  "), "\(lines[0])")
    #expect(lines[1].contains("  empty session  "), "\(lines[1])")
    #expect(lines[2].contains("  unreadable: line 1, column 1: "), "\(lines[2])")
    #expect(lines[3].contains("  step 1  \"Mine\"  "), "\(lines[3])")
    let result = try resume()
    #expect(result.status == 2)
    #expect(result.output.contains("the file is too long; expected a session of at most 64 MB"))
  }

  @Test func `"pbftscope resume" ignores a symbolic link unless the link is named explicitly`()
    throws
  {
    let linkTarget = try scratch.file(Self.validSession + "crash R", "mine.pbft")
    let link = try writeAutosaveFile(1, "")
    try FileManager.default.removeItem(atPath: link)
    try FileManager.default.createSymbolicLink(atPath: link, withDestinationPath: linkTarget)
    #expect(try resume("--plain").output.contains("there is nothing to resume"))
    #expect(try scratch.text(of: "mine.pbft") == Self.validSession + "crash R")
    let resumeByPathResult = try resume("\(link) --plain")
    #expect(
      resumeByPathResult.output.contains("ignored the last line, `crash R`"),
      "\(resumeByPathResult.output)"
    )
    #expect(try scratch.text(of: "mine.pbft") == Self.validSession + "crash R")
  }

  @Test func `"pbftscope resume" finds no session if neither XDG_STATE_HOME nor HOME is set`()
    throws
  {
    let result = try Program.shell("env -u XDG_STATE_HOME -u HOME '\(Program.path)' resume")
    #expect(result.status == 2)
    #expect(result.output.contains("there is nothing to resume"), "\(result.output)")
  }

  @Test
  func `the error for a damaged session suggests a recovery command with a shell-quoted path`()
    throws
  {
    let name = "it's a session.pbft"
    _ = try scratch.file(scenario + sessionHeaderLine + "crash R1\nrestart R0\n", name)
    let quotedPath = "'\(scratch.path)/it'\\''s a session.pbft'"
    let result = try Program.run(quotedPath)
    #expect(result.status == 2)
    #expect(result.output.contains(": `pbftscope \(quotedPath) --to-line 6`"), "\(result.output)")
    let suggestedCommandResult = try Program.run("\(quotedPath) --to-line 6")
    #expect(
      suggestedCommandResult.output.contains("the screen needs a terminal"),
      "\(suggestedCommandResult.output)")
  }
}
