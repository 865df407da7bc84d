import Cells
@testable import Screens
import Testing
import TmuxSupport

extension ProgramInTerminal {
  @Suite struct `Stress tests of keyboard, mouse and resize input` {
    @Test func `the screen stays correct when rapid resizes interleave with key presses`()
      async throws
    {
      var runningProgram = try await MirroredTerminal.launch()
      var random = SeededRandom(seed: 3)
      for _ in 0..<40 {
        try runningProgram.resize(
          columns: 1 + random.integer(below: 180), rows: 1 + random.integer(below: 60))
        try runningProgram.press(.right, "Right")
      }
      try runningProgram.resize(columns: 90, rows: 26)
      try await runningProgram.waitUntilScreenMatches()
    }

    @Test func `the screen stays correct when a key is held down`() async throws {
      var runningProgram = try await MirroredTerminal.launch()
      for key in ["l", "n", "h", "]", "c", "t"] {
        try runningProgram.type(String(repeating: key, count: 60))
        try await runningProgram.waitUntilScreenMatches()
      }
    }

    @Test func `the screen stays correct after random clicks and scrolling`() async throws {
      var runningProgram = try await MirroredTerminal.launch()
      try runningProgram.type("llllll")
      var random = SeededRandom(seed: 5)
      // Avoid the last row, where a click could quit the program or start a run.
      for _ in 0..<60 {
        let button = [0, 0, 0, 1, 2, 64, 65][random.integer(below: 7)]
        try runningProgram.click(
          random.integer(below: 80), random.integer(below: 23), button: button)
      }
      try runningProgram.click(500, 200)
      try await runningProgram.waitUntilScreenMatches()
    }

    @Test
    func
      `pressing the letter keys one after another does not corrupt the screen`()
      async throws
    {
      var runningProgram = try await MirroredTerminal.launch()
      // The test skips q (quit), s (write files) and S (list demos). It predicts the screen with an
      // in-process model, which cannot write files or list demos.
      let letters = "abcdefghijklmnoprtuvwxyzABCDEFGHIJKLMNOPQRTUVWXYZ"
      for letter in letters {
        try runningProgram.type(String(letter))
        try await runningProgram.waitUntilScreenMatches()
      }
      try runningProgram.type("?" + letters)
      try runningProgram.press(.escape, "Escape")
      try await runningProgram.waitUntilScreenMatches()
    }

    @Test(arguments: [
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ", "crash R0 R1 ;;; \"'(", "\\\\\\((((",
      "request alice append é漢字", "forge ######", "run until not not (", "delay R0>R1 999999999s",
    ])
    func `after an invalid command, the command palette stays open until Esc is pressed`(
      text: String
    )
      async throws
    {
      var runningProgram = try await MirroredTerminal.launch()
      let initialScreen = try runningProgram.terminal.screen()

      try runningProgram.type(":" + text)
      try await runningProgram.waitUntilScreenMatches()
      try runningProgram.press(.enter, "Enter")
      let screenAfterEnter = try await runningProgram.waitUntilScreenMatches()
      #expect(screenAfterEnter.contains("Command"))
      try runningProgram.press(.escape, "Escape")
      try await runningProgram.waitUntilScreenMatches()
      #expect(runningProgram.model.tabTakesKeys)

      try runningProgram.type("hl")
      try await runningProgram.waitUntilScreenMatches()
      #expect(try runningProgram.terminal.screen().count == initialScreen.count)
    }
  }
}

/// A deterministic random number generator.
private struct SeededRandom {
  private var state: UInt64

  init(seed: UInt64) { state = seed }

  mutating func integer(below limit: Int) -> Int {
    state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
    return Int(state >> 33) % limit
  }
}
