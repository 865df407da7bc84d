import Foundation
import Testing

/// The demos are embedded in the executable, so it needs no data folder.
@Suite struct `Built-in demos` {
  /// Runs the executable in an empty folder.
  private func runInEmptyFolder(_ arguments: String) throws -> (status: Int32, output: String) {
    let scratch = try ScratchDirectory()
    return try Program.shell("cd '\(scratch.path)' && '\(Program.path)' \(arguments)")
  }

  @Test func `the built-in demos are exactly the repository's demo files`() throws {
    let scratch = try ScratchDirectory()
    let copyResult = try Program.run("demos --copy '\(scratch.path)/new/folder'")
    #expect(copyResult.status == 0, "\(copyResult.output)")
    let demoPaths =
      try RepositoryFiles.demos() + RepositoryFiles.exercises()
      + RepositoryFiles.disabledRuleDemos() + RepositoryFiles.lectures()
    for path in demoPaths {
      let name = path.dropFirst("demos/".count)
      #expect(
        try scratch.text(of: "new/folder/\(name)") == RepositoryFiles.text(of: path), "\(path)")
    }
    let files = try FileManager.default.subpathsOfDirectory(atPath: "\(scratch.path)/new/folder")
    #expect(files.filter { $0.hasSuffix(".pbft") }.count == demoPaths.count)
    let listedDemos = try runInEmptyFolder("demos").output.split(separator: "\n")
    #expect(listedDemos.count == demoPaths.count)
  }

  @Test func `a demo can be opened by a number such as 6, unless a local file is named "6"`() throws
  {
    for (number, name) in [("6", "6-why-3f-1"), ("exercises/2", "exercises/02-two-two-partition")] {
      let result = try runInEmptyFolder("outline \(number)")
      #expect(try result.status == 0 && result.output == runInEmptyFolder("outline \(name)").output)
    }
    #expect(try runInEmptyFolder("outline 99").output.contains("there is no such file or demo"))
    let scratch = try ScratchDirectory()
    _ = try scratch.file("title \"Mine\"\nstep\n", "6")
    let localFileRun = try Program.shell(
      "cd '\(scratch.path)' && '\(Program.path)' 6 --plain --no-journal </dev/null")
    #expect(localFileRun.output.contains("Mine"), "\(localFileRun.output)")
  }

  @Test func `copying the built-in demos into a folder does not overwrite existing files`() throws {
    let scratch = try ScratchDirectory()
    _ = try scratch.file("mine", "2-primary-crash.pbft")
    let result = try Program.run("demos --copy '\(scratch.path)'")
    #expect(result.status == 0)
    #expect(result.output.contains("demos written, 1 already existed"))
    #expect(try scratch.text(of: "2-primary-crash.pbft") == "mine")
    #expect(try scratch.text(of: "1-normal-case.pbft").contains("title"))
    #expect(try Program.run("demos --copy ''").output.contains("expected the name of a folder"))
  }

  @Test(arguments: [
    "2-primary-crash", "2-primary-crash.pbft", "demos/2-primary-crash.pbft", "rules/committed",
    "committed", "demos/rules/committed.pbft",
  ])
  func `a built-in demo opens from any folder, by name or by path`(name: String) throws {
    let run = try runInEmptyFolder("run \(name)")
    #expect(run.status == 0, "\(run.output)")
    #expect(run.output.contains("expectations held"))
    #expect(try runInEmptyFolder("shot \(name) --size 80x24").output.contains("? help"))
    let plainModeResult = try runInEmptyFolder(
      "--plain < /dev/null; printf 'open \(name)\\n\\n' | '\(Program.path)' --plain")
    #expect(plainModeResult.output.contains("opened: demos/"), "\(plainModeResult.output)")
    #expect(plainModeResult.output.contains("# stop 1 of "), "\(plainModeResult.output)")
  }

  @Test func `a local file takes precedence over a built-in demo of the same name`() throws {
    let scratch = try ScratchDirectory()
    let text = "title \"My own\"\nworld n=4\nexpect view 0\n"
    try FileManager.default.createDirectory(
      atPath: "\(scratch.path)/demos", withIntermediateDirectories: true)
    _ = try scratch.file(text, "demos/1-normal-case.pbft")
    for name in ["1-normal-case", "demos/1-normal-case.pbft"] {
      let result = try Program.shell("cd '\(scratch.path)' && '\(Program.path)' run \(name)")
      #expect(result.output.contains("My own: 1 of 1"), "\(result.output)")
    }
  }

  @Test func `shell completion offers the names of demos`() throws {
    func completions(_ typedPrefix: String) throws -> [Substring] {
      try runInEmptyFolder(
        "---completion run -- positional@0 2 \(typedPrefix.count) pbftscope run '\(typedPrefix)'"
      ).output.split(separator: "\n")
    }
    #expect(try completions("4-") == ["4-equivocation"])
    #expect(try completions("rules/comm") == ["rules/commit-own-ballot", "rules/committed"])
    let script = try Program.run("--generate-completion-script bash").output
    #expect(script.contains("_pbftscope_soak()") && script.contains("'reconnect'"))
    #expect(!script.contains("…"))
  }

  @Test(arguments: [
    ("bash", "compgen -W .open resume "), ("zsh", "_describe -V subcommand"),
    ("zsh", "_pbftscope_..words"), ("fish", "pbftscope open"),
  ])
  func `packaging patches the shell completions, and stops if a pattern no longer matches`(
    _ shell: String, _ pattern: String
  ) throws {
    let script = try Program.run("--generate-completion-script \(shell)").output
    let patched = try Program.shell("sh .packaging/completions '\(Program.path)' \(shell)")
    #expect(patched.status == 0 && patched.output.count > script.count)

    let scratch = try ScratchDirectory()
    let changed = try scratch.script("'\(Program.path)' \"$@\" | grep -v '\(pattern)'", "changed")
    let result = try Program.shell(
      "sh .packaging/completions \(changed) \(shell) > /dev/null")
    withExtendedLifetime(scratch) {
      #expect(result.status == 1 && result.output.contains("have changed"))
    }
  }

  @Test func `an unknown demo name gets a hint on how to list the demos`() throws {
    let result = try runInEmptyFolder("run 9-nothing")
    #expect(result.status == 2)
    #expect(result.output.contains("`pbftscope demos` lists the demos"))
  }
}

