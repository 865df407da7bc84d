import Cells
import Language
import Simulation
import Testing

@testable import Screens

@Suite struct `The keys of a laptop and of a remote` {
  @Test func `every action has a key that needs no fn`() {
    let missingKeys: [Key] =
      [.home, .end, .pageUp, .pageDown, .delete] + (1...12).map(Key.function)
    #expect(KeyTable.table.filter { $0.keys.allSatisfy(missingKeys.contains) }.map(\.label) == [])
  }

  @Test func `Ctrl-N pages a window`() throws {
    var driver = try ScreenDriver()
    driver.type("K")
    driver.press(.control("n"))
    #expect((driver.model.window as? LegendWindow)?.scrollOffset == 10)
  }

  @Test(arguments: ["I", "K", "P", "Ctrl-A", "Ctrl-E", "Ctrl-N", "Ctrl-P"])
  func `the user's binding wins silently over a laptop key`(name: String) throws {
    let preferences = DisplayPreferences(parsing: "key \(name) crash")
    let key = try #require(Key(word: name))
    #expect(preferences.parseErrors == [] && preferences.keys.defaultKey(key) == .character("c"))
    #expect(Tab.allCases.allSatisfy { preferences.keys.action(for: key, on: $0) == .crash })
  }

  @Test(arguments: ["c bksp enter", "c left bksp"])
  func `a Mac's delete key takes a fault back`(keys: String) throws {
    var driver = try ScreenDriver()
    driver.pressKeys(keys)
    #expect(driver.model.history.branches.count == 2 && !driver.commands.contains("crash R0"))
  }

  @Test(arguments: ["c bksp c", "c left R v", "c left b v", "c b v", "c ? v"])
  func `Backspace that is held down in a search takes nothing back`(keys: String) throws {
    var driver = try ScreenDriver()
    driver.pressKeys(keys + " bksp bksp bksp")
    #expect(driver.model.history.branches.count == 1)
  }

  private static let restarts: [([Key], Int)] = [
    ([.function(5), .escape, .function(5)], 0), ([.character("P"), .character("P")], 0),
    ([.function(6), .function(6)], 0), ([.function(5), .escape, .escape, .function(5)], 1),
  ]

  @Test(arguments: restarts)
  func `two presses restart a lesson, with at most one Esc between them`(keys: [Key], stop: Int)
    throws
  {
    let scenario = try Scenario(parsing: "request alice get x\nstop\nstep 3\nstop\nstep\nstop\n")
    var driver = try ScreenDriver(lesson: Lesson(scenario))
    driver.model.applyPreferences(DisplayPreferences(parsing: "key F6 replay"))
    driver.type("  N")
    for key in keys { driver.press(key) }
    #expect(driver.model.latestStopIndex == stop)
    #expect(driver.model.tab == (stop == 0 ? .network : .cluster))
  }

  @Test func `wide symbols switch to ASCII, and keep an error that is showing`() throws {
    var driver = try ScreenDriver()
    driver.model.showFileError("bad settings")
    #expect(driver.model.update(.wideSymbols) == .redraw)
    #expect(driver.text.filter { !$0.isASCII } == "")
    driver.expect("settings; drawing in ASCII")
  }
}
