import Foundation
import GoldenSupport
import SeedSupport
import Testing
import TmuxSupport

/// Runs the executable in separate processes, as a user would.
@Suite struct `The command line` {
  @Test func `a shell started by a test can wait for its child processes`() throws {
    #expect(try Program.shell("( sleep 0.2 & wait $!; echo heard )").output == "heard\n")
  }

  @Test func `a shell started by a test does not inherit ignored signals`() throws {
    // SIGTRAP is safe to ignore here, because no other test sends it.
    var previousAction = sigaction()
    sigaction(SIGTRAP, nil, &previousAction)
    defer { sigaction(SIGTRAP, &previousAction, nil) }
    signal(SIGTRAP, SIG_IGN)
    let result = try Program.shell("ulimit -c 0; sh -c 'kill -TRAP $$'")
    #expect(result.status == 128 + SIGTRAP, "\(result.output)")
  }

  @Test func `the "run" command plays a demo and exits with code 0`() throws {
    let result = try Program.run("run demos/1-normal-case.pbft")
    #expect(result.status == 0)
    #expect(result.output.contains("18 of 18 expectations held"))
  }

  @Test func `the "run" command names a failed expectation and exits with code 1`() throws {
    let scratch = try ScratchDirectory()
    let file = try scratch.file("world seed=1\nrequest alice get x\nexpect executed 1\n")
    let result = try Program.run("run \(file)")
    #expect(result.status == 1)
    #expect(result.output.contains("line 3: `expect executed 1"))
  }

  @Test(arguments: [
    ("", "expected"),
    ("crsh R0\n", "line 1, column 1: unknown command \"crsh\"; did you mean \"crash\"?"),
    ("crash R9\n", "there is no replica R9"), ("world n=17\nstep\n", "4 to 16"),
    ("world K=0\nstep\n", "K = 0"), ("world K=5 L=3\nstep\n", "L = 3"),
    ("run until R1 preprared 1\n", "line 1"), ("restart R0\n", "R0 is running"),
    ("\u{0}\u{1}\u{2}", "its first line contains U+0000"),
  ])
  func `an invalid scenario gives a one-line error and exit code 2`(
    text: String, expectedText: String
  ) throws {
    let scratch = try ScratchDirectory()
    let result = try Program.run("run \(try scratch.file(text))")
    #expect(result.status == 2, "\(text): \(result.output)")
    #expect(result.output.contains(expectedText), "\(text): \(result.output)")
    #expect(result.output.split(separator: "\n").count == 1, "\(result.output)")
  }

  @Test(arguments: ["run no-such-file.pbft", "run demos", "demos/no-such-file.pbft"])
  func `opening a nonexistent file or a folder gives a one-line error and exit code 2`(
    arguments: String
  ) throws {
    let result = try Program.run(arguments)
    #expect(result.status == 2)
    #expect(result.output.split(separator: "\n").count == 1, "\(result.output)")
  }

  @Test func `a usage error gives exit code 64`() throws {
    #expect(try Program.run("run --no-such-option x").status == 64)
  }

  @Test func `the "rules" command lists all protocol rules, or describes the one that is named`()
    throws
  {
    let listResult = try Program.run("rules")
    #expect(listResult.status == 0)
    #expect(listResult.output.contains("within-watermarks"))
    #expect(listResult.output.split(separator: "\n").count >= 70)
    let detailsResult = try Program.run("rules prepared")
    #expect(detailsResult.status == 0)
    #expect(detailsResult.output.contains("To disable it, use `rule prepared off`"))
    let unknownRuleResult = try Program.run("rules perpared")
    #expect(unknownRuleResult.status == 2)
    #expect(unknownRuleResult.output.contains("did you mean \"prepared\"?"))
  }

  @Test func `opening a scenario without a terminal fails and suggests "pbftscope run"`() throws {
    let result = try Program.run("demos/1-normal-case.pbft")
    #expect(result.status == 2)
    #expect(result.output.contains("pbftscope run demos/1-normal-case.pbft --plain"))
  }

  @Test(arguments: try Sweep.sample(RepositoryFiles.demos(), offset: 3))
  func `running a demo in two separate processes gives identical traces`(demo: String) throws {
    let scratch = try ScratchDirectory()
    let (firstPath, secondPath) = (
      try scratch.file("", "one.jsonl"), try scratch.file("", "other.jsonl")
    )
    #expect(try Program.run("run \(demo) --trace \(firstPath)").status == 0)
    #expect(try Program.run("run \(demo) --trace \(secondPath)").status == 0)
    let firstTrace = try Data(contentsOf: URL(fileURLWithPath: firstPath))
    #expect(firstTrace.count > 10_000)
    #expect(try Data(contentsOf: URL(fileURLWithPath: secondPath)) == firstTrace)
  }
}

enum Program {
  /// The path of the executable that was built with these tests.
  static var path: String { builtProgramPath("pbftscope") }

  /// Runs the executable in the checkout's root directory.
  ///
  /// The output combines stdout and stderr.
  static func run(_ arguments: String) throws -> (status: Int32, output: String) {
    try shell("'\(path)' \(arguments)")
  }

  /// Runs a shell command in the checkout's root directory.
  ///
  /// The output combines stdout and stderr.
  ///
  /// Temporary state and configuration directories keep the developer's own sessions and settings
  /// from being read or changed. With `inNewSession`, the command has no controlling terminal.
  static func shell(_ line: String, inNewSession: Bool = false) throws -> (
    status: Int32, output: String
  ) {
    let scratch = try ScratchDirectory()
    return try withExtendedLifetime(scratch) {
      try runShell(
        "export XDG_STATE_HOME='\(scratch.path)' XDG_CONFIG_HOME='\(scratch.path)'; cd '\(Checkout.root)' && \(line)",
        inNewSession: inNewSession)
    }
  }
}

/// A temporary directory for the files of a test, deleted with this object.
///
/// Its path needs no quoting in a shell command.
final class ScratchDirectory {
  let path: String

  init() throws {
    path = "\(HostSystem.temporaryFolder)/pbftscope-\(UUID().uuidString)"
    try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: true)
  }

  deinit { try? FileManager.default.removeItem(atPath: path) }

  /// Writes the text to a file in this directory and returns the file's path.
  func file(_ text: String, _ name: String = "page.pbft") throws -> String {
    try text.write(toFile: "\(path)/\(name)", atomically: true, encoding: .utf8)
    return "\(path)/\(name)"
  }

  /// Writes an executable shell script to this directory and returns its path.
  func script(_ text: String, _ name: String) throws -> String {
    // Another test's child can inherit a file that this process is writing, and Linux refuses to run
    // a file that is open for writing. So a separate process makes the executable copy.
    let source = try file("#!/bin/sh\n\(text)\n", "script.txt")
    try Tmux.shell("cp \(source) \(path)/\(name) && chmod +x \(path)/\(name)")
    return "\(path)/\(name)"
  }

  /// Returns the current contents of a file in this directory.
  func text(of name: String) throws -> String {
    try String(contentsOfFile: "\(path)/\(name)", encoding: .utf8)
  }
}
