import Cells
import Language
import PBFT
import Simulation
import Testing

@testable import Screens

@Suite struct `Pasting several lines at the prompt` {
  private func driver(inPieces: Bool) throws -> ScreenDriver {
    var driver = try ScreenDriver()
    driver.resize(100, 28)
    driver.model.pending.runsWorkInSlices = inPieces
    return driver
  }

  @Test(arguments: [false, true])
  func `pasted lines run one by one, as if each had been typed`(inPieces: Bool) throws {
    var (driver, typed) = (try driver(inPieces: inPieces), try driver(inPieces: false))
    let lines = ["load 300ms", "run 20s", "crash R0", "name \"x\"", "step 5"]
    driver.type(":")
    _ = driver.model.update(.paste("load 300ms\n\n  run 20s\r\n# a remark\ncrash R0\nstep 5"))
    driver.finish()
    for line in lines where !line.hasPrefix("name") { typed.command(line) }
    #expect(driver.model.world == typed.model.world && driver.model.overlay == nil)
    #expect(driver.text.told("ran 4 pasted lines"))
  }

  @Test func `an overlong paste is rejected, but chat formatting in a paste is accepted`() throws {
    var (driver, typed) = (try driver(inPieces: false), try driver(inPieces: false))
    driver.type(":")
    _ = driver.model.update(.paste(String(repeating: "step\n", count: Input.longestPaste / 5)))
    #expect(driver.model.world == typed.model.world && driver.text.told("pasted text is too long"))
    _ = driver.model.update(.paste("```\r: crash\u{a0}R1\u{2028}cut R0→R2\r\n```\n"))
    for line in ["crash R1", "cut R0>R2"] { typed.command(line) }
    #expect(driver.model.world == typed.model.world && driver.text.told("ran 2 pasted lines"))
  }

  /// The argument is the length of a work slice in milliseconds; nil runs the paste without
  /// slicing.
  @Test(arguments: [nil, 1, 2, 3, 5, 70])
  func `a paste stops at a failing line, keeps it for editing and skips the rest`(piece: Int?) throws {
    let tooLong = "break " + Array(repeating: "R1 crashed", count: 1_000).joined(separator: " or ")
    for (line, words) in [
      ("crsh R1", "column 1"), ("restart R1", "R1 is running"), ("expect R0 prepared 9", "false"),
      ("run until violated agreement within 2s", "did not become true"),
      (tooLong, "bytes, but the limit is"),
    ] {
      var driver = try driver(inPieces: piece != nil)
      driver.type(":cra")
      _ = driver.model.update(.paste("sh R0\nstep\n\(line)\ncrash R2\ncrash R3\n"))
      driver.finish(by: piece ?? 0)
      #expect(driver.model.isPromptOpen && driver.model.prompt.text == line)
      #expect(
        driver.model.world.isCrashed(ReplicaID(0)) && !driver.model.world.isCrashed(ReplicaID(2)))
      #expect(driver.text.told(words))
      #expect(driver.text.told("ran 2 of 5 pasted lines before this one failed"))
      #expect(driver.text.told("skipped the remaining 2"))
      driver.press(.control("u"))
      driver.type("step")
      driver.press(.enter)
      #expect(driver.model.overlay == nil)
    }
  }

  @Test func `a long pasted line is run whole or rejected, never truncated`() throws {
    var driver = try driver(inPieces: true)
    let conditions = (1...80).map { "R1 prepared \(100_000 + $0)" }.joined(separator: " or ")
    driver.type(":")
    _ = driver.model.update(.paste("break \(conditions)\nstep\n"))
    driver.finish()
    #expect(driver.model.history.breakpoints.map(\.text) == [conditions])

    driver.type(":break ")
    _ = driver.model.update(.paste(conditions))
    #expect(
      driver.model.prompt.text == "break " && driver.text.told("bytes long, but the limit is"))
  }

  @Test func `pasted lines continue after a save and stop at quit`() throws {
    var driver = try driver(inPieces: true)
    driver.type(":")
    _ = driver.model.update(.paste("step\nsave \"a.pbft\"\ncrash R0\nquit\ncrash R1\n"))
    var responses: [UpdateEffect] = []
    while driver.model.isWorking {
      let response = driver.goOn(milliseconds: 1)
      if response != .none { responses.append(response) }
      if case .save = response { driver.model.showNotice("saved") }
    }
    #expect(responses == [.save("a.pbft"), .quit])
    #expect(
      driver.model.world.isCrashed(ReplicaID(0)) && !driver.model.world.isCrashed(ReplicaID(1)))
  }

  @Test func `pressing Esc during a pasted command also skips the remaining lines`() throws {
    var driver = try driver(inPieces: true)
    driver.type(":")
    _ = driver.model.update(.paste("load 300ms\nrun 99999s\ncrash R0\ncrash R1\n"))
    driver.goOn(milliseconds: 9)
    #expect(driver.text.told("line 2 of 4: running: step"))
    driver.press(.escape)
    #expect(!driver.model.isWorking && driver.text.told("skipped 2 of 4 pasted lines"))
    #expect(!driver.model.world.isCrashed(ReplicaID(0)))
  }

  @Test func `lines pasted inside an open quotation are inserted as text, not run`() throws {
    var driver = try driver(inPieces: true)
    driver.type(":note \"")
    _ = driver.model.update(.paste("crash R0\ncrash R1\n"))
    #expect(!driver.model.isWorking && driver.model.isPromptOpen)
    #expect(driver.model.prompt.text.hasPrefix("note \"crash R0"))
  }
}
