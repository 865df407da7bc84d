internal import Simulation

/// What keys still do while a window lies over the page.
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

  /// What it tells is of the focused replica.
  private var tellsOfReplica: Bool {
    switch self {
    case .state, .faults, .why, .places: true
    default: false
    }
  }

  /// What it tells is of the present moment, and is seen to change with it.
  private var tellsOfMoment: Bool {
    switch self {
    case .state, .question, .why, .places, .faults: true
    default: false
    }
  }
}
