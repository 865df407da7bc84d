import Foundation
import Testing
import TmuxSupport

/// Runs the line-based `--plain` mode in a separate process, without a terminal.
@Suite struct `The line-based --plain mode in a separate process` {
  private func runPlainMode(
    _ lines: [String], _ arguments: String = "", in scratch: ScratchDirectory
  ) throws -> (status: Int32, output: String) {
    let input = try scratch.file(lines.map { $0 + "\n" }.joined(), "input")
    return try Program.shell(
      "( XDG_STATE_HOME='\(scratch.path)' '\(Program.path)' --plain \(arguments) < '\(input)' | cat )"
    )
  }

  @Test func `with piped input, --plain mode prints no prompt and no escape codes`() throws {
    let scratch = try ScratchDirectory()
    let result = try runPlainMode(
      ["", "run until alice/1 accepted", "alice/1 accepted", "crsh R0", "tab cluster"], in: scratch
    )
    #expect(result.status == 0)
    #expect(result.output.contains("step 2, 0.07 s: R0 receives REQUEST from alice"))
    #expect(result.output.contains("\nyes: alice/1 accepted\n"))
    #expect(result.output.contains("\ncrsh R0\n^\ncolumn 1: unknown command"))
    #expect(!result.output.contains("> step"))
    #expect(result.output.utf8.allSatisfy { ($0 >= 32 && $0 != 127) || $0 == 10 })
  }

  @Test func `a tilde means the folder in HOME`() throws {
    let scratch = try ScratchDirectory()
    let input = try scratch.file(
      "crash R1\nsave ~/a.pbft\nexport ~/a.svg\nnew-session\nopen ~/a.pbft\nfaults\n", "input")
    let result = try Program.shell(
      "( HOME='\(scratch.path)' '\(Program.path)' --plain --no-journal < '\(input)' )")
    #expect(try scratch.text(of: "a.pbft").contains("crash R1"))
    #expect(try scratch.text(of: "a.svg").contains("<svg"))
    #expect(result.output.contains("R1 has crashed"))
  }

  @Test func `a setting selects plain mode, unless a flag overrides it`() throws {
    let scratch = try ScratchDirectory()
    try scratch.createFiles(["pbftscope/config": "plain on\n"])
    func run(_ arguments: String) throws -> String {
      try Program.shell(
        "( echo crash R1 | XDG_CONFIG_HOME='\(scratch.path)' XDG_STATE_HOME='\(scratch.path)/state' '\(Program.path)' \(arguments) )"
      ).output
    }
    #expect(try run("").contains("R1 crashes"))
    #expect(try run("resume").contains("you can `quit` and resume"))
    #expect(try run("--no-plain").contains("the screen needs a terminal"))
  }

  @Test func `--plain mode plays a demo and autosaves the user's commands`() throws {
    let scratch = try ScratchDirectory()
    let sessionPath = "\(scratch.path)/saved.pbft"
    let result = try runPlainMode(
      ["", "", "crash R3", "save \"\(sessionPath)\"", "quit", "crash R2"],
      "demos/2-primary-crash.pbft", in: scratch)
    #expect(result.status == 0, "\(result.output)")
    #expect(result.output.contains("# stop 2 of 15: "))
    #expect(result.output.contains("saved: "))
    #expect(try scratch.text(of: "saved.pbft").contains("crash R3"))
    let autosaveFileNames = try FileManager.default.contentsOfDirectory(
      atPath: "\(scratch.path)/pbftscope")
    #expect(autosaveFileNames.count == 1)
    let autosaveText = try scratch.text(of: "pbftscope/\(autosaveFileNames[0])")
    #expect(autosaveText.contains("crash R3"))
    // Input after `quit` is not processed.
    #expect(!autosaveText.contains("crash R2"))
    #expect(try Program.run("run \(sessionPath)").status == 0)
  }

