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
  /// The rules of this protocol that match what has been typed.
  var rules: [Rule] { (ruleMatches ?? Rule.allCases).filter { $0.isOf(world.settings.protocol) } }

  func searchRules() -> [Rule]? {
    guard !ruleFilter.isEmpty else { return nil }
    let settings: Settings = world.settings
    return ruleFilter.ranked(Rule.allCases, name: \.name) {
      "\($0.title(under: settings)) \($0.section(in: settings.protocol)) \($0.sentence(under: settings))"
    }
  }

  /// Nil if no rule matches.
  var selectedRule: Rule? { rules.prefix(max(rule, 0) + 1).last }

  /// To the page; there first of all to the first rule that is off.
  mutating func showRules() {
    tab = .rules
    if rule == 0, let off = world.settings.takenAway.first {
      rule = rules.firstIndex(of: off) ?? 0
    }
  }

  fileprivate mutating func moveRule(by distance: Int) {
    tab = .rules
    rule = moved(rule, by: distance, of: max(rules.count, 1), "rule")
  }

  /// Switches the selected rule at this moment; in the past that opens a branch.
  fileprivate mutating func switchRule() {
    tab = .rules
    if let switchCommand {
      performCommand(switchCommand)
    } else {
      notice = Notice(refusal: "no rule matches")
    }
  }

  /// The command that switches the selected rule.
  var switchCommand: Command? {
    selectedRule.map { .rule($0, isOn: world.settings.rulesOff.contains($0)) }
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
