import Language
import SeedSupport
import Testing

@Suite struct `Handing out an exercise` {
  private static let exercise = """
    title "Mine"
    # The answer is to crash a backup.
    request alice get x
    speaker "Do not tell them."
    task "Crash a backup."
    goal R1 crashed or R2 crashed
    hint "Each request needs a primary, so do not crash R0."
    hint "Type `:crash R1`."
    hint "You could also crash R2."
    solution crash R1

    """
  private let scratch: ScratchDirectory

  init() throws {
    scratch = try ScratchDirectory()
    try scratch.createFiles(["task.pbft": Self.exercise])
  }

  @Test func `the copy lacks what gives the answer away, and the command says what`() throws {
    let result = try scratch.run("export task.pbft --format handout -o copy.pbft")
    #expect(result.status == 0)
    #expect(result.output.contains("left out 1 solution, 2 hints, 1 speaker note and 1 comment"))
    #expect(
      try scratch.text(of: "copy.pbft").hasSuffix(
        """
        request alice get x
        task "Crash a backup."
        goal R1 crashed or R2 crashed
        hint "Each request needs a primary, so do not crash R0."
        solution omitted

        """))
    #expect(try scratch.run("check copy.pbft").status == 0)
  }

  @Test func `a hint goes whatever touches its command, unless that makes another word`() throws {
    let hints = ["Try *crash R1*.", "This—crash R1…", "Answer:crash R1!", "输入crash R1即可"]
    let lines = (hints + ["Some gatecrash R1."]).map { "hint \"\($0)\"\n" }
    try scratch.createFiles(["more.pbft": Self.exercise + lines.joined()])
    let copy = try scratch.run("export more.pbft --format handout").output
    for hint in hints { #expect(!copy.contains(hint)) }
    #expect(copy.contains("gatecrash"))
  }

  @Test func `the copy claims nothing about the solution that it lacks`() throws {
    try scratch.createFiles(["input": "\ncrash R2\nsolution\n"])
    _ = try scratch.run("export task.pbft --format handout -o copy.pbft")
    let output = try scratch.run("copy.pbft --plain < input").output
    #expect(output.contains("solved with 1 command"))
    #expect(!output.contains("no command is needed"))
    #expect(output.contains("this file has no solution to show"))
  }

  @Test func `an option keeps the hints, and another export keeps everything`() throws {
    let kept = try scratch.run("export task.pbft --format handout --keep-hints").output
    #expect(kept.contains("`:crash R1`") && !kept.contains("solution crash"))
    try scratch.createFiles(["lecture.pbft": "part \"Mine\"\n" + Self.exercise.drop { $0 != "#" }])
    _ = try scratch.run("export lecture.pbft -o all.pbft")
    let all = try scratch.text(of: "all.pbft")
    #expect(all.contains("solution crash R1") && all.contains("speaker"))
  }

  @Test func `a lecture's copy needs none of the teacher's files`() throws {
    try scratch.createFiles([
      "lecture.pbft": "part task.pbft\npart exercises/02-two-two-partition\n"
    ])
    #expect(try scratch.run("export lecture.pbft --format handout -o copy.pbft").status == 0)
    let copy = try scratch.text(of: "copy.pbft")
    #expect(!copy.contains(#/task\.pbft|:heal|solution (heal|crash)|speaker|# The/#), "\(copy)")
    #expect(try scratch.run("check copy.pbft").status == 0)
  }

  @Test func `a session of the copy is graded with the original`() throws {
    try scratch.createFiles(["input": "crash R2\nsave mine\n", "input2": "crash R0\nsave bad\n"])
    _ = try scratch.run("export task.pbft --format handout -o copy.pbft")
    for input in ["input", "input2"] { _ = try scratch.run("copy.pbft --plain < \(input)") }
    let output = try scratch.run("grade task.pbft mine.pbft bad.pbft").output
    #expect(output.contains("mine.pbft: 1 of 1") && output.contains("bad.pbft: 0 of 1"))
    #expect(!output.contains("review"))
    #expect(!(try scratch.run("export mine.pbft --format handout").output.contains("\ncrash R2")))
  }

  @Test(arguments: [
    "--format handout -o task.pbft", "--format handout --seq 1", "--keep-hints -o a.html",
  ])
  func `a wrong call is refused, and the original stays`(options: String) throws {
    #expect(try scratch.run("export task.pbft \(options)").status == 2)
    #expect(try scratch.text(of: "task.pbft") == Self.exercise)
  }

  @Test(arguments: Sweep.sample(1...26))
  func `a built-in exercise loses only its last hint`(number: Int) throws {
    let result = try scratch.run("export exercises/\(number) --format handout -o copy.pbft")
    let hints = try scratch.text(of: "copy.pbft").split(separator: "\n").filter {
      $0.hasPrefix("hint")
    }
    #expect(result.output.contains("1 hint") && hints.count == 2)
    #expect(try scratch.run("check copy.pbft").status == 0)
  }

  @Test func `an answer that is better with the exercise's own seed is marked for review`() throws {
    try scratch.createFiles(["gus.txt": "lose PRE-PREPARE R0>R1\ncut R3>*\n", "ida.txt": "heal\n"])
    let output = try scratch.run("grade exercises/10 gus.txt ida.txt --seed-from file").output
    #expect(output.contains("own seed; recorded 2 points, but it could be 5"))
    #expect(output.contains("1 result is marked for review"))
  }
}
