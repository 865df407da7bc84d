import Foundation
import Testing

/// The linear mode in a process of its own, through pipes.
@Suite struct `The linear mode of the program` {
  private func talk(
    _ lines: [String], _ arguments: String = "", in scratch: ScratchDirectory
  ) throws -> (status: Int32, output: String) {
    let input = try scratch.file(lines.map { $0 + "\n" }.joined(), "input")
    return try Program.shell(
      "( XDG_STATE_HOME='\(scratch.path)' '\(Program.path)' --plain \(arguments) < '\(input)' | cat )"
    )
  }

  @Test func `answers lines from a pipe, without a prompt and without escape codes`() throws {
    let scratch = try ScratchDirectory()
    let result = try talk(
      ["", "run until alice/1 accepted", "alice/1 accepted", "crsh R0", "page cluster"], in: scratch
    )
    #expect(result.status == 0)
    #expect(result.output.contains("step 2, 0.07 s: R0 receives REQUEST from alice"))
    #expect(result.output.contains("\nyes: alice/1 accepted\n"))
    #expect(result.output.contains("\ncrsh R0\n^\ncolumn 1: unknown command"))
    #expect(!result.output.contains("> step"))
    #expect(result.output.utf8.allSatisfy { ($0 >= 32 && $0 != 127) || $0 == 10 })
  }

  @Test func `goes through a demo, and journals what is done`() throws {
    let scratch = try ScratchDirectory()
    let session = "\(scratch.path)/saved.pbft"
    let result = try talk(
      ["", "", "crash R3", "save \"\(session)\"", "quit", "crash R2"],
      "demos/2-primary-crash.pbft", in: scratch)
    #expect(result.status == 0, "\(result.output)")
    #expect(result.output.contains("# stop 2 of 15: "))
    #expect(result.output.contains("saved: "))
    #expect(try scratch.text(of: "saved.pbft").contains("crash R3"))
    let journals = try FileManager.default.contentsOfDirectory(
      atPath: "\(scratch.path)/pbftscope")
    #expect(journals.count == 1)
    let journal = try scratch.text(of: "pbftscope/\(journals[0])")
    #expect(journal.contains("crash R3"))
    // Nothing is heard after quit.
    #expect(!journal.contains("crash R2"))
    #expect(try Program.run("run \(session)").status == 0)
  }

  @Test func `a session is saved over itself, unless that would lose somebody's comments`() throws {
    let scratch = try ScratchDirectory()
    let path = "\(scratch.path)/lecture.pbft"
    #expect(try talk(["step 3", "save \"\(path)\""], in: scratch).output.contains("saved: "))
    let again = ["step", "save \"\(path)\""]
    #expect(try talk(again, path, in: scratch).output.contains("saved: "))
    for comment in ["# here R2 is slow\n", "step # so is R3\n"] {
      let text = try scratch.text(of: "lecture.pbft") + comment
      try text.write(toFile: path, atomically: false, encoding: .utf8)
      let result = try talk(again, path, in: scratch)
      #expect(result.output.contains("already exists with other content"))
      #expect(try scratch.text(of: "lecture.pbft") == text)
    }
  }

  @Test func `a pipe that is called like a page holds nobody up`() throws {
    let scratch = try ScratchDirectory()
    let page = try scratch.file("request alice append x a\n")
    try #require(mkfifo("\(scratch.path)/pipe.pbft", 0o600) == 0)
    let result = try Program.shell("( echo quit | timeout 30 '\(Program.path)' --plain '\(page)' )")
    #expect(result.status == 0, "\(result.output)")
  }

