internal import Cells
internal import Language
internal import PBFT
internal import Simulation

/// Draws the Rules tab.
///
/// Each row shows a protocol rule, whether it is enabled, the property that it protects, and how
/// many messages or actions it has accepted and blocked.
struct RulesDrawing: ClickableDrawing {
  let scene: Scene
  let tab: RulesTab

  func draw(_ buffer: inout CellBuffer, _ region: Region) {
    let layout = rulesLayout(region)
    let columns = RuleColumns(width: layout.list.region.columns)
    buffer.put(
      columns.heading, at: layout.heading.origin, style: Style(.label, .bold),
      maxWidth: layout.heading.columns)
    let rules: [Rule] = tab.rules(in: scene)
    scene.drawList(&buffer, layout.list, selected: tab.selectedIndex) {
      ruleSpans(rules[$0], columns)
    }
    scene.drawDetails(
      &buffer, tab.selectedRule(in: scene).map(ruleDetail) ?? [[Span(tab.filter.noMatchMessage)]],
      in: layout.detail, of: region)
    if tab.isSearchable { scene.drawSearch(&buffer, tab.filter, above: layout.detail) }
  }

  /// Returns the action that selects the rule at a screen position.
  func target(at position: Position, _ region: Region) -> ClickTarget? {
    rulesLayout(region).list.index(at: position).map { .action(.onTab(RulesAction.choose($0))) }
  }

  /// Splits the tab into its heading, its list of rules and its detail area.
  private func rulesLayout(
    _ region: Region
  ) -> (heading: Region, list: ListViewport, detail: Region) {
    let detailRows = min(6, max(region.rows * 2 / 5, 0))
    let (below, above) = region.split(bottom: detailRows)
    let (heading, list) = above.split(bottom: 1).rest.split(top: 1)
    return (
      heading.inset(horizontally: 2),
      ListViewport(
        list.inset(horizontally: 2), count: tab.rules(in: scene).count, centring: tab.selectedIndex),
      below.inset(horizontally: 2)
    )
  }

  private func ruleSpans(_ rule: Rule, _ columns: RuleColumns) -> [Span] {
    let isOff = settings.rulesOff.contains(rule)
    let canBeDisabled: Bool = rule.reasonCannotBeDisabled(in: settings.protocol) == nil
    let stateText = isOff ? "OFF" : canBeDisabled ? "on" : "always"
    let style: Style = isOff ? .fault : .plain
    let wasJustToggled = scene.hasChanged { $0.rulesOff.contains(rule) }
    let stateStyle: Style = isOff ? .fault : canBeDisabled ? .success : .muted
    return [
      Span(stateText, stateStyle.markedAsChanged(if: wasJustToggled)),
      Span("".leftAligned(7 - stateText.columns)),
      Span(
        fitToColumn(rule.title(under: settings), columns.titleWidth),
        isOff ? .fault : Style(.plain, .bold)
      )
      .highlighted(if: scene.highlights.includes(.rule(rule))),
      Span(fitToColumn(rule.section(in: settings.protocol), columns.sectionWidth), .muted),
      Span(columns.label(rule.protectedProperty), style),
    ]
      + zip(acceptedAndBlockedCounts(of: rule), whichCountsChanged(rule)).flatMap { count, isNew in
        let countText = count > 99_999 ? ">99999" : count > 0 ? String(count) : text(glyphs.empty)
        return [
          Span("".leftAligned(columns.countWidth - countText.columns)),
          Span(countText, (count > 0 ? style : .muted).markedAsChanged(if: isNew)),
        ]
      } + [Span(columns.showsNames ? "  " + rule.name : "", .muted)]
  }

  /// Returns whether the last step changed the rule's "accepted" count and its "blocked" count, in
  /// that order.
  private func whichCountsChanged(_ rule: Rule) -> [Bool] {
    [
      scene.hasChanged { $0.coverage[rule].accepted },
      scene.hasChanged { $0.coverage[rule].heldBack },
    ]
  }

  /// Truncates or pads `text` to `width` columns, including a trailing space.
  private func fitToColumn(_ text: String, _ width: Int) -> String {
    guard text.columns >= width else { return text.leftAligned(width) }
    return text.prefix(max(width - 2, 0)) + Screens.text(glyphs.ellipsis) + " "
  }

  /// Returns two counts: the messages or actions that the rule has accepted so far, and those that
  /// it has blocked.
  func acceptedAndBlockedCounts(of rule: Rule) -> [Int] {
    let counts = world.coverage[rule]
    return [counts.accepted, counts.heldBack]
  }

