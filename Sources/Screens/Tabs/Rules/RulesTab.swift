internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Questions
internal import Search
internal import Simulation

/// The Rules tab, which lists the protocol's rules and how often each rule's check has passed or
/// failed.
struct RulesTab: TabDefinition {
  /// The index of the selected rule among those that are listed.
  var selectedIndex: Int = 0
  private(set) var filter: SearchFilter = SearchFilter()
  /// The rules that match the search text, cached because searching is too slow to repeat for every
  /// frame.
  private(set) var matchingRules: [Rule] = Rule.allCases
  /// Whether typing letters searches the list.
  ///
  /// It is false when a lesson opened the tab, so that letters still act as shortcuts.
  var isSearchable: Bool = true

  static let title = "Rules"
  static let shortDescription = "the protocol's rules, which you can disable one by one"
  static let requiresPBFT = true

  static let keys: [KeyBinding] = [
    keyBinding([.up], "↑", RulesAction.move(-1), "rule", "select the previous rule"),
    keyBinding([.down], "↓", RulesAction.move(1), "rule", "select the next rule", rank: 1),
    keyBinding(
      [.pageUp, .control("p")], "PgUp Ctrl-P", RulesAction.move(-10), "rules", "move up ten rules"),
    keyBinding(
      [.pageDown, .control("n")], "PgDn Ctrl-N", RulesAction.move(10), "rules",
      "move down ten rules"),
    keyBinding(
      [.enter], "Enter", RulesAction.toggle, "off/on",
      "disable or enable the selected rule from this step on",
      command: "rule NAME off", rank: 0),
  ]

  func selection(in scene: Scene) -> SelectedItem { .other(name: "a rule") }

  var searchFilter: SearchFilter? { isSearchable ? filter : nil }

  mutating func setSearchFilter(_ filter: SearchFilter, in scene: Scene) {
    let ruleToKeepSelected: Rule? =
      filter.isEmpty || filter.text == self.filter.text ? selectedRule(in: scene) : nil
    let settings: Settings = scene.settings
    self.filter = filter
    matchingRules = filter.rankedMatches(Rule.allCases, name: \.name) {
      "\($0.title(under: settings)) \($0.section(in: settings.protocol)) \($0.sentence(under: settings))"
    }
    selectedIndex = ruleToKeepSelected.flatMap(rules(in: scene).firstIndex) ?? 0
  }

  /// Clears the search and selects `rule`, so that a lesson can highlight it.
  mutating func clearSearchAndSelect(_ rule: Rule?, in scene: Scene) {
    (filter, matchingRules) = (SearchFilter(), Rule.allCases)
    selectedIndex = rule.flatMap(rules(in: scene).firstIndex) ?? selectedIndex
  }

  mutating func refresh(_ context: inout ActionContext) {
    if context.cursor.tab != .rules, !filter.isEmpty {
      setSearchFilter(SearchFilter(), in: context.scene)
    }
  }

  func parts(_ scene: Scene, _ bodyLayout: BodyLayout) -> [ScreenPart] {
    [RulesDrawing(scene: scene, tab: self).screenPart(bodyLayout.tabArea)]
  }

  mutating func open(from selection: SelectedItem, _ context: inout ActionContext) {
    isSearchable = true
    if selectedIndex == 0, let disabledRule = context.world.settings.rulesDisabledByUser.first {
      selectedIndex = rules(in: context.scene).firstIndex(of: disabledRule) ?? 0
    }
  }

