import Foundation
import Language
import PBFT
import Scenarios
import SeedSupport
import Simulation
import Testing

/// Tests how the executable handles session files, including damaged ones.
@Suite struct `Loading session files` {
  private let scratch: ScratchDirectory

  init() throws { scratch = try ScratchDirectory() }

  /// Returns the lines of a session with one request and two branches: R0 crashes on one, and R1 on
  /// the other.
  private static func sessionLines() throws -> [String] {
    var history = History(Configuration())
    try history.perform(.request(ClientID(0), .append(key: "x", value: "a")))
    try history.perform(TimeCommand.forward(8))
    try history.perform(.crash(ReplicaID(0)))
    try history.perform(TimeCommand.forward(6))
    try history.perform(TimeCommand.goTo(step: 9, branch: nil))
    try history.perform(.crash(ReplicaID(1)))
    try history.perform(TimeCommand.forward(5))
    let scenario = Scenario(title: "A session", lines: [])
    return SessionWriter.fileContents(scenario, history, program: "0.1").split(separator: "\n").map(
      String.init)
  }

  /// A way to damage a session file.
  enum Damage: CaseIterable {
    case unsupportedVersion, unknownWord, impossibleCommand, wrongHash, malformedHash,
      invalidScenario

    /// Applies this damage to `lines`, and returns the line number and text of the expected error.
    func apply(to lines: inout [String]) throws -> (line: Int, errorText: String) {
      func lineIndex(_ prefix: String) throws -> Int {
        try #require(lines.firstIndex { $0.hasPrefix(prefix) })
      }
      let index: Int
      switch self {
      case .unsupportedVersion:
        index = try lineIndex("session 7")
        lines[index].replace("session 7", with: "session 8")
        return (index + 1, "this session has format version 8; this program reads versions 1 to 7")
      case .unknownWord:
        index = try lineIndex("crash R1")
        lines[index] = "crsh R1"
        return (index + 1, "did you mean \"crash\"?")
      case .impossibleCommand:
        index = try lineIndex("crash R1")
        lines[index] = "restart R1"
        return (index + 1, "R1 is running")
      case .wrongHash:
        index = try #require(lines.lastIndex { $0.hasPrefix("check ") })
        let hash = try #require(lines[index].split(separator: "~").last).prefix(16)
        lines[index].replace(hash, with: "0123456789abcdef")
        return (index + 1, "the file was edited or damaged")
      case .malformedHash:
        index = try lineIndex("check ")
        lines[index].replace("~", with: "~0")
        return (index + 1, "is not a hash")
      case .invalidScenario:
        index = try lineIndex("world")
        lines[index] += " n=5"
        return (index + 1, "n is set twice")
      }
    }
  }

  @Test(arguments: Damage.allCases)
  func `the error for a damaged session says how to load the part before the damage`(
    damage: Damage
  ) throws {
    var lines = try Self.sessionLines()
    let (line, errorText) = try damage.apply(to: &lines)
    let text = lines.joined(separator: "\n") + "\n"
    let path = try scratch.file(text, "session.pbft")

    for arguments in ["\(path)", "resume \(path)"] {
      let result = try Program.run(arguments)
      let context = "\(damage): \(arguments): \(result.output)"
      #expect(result.status == 2, "\(context)")
      #expect(result.output.split(separator: "\n").count == 1, "\(context)")
      #expect(result.output.contains("session.pbft: line \(line)"), "\(context)")
      #expect(result.output.contains(errorText), "\(context)")
      if damage == .invalidScenario {
        #expect(!result.output.contains("can be loaded"), "\(context)")
        continue
      }
      #expect(result.output.contains("can be loaded"), "\(context)")
      #expect(result.output.contains(": `pbftscope \(path) --to-line "), "\(context)")
      if damage != .unsupportedVersion { #expect(result.output.contains(", step "), "\(context)") }
    }
    #expect(try Data(contentsOf: URL(fileURLWithPath: path)) == Data(text.utf8))

    if damage == .invalidScenario { return }
    let suggestionMatch = try Program.run(path).output.firstMatch(of: #/--to-line (\d+)`/#)
    let suggestedLine = try #require(suggestionMatch?.output.1)
    let partialLoadResult = try Program.run("\(path) --to-line \(suggestedLine)")
    // Loading up to the suggested line succeeds. The program then fails only because it has no
    // terminal.
    #expect(
      partialLoadResult.output.contains("the screen needs a terminal"),
      "\(partialLoadResult.output)")
    #expect(try Data(contentsOf: URL(fileURLWithPath: path)) == Data(text.utf8))
  }

  @Test func `a truncated session file can be resumed as long as its header is complete`() throws {
    let sessionBytes = Array((try Self.sessionLines().joined(separator: "\n") + "\n").utf8)
    let lastHeaderLineRange = try #require(
      sessionBytes.firstRange(of: Array("engine \(engineRevision)\n".utf8)))
    for count in stride(from: 0, to: sessionBytes.count, by: 11) {
      let path = "\(scratch.path)/torn.pbft"
      let truncated = Data(sessionBytes[..<count])
      try truncated.write(to: URL(fileURLWithPath: path))
      let result = try Program.run("resume \(path)")
      let context = "\(count) bytes: \(result.output)"
      #expect(result.status == 2, "\(context)")
      #expect(result.output.split(separator: "\n").count == 1, "\(context)")
      let isResumable = result.output.contains("the screen needs a terminal")
      #expect(isResumable == (count >= lastHeaderLineRange.upperBound), "\(context)")
      // Without a terminal, the program leaves the file unchanged.
      #expect(try Data(contentsOf: URL(fileURLWithPath: path)) == truncated, "\(context)")
    }
  }

