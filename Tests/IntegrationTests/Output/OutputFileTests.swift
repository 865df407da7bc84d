import Foundation
import Testing

/// Tests writing traces, screenshots and sessions to new files, existing files, links, pipes and
/// devices.
@Suite struct `Writing output files` {
  private let scratch: ScratchDirectory
  private let scenarioPath: String

  init() throws {
    scratch = try ScratchDirectory()
    scenarioPath = try scratch.file(Self.scenarioText)
  }

  private static let scenarioText = "world seed=1\nrequest alice append x a\nstep 3\n"

  /// A kind of output file, with the command that writes it and the text that it starts with.
  enum OutputKind: CaseIterable {
    case trace, svg, textScreenshot, save

    func command(_ scenarioPath: String, _ target: String) -> String {
      let program = "'\(Program.path)'"
      return switch self {
      case .trace: "\(program) run '\(scenarioPath)' --trace '\(target)'"
      case .svg: "\(program) shot '\(scenarioPath)' --format svg -o '\(target)'"
      case .textScreenshot: "\(program) shot '\(scenarioPath)' --format txt -o '\(target)'"
      case .save:
        "( printf 'step\\nsave \"%s\"\\n' '\(target)' | \(program) --plain --no-journal '\(scenarioPath)' )"
      }
    }

    var expectedPrefix: String {
      switch self {
      case .trace: "{\"format\":\"pbftscope-trace\""
      case .svg: "<svg "
      case .textScreenshot: " view 0 "
      case .save: "world n=4"
      }
    }

    /// The exit code when the file cannot be written.
    ///
    /// It is 0 for the interactive `save` command, because the session continues after the error.
    var exitCodeOnError: Int32 { self == .save ? 0 : 2 }
  }

  private func path(_ name: String) -> String { "\(scratch.path)/\(name)" }

  private func write(_ kind: OutputKind, _ target: String) throws -> (status: Int32, output: String)
  {
    try Program.shell(kind.command(scenarioPath, target))
  }

  /// Returns the names in the scratch directory, so that tests can check that no partial file is
  /// left.
  private func fileNames() throws -> [String] {
    try FileManager.default.contentsOfDirectory(atPath: scratch.path).sorted()
  }

  @Test(arguments: OutputKind.allCases)
  func `a missing output file is created, even if its path is a dangling symbolic link`(
    kind: OutputKind
  )
    throws
  {
    try FileManager.default.createSymbolicLink(
      atPath: path("link"), withDestinationPath: "other link")
    try FileManager.default.createSymbolicLink(
      atPath: path("other link"), withDestinationPath: path("linked"))
    for (target, name) in [("new", "new"), ("link", "linked")] {
      let result = try write(kind, path(target))
      #expect(result.status == 0, "\(result.output)")
      #expect(!result.output.contains("the old file"), "\(result.output)")
      #expect(try scratch.text(of: name).hasPrefix(kind.expectedPrefix))
    }
    #expect(try fileNames() == ["link", "linked", "new", "other link", "page.pbft"])
  }

