import Cells
@testable import Screens
import Testing
import TmuxSupport

extension ProgramInTerminal {
  @Suite struct `Stress tests of keyboard, mouse and resize input` {
    @Test func `the screen stays correct when rapid resizes interleave with key presses`()
      async throws
    {
      var mirroredTerminal = try await MirroredTerminal.launch()
      var random = SeededRandom(seed: 3)
      for _ in 0..<40 {
        try mirroredTerminal.resize(
          columns: 1 + random.integer(below: 180), rows: 1 + random.integer(below: 60))
        try mirroredTerminal.press(.right, "Right")
      }
      try mirroredTerminal.resize(columns: 90, rows: 26)
      try await mirroredTerminal.waitUntilScreenMatches()
    }

    @Test func `the screen stays correct when a key is held down`() async throws {
      var mirroredTerminal = try await MirroredTerminal.launch()
      for key in ["l", "n", "h", "]", "c", "t"] {
        try mirroredTerminal.type(String(repeating: key, count: 60))
        try await mirroredTerminal.waitUntilScreenMatches()
      }
    }

    @Test func `the screen stays correct after random clicks and scrolling`() async throws {
      var mirroredTerminal = try await MirroredTerminal.launch()
      try mirroredTerminal.type("llllll")
      var random = SeededRandom(seed: 5)
      // Avoid the last row, where a click could quit the program or start a run.
      for _ in 0..<60 {
        let button = [0, 0, 0, 1, 2, 64, 65][random.integer(below: 7)]
        try mirroredTerminal.click(
          random.integer(below: 80), random.integer(below: 23), button: button)
      }
      try mirroredTerminal.click(500, 200)
      try await mirroredTerminal.waitUntilScreenMatches()
    }

    @Test
    func
      `pressing the letter keys one after another does not corrupt the screen`()
      async throws
    {
      var mirroredTerminal = try await MirroredTerminal.launch()
      // The test skips q (quit), s (write files) and S (list demos). It predicts the screen with an
      // in-process model, which cannot write files or list demos.
      let letters = "abcdefghijklmnoprtuvwxyzABCDEFGHIJKLMNOPQRTUVWXYZ"
      for letter in letters {
        try mirroredTerminal.type(String(letter))
        try await mirroredTerminal.waitUntilScreenMatches()
      }
      try mirroredTerminal.type("?" + letters)
      try mirroredTerminal.press(.escape, "Escape")
      try await mirroredTerminal.waitUntilScreenMatches()
    }

    @Test(arguments: [
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ", "crash R0 R1 ;;; \"'(", "\\\\\\((((",
      "request alice append é漢字", "forge ######", "run until not not (", "delay R0>R1 999999999s",
    ])
    func `invalid input keeps the command palette open until Esc is pressed`(text: String)
      async throws
    {
      var mirroredTerminal = try await MirroredTerminal.launch()
      let initialScreen = try mirroredTerminal.terminal.screen()

      try mirroredTerminal.type(":" + text)
      try await mirroredTerminal.waitUntilScreenMatches()
      try mirroredTerminal.press(.enter, "Enter")
      let screenAfterEnter = try await mirroredTerminal.waitUntilScreenMatches()
      #expect(screenAfterEnter.contains("Command"))
      try mirroredTerminal.press(.escape, "Escape")
      try await mirroredTerminal.waitUntilScreenMatches()
      #expect(mirroredTerminal.model.overlay == nil)

      try mirroredTerminal.type("hl")
      try await mirroredTerminal.waitUntilScreenMatches()
      #expect(try mirroredTerminal.terminal.screen().count == initialScreen.count)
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
