internal import PBFT
internal import Simulation

/// Decides which keys get the footer's room, and where they stand.
struct FooterRanking {
  /// The kinds of key that the footer tells apart.
  private enum Kind {
    case run, step, traffic
    /// A key for the selected message, link or cell of the logs.
    case selection
    /// A key of the current tab.
    case tab
    /// A key for one of the commands that the open task allows.
    case task
    case crash
    /// A key that delays a node or makes it equivocate.
    case otherFault
    case menu, outcome, round, why, undo, startOver, other
  }

  private static let fromLeftToRight: [Kind] = [
    .run, .step, .round, .traffic, .selection, .crash, .otherFault, .task, .tab, .menu, .outcome,
    .why,
    .undo, .startOver, .other,
  ]

  /// While an outcome is open, the keys that run, explain and undo come before all others.
  static let urgentCountForOutcome: Int = 3
  /// The keys that start over and open the What if menu come next.
  static let essentialCountForOutcome: Int = 5

  let keysForTask: [Action]
  private let isNodeSelected: Bool
  private let isInMessageList: Bool
  private let isOnViewChangeTab: Bool
  /// The kinds, most important first.
  private let importance: [Kind]

  init(_ model: Model, selection: SelectedItem) {
    keysForTask = model.keysForTask
    isNodeSelected = selection.isNode
    isInMessageList = model.cursor.focus == .messages
    isOnViewChangeTab = model.tab == .viewChange
    let isLive: Bool = model.isRunning || model.isIdle
    let motion: Kind = isLive ? .traffic : .step
    let essentials: [Kind] =
      if model.presentation.isOutcomeOpen {
        [.why, .undo, .startOver, .menu, .crash]
      } else if !keysForTask.isEmpty {
        [.selection, .undo, .crash, .task, .outcome, .menu, .step, .otherFault]
      } else if model.isInFreePlayOnClusterTab {
        [.selection, .crash, .otherFault] + (model.isRunning ? [] : [.step]) + [
          .menu, .undo, motion, .startOver,
        ]
      } else if model.tab == .cluster {
        [.selection, .undo, .startOver, .crash, .menu, motion, .otherFault]
      } else {
        [.selection, .undo, .tab, motion, .menu, .crash, .startOver, .otherFault]
      }
    let rest: [Kind] = [.step, .outcome, .round, .why, .otherFault]
    // An open window hides the tab, and the keys that are left over would only distract from it.
    importance = [.run] + essentials + rest + (model.tabTakesKeys ? [.tab, .other] : [])
  }

  /// Returns whether an action is one of the three faults that the footer offers for a node.
  static func breaksNode(_ action: Action) -> Bool {
    [.crash, .delay, .equivocate].contains(action)
  }

  /// Returns the bindings that may be shown, most important first.
  func sorted(_ bindings: [KeyBinding]) -> [KeyBinding] {
    let bindingsByKind: [Kind: [KeyBinding]] = Dictionary(grouping: bindings, by: kind(of:))
    return importance.uniqued().flatMap { kind in
      let group: [KeyBinding] = bindingsByKind[kind] ?? []
      guard group.count > 1 else { return group }
      let priorities: [Int] = group.map { priority(of: $0, kind) }
      return group.indices.sorted { priorities[$0] < priorities[$1] }.map { group[$0] }
    }
  }

  /// Returns a number that orders the hints from left to right.
  func place(of binding: KeyBinding) -> Int {
    Self.fromLeftToRight.firstIndex(of: kind(of: binding)) ?? Self.fromLeftToRight.count
  }

  /// The place of the keys that act on an open outcome.
  var placeOfOutcome: Int { Self.fromLeftToRight.prefix { $0 != .outcome }.count }

  private func priority(of binding: KeyBinding, _ kind: Kind) -> Int {
    // On a selection, the keys that act come before the menu that lists them.
    if kind == .selection {
      return [.actionsMenu, .dropAllCopies].contains(binding.action) ? 1 : 0
    }
    return keysForTask.firstIndex(of: binding.action) ?? binding.footerPriority ?? .max
  }

  private func kind(of binding: KeyBinding) -> Kind {
    switch binding.action {
    case let action where keysForTask.contains(action): .task
    case .continueOrPause, .runOrPause: .run
    case .stepToSignificantEvent(1): .step
    case .toggleLoad: .traffic
    case .faultMenu: .menu
    case .outcome: .outcome
    case .next(.round): .round
    case .explainProgress: .why
    case .undo: .undo
    case .startOver: .startOver
    case .endView: .selection
    case .fireTimer where isOnViewChangeTab: .selection
    case .actionsMenu where !isNodeSelected: .selection
    case let action where action.needsSelection && (action.actsOnMessage || !isNodeSelected):
      .selection
    case .crash: .crash
    case .delay, .equivocate: .otherFault
    case .down where isInMessageList: .tab
    default: binding.group.tab == nil ? .other : .tab
    }
  }
}

extension Model {
  /// Whether the footer keeps the keys of the three faults, whatever else it has to leave out.
  var isInFreePlayOnClusterTab: Bool { tab == .cluster && (lesson == nil || hasPlainFile) }
}
