import Foundation
import SeedSupport
import Testing

@Suite struct `Input is never misread or lost silently` {
  private let scratch: ScratchDirectory
  private static let readers = [
    "run a.pbft", "check a.pbft", "shot a.pbft", "export a.pbft -o a.html",
    "a.pbft --plain < enter",
  ]

  init() throws {
    scratch = try ScratchDirectory()
    try scratch.createFiles(["enter": "\n"])
  }

  @Test(arguments: readers)
  func `a note that replaces another gets a warning`(arguments: String) throws {
    try scratch.createFiles([
      "a.pbft": "request alice put x 1\nstep 3\nnote \"First note.\"\nnote \"Second note.\"\n"
    ])
    let (status, output) = try scratch.run(arguments)
    #expect(status == 0 && output.contains("replaces the note \"First note.\""), "\(output)")
  }

  @Test(arguments: ["restart R0", "expect R0 crashed\nrestart R0"])
  func `export exits with 2 if a command is impossible`(line: String) throws {
    try scratch.createFiles(["a.pbft": "request alice put x 1\nrun 1s\n\(line)\nrun 1s\n"])
    let (status, output) = try scratch.run("export a.pbft -o a.html")
    #expect(status == 2 && output.contains("R0 is running"), "\(output)")
  }

  @Test func `a scenario with only a world line is that cluster at step 0`() throws {
    try scratch.createFiles(["a.pbft": "world n=7\n", "typed": "where\ncrash R6\nsave b.pbft\n"])
    let screen = try scratch.run("shot a.pbft").output
    #expect(screen.contains("R6") && screen.contains("step 0/0"), "\(screen)")
    #expect(try scratch.run("a.pbft --plain < typed").output.contains("saved: b.pbft, 1 step"))
    for arguments in ["run a.pbft b.pbft", "check a.pbft", "outline a.pbft", "diff a.pbft a.pbft"] {
      #expect(try scratch.run(arguments).status == 0, "\(arguments)")
    }
  }

  @Test func `a value can hold a sentence, and a text a paragraph, also in a saved session`() throws
  {
    let (value, text) = (String(repeating: "v", count: 256), String(repeating: "字", count: 1_333))
    try scratch.createFiles([
      "a.pbft":
        "say \"\(text)\"\nrequest alice put x \(value)\nrequest alice get x\nrun until alice/2 accepted \(value)\n",
      "typed": "\nnote \"\(text)\"\nsave b.pbft\n",
    ])
    _ = try scratch.run("a.pbft --plain < typed")
    #expect(try scratch.text(of: "b.pbft").contains("noted \"\(text)\""))
    #expect(try scratch.run("run a.pbft b.pbft").status == 0)
  }

  @Test(arguments: ["heal", "1. heal", "why\nreconnect", "\nheal"])
  func `in plain mode, the first command starts the exercise and counts`(lines: String) throws {
    try scratch.createFiles(["typed": "\(lines)\nsave x.pbft\n"])
    #expect(
      try scratch.run("exercises/02-two-two-partition --plain < typed").output.contains(
        "Get alice her result"))
    #expect(try scratch.run("grade exercises/2 x.pbft").output.contains("5 of 5"))
  }

  @Test func `on the screen, a command before the task is said not to count`() throws {
    #expect(
      try scratch.run("shot exercises/2 --at 0 --keys c --size 80x24").output.contains(
        "does not count"))
    #expect(
      try !scratch.run("shot exercises/2 --keys c --size 80x24").output.contains(
        "does not count"))
  }

  @Test(arguments: [
    ("с", "is Cyrillic; switch the keyboard"), ("ψ", "is Greek"), ("é", "does nothing here"),
  ])
  func `a key from another keyboard layout is named as such`(key: String, message: String) throws {
    #expect(try scratch.run("shot 1 --stop 1 --keys \(key)").output.contains(message))
  }

  @Test(arguments: [
    ("version", "--version"), ("lesson 1", "1"), ("exercise 2", "exercises/2"),
    ("lessons", "demos"),
    ("demo view-change", "view-change"), ("-n 7", "n=7"), ("--replicas 7 --seed=3", "n=7 seed=3"),
    ("chek 1", "check 1"),
  ])
  func `a guessed command line is answered with one that works`(guess: String, part: String) throws
  {
    let output = try scratch.run(guess).output
    let suggestion = try #require(
      output.firstMatch(of: #/Try `pbftscope ([^`]+)`/#)?.output.1, "\(output)")
    #expect(suggestion.contains(part))
    let opensScreen = !["--version", "demos", "check 1"].contains(suggestion)
    #expect(try scratch.run(suggestion + (opensScreen ? " --plain < /dev/null" : "")).status == 0)
  }

  @Test(arguments: Sweep.sample(["within-watermarks", "garbage-collection"]))
  func `a forged huge sequence number meets a stated limit`(rule: String) throws {
    let forgeries = (1...3).map { "forge R0>R\($0) PRE-PREPARE v0 n1000000000 alice/1\n" }.joined()
    try scratch.createFiles([
      "a.pbft":
        "world scheme=ideal without=\(rule)\nrequest alice put x 1\n\(forgeries)run 1s\ncrash R0\n"
        + "request alice put x 2\nrun 20s\nexpect R1 executed 4000\n"
    ])
    let (status, output) = try scratch.run("run a.pbft")
    #expect(
      status == 0 && output.contains("line 3: a view change re-proposes at most 4,000"), "\(output)"
    )
  }
}
