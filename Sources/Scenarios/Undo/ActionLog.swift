package import Simulation

/// The user's actions since the session was opened, and the undos that can still be reversed.
///
/// An action is everything that one key, menu entry or command has done to the simulation. The program
/// and the grader of written answers both use this log, so `undo` means the same in both. `Screen`
/// is whatever else an undo restores.
package struct ActionLog<Screen: Sendable>: Sendable {
  /// What undo and redo restore.
  package struct State: Sendable {
    package let position: HistoryPosition
    package let screen: Screen

    package init(_ position: HistoryPosition, screen: Screen) {
      self.position = position
      self.screen = screen
    }
  }

  /// What the input that is being handled has done so far.
  package enum Activity: Equatable, Sendable {
    /// An action that builds a branch, such as `retract`, has a name for the notice of its undo.
    case action(name: String?)
    case automaticRequest, undo
  }

  package struct Entry: Sendable {
    package let before: State
    /// The first step that differs from the run without the action.
    let firstStep: HistoryPosition
    let lastStep: Int
    package let activity: Activity
    /// The value of `actionCount` after this action.
    let number: Int
  }

  /// An undo that `redo` can reverse, as long as the history stays at `position`.
  package struct Undo: Sendable {
    let position: HistoryPosition
    /// Nil if the undo has left another session.
    package let undoneState: State?
    /// The name of the branch that the undo has made, if any.
    var newBranchName: String?
    /// The note that the undo has restored, if any, and the one that had replaced it.
    package let undoneEdit: (old: Note, new: Note)?

    package init(
      to position: HistoryPosition, from undoneState: State?,
      undoneEdit: (old: Note, new: Note)? = nil
    ) {
      self.position = position
      self.undoneState = undoneState
      self.undoneEdit = undoneEdit
    }
  }

  private static var maxEntries: Int { 1_000 }

  private var entries: [Entry] = []
  /// The number of entries that were ever added.
  package private(set) var actionCount: Int = 0
  package var undos: [Undo] = []
  package var stateBeforeInput: State?
  package var activity: Activity?
  /// The number of branches before the undo that is under way.
  private var branchCountBeforeUndo: Int = 0

  package init() {}

  // MARK: Recording

  /// Notes the state that `redo` returns to.
  package mutating func beginUndo(from state: State, in history: History) {
    activity = .undo
    stateBeforeInput = state
    branchCountBeforeUndo = history.branches.count
  }

  /// Records what has happened since `stateBeforeInput`.
  ///
  /// Returns whether that is an undo which `redo` can reverse: one that has not failed.
  @discardableResult
  package mutating func recordActivity(in history: History) -> Bool {
    guard let activity = activity.take(), let before = stateBeforeInput else { return false }
    guard activity == .undo else {
      addEntry(for: activity, since: before, in: history)
      return false
    }
    guard before.position != history.position else { return false }
    var undo: Undo = Undo(to: history.position, from: before)
    if history.branch >= branchCountBeforeUndo {
      undo.newBranchName = history.branches[history.branch].name
    }
    undos.append(undo)
    return true
  }

  /// Forgets the undos that the user has moved away from.
  package mutating func endInput(in history: History) {
    stateBeforeInput = nil
    if let undo = undos.last, undo.position != history.position { undos = [] }
  }

  /// Ends one command of several that came together, so that undo takes them back one by one.
  package mutating func beginNextInput(from state: State, in history: History) {
    recordActivity(in: history)
    endInput(in: history)
    stateBeforeInput = state
  }

  private mutating func addEntry(for activity: Activity, since before: State, in history: History) {
    guard let branch = history.index(ofBranchAt: before.position) else { return }
    let start: Int = min(before.position.step, history.lastCommonStep(branch, history.branch))
    guard start < history.step else { return }
    if entries.count == Self.maxEntries { entries.removeFirst() }
    actionCount += 1
    entries.append(
      Entry(
        before: before, firstStep: history.storedPosition(ofStep: start + 1),
        lastStep: history.step, activity: activity, number: actionCount))
  }

  // MARK: Finding entries

  /// Returns whether the current branch has an action of the user's after the first `count`.
  package func hasAction(after count: Int, in history: History) -> Bool {
    entries.contains {
      $0.number > count && $0.activity != .automaticRequest
        && history.isOnCurrentBranch($0.firstStep)
    }
  }

  /// Returns the last entry that has contributed to the current branch up to a step.
  func lastEntry(upTo step: Int, in history: History) -> Entry? {
    entries.last { $0.firstStep.step <= step && history.isOnCurrentBranch($0.firstStep) }
  }

  /// Returns the entry whose first step on the current branch follows `step`.
  func entry(startingAfter step: Int, in history: History) -> Entry? {
    entries.last { $0.firstStep.step == step + 1 && history.isOnCurrentBranch($0.firstStep) }
  }
}