  @Test func `saving a session refuses to overwrite a file to which the user has added comments`()
    throws
  {
    let scratch = try ScratchDirectory()
    let path = "\(scratch.path)/lecture.pbft"
    #expect(
      try runPlainMode(["step 3", "save \"\(path)\""], in: scratch).output.contains("saved: "))
    let stepAndSave = ["step", "save \"\(path)\""]
    #expect(try runPlainMode(stepAndSave, path, in: scratch).output.contains("saved: "))
    for comment in ["# here R2 is slow\n", "step # so is R3\n"] {
      let text = try scratch.text(of: "lecture.pbft") + comment
      try text.write(toFile: path, atomically: false, encoding: .utf8)
      let result = try runPlainMode(stepAndSave, path, in: scratch)
      #expect(result.output.contains("already exists with other content"))
      #expect(try scratch.text(of: "lecture.pbft") == text)
    }
  }

  @Test
  func `start-up does not hang if a named pipe called pipe.pbft is next to the scenario file`()
    throws
  {
    let scratch = try ScratchDirectory()
    let scenarioPath = try scratch.file("request alice append x a\n")
    try #require(mkfifo("\(scratch.path)/pipe.pbft", 0o600) == 0)
    let result = try Program.shell(
      "( echo quit | \(HostSystem.timeLimit(seconds: 30)) '\(Program.path)' --plain '\(scenarioPath)' )"
    )
    #expect(result.status == 0, "\(result.output)")
  }

  @Test func `the last session can be resumed in --plain mode`() throws {
    let scratch = try ScratchDirectory()
    _ = try runPlainMode(["step 4", "crash R3"], in: scratch)
    let input = try scratch.file("where\nback 1\n", "more")
    let result = try Program.shell(
      "( XDG_STATE_HOME='\(scratch.path)' '\(Program.path)' resume --plain < '\(input)' | cat )")
    #expect(result.status == 0, "\(result.output)")
    #expect(result.output.contains("resumed the last session"))
    #expect(result.output.contains("\nstep 6 of 6 on branch main"))
    #expect(result.output.contains("\nstep 5 of 6 on branch main"))
  }

  @Test func `a screenshot gets a new name instead of overwriting an existing file`() throws {
    let scratch = try ScratchDirectory()
    _ = try scratch.file("of somebody else", "pbftscope-main-1-cluster.txt")
    let shellCommand =
      "( cd '\(scratch.path)' && printf 'picture\\npicture\\n' | "
      + "XDG_STATE_HOME='\(scratch.path)' '\(Program.path)' --plain )"
    let result = try Program.shell(shellCommand)
    #expect(result.output.contains("\nsaved: pbftscope-main-1-cluster-2.svg and"))
    #expect(result.output.contains("already saved: pbftscope-main-1-cluster-2.svg and"))
    #expect(try scratch.text(of: "pbftscope-main-1-cluster-2.svg").hasPrefix("<svg "))
    #expect(
      try scratch.text(of: "pbftscope-main-1-cluster-2.txt").contains("alice asks to append"))
    #expect(try scratch.text(of: "pbftscope-main-1-cluster.txt") == "of somebody else")
  }

  @Test func `a screenshot that cannot be written is reported with the reason`() throws {
    let scratch = try ScratchDirectory()
    // Not even root can create a file in /dev/fd.
    let result = try Program.shell(
      "( cd /dev/fd && printf 'picture\\n' | XDG_STATE_HOME='\(scratch.path)' '\(Program.path)' --plain )"
    )
    #expect(result.status == 0)
    #expect(
      result.output.contains(
        "the screenshot was not saved: pbftscope-main-1-cluster.svg: cannot be written: "))
  }

  @Test func `--plain mode prints a command's output without waiting for more input`() throws {
    let scratch = try ScratchDirectory()
    let result = try Program.shell(
      "( ( printf 'R0 crashed\\n'; sleep 8 ) | XDG_STATE_HOME='\(scratch.path)' '\(Program.path)' --plain"
        + " | \(HostSystem.timeLimit(seconds: 7)) grep -m1 'no: R0 crashed' )")
    #expect(result.status == 0, "\(result.output)")
  }

  @Test func `a command whose output has appeared is in the autosave file even after SIGKILL`()
    throws
  {
    for stepCount in 1...8 {
      let scratch = try ScratchDirectory()
      let program = Process()
      let (input, output) = (Pipe(), Pipe())
      program.executableURL = URL(fileURLWithPath: Program.path)
      program.arguments = ["--plain"]
      program.environment = ["XDG_STATE_HOME": scratch.path]
      (program.standardInput, program.standardOutput) = (input, output)
      try program.run()
      func readOutput(until words: String) -> String {
        var text = ""
        while !(text.contains(words) && text.hasSuffix("\n")) {
          let data = output.fileHandleForReading.availableData
          if data.isEmpty { break }
          text += String(decoding: data, as: UTF8.self)
        }
        return text
      }
      _ = readOutput(until: "\nwaiting:")
      for step in 1...stepCount {
        try input.fileHandleForWriting.write(contentsOf: Data("step\n".utf8))
        #expect(readOutput(until: "step ").hasPrefix("step \(step + 1), "))
      }
      kill(program.processIdentifier, SIGKILL)
      program.waitUntilExit()
      let autosaveFileName = try #require(
        try FileManager.default.contentsOfDirectory(atPath: "\(scratch.path)/pbftscope").first)
      #expect(
        try scratch.text(of: "pbftscope/\(autosaveFileName)").contains("\ncheck \(stepCount + 1) ~")
      )
    }
  }

  @Test func `without a terminal, the program suggests the --plain option`() throws {
    let result = try Program.run("demos/1-normal-case.pbft")
    #expect(result.status == 2)
    #expect(result.output.contains("`pbftscope --plain demos/1-normal-case.pbft`"))
    #expect(try Program.run("--plain no-such-file.pbft").status == 2)
  }
}
