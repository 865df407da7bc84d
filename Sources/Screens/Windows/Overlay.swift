internal import Cells
internal import Explanations
package import Language
internal import PBFT
package import Search
internal import Simulation

/// The window that is open over the tab, with its state.
package enum Overlay: Hashable, Sendable {
  /// The keys, scrolled down by some rows.
  case help(scroll: Int, filter: TypedFilter = TypedFilter())
  /// The actions for the selection, with the chosen line; the filter is nil until a search begins.
  case actions(choice: Int, filter: TypedFilter? = nil)
  /// The replicas that one kind of message is to reach.
  case recipients(RecipientChoice)
  /// The faults of this branch, the latest first, with the one that would be taken back.
  case retractions([PastFault], choice: Int, filter: TypedFilter = TypedFilter())
  /// The line where commands are typed.
  case palette
  /// The alterations of a message copy on its way, with the chosen line.
  case alterations(message: Int, choice: Int)
  /// The key-value state of the focused replica.
  case state(scroll: Int)
  /// The faults of the focused replica, with the chosen line.
  case faults(choice: Int, filter: TypedFilter = TypedFilter())
  /// Two branches side by side.
  case compare(BranchComparisonState)
  /// The kinds of moments to jump to, with the chosen line.
  case places(choice: Int)
  /// The invariants and whether each holds, with the chosen line.
  case invariants(choice: Int)
  /// The values of the focused replica, with the chosen line.
  case watchExpressions(choice: Int)
  /// Why the last thing happened, and why a number has come as far as it has at the focused replica.
  case why(WhyCell)
  /// The values that a setting of the next world can have.
  case setting(SettingWindow)
  /// The answer to a question typed after `:`, scrolled down by some rows.
  case question(Query, scroll: Int)
  /// How a session that was just opened differs from the saved run, scrolled down by some rows.
  case replayReport([String], scroll: Int)
  /// The answer to `help crash` or `where`, scrolled down by some rows.
  case text(title: String, [String], scroll: Int)
  /// The filter of the page Ladder, with the chosen line.
  case ladderFilter(choice: Int)
}

/// The keys that still act while a window covers the tab.
extension Overlay {
  /// Whether a key that the window does not handle keeps its usual action.
  ///
  /// Nothing may change unseen on the tab below, so this holds only for actions on the program, on
  /// another window, or on the replica and the moment that the window shows.
  func allows(_ action: Action) -> Bool {
    switch action {
    case .close, .quit, .help, .legend, .palette, .theme, .glyphs, .redraw, .mouse, .picture: true
    case .faults, .why, .state, .places, .compare, .note, .watchExpressions, .invariants: !isHelp
    case .focus, .nextPane, .previousPane: tellsOfReplica
    case .forward, .back, .skip, .first, .last, .turn, .next, .previous, .scrub, .advance, .retreat,
      .runOrPause, .runBackOrPause, .runFromStart, .faster, .slower, .nextBranch:
      tellsOfMoment
    default: false
    }
  }

  private var isHelp: Bool { if case .help = self { true } else { false } }

  /// Whether the window is about the selected replica.
  private var tellsOfReplica: Bool {
    switch self {
    case .state, .faults, .why, .places: true
    default: false
    }
  }

  /// Whether the window is about the current step, and changes with it.
  private var tellsOfMoment: Bool {
    switch self {
    case .state, .question, .why, .places, .faults: true
    default: false
    }
  }
}

/// Draws the open window and finds its click targets.
extension Scene {
  func drawOverlay(_ buffer: inout CellBuffer, _ region: Region) {
    switch model.overlay {
    case nil: break
    case .help(let scroll, _), .state(let scroll), .question(_, let scroll),
      .replayReport(_, let scroll), .text(_, _, let scroll):
      guard let window = scrolledWindow(region) else { return }
      drawWindow(&buffer, region, window.title, window.lines, scroll, keys: window.keys)
    case .palette: drawPalette(&buffer, region)
    case .compare(let view): drawBranchComparison(&buffer, region, view)
    case .why(let cell): drawWhy(&buffer, region, cell)
    case .actions, .recipients, .retractions, .alterations, .faults, .places, .invariants,
      .watchExpressions, .setting, .ladderFilter:
      if let chooser { drawChooser(&buffer, region, chooser) }
    }
  }

  /// What can be clicked in the window that is open.
  func overlayTarget(at position: Position, _ region: Region) -> ClickTarget? {
    if case .why(let cell) = model.overlay { return whyTarget(at: position, region, cell) }
    guard let chooser, let line = ChooserLayout(chooser, in: region).list.index(at: position),
      let choice = chooser.lines[line].choice
    else { return nil }
    return switch model.overlay {
    case .faults(_, let filter): .menuLine(.faults(choice: choice, filter: filter))
    case .actions(_, let filter): .menuAction(model.menuActions(filter)[choice].action)
    case .retractions(let faults, _, let filter):
      .menuLine(.retractions(faults, choice: choice, filter: filter))
    case .recipients(let chosen):
      choice < chosen.candidates.count
        ? .line(.recipients(chosen.toggling(choice))) : .menuLine(.recipients(chosen))
    case .places: .line(.places(choice: choice))
    case .invariants: .line(.invariants(choice: choice))
    case .watchExpressions: .line(.watchExpressions(choice: choice))
    case .alterations: .action(.onTab(MessageAction.chooseAlteration(choice)))
    case .setting: .action(.onTab(StartAction.pointAtValue(choice)))
    case .ladderFilter: .action(.onTab(LadderAction.changeFilter(choice)))
    case .help, .state, .question, .replayReport, .text, .palette, .compare, .why, nil: nil
    }
  }

  /// The contents of the open window, if it is a list to choose from.
  private var chooser: Chooser? {
    switch model.overlay {
    case .alterations(let message, let choice): alterationChooser(message, choice)
    case .faults(let choice, let filter): faultChooser(choice, filter)
    case .actions(let choice, let filter): actionsChooser(choice, filter)
    case .recipients(let chosen): recipientsChooser(chosen)
    case .retractions(let faults, let choice, let filter): retractionChooser(faults, choice, filter)
    case .places(let choice): jumpChooser(choice)
    case .invariants(let choice): invariantsChooser(choice)
    case .watchExpressions(let choice): watchChooser(choice)
    case .setting(let window): settingChooser(window)
    case .ladderFilter(let choice): ladderFilterChooser(choice)
    default: nil
    }
  }

  /// The title, the lines and the keys of the window that scrolls, if one is open.
  private func scrolledWindow(
    _ region: Region
  ) -> (title: String, lines: [[Span]], keys: String)? {
    switch model.overlay {
    case .help(_, let filter):
      (
        "Keys and legend" + (filter.isEmpty ? "" : filter.suffix(glyphs)),
        helpLines(width: Self.helpWidth(region), filter),
        "type to search  " + (filter.isEmpty ? "Tab: next section  " : "")
      )
    case .state: ("State of \(model.replica)", stateLines, "")
    case .replayReport(let lines, _):
      ("About this session", Array(lines.map { [[Span($0.visible)]] }.joined(separator: [[]])), "")
    case .text(let title, let lines, _):
      (title.visible, lines.map { [Span(ascii($0.visible))] }, "")
    case .question(let query, _):
      (query.text, formatter.answer(query, in: world).map { [Span($0)] }, "")
    default: nil
    }
  }

  /// How far the open window can be scrolled on a screen of the size last told.
  var mostScroll: Int {
    let region: Region = currentBodyLayout.above
    return scrolledWindow(region).map { windowLayout(region, $0.lines).most } ?? 0
  }
}
