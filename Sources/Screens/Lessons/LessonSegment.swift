internal import Language
internal import Simulation

/// The state of a lesson while it plays from one lesson stop (a point where it waits for the user)
/// to the next.
///
/// The lesson first plays to the next stop, ignoring the user's breakpoints. If a breakpoint was
/// hit on the way, the lesson then rewinds to the earliest hit. Stopping at the breakpoint directly
/// would cut a `run` command short, and the scenario's later commands would run too early.
struct LessonSegment: Sendable {
  /// The point in the history at which playback started.
  let start: Moment
  /// The stable ID of the branch on which playback started.
  let startBranchID: Int?
  /// The breakpoints set by the user rather than by the scenario.
  let userBreakpoints: [Condition]
  /// The breakpoints that were active when playback started.
  let initialBreakpoints: [Condition]
  /// Whether the user ran extra simulation steps while the lesson was waiting.
  ///
  /// Those steps stay on a separate branch.
  let hasUserSteps: Bool
  /// Whether the lesson is shown event by event, instead of jumping to the next point where it
  /// waits for the user.
  var isAnimated = false
  /// The index of the next scenario line to run.
  var nextLineIndex: Int
  /// The first error or failed expectation since the lesson last waited for the user.
  var firstProblem: String?
  var warnings: [LineWarning] = []
}
