internal import Simulation

extension World {
  /// Returns whether the simulated protocol supports the action.
  func isAvailable(_ action: Action) -> Bool {
    switch action {
    case .showTab(let tab): isAvailable(tab)
    case .tour: supports(.generatedLessons)
    case .chooseVariableToWatch, .compareBranches, .explainProgress, .showReplicaState,
      .togglePaneZoom,
      .enterBigMode:
      supports(.inspection)
    case .faultMenu, .equivocate, .silence: supports(.faultInjection)
    default: true
    }
  }

  /// Returns whether the simulated protocol supports a query typed in the line-based `--plain`
  /// mode.
  func isAvailable(_ query: TabQuery) -> Bool { supports(.inspection) || !query.requiresPBFT }

  /// Returns whether the simulated protocol supports the tab.
  func isAvailable(_ tab: Tab) -> Bool { supports(.inspection) || !tab.definition.requiresPBFT }
}
