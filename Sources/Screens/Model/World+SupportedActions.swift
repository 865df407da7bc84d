internal import Simulation

extension World {
  /// Returns whether the simulated protocol supports the action.
  func knows(_ action: Action) -> Bool {
    switch action {
    case .showTab(let page): knows(page)
    case .tour: supports(.generatedLessons)
    case .watchExpressions, .compare, .why, .state, .zoom, .bigger: supports(.inspection)
    case .faults, .equivocate, .silence: supports(.faultInjection)
    default: true
    }
  }

  /// Returns whether the simulated protocol supports the plain-mode query.
  func knows(_ word: TabQuery) -> Bool { supports(.inspection) || !word.requiresPBFT }

  /// Returns whether the simulated protocol supports the tab.
  func knows(_ page: Tab) -> Bool { supports(.inspection) || !page.definition.requiresPBFT }
}
