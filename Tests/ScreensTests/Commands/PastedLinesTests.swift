import Cells
import Language
import PBFT
import Simulation
import Testing

@testable import Screens

@Suite struct `Pasting several lines at the prompt` {
  private func driver(inSlices: Bool) throws -> ScreenDriver {
    var driver = try ScreenDriver()
    driver.resize(100, 28)
    driver.model.workQueue.runsWorkInSlices = inSlices
    return driver
  }

  @Test(arguments: [false, true])
  func `pasted lines run one by one, as if each had been typed`(inSlices: Bool) throws {
    var (driver, typingDriver) = (try driver(inSlices: inSlices), try driver(inSlices: false))
    let lines = ["load 300ms", "run 20s", "crash R0", "name \"x\"", "step 5"]
    driver.type(":")
    _ = driver.model.update(.paste("load 300ms\n\n  run 20s\r\n# a remark\ncrash R0\nstep 5"))
    driver.finishPendingWork()
    for line in lines where !line.hasPrefix("name") { typingDriver.command(line) }
    #expect(driver.model.world == typingDriver.model.world && driver.model.tabTakesKeys)
    #expect(driver.text.containsWords("ran 4 pasted lines"))
  }

  @Test func `a paste that exceeds the size limit is rejected without affecting the next paste`()
    throws
  {
    var (driver, typingDriver) = (try driver(inSlices: false), try driver(inSlices: false))
    driver.type(":")
    _ = driver.model.update(.paste(String(repeating: "step\n", count: Input.maxPasteBytes / 5)))
    #expect(
      driver.model.world == typingDriver.model.world
        && driver.text.containsWords("pasted text is too long"))
    // This paste has a Markdown code fence and unusual whitespace, both of which are accepted.
    _ = driver.model.update(.paste("```\r: crash\u{a0}R1\u{2028}cut R0→R2\r\n```\n"))
    for line in ["crash R1", "cut R0>R2"] { typingDriver.command(line) }
    #expect(
      driver.model.world == typingDriver.model.world
        && driver.text.containsWords("ran 2 pasted lines"))
  }

  /// The pasted commands run in time slices of `sliceMilliseconds`, or all at once if it is nil.
  @Test(arguments: [nil, 1, 2, 3, 5, 70])
  func `a pasted script stops at the first failing line and leaves that line in the prompt`(
    sliceMilliseconds: Int?
  ) throws {
    let overlongLine =
      "break " + Array(repeating: "R1 crashed", count: 1_000).joined(separator: " or ")
    for (line, expectedMessage) in [
      ("crsh R1", "column 1"), ("restart R1", "R1 is running"), ("expect R0 prepared 9", "false"),
      ("run until violated agreement within 2s", "did not become true"),
      (overlongLine, "bytes, but the limit is"),
    ] {
      var driver = try driver(inSlices: sliceMilliseconds != nil)
      driver.type(":cra")
      _ = driver.model.update(.paste("sh R0\nstep\n\(line)\ncrash R2\ncrash R3\n"))
      driver.finishPendingWork(sliceMilliseconds: sliceMilliseconds ?? 0)
      #expect(driver.model.isPromptOpen && driver.model.prompt.text == line)
      #expect(
        driver.model.world.isCrashed(ReplicaID(0)) && !driver.model.world.isCrashed(ReplicaID(2)))
      #expect(driver.text.containsWords(expectedMessage))
      #expect(driver.text.containsWords("ran 2 of 5 pasted lines before this one failed"))
      #expect(driver.text.containsWords("skipped the remaining 2"))
      driver.press(.control("u"))
      driver.type("step")
      driver.press(.enter)
      #expect(driver.model.tabTakesKeys)
    }
  }

  @Test func `a long pasted line is run whole or rejected, never truncated`() throws {
    var driver = try driver(inSlices: true)
    let conditions = (1...80).map { "alice/\($0) accepted " + String(repeating: "v", count: 40) }
      .joined(separator: " or ")
    driver.type(":")
    _ = driver.model.update(.paste("break \(conditions)\nstep\n"))
    driver.finishPendingWork()
    #expect(driver.model.history.breakpoints.map(\.text) == [conditions])

    driver.type(":break ")
    _ = driver.model.update(.paste(conditions))
    #expect(
      driver.model.prompt.text == "break "
        && driver.text.containsWords("bytes long, but the limit is"))
  }

  @Test func `a pasted script continues after "save" but stops at "quit"`() throws {
    var driver = try driver(inSlices: true)
    driver.type(":")
    _ = driver.model.update(.paste("step\nsave \"a.pbft\"\ncrash R0\nquit\ncrash R1\n"))
    var effects: [UpdateEffect] = []
    while driver.model.isWorking {
      let effect = driver.runPendingWork(milliseconds: 1)
      if effect != .none { effects.append(effect) }
      if case .save = effect { driver.model.showNotice("saved") }
    }
    #expect(effects == [.save("a.pbft"), .quit])
    #expect(
      driver.model.world.isCrashed(ReplicaID(0)) && !driver.model.world.isCrashed(ReplicaID(1)))
  }

  @Test func `pressing Esc during a pasted command also skips the remaining lines`() throws {
    var driver = try driver(inSlices: true)
    driver.type(":")
    _ = driver.model.update(.paste("load 300ms\nrun 99999s\ncrash R0\ncrash R1\n"))
    driver.runPendingWork(milliseconds: 9)
    #expect(driver.text.containsWords("line 2 of 4: running: step"))
    driver.press(.escape)
    #expect(!driver.model.isWorking && driver.text.containsWords("skipped 2 of 4 pasted lines"))
    #expect(!driver.model.world.isCrashed(ReplicaID(0)))
  }

  @Test func `lines pasted after an unclosed quotation mark are inserted as text, not run`() throws
  {
    var driver = try driver(inSlices: true)
    driver.type(":note \"")
    _ = driver.model.update(.paste("crash R0\ncrash R1\n"))
    #expect(!driver.model.isWorking && driver.model.isPromptOpen)
    #expect(driver.model.prompt.text.hasPrefix("note \"crash R0"))
  }
}