@Suite struct `Running several scenarios in one command` {
  @Test func `a run of several scenarios exits with the highest of their exit codes`() throws {
    let scratch = try ScratchDirectory()
    let failingPath = try scratch.file("world n=4\nexpect view 7\n", "wrong.pbft")
    let unparsablePath = try scratch.file("nonsense\n", "broken.pbft")
    let passingResult = try Program.run("run 1-normal-case 3-delayed-link")
    #expect(passingResult.status == 0)
    #expect(passingResult.output.split(separator: "\n").count == 2)
    #expect(try Program.run("run '\(failingPath)' 1-normal-case").status == 1)
    let resultWithParseError = try Program.run(
      "run '\(unparsablePath)' '\(failingPath)' 1-normal-case")
    #expect(resultWithParseError.status == 2)
    #expect(resultWithParseError.output.contains("The normal case"))
  }

  @Test func `the --trace option accepts only one scenario`() throws {
    let result = try Program.run("run 1-normal-case 3-delayed-link --trace /dev/null")
    #expect(result.status == 2)
    #expect(result.output.contains("expected one file, not 2"))
  }
}

@Suite struct `Version and diagnostic output` {
  @Test func `the --version option prints the versions of the program and of its file formats`()
    throws
  {
    let result = try Program.run("--version")
    #expect(
      result.output.contains(
        #/^pbftscope [\d.]+( \([0-9a-f]{7,40}\))?; writes traces of version \d+ and sessions of version \d+\n$/#
      ), "\(result.output)")
  }

  @Test func `the doctor command reports a missing terminal and a missing home directory`() throws {
    let scratch = try ScratchDirectory()
    let result = try Program.shell(
      "HOME='\(scratch.path)' XDG_STATE_HOME= '\(Program.path)' doctor", inNewSession: true)
    #expect(result.status == 1)
    #expect(result.output.contains("! terminal   there is no terminal to draw on"))
    #expect(result.output.contains("0 saved in ~/.local/state/pbftscope"))
    let resultWithoutHome = try Program.shell(
      "env -u HOME -u XDG_STATE_HOME '\(Program.path)' doctor", inNewSession: true)
    #expect(
      resultWithoutHome.output.contains("! sessions   not saved: neither XDG_STATE_HOME nor HOME"))
  }
}
