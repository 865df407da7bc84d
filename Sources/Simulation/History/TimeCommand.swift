public import PBFT

/// A command that navigates or annotates a history; each case is one line of the scenario language.
public indirect enum TimeCommand: Hashable, Sendable {
  // Relative movement
  /// `step 12`: moves forward twelve steps, replaying recorded steps before simulating new ones.
  case forward(Int)
  /// `back`, `back 12`: moves back one step, or twelve.
  case back(Int)
  /// `back 500ms`: moves to the latest step that is at least this much simulated time earlier; the
  /// reverse of `run 500ms`.
  case backFor(Duration)
  /// `back until CONDITION`: rewinds to the most recent step at which the condition became true,
  /// not counting the current step.
  case backUntil(Condition)
  /// Moves to the next step that has an event of the given kind; for example, `next view` finds the
  /// next start of a view.
  case next(NavigationTarget)
  /// Moves to the previous step that has an event of the given kind; for example, `back view` finds
  /// the previous start of a view.
  case previous(NavigationTarget)

  // Absolute movement
  /// `goto 41`, `goto 41 of crash-R2`: moves to a step.
  ///
  /// A nil step means the end of the branch, as in `goto end` and `goto crash-R2`.
  case goTo(step: Int?, branch: String?)
  /// `goto 3.2s`: moves to the last step of the current branch that is not after that time.
  case goToTime(Instant)

  // Branches, notes, breakpoints and watch expressions
  /// `name NAME`: renames the current branch.
  case name(String)
  /// `note "…"`: attaches a note to the current step; empty text removes the note.
  ///
  /// The notes that the user has written on the screens of that step stay.
  case note(String)
  /// `break CONDITION`: adds a breakpoint.
  ///
  /// Running forwards or backwards stops at the step where the condition becomes true.
  case breakAt(Condition)
  /// `break off CONDITION`: removes a breakpoint; `break off` (nil) removes all of them.
  case breakOff(Condition?)
  /// `watch R1 view`: displays a value and when it last changed.
  case watch(WatchExpression)
  /// `watch off R1 view`: removes a watch expression; `watch off` (nil) removes all of them.
  case watchOff(WatchExpression?)
  /// `forget crash-R2`: deletes a branch and its descendants.
  case forget(String)
}

extension TimeCommand {
  /// The maximum number of steps that a command such as `next view` simulates while it searches for
  /// its target.
  public static let forwardSearchLimit = 3_000

  /// Whether the command works only if earlier steps are recorded.
  ///
  /// This is true even for `next`, which rewinds to its starting step if it finds nothing.
  public var needsPast: Bool {
    switch self {
    case .back, .backFor, .backUntil, .next, .previous, .goTo, .goToTime, .forget: true
    case .forward, .name, .note, .breakAt, .breakOff, .watch, .watchOff: false
    }
  }
}

/// A position in a history's tree: a branch and a step.
public struct Moment: Hashable, Sendable {
  public let branch: Int
  public let step: Int

  public init(branch: Int, step: Int) {
    self.branch = branch
    self.step = step
  }
}