  @Test func `randomly corrupted session files never crash the program`()
    throws
  {
    let sessionBytes = Array((try Self.sessionLines().joined(separator: "\n") + "\n").utf8)
    for seed in Seeds.sweep(1...40) {
      var random = SplitMix64(seed)
      var bytes = sessionBytes
      for _ in 0..<Int.random(in: 1...3, using: &random) {
        let index = Int.random(in: bytes.indices, using: &random)
        switch Int.random(in: 0..<3, using: &random) {
        case 0: bytes[index] = UInt8.random(in: 0...255, using: &random)
        case 1: bytes.remove(at: index)
        default: bytes.insert(UInt8.random(in: 32...126, using: &random), at: index)
        }
      }
      let path = "\(scratch.path)/spoilt.pbft"
      try Data(bytes).write(to: URL(fileURLWithPath: path))
      for command in [path, "resume \(path)"] {
        let result = try Program.run(command)
        #expect(result.status == 2, "seed \(seed): \(result.output)")
        #expect(
          result.output.split(separator: "\n").count == 1, "seed \(seed): \(result.output)")
        #expect(result.output.hasPrefix("pbftscope: "), "seed \(seed): \(result.output)")
      }
      #expect(try Data(contentsOf: URL(fileURLWithPath: path)) == Data(bytes), "seed \(seed)")
    }
  }

  @Test func `the "run" command replays a saved session and verifies its recorded hashes`() throws {
    let path = try scratch.file(
      try Self.sessionLines().joined(separator: "\n") + "\n", "session.pbft")
    let result = try Program.run("run \(path)")
    #expect(result.status == 0, "\(result.output)")
    #expect(result.output.hasPrefix("A session: "), "\(result.output)")
    #expect(!result.output.contains("0 of 0"), "\(result.output)")
  }

  @Test
  func `the diff command lists history branches that are in one session but not in the other`()
    throws
  {
    var lines = try Self.sessionLines()
    let pathA = try scratch.file(lines.joined(separator: "\n") + "\n", "one.pbft")
    lines.append("name other")
    let pathB = try scratch.file(lines.joined(separator: "\n") + "\n", "other.pbft")
    #expect(try Program.run("diff \(pathA) \(pathA)").output.hasPrefix("same: 15 steps"))
    let result = try Program.run("diff \(pathA) \(pathB)")
    #expect(result.status == 1)
    #expect(
      result.output == "the current branches are the same (15 steps), but other branches differ: "
        + "only A has crash-R1; only B has other\n")
  }

  @Test func `the diff command compares all branches of two sessions, not just the current ones`()
    throws
  {
    let lines = try Self.sessionLines()
    let pathA = try scratch.file(lines.joined(separator: "\n") + "\n", "one.pbft")
    let returnToMainCommands = ["goto 9 of main", "step 6"]
    let extendBranchCommands = ["goto crash-R1", "step 2"] + returnToMainCommands
    let pathB = try scratch.file(
      (lines + extendBranchCommands).joined(separator: "\n") + "\n", "other.pbft")
    let baselineSessionPath = try scratch.file(
      (lines + returnToMainCommands).joined(separator: "\n") + "\n", "main.pbft")
    #expect(try Program.run("diff \(baselineSessionPath) \(baselineSessionPath)").status == 0)
    let result = try Program.run("diff \(baselineSessionPath) \(pathB)")
    #expect(result.status == 1)
    #expect(
      result.output.contains(
        #/^the current branches are the same \(16 steps\), but other branches differ: crash-R1 runs from step 9 to 15 and ends in state ~\w{16} in A, runs from step 9 to 17 and ends in state ~\w{16} in B\n$/#
      ), "\(result.output)")
    #expect(try Program.run("diff \(pathA) \(pathB)").status == 1)
  }

  @Test func `the diff command rejects a session whose saved hash does not match its replay`()
    throws
  {
    var lines = try Self.sessionLines()
    let pathA = try scratch.file(lines.joined(separator: "\n") + "\n", "one.pbft")
    let (line, _) = try Damage.wrongHash.apply(to: &lines)
    let pathB = try scratch.file(lines.joined(separator: "\n") + "\n", "other.pbft")
    for arguments in ["diff \(pathA) \(pathB)", "diff \(pathB) \(pathA)"] {
      let result = try Program.run(arguments)
      #expect(result.status == 2)
      #expect(result.output.contains("other.pbft: line \(line): `check "), "\(result.output)")
      #expect(result.output.split(separator: "\n").count == 1, "\(result.output)")
    }
  }

  @Test func `a session file's last line is ignored, with a warning, if it lacks a newline`() throws
  {
    let lines = try Self.sessionLines()
    let index = try #require(lines.firstIndex { $0.wholeMatch(of: #/step \d+/#) != nil })
    let path = try scratch.file(lines[...index].joined(separator: "\n"), "torn.pbft")
    for arguments in ["run \(path)", "diff \(path) \(path)"] {
      let result = try Program.run(arguments)
      #expect(result.status == 0)
      #expect(
        result.output.contains(
          "torn.pbft: line \(index + 1): ignored the last line, `\(lines[index])`, because it may be cut off"
        ), "\(result.output)")
    }
  }

  @Test func `an infinite stream of input bytes is rejected as too long`() throws {
    let result = try Program.run("run /dev/zero")
    #expect(result.status == 2)
    #expect(
      result.output
        == "pbftscope: /dev/zero: the file is too long; expected a scenario of at most 64 MB\n")
  }

  @Test(arguments: [
    "demos/1-normal-case.pbft", "run demos/1-normal-case.pbft", "resume",
    "diff demos/1-normal-case.pbft demos/1-normal-case.pbft",
  ])
  func `an invalid --history-limit is rejected`(arguments: String) throws {
    for limit in ["0", "-1", "1000000001"] {
      let result = try Program.shell(
        "XDG_STATE_HOME='\(scratch.path)' '\(Program.path)' \(arguments) --history-limit=\(limit)")
      #expect(result.status == 2, "\(result.output)")
      #expect(
        result.output
          == "pbftscope: --history-limit \(limit): expected a number of steps from 1 to 1000000000\n"
      )
    }
    let nonNumericResult = try Program.run("\(arguments) --history-limit many")
    #expect(nonNumericResult.status == 64)
    #expect(nonNumericResult.output.contains("'many'"), "\(nonNumericResult.output)")
  }

  @Test
  func `a run with too many steps to store fails with an error that suggests --history-limit`()
    throws
  {
    let scenarioPath = try scratch.file("request alice get x\nrun 1s\nrun 1s\nback\n")
    let highLimitResult = try Program.run("run \(scenarioPath) --history-limit 1000")
    #expect(highLimitResult.status == 0, "\(highLimitResult.output)")
    let result = try Program.run("run \(scenarioPath) --history-limit 7")
    #expect(result.status == 2)
    #expect(
      result.output.contains(
        "line 2, column 1: `run 1s`: the history has reached its limit of 7 steps"))
    #expect(result.output.contains("--history-limit"))
    let diffResult = try Program.run("diff \(scenarioPath) \(scenarioPath) --history-limit 7")
    #expect(diffResult.output.contains("its limit of 7 steps"), "\(diffResult.output)")
    #expect(
      try Program.run("diff \(scenarioPath) \(scenarioPath) --history-limit 1000").status == 0)
    // This scenario never rewinds and needs no history, so the limit does not apply.
    let noRewindScenarioPath = try scratch.file("request alice get x\nrun 1s\nrun 1s\n")
    #expect(try Program.run("run \(noRewindScenarioPath) --history-limit 7").status == 0)
  }

  @Test func `the "resume" command rejects a file that is not a session, and leaves it unchanged`()
    throws
  {
    let scenarioPath = try scratch.file("request alice get x\n")
    for (path, errorText) in [
      (scenarioPath, "this file holds no session to resume"), ("/nowhere", "cannot be opened"),
      (scratch.path, "Is a directory"),
    ] {
      let result = try Program.run("resume \(path)")
      #expect(result.status == 2)
      #expect(result.output.contains(errorText), "\(result.output)")
      #expect(result.output.split(separator: "\n").count == 1, "\(result.output)")
    }
    #expect(try scratch.text(of: "page.pbft") == "request alice get x\n")
  }

  @Test func `protocol rules cannot be disabled with --without when opening a saved session`()
    throws
  {
    let path = try scratch.file(
      try Self.sessionLines().joined(separator: "\n") + "\n", "session.pbft")
    let result = try Program.run("\(path) --without join")
    #expect(result.status == 2)
    #expect(result.output.contains("is a saved session"), "\(result.output)")
  }
}
