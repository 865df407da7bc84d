import Cells
import Testing

@testable import Screens

@Suite struct `The state of the tabs` {
  @Test(arguments: Tab.allCases)
  func `the keyboard shortcuts of one tab do not change the state of other tabs`(_ tab: Tab) throws
  {
    var driver = try ScreenshotState.request.driver()
    driver.model.show(tab, at: Size(columns: 120, rows: 36))
    func otherTabStates() -> [String] {
      Tab.allCases.filter { $0 != tab }.map { String(describing: driver.model.tabs[$0]) }
    }
    let statesBefore = otherTabStates()
    for binding in tab.definition.keys {
      driver.press(binding.keys[0], times: 2)
      if !driver.model.tabTakesKeys { driver.press(.escape) }
      #expect(driver.model.tab == tab && otherTabStates() == statesBefore, "\(binding.label)")
    }
  }

  @Test func `a tab keeps its state while another is shown`() throws {
    var driver = try ScreenshotState.request.driver()
    driver.press(.character("R"), .down, .down, .character("L"), .up, .character("R"))
    #expect(
      driver.model.tabs[RulesTab.self].selectedIndex == 2
        && driver.model.ladderTabRows.selectedPosition != nil)
  }
}
