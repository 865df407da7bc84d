import Cells
import Language
import PBFT
import Simulation
import Testing

@testable import Screens

/// Several lines pasted after `:`.
@Suite struct `Pasted lines` {
  private func stage(inPieces: Bool) throws -> Stage {
    var stage = try Stage()
    stage.resize(100, 28)
    stage.model.worksInPieces = inPieces
    return stage
  }

  @Test(arguments: [false, true])
  func `are done one by one, each as if it had been typed`(inPieces: Bool) throws {
    var (stage, typed) = (try stage(inPieces: inPieces), try stage(inPieces: false))
    let lines = ["load 300ms", "run 20s", "crash R0", "name \"x\"", "step 5"]
    stage.type(":")
    _ = stage.model.update(.paste("load 300ms\n\n  run 20s\r\n# a remark\ncrash R0\nstep 5"))
    stage.finish()
    for line in lines where !line.hasPrefix("name") { typed.command(line) }
    #expect(stage.model.world == typed.model.world && stage.model.overlay == nil)
    #expect(stage.text.told("ran 4 pasted lines"))
  }

  @Test func `may come from a chat program, but not be cut off`() throws {
    var (stage, typed) = (try stage(inPieces: false), try stage(inPieces: false))
    stage.type(":")
    _ = stage.model.update(.paste(String(repeating: "step\n", count: Input.longestPaste / 5)))
    #expect(stage.model.world == typed.model.world && stage.text.told("pasted text is too long"))
    _ = stage.model.update(.paste("```\r: crash\u{a0}R1\u{2028}cut R0→R2\r\n```\n"))
    for line in ["crash R1", "cut R0>R2"] { typed.command(line) }
    #expect(stage.model.world == typed.model.world && stage.text.told("ran 2 pasted lines"))
  }

  /// At once, or in pieces of so many milliseconds.
  @Test(arguments: [nil, 1, 2, 3, 5, 70])
  func `stop at a mistake, which stays to be mended, and tell of the others`(piece: Int?) throws {
    let tooLong = "break " + Array(repeating: "R1 crashed", count: 1_000).joined(separator: " or ")
    for (line, words) in [
      ("crsh R1", "column 1"), ("restart R1", "R1 is running"), ("expect R0 prepared 9", "false"),
      ("run until violated agreement within 2s", "did not become true"),
      (tooLong, "bytes, but the limit is"),
    ] {
      var stage = try stage(inPieces: piece != nil)
      stage.type(":cra")
      _ = stage.model.update(.paste("sh R0\nstep\n\(line)\ncrash R2\ncrash R3\n"))
      stage.finish(by: piece ?? 0)
      #expect(stage.model.overlay == .palette && stage.model.prompt.text == line)
      #expect(
        stage.model.world.isCrashed(ReplicaID(0)) && !stage.model.world.isCrashed(ReplicaID(2)))
      #expect(stage.text.told(words))
      #expect(stage.text.told("ran 2 of 5 pasted lines before this one failed"))
      #expect(stage.text.told("skipped the remaining 2"))
      stage.press(.control("u"))
      stage.type("step")
      stage.press(.enter)
      #expect(stage.model.overlay == nil)
    }
  }

  @Test func `are done as they are, or not at all`() throws {
    var stage = try stage(inPieces: true)
    let conditions = (1...80).map { "R1 prepared \(100_000 + $0)" }.joined(separator: " or ")
    stage.type(":")
    _ = stage.model.update(.paste("break \(conditions)\nstep\n"))
    stage.finish()
    #expect(stage.model.history.breakpoints.map(\.text) == [conditions])

    stage.type(":break ")
    _ = stage.model.update(.paste(conditions))
    #expect(stage.model.prompt.text == "break " && stage.text.told("bytes long, but the limit is"))
  }

  @Test func `wait for what is left to the program, and go on after it`() throws {
    var stage = try stage(inPieces: true)
    stage.type(":")
    _ = stage.model.update(.paste("step\nsave \"a.pbft\"\ncrash R0\nquit\ncrash R1\n"))
    var responses: [Response] = []
    while stage.model.isWorking {
      let response = stage.goOn(milliseconds: 1)
      if response != .none { responses.append(response) }
      if case .save = response { stage.model.tell("saved") }
    }
    #expect(responses == [.save("a.pbft"), .quit])
    #expect(stage.model.world.isCrashed(ReplicaID(0)) && !stage.model.world.isCrashed(ReplicaID(1)))
  }

  @Test func `are given up with what is under way`() throws {
    var stage = try stage(inPieces: true)
    stage.type(":")
    _ = stage.model.update(.paste("load 300ms\nrun 99999s\ncrash R0\ncrash R1\n"))
    stage.goOn(milliseconds: 9)
    #expect(stage.text.told("line 2 of 4: running: step"))
    stage.press(.escape)
    #expect(!stage.model.isWorking && stage.text.told("skipped 2 of 4 pasted lines"))
    #expect(!stage.model.world.isCrashed(ReplicaID(0)))
  }

  @Test func `of a text in quotation marks are that text`() throws {
    var stage = try stage(inPieces: true)
    stage.type(":note \"")
    _ = stage.model.update(.paste("crash R0\ncrash R1\n"))
    #expect(!stage.model.isWorking && stage.model.overlay == .palette)
    #expect(stage.model.prompt.text.hasPrefix("note \"crash R0"))
  }
}
