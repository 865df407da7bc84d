import Cells
import SeedSupport
@testable import Screens
import Testing
import TmuxSupport

extension ProgramInTerminal {
  /// Checks that a real terminal shows exactly the expected screen for each tab.
  @Suite struct `Every tab at several terminal sizes` {
    /// Starts the demo in which the primary crashes, and advances it far enough for every tab to
    /// have content.
    private func startCrashDemo(_ columns: Int, _ rows: Int) async throws -> MirroredTerminal {
      var runningProgram = try await MirroredTerminal.launch(
        demo: "2-primary-crash.pbft", columns: columns, rows: rows)
      for _ in 0..<6 {
        try runningProgram.press(.character(" "), "Space")
        try await runningProgram.waitUntilScreenMatches()
      }
      return runningProgram
    }

    @Test(arguments: Sweep.sample([(64, 20), (80, 24), (120, 36)], offset: 1))
    func `each tab opens with its shortcut and redraws correctly as the user presses keys`(
      columns: Int, rows: Int
    ) async throws {
      var runningProgram = try await startCrashDemo(columns, rows)
      for tab in Tab.allCases {
        try runningProgram.type(String(tab.shortcutKey))
        try await runningProgram.waitUntilScreenMatches()
        #expect(runningProgram.model.tab == tab)
        for (key, name) in [
          (Key.down, "Down"), (.up, "Up"), (.character("z"), "z"), (.escape, "Escape"),
          (.character("+"), "+"), (.character("-"), "-"), (.character("i"), "i"),
          (.character("i"), "i"),
        ] {
          try runningProgram.press(key, name)
          try await runningProgram.waitUntilScreenMatches()
        }
        // Leaving the tab can take several presses, because Esc first clears any selection.
        for _ in 0..<3 where runningProgram.model.tab != .cluster {
          try runningProgram.press(.escape, "Escape")
          try await runningProgram.waitUntilScreenMatches()
        }
        #expect(runningProgram.model.tab == .cluster)
      }
      try runningProgram.terminal.press("q")
      try await runningProgram.terminal.expectExit(status: 0)
    }

    @Test func `text in many writing systems stays aligned on every tab`() async throws {
      var runningProgram = try await MirroredTerminal.launch(
        demo: "Tests/ScreensTests/Golden/texts.pbft", columns: 90)
      try runningProgram.press(.character(" "), "Space")
      try await runningProgram.waitUntilScreenMatches()
      for tab in Tab.allCases {
        try runningProgram.type(String(tab.shortcutKey))
        try await runningProgram.waitUntilScreenMatches()
      }
      try runningProgram.type(":request bob put 账 \"é主👩‍💻\"")
      try await runningProgram.waitUntilScreenMatches()
      try runningProgram.press(.backspace, "BSpace")
      try runningProgram.press(.backspace, "BSpace")
      try runningProgram.press(.enter, "Enter")
      #expect(try await runningProgram.waitUntilScreenMatches().contains("\"账\" to \"é主\""))
      // Switch to the Cluster tab before quitting with q, because on the Start tab that key would
      // start a search.
      try runningProgram.terminal.press("C", "q")
      try await runningProgram.terminal.expectExit(status: 0)
    }

    @Test
    func `each tab opens with a click on its name and is drawn correctly after mouse input`()
      async throws
    {
      var runningProgram = try await startCrashDemo(80, 24)
      // A stop has no tab bar.
      try runningProgram.press(.left, "Left")
      // The tab bar lists Compare only for scenarios with several simulations.
      for tab in Tab.allCases where tab != .compare {
        // A tab that is not in the bar is in the list behind "more…".
        for _ in 0..<3 where runningProgram.model.tab != tab {
          let rows = runningProgram.expectedScreen.split(
            separator: "\n", omittingEmptySubsequences: false)
          let isListOpen = runningProgram.model.window != nil
          let inBar = rows[1].contains(tab.title) ? tab.title : "more…"
          let name = isListOpen ? "\(tab.shortcutKey)  \(tab.title)" : inBar
          let y = try #require(rows.indices.dropFirst().first { rows[$0].contains(name) })
          let nameRange = try #require(rows[y].firstRange(of: name))
          try runningProgram.click(rows[y][..<nameRange.lowerBound].count, y)
          try await runningProgram.waitUntilScreenMatches()
        }
        #expect(runningProgram.model.tab == tab)
        for y in [3, 6, 10, 14, 18] {
          for button in [0, 64, 65] {
            try runningProgram.click(7 * y % 80, y, button: button)
            try await runningProgram.waitUntilScreenMatches()
          }
        }
        // Avoid pressing Esc more often than needed. An extra Esc changes nothing on screen, so the
        // test cannot tell when the program has read the key. That Esc might then merge with the
        // next click's escape sequence.
        while runningProgram.model.tab != .cluster || !runningProgram.model.tabTakesKeys {
          try runningProgram.press(.escape, "Escape")
          try await runningProgram.waitUntilScreenMatches()
        }
      }
    }

    @Test func `pressing "m" turns mouse support off and on`() async throws {
      var runningProgram = try await startCrashDemo(80, 24)
      func mouseReportingState() throws -> String {
        try runningProgram.terminal.expandFormat("#{mouse_any_flag}")
      }
      let initialMouseState = try mouseReportingState()
      #expect(initialMouseState == "1")
      for expected in ["0", "1"] {
        try runningProgram.type("m")
        try await runningProgram.waitUntilScreenMatches()
        let actualMouseState = try mouseReportingState()
        #expect(actualMouseState == expected)
      }
    }
  }
}
