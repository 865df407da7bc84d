internal import Language
package import Simulation

/// Moves a history for `undo` and `redo`.
extension ActionLog {
  /// Returns to the state before some steps, on a branch that goes on without their commands.
  package func undo(_ steps: Steps, in history: inout History) throws(CommandError) {
    // An action in the past has left a branch that does not contain it.
    if let earlier = steps.action?.before.position, let branch = history.index(ofBranchAt: earlier),
      history.lastCommonStep(branch, history.branch) <= steps.start, branch != history.branch
    {
      return history.go(to: branch, step: earlier.step)
    }
    let first: Command? = userCommands(of: steps, in: history).own.first
    history = try history.forked(at: steps.start, named: .without(first ?? .step))
    // The branch begins with a short wait, in which events of the same instant may have run.
    if history.step > steps.start + 1 { history.seek(steps.start) }
  }

  /// Removes and returns the undo that `redo` reverses.
  package mutating func takeLatestUndo(in history: History) throws(CommandError) -> Undo {
    guard undos.last?.position == history.position else {
      throw CommandError("there is no undo to reverse; `step` goes forward in time")
    }
    return undos.removeLast()
  }
}

extension ActionLog.Undo {
  /// Returns to the undone position.
  ///
  /// - Returns: The command that deletes the undo's own branch, which is of no further use unless the
  ///   user has named it or added a note.
  package func reverse(in history: inout History) throws(CommandError) -> TimeCommand? {
    guard let undone = undoneState?.position, let branch = history.index(ofBranchAt: undone) else {
      throw CommandError("the branch with the undone command was deleted")
    }
    let left: Branch = history.branches[history.branch]
    history.go(to: branch, step: undone.step)
    return left.name == newBranchName && left.notes.isEmpty ? .forget(left.name) : nil
  }
}
