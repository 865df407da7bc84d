import Cells
@testable import Screens
import Testing
import TmuxSupport

extension RealProgram {
  @Suite struct `Input stress` {
    @Test func `the screen stays correct when rapid resizes interleave with key presses`() async throws {
      var twin = try await MirroredTerminal.started()
      var chance = SeededRandom(seed: 3)
      for _ in 0..<40 {
        try twin.resize(columns: 1 + chance.below(180), rows: 1 + chance.below(60))
        try twin.press(.right, "Right")
      }
      try twin.resize(columns: 90, rows: 26)
      try await twin.waitUntilScreenMatches()
    }

    @Test func `the screen stays correct when a key is held down`() async throws {
      var twin = try await MirroredTerminal.started()
      for key in ["l", "n", "h", "]", "c", "t"] {
        try twin.type(String(repeating: key, count: 60))
        try await twin.waitUntilScreenMatches()
      }
    }

    @Test func `the screen stays correct after random clicks and scrolling`() async throws {
      var twin = try await MirroredTerminal.started()
      try twin.type("llllll")
      var chance = SeededRandom(seed: 5)
      // Avoid the last row, where a click could quit the program or start a run.
      for _ in 0..<60 {
        let button = [0, 0, 0, 1, 2, 64, 65][chance.below(7)]
        try twin.click(chance.below(80), chance.below(23), button: button)
      }
      try twin.click(500, 200)
      try await twin.waitUntilScreenMatches()
    }

    @Test func `the screen stays correct for letter keys, with and without the help window`() async throws {
      var twin = try await MirroredTerminal.started()
      // The keys s (write files) and S (list demos) are omitted because the model alone cannot
      // perform them.
      let letters = "abcdefghijklmnoprtuvwxyzABCDEFGHIJKLMNOPQRTUVWXYZ"
      for letter in letters {
        try twin.type(String(letter))
        try await twin.waitUntilScreenMatches()
      }
      try twin.type("?" + letters)
      try twin.press(.escape, "Escape")
      try await twin.waitUntilScreenMatches()
    }

    @Test(arguments: [
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ", "crash R0 R1 ;;; \"'(", "\\\\\\((((",
      "request alice append é漢字", "forge ######", "run until not not (", "delay R0>R1 999999999s",
    ])
    func `invalid input keeps the command palette open until Esc is pressed`(text: String) async throws {
      var twin = try await MirroredTerminal.started()
      let page = try twin.terminal.screen()

      try twin.type(":" + text)
      try await twin.waitUntilScreenMatches()
      try twin.press(.enter, "Enter")
      let answer = try await twin.waitUntilScreenMatches()
      #expect(answer.contains("Command"))
      try twin.press(.escape, "Escape")
      try await twin.waitUntilScreenMatches()
      #expect(twin.model.overlay == nil)

      try twin.type("hl")
      try await twin.waitUntilScreenMatches()
      #expect(try twin.terminal.screen().count == page.count)
    }
  }
}

/// A deterministic random number generator.
private struct SeededRandom {
  private var state: UInt64

  init(seed: UInt64) { state = seed }

  mutating func below(_ limit: Int) -> Int {
    state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
    return Int(state >> 33) % limit
  }
}