  @Test(arguments: [OutputKind.trace, .svg, .textScreenshot])
  func `overwriting a file prints a notice and preserves permissions and symbolic links`(
    kind: OutputKind
  ) throws {
    let existingPath = try scratch.file("what was there", "old")
    chmod(existingPath, 0o640)
    try FileManager.default.createSymbolicLink(atPath: path("link"), withDestinationPath: "old")
    let result = try write(kind, path("link"))
    #expect(result.status == 0)
    #expect(
      result.output.contains("pbftscope: \(path("link")): the old file is now \(path("old")).~1~"),
      "\(result.output)")
    #expect(try scratch.text(of: "old").hasPrefix(kind.expectedPrefix))
    let mode =
      try FileManager.default.attributesOfItem(atPath: existingPath)[.posixPermissions] as? Int
    #expect(mode == 0o640)
    #expect(try FileManager.default.destinationOfSymbolicLink(atPath: path("link")) == "old")
  }

  @Test(arguments: OutputKind.allCases)
  func `the input file is never overwritten, even through a link or another path`(kind: OutputKind)
    throws
  {
    try FileManager.default.linkItem(atPath: scenarioPath, toPath: path("hard"))
    try FileManager.default.createSymbolicLink(
      atPath: path("soft"), withDestinationPath: scenarioPath)
    for target in [scenarioPath, path("hard"), path("soft"), "\(scratch.path)/./page.pbft"] {
      let result = try write(kind, target)
      #expect(result.status == kind.exitCodeOnError, "\(target): \(result.output)")
      #expect(
        result.output.contains(
          kind == .save
            ? "already exists"
            : target == scenarioPath ? "this is the input file" : "the same file as the input"))
      #expect(try scratch.text(of: "page.pbft") == Self.scenarioText)
    }
    #expect(try fileNames() == ["hard", "page.pbft", "soft"])
  }

  @Test(arguments: OutputKind.allCases)
  func `the autosave file of a running pbftscope is never overwritten`(kind: OutputKind) throws {
    let autosavePath = try scratch.file("what was done", "journal.pbft")
    let descriptor = open(autosavePath, O_RDWR)
    defer { close(descriptor) }
    try #require(flock(descriptor, LOCK_EX | LOCK_NB) == 0)
    let result = try write(kind, autosavePath)
    #expect(result.status == kind.exitCodeOnError)
    #expect(result.output.contains("the journal of a running pbftscope"), "\(result.output)")
    #expect(try scratch.text(of: "journal.pbft") == "what was done")
  }

  @Test(arguments: OutputKind.allCases)
  func `writing to a directory or an unwritable path reports an error and creates no file`(
    kind: OutputKind
  )
    throws
  {
    for target in [scratch.path, "/nowhere/x", "/proc/x", "/dev/full"] {
      let result = try write(kind, target)
      #expect(result.status == kind.exitCodeOnError, "\(target): \(result.output)")
      #expect(result.output.contains("\(target)"), "\(result.output)")
    }
    #expect(try fileNames() == ["page.pbft"])
  }

  @Test(arguments: [OutputKind.trace, .svg, .textScreenshot])
  func `output can be written to pipes and devices without replacing them`(kind: OutputKind) throws
  {
    let fifo = path("fifo")
    try #require(mkfifo(fifo, 0o600) == 0)
    let fifoResult = try Program.shell(
      "( cat '\(fifo)' > '\(path("got"))' & \(kind.command(scenarioPath, fifo)); wait )")
    #expect(fifoResult.status == 0, "\(fifoResult.output)")
    let pipedOutput = try scratch.text(of: "got")
    #expect(pipedOutput.hasPrefix(kind.expectedPrefix))
    var status = stat()
    #expect(stat(fifo, &status) == 0 && status.st_mode & S_IFMT == S_IFIFO)

    #expect(try write(kind, "/dev/null").status == 0)
    // Output written to /dev/stdout is not mixed with any other text, whether stdout is piped or
    // redirected to a file.
    let pipeResult = try Program.shell(
      "( \(kind.command(scenarioPath, "/dev/stdout")) 2> /dev/null | cat )")
    #expect(pipeResult.output == pipedOutput)
    let redirectResult = try Program.shell(
      "( \(kind.command(scenarioPath, "/dev/stdout")) > '\(path("out"))' 2> /dev/null )")
    #expect(redirectResult.status == 0)
    #expect(try scratch.text(of: "out") == pipedOutput)
  }

  @Test func `running an invalid scenario does not overwrite an existing trace file`() throws {
    let existingPath = try scratch.file("an older trace", "old.jsonl")
    for invalidLine in ["crsh R0\n", "restart R0\n"] {
      let invalidScenarioPath = try scratch.file(Self.scenarioText + invalidLine, "wrong.pbft")
      let result = try Program.run("run \(invalidScenarioPath) --trace \(existingPath)")
      #expect(result.status == 2)
      #expect(try scratch.text(of: "old.jsonl") == "an older trace")
    }
    #expect(try fileNames() == ["old.jsonl", "page.pbft", "wrong.pbft"])
  }

  @Test(arguments: ["TERM", "HUP", "KILL"])
  func `killing the process during a run leaves an existing trace file unchanged`(signal: String)
    throws
  {
    let existingPath = try scratch.file("an older trace", "old.jsonl")
    let longScenarioPath = try scratch.file("load 100ms\nrun 900000s\n", "long.pbft")
    let result = try Program.shell(
      "( '\(Program.path)' run '\(longScenarioPath)' --trace '\(existingPath)' & running=$!; "
        + "until ls -A '\(scratch.path)' | grep -q '^.pbftscope'; do sleep 0.01; done; "
        + "kill -\(signal) $running; wait $running )")
    #expect(result.status > 128, "\(result.output)")
    #expect(try scratch.text(of: "old.jsonl") == "an older trace")
    if signal != "KILL" { #expect(try fileNames() == ["long.pbft", "old.jsonl", "page.pbft"]) }
  }

  @Test(arguments: OutputKind.allCases)
  func `exceeding the file size limit is reported and leaves no partial file`(kind: OutputKind)
    throws
  {
    let result = try Program.shell(
      "( ulimit -f 0; \(kind.command(scenarioPath, path("big"))) | cat )")
    #expect(result.output.contains("big: the output is incomplete"), "\(result.output)")
    #expect(try fileNames() == ["page.pbft"])
  }

  @Test func `random fault testing saves a failing scenario without overwriting an existing file`()
    throws
  {
    func saveFailingScenario(seed: String) throws -> String {
      let result = try Program.shell(
        "( cd '\(scratch.path)' && '\(Program.path)' soak --without committed --seed \(seed) --seconds 30 )"
      )
      #expect(result.status == 1, "\(result.output)")
      let fileNameMatch = result.output.firstMatch(
        of: #/saved the scenario as (soak-\d+(-2)?\.pbft); /#)
      return String(try #require(fileNameMatch?.output.1, "\(result.output)"))
    }
    let firstFileName = try saveFailingScenario(seed: "1")
    #expect(try fileNames() == ["page.pbft", firstFileName])
    let text = try scratch.text(of: firstFileName)
    let seed = String(firstFileName.dropFirst(5).dropLast(5))
    #expect(try saveFailingScenario(seed: seed) == "soak-\(seed)-2.pbft")
    #expect(try scratch.text(of: firstFileName) == text)
  }
}
