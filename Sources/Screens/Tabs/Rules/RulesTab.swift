internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Search
internal import Simulation

extension Tab {
  package static var rules: Tab { Tab(RulesTab.self) }
}

/// The Rules tab: the catalogue of rules, and how often each has accepted and rejected something.
enum RulesTab: TabDefinition {
  static let title = "Rules"
  static let purpose = "the protocol's rules, which you can disable one by one"
  static let requiresPBFT = true

  static let keys: [KeyBinding] = [
    key([.up], "↑", RulesAction.move(-1), "rule", "select the previous rule"),
    key(
      [.down], "↓", RulesAction.move(1), "rule", "select the next rule", rank: 1),
    key([.pageUp], "PgUp", RulesAction.move(-10), "rules", "move up ten rules"),
    key([.pageDown], "PgDn", RulesAction.move(10), "rules", "move down ten rules"),
    key(
      [.enter], "Enter", RulesAction.switchOver, "off/on",
      "disable or enable the selected rule from this step on",
      command: "rule NAME off", rank: 0),
  ]

  static func selection(in model: Model) -> SelectedItem { .other(name: "a rule") }

  static func filter(in model: Model) -> TypedFilter? {
    model.searchesRules ? model.ruleFilter : nil
  }

  static func setFilter(_ filter: TypedFilter, in model: inout Model) {
    let selected: Rule? = filter.isEmpty ? model.selectedRule : nil
    model.ruleFilter = filter
    model.rule = selected.flatMap(model.rules.firstIndex) ?? 0
  }

  static func refresh(_ model: inout Model) {
    if model.tab != .rules, !model.ruleFilter.isEmpty { setFilter(TypedFilter(), in: &model) }
  }

  static func parts(_ scene: Scene, _ bodyLayout: BodyLayout) -> [ScreenPart] {
    [.wholeTab(scene, bodyLayout.above, draw: Scene.drawRulesTab, click: Scene.rulesTarget)]
  }

  static func open(_ model: inout Model) {
    model.searchesRules = true
    model.showRules()
  }
}

/// What the linear mode tells of rules, and of what is not as it should be.
extension RulesTab {
  static let queries: [TabQuery] = [
    TabQuery("faults", "list the faults that count against f, and the faulty links") {
      model, _ in Scene(model.plain).faultLines
    },
    TabQuery(
      "fault-menu", as: "fault-menu [lie]",
      "list the fault menu of the selected replica, or the lines that match"
    ) {
      model, words in
      let items: [FaultMenuItem] = model.faultItems(TypedFilter(words.joined(separator: " ")))
      let lines: [String] = items.filter { $0.obstacle == nil }.map {
        "\($0.word), \($0.title): " + $0.commands.map(\.text).joined(separator: "; ")
      }
      return lines.isEmpty ? ["no available fault matches"] : lines
    },
    TabQuery(
      "invariants", "show whether each invariant holds, or when and where it was violated"
    ) { model, _ in
      var model = model.plain
      model.violations.follow(model.history)
      return Scene(model).invariantLines
    },
    TabQuery(
      "rules", as: "rules [quorum]", ofPBFT: true,
      "list the protocol's rules, or those that match, and how often each accepted or blocked something"
    ) { model, words in
      var model: Model = model
      model.ruleFilter = TypedFilter(words.joined(separator: " "))
      return model.rules.isEmpty ? ["no rule matches"] : model.ruleLines
    },
    TabQuery(
      "rule", as: "rule join", followedBy: 1, ofPBFT: true,
      "describe one rule; rule join off disables it"
    ) { model, words in
      do throws(LanguageError) {
        let rule = try Rule(parsing: words[0])
        return RuleCatalogue.entry(of: rule, in: model.world.settings.protocol).filter {
          !$0.isEmpty
        }
          + [model.counted(rule)]
      } catch {
        return ["rule \(words[0]): \(error.message)"]
      }
    },
  ]
}

extension Model {
  fileprivate var ruleLines: [String] {
    let width = Rule.allCases.map(\.name.count).max() ?? 0
    let settings = world.settings
    return rules.map { rule in
      let off = world.settings.rulesOff.contains(rule) ? "OFF, " : ""
      return
        "\(rule.name.left(width))  \(off)\(counted(rule)): \(cluster.counted(rule.sentence(under: settings)))"
    }
  }

  fileprivate func counted(_ rule: Rule) -> String {
    let counts = counts(of: rule)
    return "accepted \(counts[0]), blocked \(counts[1])"
  }
}

extension Scene {
  /// What counts against f, and what is wrong with the links.
  fileprivate var faultLines: [String] {
    var lines = [formatter.sentence(world.guarantee)]
    let off = settings.takenAway
    if !off.isEmpty {
      lines.append("disabled rules: \(off.map(\.name).joined(separator: ", "))")
    }
    return lines + net.sentences
      + model.history.faults.map { "`retract \($0.step)` takes back `\($0.commands.summary)`" }
  }
}
