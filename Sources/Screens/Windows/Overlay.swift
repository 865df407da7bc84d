package import Language

/// The window that is open over the tab, with its state.
package enum Overlay: Hashable, Sendable {
  /// The keys, scrolled down by some rows.
  case help(scroll: Int)
  /// The line where commands are typed.
  case palette
  /// The alterations of a message copy on its way, with the chosen line.
  case alterations(message: Int, choice: Int)
  /// The key-value state of the focused replica.
  case state(scroll: Int)
  /// The faults of the focused replica, with the chosen line.
  case faults(choice: Int)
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