  @Test func `a session that ended goes on in lines`() throws {
    let scratch = try ScratchDirectory()
    _ = try talk(["step 4", "crash R3"], in: scratch)
    let input = try scratch.file("where\nback 1\n", "more")
    let result = try Program.shell(
      "( XDG_STATE_HOME='\(scratch.path)' '\(Program.path)' resume --plain < '\(input)' | cat )")
    #expect(result.status == 0, "\(result.output)")
    #expect(result.output.contains("resumed the last session"))
    #expect(result.output.contains("\nstep 6 of 6 on branch main"))
    #expect(result.output.contains("\nstep 5 of 6 on branch main"))
  }

  @Test func `saves pictures beside each other and never over another`() throws {
    let scratch = try ScratchDirectory()
    _ = try scratch.file("of somebody else", "pbftscope-main-1-cluster.txt")
    let line =
      "( cd '\(scratch.path)' && printf 'picture\\npicture\\n' | "
      + "XDG_STATE_HOME='\(scratch.path)' '\(Program.path)' --plain )"
    let result = try Program.shell(line)
    #expect(result.output.contains("\nsaved: pbftscope-main-1-cluster-2.svg and"))
    #expect(result.output.contains("already saved: pbftscope-main-1-cluster-2.svg and"))
    #expect(try scratch.text(of: "pbftscope-main-1-cluster-2.svg").hasPrefix("<svg "))
    #expect(
      try scratch.text(of: "pbftscope-main-1-cluster-2.txt").contains("alice append x a"))
    #expect(try scratch.text(of: "pbftscope-main-1-cluster.txt") == "of somebody else")
  }

  @Test func `where no picture can be written it says why`() throws {
    let scratch = try ScratchDirectory()
    let result = try Program.shell(
      "( cd /proc && printf 'picture\\n' | XDG_STATE_HOME='\(scratch.path)' '\(Program.path)' --plain )"
    )
    #expect(result.status == 0)
    #expect(
      result.output.contains(
        "the screenshot was not saved: pbftscope-main-1-cluster.svg: cannot be written: "))
  }

  @Test func `every answer comes at once, before the next line is read`() throws {
    let scratch = try ScratchDirectory()
    let result = try Program.shell(
      "( ( printf 'R0 crashed\\n'; sleep 8 ) | XDG_STATE_HOME='\(scratch.path)' '\(Program.path)' --plain"
        + " | timeout 7 grep -m1 'no: R0 crashed' )")
    #expect(result.status == 0, "\(result.output)")
  }

  @Test func `what has been answered is kept, even if the program is killed at once`() throws {
    for steps in 1...8 {
      let scratch = try ScratchDirectory()
      let program = Process()
      let (input, output) = (Pipe(), Pipe())
      program.executableURL = URL(fileURLWithPath: Program.path)
      program.arguments = ["--plain"]
      program.environment = ["XDG_STATE_HOME": scratch.path]
      (program.standardInput, program.standardOutput) = (input, output)
      try program.run()
      func read(to words: String) -> String {
        var text = ""
        while !(text.contains(words) && text.hasSuffix("\n")) {
          let data = output.fileHandleForReading.availableData
          if data.isEmpty { break }
          text += String(decoding: data, as: UTF8.self)
        }
        return text
      }
      _ = read(to: "\nwaiting:")
      for step in 1...steps {
        try input.fileHandleForWriting.write(contentsOf: Data("step\n".utf8))
        #expect(read(to: "step ").hasPrefix("step \(step + 1), "))
      }
      kill(program.processIdentifier, SIGKILL)
      program.waitUntilExit()
      let journal = try #require(
        try FileManager.default.contentsOfDirectory(atPath: "\(scratch.path)/pbftscope").first)
      #expect(try scratch.text(of: "pbftscope/\(journal)").contains("\ncheck \(steps + 1) ~"))
    }
  }

  @Test func `without a terminal the screen names the linear mode`() throws {
    let result = try Program.run("demos/1-normal-case.pbft")
    #expect(result.status == 2)
    #expect(result.output.contains("`pbftscope --plain demos/1-normal-case.pbft`"))
    #expect(try Program.run("--plain no-such-file.pbft").status == 2)
  }
}
