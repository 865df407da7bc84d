import Cells
@testable import Screens
import Testing
import TmuxSupport

extension RealProgram {
  /// Checks that the terminal shows exactly what the model draws for each tab.
  @Suite struct `Every tab at several terminal sizes` {
    /// Starts the primary-crash demo and advances six stops, so that every tab has content.
    private func twin(_ columns: Int, _ rows: Int) async throws -> MirroredTerminal {
      var twin = try await MirroredTerminal.started(
        demo: "2-primary-crash.pbft", columns: columns, rows: rows)
      for _ in 0..<6 {
        try twin.press(.character(" "), "Space")
        try await twin.waitUntilScreenMatches()
      }
      return twin
    }

    @Test(arguments: [(64, 20), (80, 24), (120, 36)])
    func `each tab opens with its key, can be enlarged and zoomed, and closes with Esc`(
      columns: Int, rows: Int
    ) async throws {
      var twin = try await twin(columns, rows)
      for page in Tab.allCases {
        try twin.type(String(page.letter))
        try await twin.waitUntilScreenMatches()
        #expect(twin.model.tab == page)
        for (key, name) in [
          (Key.down, "Down"), (.up, "Up"), (.character("z"), "z"), (.escape, "Escape"),
          (.character("+"), "+"), (.character("-"), "-"), (.character("i"), "i"),
          (.character("i"), "i"),
        ] {
          try twin.press(key, name)
          try await twin.waitUntilScreenMatches()
        }
        // Esc clears a selection within the tab before it leaves the tab.
        for _ in 0..<3 where twin.model.tab != .cluster {
          try twin.press(.escape, "Escape")
          try await twin.waitUntilScreenMatches()
        }
        #expect(twin.model.tab == .cluster)
      }
      try twin.terminal.press("q")
      try await twin.terminal.leftWith(0)
    }

    @Test func `text in many writing systems stays aligned on every tab`() async throws {
      var twin = try await MirroredTerminal.started(
        demo: "Tests/ScreensTests/Golden/texts.pbft", columns: 90)
      try twin.press(.character(" "), "Space")
      try await twin.waitUntilScreenMatches()
      for page in Tab.allCases {
        try twin.type(String(page.letter))
        try await twin.waitUntilScreenMatches()
      }
      try twin.type(":request bob put 账 \"é主👩‍💻\"")
      try await twin.waitUntilScreenMatches()
      try twin.press(.backspace, "BSpace")
      try twin.press(.backspace, "BSpace")
      try twin.press(.enter, "Enter")
      #expect(try await twin.waitUntilScreenMatches().contains("put \"账\" \"é主\""))
      // Switch to the Cluster tab first, because q would start a search on the Start tab.
      try twin.terminal.press("C", "q")
      try await twin.terminal.leftWith(0)
    }

    @Test
    func `each tab opens with a click on its name and handles clicks and scrolling`()
      async throws
    {
      var twin = try await twin(80, 24)
      // The tab bar lists Compare only for scenarios with several simulations.
      for page in Tab.allCases where page != .compare {
        // At this width two tabs are behind "more", which shows them in turn.
        for _ in 0..<2 where twin.model.tab != page {
          let row = twin.picture.split(separator: "\n", omittingEmptySubsequences: false)[1]
          let name = try #require(row.firstRange(of: page.title) ?? row.firstRange(of: "more"))
          try twin.click(row.distance(from: row.startIndex, to: name.lowerBound), 1)
          try await twin.waitUntilScreenMatches()
        }
        #expect(twin.model.tab == page)
        for y in [3, 6, 10, 14, 18] {
          for button in [0, 64, 65] {
            try twin.click(7 * y % 80, y, button: button)
            try await twin.waitUntilScreenMatches()
          }
        }
        // Press Esc only when it changes the screen. Otherwise the test would not wait, and the Esc
        // could be parsed as part of the next mouse report.
        while twin.model.tab != .cluster || twin.model.overlay != nil {
          try twin.press(.escape, "Escape")
          try await twin.waitUntilScreenMatches()
        }
      }
    }

    @Test func `the m key turns mouse reporting off and on`() async throws {
      var twin = try await twin(80, 24)
      func mouse() throws -> String { try twin.terminal.value("#{mouse_any_flag}") }
      let first = try mouse()
      #expect(first == "1")
      for expected in ["0", "1"] {
        try twin.type("m")
        try await twin.waitUntilScreenMatches()
        let told = try mouse()
        #expect(told == expected)
      }
    }
  }
}
