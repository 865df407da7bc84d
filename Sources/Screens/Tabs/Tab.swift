/// Identifies one tab of the screen; all its properties come from its `TabDefinition`.
package struct Tab: Sendable, CaseIterable {
  package static let cluster: Tab = Tab(ClusterTab.self)
  package static let network: Tab = Tab(NetworkTab.self)
  package static let diagram: Tab = Tab(DiagramTab.self)
  /// The tab with a sequence diagram of the messages, in which time runs downwards.
  package static let ladder: Tab = Tab(LadderTab.self)
  package static let quorums: Tab = Tab(QuorumsTab.self)
  package static let viewChange: Tab = Tab(ViewChangeTab.self)
  package static let message: Tab = Tab(MessageTab.self)
  package static let rules: Tab = Tab(RulesTab.self)
  package static let timeline: Tab = Tab(TimelineTab.self)
  package static let compare: Tab = Tab(CompareTab.self)
  package static let start: Tab = Tab(StartTab.self)

  /// All tabs, in the order in which lists have them.
  package static let allCases: [Tab] = [
    .cluster, .network, .diagram, .ladder, .quorums, .viewChange, .message, .rules, .timeline,
    .compare, .start,
  ]

  let definition: any TabDefinition.Type

  init(_ definition: any TabDefinition.Type) { self.definition = definition }

  /// The name in the tab bar.
  package var title: String { definition.title }

  /// The key that opens the tab.
  package var shortcutKey: Character { Self.shortcutKeys[self] ?? "?" }

  /// The keyboard shortcut of each tab, computed once because the tab bar needs it several times in
  /// every frame.
  private static let shortcutKeys: [Tab: Character] = allCases.reduce(into: [:]) {
    $0[$1] = $1.stableName.uppercased().first
  }
}

extension Tab: Hashable {
  package static func == (lhs: Tab, rhs: Tab) -> Bool { lhs.definition == rhs.definition }

  package func hash(into hasher: inout Hasher) { hasher.combine(ObjectIdentifier(definition)) }
}

/// Tab names as they are typed: on the command line, in the line-based `--plain` mode and in file
/// names.
extension Tab: CustomStringConvertible {
  /// The tab's identifier, such as `view-change`.
  ///
  /// It stays the same between releases even if the title changes.
  package var stableName: String { definition.stableName }

  /// The title in lower case with hyphens, as the user types it, such as `view-change`.
  package var hyphenatedTitle: String { Self.lowercasedAndHyphenated(title) }

  package var description: String { stableName }

  static func lowercasedAndHyphenated(_ title: String) -> String {
    title.lowercased().replacing(" ", with: "-")
  }

  /// Finds a tab from the start of its name, such as `net` for the Network tab.
  ///
  /// Identifiers (`stableName`) are searched first, then titles. Returns nil unless exactly one tab
  /// matches.
  package init?(stableName: String) {
    let prefix = stableName.lowercased()
    let nameMatches: [Tab] = Tab.allCases.filter { $0.stableName.hasPrefix(prefix) }
    let matches: [Tab] =
      nameMatches.isEmpty
      ? Tab.allCases.filter { $0.hyphenatedTitle.hasPrefix(prefix) } : nameMatches
    guard let tab = matches.first, matches.count == 1 else { return nil }
    self = tab
  }

  /// The names of all tabs, for the error message about an unknown one.
  package static var nameList: String { allCases.map(\.hyphenatedTitle).joined(separator: ", ") }
}
