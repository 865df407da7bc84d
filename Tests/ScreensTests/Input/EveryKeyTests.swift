import Cells
import PBFT
import SeedSupport
@testable import Screens
import Simulation
import Testing

@Suite struct `Every key press has an effect or shows a notice` {
  /// Varied simulation states, each with the commands that produce it.
  private static let states: [(name: String, lines: [String])] = [
    ("the start", []),
    ("amid a request", ["step 9"]),
    ("in the past", ["step 9", "back 4"]),
    (
      "after a view change",
      ["crash R0", "run until alice/1 accepted", "request bob append x b", "step 3"]
    ),
    ("idle", ["run 60s"]),
    ("a liar", ["misbehave R1 wrong-digest", "step 12"]),
    ("two branches", ["step 8", "crash R1", "step 5", "back 9", "crash R2", "step 3"]),
  ]

  private func driver(_ lines: [String]) throws -> ScreenDriver {
    var driver = try ScreenDriver()
    _ = driver.model.update(.resize(Size(columns: 120, rows: 40)))
    for line in lines {
      driver.command(line)
      #expect(driver.model.tabTakesKeys, "\(line): \(driver.model.prompt)")
    }
    return driver
  }

  @Test(arguments: 0..<Sweep.count(states.count, atLeast: 2))
  func `every shortcut does something or shows a status message, on every tab`(
    _ index: Int
  )
    throws
  {
    let state = Self.states[index]
    let initialDriver = try driver(state.lines)
    for (tabIndex, tab) in Tab.allCases.enumerated() {
      var tabDriver = initialDriver
      if tab != tabDriver.model.tab {
        tabDriver.press(.character(tab.shortcutKey))
        #expect(tabDriver.model.tab == tab)
      }
      // Some keys start a slow operation that is the same on every tab. To save time, run it to
      // completion only on the Cluster tab.
      tabDriver.model.workQueue.runsWorkInSlices = tab != .cluster
      // Clear the status message, so that an old one is not mistaken for a response to the key.
      tabDriver.model.notice = nil
      let screenBefore = tabDriver.render(120, 40)
      for entry in Sweep.sample(KeyTable.table, offset: index + tabIndex) {
        for key in entry.keys {
          var driver = tabDriver
          let response = driver.press(key)
          let isScreenUnchanged = driver.render(120, 40) == screenBefore
          #expect(
            response != .none || driver.model.notice != nil || !isScreenUnchanged
              || !driver.model.tabTakesKeys,
            "\(key) (\(entry.shortTitle)) on the page \(tab), \(state.name)")
        }
      }
    }
  }

  @Test(arguments: [
    "b", "b 2", "b c r", "?", "y", "k", "!", "'", "p", "v", "O J", "O", "O y", "O enter", "enter",
    "bksp",
    "L /", "S s e e d enter", ":", ": w h e r e enter",
  ])
  func `in a window, every key does something or shows why not`(opening: String) throws {
    var start = try ScreenDriver("", "step 8", "crash R1", "step 5", "back 9", "crash R2", "step 3")
    start.pressKeys(opening)
    try #require(!start.model.tabTakesKeys)
    let keys: [Key] = [
      .up, .down, .left, .right, .home, .end, .pageUp, .pageDown, .tab, .backTab, .enter,
      .backspace,
      .delete, .shiftRight, .function(9), .character(" "), .character("0"), .character("c"),
      .character("j"), .character("/"),
    ]
    for key in Sweep.sample(keys, offset: opening.count) {
      var driver = start
      // The second press meets the end of a list, or a value that is already set.
      for _ in 1...2 where !driver.model.tabTakesKeys {
        driver.model.notice = nil
        let before = driver.render(80, 24)
        let effect = driver.press(key)
        #expect(effect != .none || driver.render(80, 24) != before, "\(key)\n\(before.text)")
      }
    }
  }

  @Test(arguments: [Key.left, .right])
  func `a step during a question in big mode shows its number`(key: Key) throws {
    var driver = try ScreenDriver("", "step 6")
    driver.pressKeys("+ A")
    try #require(driver.model.hasOpenQuestion && driver.model.display.isBigMode)
    driver.press(key)
    driver.expect("step \(driver.model.history.step)")
  }

  @Test(arguments: 0..<7)
  func `the keys of a slide clicker, such as Page Down, never quit or discard history`(
    _ index: Int
  ) throws {
    let state = Self.states[index]
    var driver = try driver(state.lines)
    let originalBranchEnds = driver.model.history.branches.map(\.end)
    let keys: [Key] = [.pageUp, .pageDown, .character("."), .function(5), .escape]
    for tab in Tab.allCases {
      driver.press(.escape, .escape, .character(tab.shortcutKey))
      // Press the keys that a presentation remote sends, in varying order.
      for pairIndex in 0..<keys.count * keys.count {
        let key = keys[
          pairIndex.isMultiple(of: 2) ? pairIndex / keys.count : pairIndex % keys.count]
        #expect(driver.press(key) != .quit)
        _ = driver.model.update(.tick)
      }
    }
    // No branch was added, removed or shortened.
    let finalBranchEnds = driver.model.history.branches.map(\.end)
    #expect(
      finalBranchEnds.count == originalBranchEnds.count
        && zip(originalBranchEnds, finalBranchEnds).allSatisfy { $0 <= $1 })
  }
}
