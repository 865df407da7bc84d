import Cells
import Evidence
import PBFT
import SeedSupport
import Simulation
import Testing

@testable import Screens

@Suite struct `Consistent behaviour across tabs and windows` {
  @Test
  func `a small terminal automatically uses big mode, the simplified layout for projectors`()
    throws
  {
    var driver = try ScreenshotState.changed.driver()
    driver.press(.function(12))
    var bigModeDriver = driver
    bigModeDriver.press(.character("+"), .function(12))
    for tab in Tab.allCases {
      driver.press(.character(tab.shortcutKey), .function(12))
      bigModeDriver.press(.character(tab.shortcutKey), .function(12))
      for (columns, rows) in [(44, 16), (59, 17), (59, 40), (200, 17)] {
        #expect(driver.render(columns, rows) == bigModeDriver.render(columns, rows), "\(tab)")
      }
    }
    driver.type("C")
    bigModeDriver.type("C")
    #expect(
      driver.render(60, 18) != bigModeDriver.render(60, 18)
        && !driver.model.display.isBigMode)
  }

  /// Key sequences that each open a window.
  static let windowOpeningKeys: [[Key]] = [
    [.character("b")], [.character("y")], [.character("k")], [.character("p")], [.character("?")],
    [.character("L"), .character("/")], [.character("v")],
  ]

  @Test
  func `lists show the selected row in reverse video with an arrow before it`()
    throws
  {
    let listOpeningKeys: [[Key]] =
      [[.character("b")], [.character("p")], [.character("L"), .character("/")]]
      + [":", "M", "R", "T", "S"].map { [.character($0), .down, .down] }
      + [[.character("L"), .up, .up], [.tab, .tab, .tab, .tab, .down, .character("z")]]
    for (index, keys) in listOpeningKeys.enumerated() {
      // Beside the diagram, the selected replica's name is in reverse video too.
      var driver = try ScreenshotState.request.driver().withCards
      for key in keys { driver.press(key) }
      for (columns, rows) in [(80, 24), (120, 36)] {
        let screen = driver.render(columns, rows)
        var reverseVideoRowCount = 0
        for y in 2..<rows - 2 {
          let reverseVideoColumns = (0..<columns).filter {
            screen[$0, y].style.emphasis.contains(.reverse)
          }
          // A request's short label, such as A, is also in reverse video. To skip such labels, look
          // for at least five reversed cells in a row.
          guard
            let highlightStartColumn = reverseVideoColumns.first(where: {
              ($0..<$0 + 5).allSatisfy(reverseVideoColumns.contains)
            })
          else { continue }
          reverseVideoRowCount += 1
          #expect(
            screen[highlightStartColumn - 1, y].glyph == "►",
            "\(index) \(keys) at \(columns)x\(rows), row \(y)")
        }
        #expect(reverseVideoRowCount == 1, "\(index) \(keys) at \(columns)x\(rows)")
      }
    }
  }

  @Test(arguments: windowOpeningKeys.indices)
  func `while a pop-up window is open, shortcut keys cannot switch tabs or inject faults`(
    _ index: Int
  )
    throws
  {
    var baselineDriver = try ScreenDriver()
    for line in ["step 9", "crash R3", "step 3", "back 6", "crash R2", "step 3"] {
      baselineDriver.command(line)
    }
    for key in Self.windowOpeningKeys[index] { baselineDriver.press(key) }
    let overlay = try #require(baselineDriver.model.overlay)
    // Skip the keys that move through time, move in a list, or activate the selected item.
    let exemptKeys: [Key] =
      KeyTable.table.filter { $0.group == .playback }.flatMap(\.keys) + [
        .up, .down, .character("j"), .enter, .backTab,
      ]
    let keys = KeyTable.table.flatMap(\.keys).filter { !exemptKeys.contains($0) }
    for key in Sweep.sample(keys, offset: index) {
      var driver = baselineDriver
      let effect = driver.press(key)
      let model = driver.model
      #expect(model.tab == baselineDriver.model.tab, "\(key) behind \(overlay)")
      #expect(
        model.history.branches.count == baselineDriver.model.history.branches.count
          && model.history.end == baselineDriver.model.history.end, "\(key) behind \(overlay)")
      #expect(
        model.windowStateDump != baselineDriver.model.windowStateDump || model.notice != nil
          || effect != .none
          || driver.text != baselineDriver.text, "\(key) behind \(overlay)")
    }
  }

  @Test func `pressing Backspace in an empty prompt leaves the prompt open`() throws {
    var driver = try ScreenDriver()
    driver.type(":ab")
    driver.press(.backspace, times: 9)
    #expect(driver.model.isPromptOpen && driver.model.prompt.text.isEmpty)
  }

  @Test
  func `a step of the guided tour can be completed with either a key press or a typed command`()
    throws
  {
    var driver = try ScreenDriver()
    driver.model.toggleTour()
    for (index, line) in ["crash R0", "step 1", "outcome", "why R1 executed 1"].enumerated() {
      driver.command(line)
      #expect(driver.model.teachingAids.tour?.step == index + 1)
    }
    driver.command("retract")
    #expect(driver.model.teachingAids.tour == nil)
  }
}
