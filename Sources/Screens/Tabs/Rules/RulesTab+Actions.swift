internal import PBFT
internal import Simulation

/// What the keys of the page Rules do.
enum RulesAction: TabAction {
  /// So many rules further down, or up.
  case move(Int)
  /// To a rule, by its place in the catalogue.
  case choose(Int)
  /// Switches the selected rule off or on.
  case switchOver

  func perform(on model: inout Model) -> UpdateEffect {
    switch self {
    case .move(let distance): model.moveRule(by: distance)
    case .choose(let place): model.rule = place
    case .switchOver: model.switchRule()
    }
    return .none
  }
}

extension Model {
  /// Those that the replicas of this world go by.
  var rules: [Rule] { Rule.allCases.filter { $0.isOf(world.settings.protocol) } }

  var selectedRule: Rule { rules[min(max(rule, 0), rules.count - 1)] }

  /// To the page; there first of all to the first rule that is off.
  mutating func showRules() {
    tab = .rules
    if rule == 0, let off = world.settings.takenAway.first {
      rule = rules.firstIndex(of: off) ?? 0
    }
  }

  fileprivate mutating func moveRule(by distance: Int) {
    tab = .rules
    rule = moved(rule, by: distance, of: rules.count, "rule")
  }

  /// Switches the selected rule at this moment; in the past that opens a branch.
  fileprivate mutating func switchRule() {
    tab = .rules
    performCommand(switchCommand)
  }

  /// The command that switches the selected rule.
  var switchCommand: Command {
    .rule(selectedRule, isOn: world.settings.rulesOff.contains(selectedRule))
  }

  /// How often it has accepted something in this run up to now, and how often it has held something back.
  func counts(of rule: Rule) -> [Int] {
    let counts = world.coverage[rule]
    return [counts.accepted, counts.heldBack]
  }

  /// The script that shows what the rule is for; nil when there is none.
  func scenario(for rule: Rule) -> String? {
    guard let ruleScenarios else {
      return rule.cannotBeOff == nil && rule.belt == nil ? "demos/rules/\(rule.name).pbft" : nil
    }
    let found = ruleScenarios.filter { $0 == rule.name || $0.hasPrefix(rule.name + "-") }
    // A longer name may be another rule's.
    let own = found.filter { scenario in
      !Rule.allCases.contains {
        $0 != rule && $0.name.count > rule.name.count && scenario.hasPrefix($0.name)
      }
    }
    return own.isEmpty
      ? nil : own.map { "demos/rules/\($0).pbft" }.joined(separator: ", ")
  }
}