  static let plainModeCommands: [TabQuery] = [
    query("faults", "list the faults that count against f, and the faulty links") {
      tab, context, _ in RulesDrawing(scene: context.scene, tab: tab).faultLines
    },
    query(
      "fault-menu", as: "fault-menu [lie]",
      "list the What if menu, or the lines that match"
    ) { tab, context, words in
      let scene: Scene = context.scene
      let menu: WhatIfWindow = WhatIfWindow(
        about: .replica(scene.replica), in: scene, searching: words.joined(separator: " "),
        opening: MenuItem.Group.allCases)
      let lines: [String] = menu.items.uniqued().compactMap { item in
        var bare: MenuItem = item
        bare.demoPath = nil
        let plan: MenuItem.Plan = bare.plan(in: scene.questionContext)
        let tag = item.isActive ? "repair" : item.tag
        return plan.problem != nil || plan.lines.isEmpty
          ? nil
          : "\(tag.isEmpty ? "" : tag + ", ")\(item.words(in: scene.world)): "
            + plan.lines.joined(separator: "; ")
      }
      return lines.isEmpty ? [menu.selectedItem?.refusal ?? "no available fault matches"] : lines
    },
    query(
      "invariants", needs: [.violations],
      "show whether each invariant holds, or when and where it was violated"
    ) { tab, context, _ in
      InvariantsWindow().invariantLines(in: context.scene)
    },
    query(
      "rules", as: "rules [quorum]", requiresPBFT: true,
      "list the protocol's rules, or those that match, and how often each accepted or blocked something"
    ) { tab, context, words in
      tab.setSearchFilter(SearchFilter(words.joined(separator: " ")), in: context.scene)
      let lines: [String] = RulesDrawing(scene: context.scene, tab: tab).ruleLines
      return lines.isEmpty ? ["no rule matches"] : lines
    },
    query(
      "rule", as: "rule join", argumentCount: 1, requiresPBFT: true,
      "describe one rule; rule join off disables it"
    ) { tab, context, words in
      do throws(LanguageError) {
        let rule = try Rule(parsing: words[0])
        return RuleCatalogue.entry(of: rule, in: context.world.settings.protocol).filter {
          !$0.isEmpty
        }
          + [RulesDrawing(scene: context.scene, tab: tab).countsText(rule)]
      } catch {
        return ["rule \(words[0]): \(error.message)"]
      }
    },
  ]
}

extension RulesDrawing {
  fileprivate var ruleLines: [String] {
    let width = Rule.allCases.map(\.name.count).max() ?? 0
    let settings = world.settings
    return tab.rules(in: scene).map { rule in
      let disabledPrefix = world.settings.rulesOff.contains(rule) ? "OFF, " : ""
      return
        "\(rule.name.leftAligned(width))  \(disabledPrefix)\(countsText(rule)): \(scene.cluster.replacingFormulas(in: rule.sentence(under: settings)))"
    }
  }

  fileprivate func countsText(_ rule: Rule) -> String {
    let counts = acceptedAndBlockedCounts(of: rule)
    return "accepted \(counts[0]), blocked \(counts[1])"
  }

  /// The output of the `faults` command in plain-text mode (`--plain`).
  ///
  /// It lists the replica faults that count towards f, the disabled rules, the faulty links, and
  /// the commands that undo the faults.
  fileprivate var faultLines: [String] {
    var lines = [formatter.guaranteeSentence(world)]
    let disabledRules = settings.rulesDisabledByUser
    if !disabledRules.isEmpty {
      lines.append("disabled rules: \(disabledRules.map(\.name).joined(separator: ", "))")
    }
    return lines + scene.network.faultDescriptions
      + scene.faultsToTakeBack.map { "`retract \($0.step)` takes back `\($0.commands.summary)`" }
  }
}

extension RulesTab {
  func summary(in scene: Scene) -> TabSummary? {
    guard let rule = selectedRule(in: scene) else { return nil }
    let state: String = scene.settings.rulesOff.contains(rule) ? "disabled" : "enabled"
    let title: Span = Span("Rule \(rule.name) (\(state))", .plain.bold)
    return TabSummary(titleLines: [
      [title.highlighted(if: scene.highlights.includes(.rule(rule)))],
      [Span(scene.cluster.replacingFormulas(in: rule.sentence(under: scene.settings)))],
    ])
  }
}
