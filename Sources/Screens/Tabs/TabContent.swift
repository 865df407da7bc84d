internal import Cells

/// One implementation of a tab that differs between PBFT and the other protocols.
struct TabContent<Action: TabAction>: Sendable {
  /// Draws the tab in a region.
  let part: @Sendable (Scene, Region) -> ScreenPart
  /// Brings the tab's state up to date after an input.
  var refresh: @Sendable (inout Model) -> Void = { _ in }
  /// Carries out one of the tab's keys.
  let perform: @Sendable (inout Model, Action) -> Void
  /// The lines of the linear mode for these arguments; nil if they are not valid.
  let lines: @Sendable (Model, [String]) -> [String]?
}
