internal import PBFT
internal import Simulation

/// An action on the Rules tab.
enum RulesAction: TabAction {
  /// Moves the selection down by this many rules, or up if negative.
  case move(Int)
  /// Selects the rule at this index in the list.
  case choose(Int)
  /// Switches the selected rule off or on.
  case toggle

  func perform(on tab: inout RulesTab, _ context: inout ActionContext) {
    switch self {
    case .move(let distance):
      let count: Int = max(tab.rules(in: context.scene).count, 1)
      tab.selectedIndex = context.movedIndex(tab.selectedIndex, by: distance, of: count, "rule")
    case .choose(let index): tab.selectedIndex = index
    case .toggle:
      if let command = tab.toggleCommand(in: context.scene) {
        context.request(.command(command))
      } else {
        context.showError("no rule matches")
      }
    }
  }
}

extension RulesTab {
  /// Returns the current protocol's rules that match the search text.
  func rules(in scene: Scene) -> [Rule] {
    let currentProtocol: ReplicationProtocol = scene.settings.protocol
    return matchingRules.filter { $0.applies(to: currentProtocol) }
  }

  /// Returns the selected rule; nil if no rule matches the search.
  func selectedRule(in scene: Scene) -> Rule? {
    rules(in: scene).prefix(max(selectedIndex, 0) + 1).last
  }

  /// The command that disables or enables the selected rule.
  func toggleCommand(in scene: Scene) -> Command? {
    selectedRule(in: scene).map { .rule($0, isOn: scene.settings.rulesOff.contains($0)) }
  }
}