  /// Returns the paths of the scenarios that demonstrate why the rule is needed; nil if there are
  /// none.
  ///
  /// If the list of scenarios is not loaded, the path is guessed from the rule's name, unless the
  /// rule is mandatory or redundant.
  func demoPathsText(for rule: Rule) -> String? {
    guard let ruleScenarios = scene.scenarioLibrary.ruleDemoNames else {
      return rule.reasonCannotBeDisabled == nil && rule.redundancyReason == nil
        ? "demos/rules/\(rule.name).pbft" : nil
    }
    let candidates = ruleScenarios.filter { $0 == rule.name || $0.hasPrefix(rule.name + "-") }
    // Exclude scenarios that belong to a rule with a longer name. For example, `prepared-proofs` is
    // not a scenario for the rule `prepared`.
    let matches = candidates.filter { scenario in
      !Rule.allCases.contains {
        $0 != rule && $0.name.count > rule.name.count && scenario.hasPrefix($0.name)
      }
    }
    return matches.isEmpty
      ? nil : matches.map { "demos/rules/\($0).pbft" }.joined(separator: ", ")
  }

  /// Returns a suffix that says how many votes are needed once the rule is toggled, if that changes.
  private func thresholdChangeText(toggling rule: Rule) -> String {
    var toggled: Settings = settings
    if toggled.rulesOff.contains(rule) {
      toggled.rulesOff.remove(rule)
    } else {
      toggled.rulesOff.insert(rule)
    }
    for step in [VoteRequirement.Step.quorum] + VoteRequirement.Step.allCases {
      let counts: [Int] = [settings, toggled].map { $0.voteRequirement(for: step).effectiveCount }
      if counts[0] != counts[1] { return ": \(counts[1]) needed instead of \(counts[0])" }
    }
    return ""
  }

  private func ruleDetail(_ rule: Rule) -> [[Span]] {
    var lines = [
      [
        Span(rule.title(under: settings), Style(.plain, .bold)),
        Span(
          "  \(rule.name), \(rule.source(in: settings.protocol).inlineText), \(rule.protectedProperty.phrase)",
          .label),
        Span(rule.requiredSettingsText.map { "; only with \($0)" } ?? "", .label),
      ],
      [Span(scene.cluster.replacingFormulas(in: rule.sentence(under: settings)))],
    ]
    if let reason = rule.reasonCannotBeDisabled(in: settings.protocol) {
      lines.append([Span("This rule cannot be disabled because \(reason)", .muted)])
    } else {
      let verb: String = settings.rulesOff.contains(rule) ? "enables" : "disables"
      lines.append([
        Span("Enter ", Style(.key)),
        Span("\(verb) this rule (:\(tab.toggleCommand(in: scene)?.text ?? ""))", .label),
        Span(thresholdChangeText(toggling: rule), .label),
      ])
    }
    if let redundancyReason = rule.redundancyReason {
      lines.append([Span("No known failure without it, because ", .label), Span(redundancyReason)])
    } else if let demoPaths = demoPathsText(for: rule) {
      lines.append([Span("Demo without this rule: ", .label), Span(demoPaths)])
    }
    return lines
  }
}

/// The column widths of the list of rules.
struct RuleColumns {
  let titleWidth: Int
  let sectionWidth: Int
  let protectedPropertyWidth: Int
  let countWidth: Int
  /// Whether there is room for the names by which commands refer to the rules.
  let showsNames: Bool

  private static let longestTitle: Int = Rule.allCases.map(\.title.columns).max() ?? 0
  private static let longestName: Int = Rule.allCases.map(\.name.columns).max() ?? 0

  init(width: Int) {
    countWidth = width < 70 ? 6 : 8
    protectedPropertyWidth = width < 60 ? 5 : 9
    let remainingWidth = width - 7 - protectedPropertyWidth - 2 * countWidth
    titleWidth = min(Self.longestTitle + 1, remainingWidth - 4)
    sectionWidth = min(remainingWidth - titleWidth, 16)
    showsNames = remainingWidth - titleWidth - sectionWidth >= Self.longestName + 2
  }

  var heading: String {
    let countHeadings = countWidth < 8 ? ["ok", "block"] : ["accepted", "blocked"]
    return "".leftAligned(7) + "rule".leftAligned(titleWidth)
      + (sectionWidth < 8 ? "sec" : "section").leftAligned(sectionWidth)
      + (protectedPropertyWidth < 9 ? "for" : "protects").leftAligned(protectedPropertyWidth)
      + countHeadings.map { $0.rightAligned(countWidth) }.joined()
      + (showsNames ? "  name" : "")
  }

  /// Returns the name of the property that a rule protects, abbreviated if the column is narrow.
  func label(_ protects: Rule.ProtectedProperty) -> String {
    guard self.protectedPropertyWidth < 9 else {
      return protects.rawValue.leftAligned(self.protectedPropertyWidth)
    }
    let abbreviation =
      switch protects {
      case .safety: "safe"
      case .liveness: "live"
      case .resources: "res."
      case .nothing: "none"
      }
    return abbreviation.leftAligned(self.protectedPropertyWidth)
  }
}
