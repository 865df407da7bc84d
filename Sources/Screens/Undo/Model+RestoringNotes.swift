internal import Language
internal import Scenarios
internal import Simulation

/// Notes that a command has taken out of the history.
struct NoteRemoval: Sendable {
  enum Kind: Sendable {
    /// A note was replaced by another, whose text is empty if the note was only removed.
    case note(Note, by: Note, at: Moment)
    case branches([Int], name: String)
  }

  /// Its branch indices refer to `earlierBranches`.
  let kind: Kind
  let earlierBranches: [Branch]
  /// The number of actions that the log had recorded by then.
  let actionCount: Int
}

/// Lets undo bring back a note that was replaced, removed, or deleted with its branch.
extension Model {
  mutating func recordDeletion(ofBranch name: String, from earlier: [Branch]) {
    let remaining = Set(history.branches.map(\.id))
    let deleted: [Int] = earlier.indices.filter { !remaining.contains(earlier[$0].id) }
    guard deleted.contains(where: { !earlier[$0].notes.isEmpty }) else { return }
    recordRemoval(.branches(deleted, name: name), from: earlier)
  }

  mutating func recordRemoval(_ kind: NoteRemoval.Kind, from earlier: [Branch]) {
    noteRemovals.append(
      NoteRemoval(kind: kind, earlierBranches: earlier, actionCount: actionLog.actionCount))
    let undo: String = display.isPlainMode ? "`undo`" : keys.name(of: .undo)
    notice = notice.map { Notice("\($0.text); \(undo) brings it back", .lasting) }
  }

  mutating func restoreNotes(_ removal: NoteRemoval) throws(InputRefusal) {
    let olderRemovals: [NoteRemoval] = noteRemovals.dropLast()
    let stateBefore: ActionLog<UndoableScreen>.State = undoableState
    // No step is undone, so the action log has nothing to offer.
    actionLog.activity = nil
    switch removal.kind {
    case .note(let old, let new, let moment):
      let branch: Int = try restoreBranch(moment.branch, from: removal.earlierBranches)
      let isOnCurrentBranch: Bool = history.lastCommonStep(branch, history.branch) >= moment.step
      history.go(to: isOnCurrentBranch ? history.branch : branch, step: moment.step)
      try replace(history.note(at: new.step, on: new.screen), with: old)
      actionLog.undos.append(
        ActionLog.Undo(to: history.position, from: stateBefore, undoneEdit: (old, new)))
      let redo: String = display.isPlainMode ? "`redo`" : keys.typing("redo")
      notice = Notice("restored the note \"\(old.text)\"; type \(redo) to reverse this")
    case .branches(let indices, let name):
      for index in indices { _ = try restoreBranch(index, from: removal.earlierBranches) }
      notice = Notice("restored branch \(name) with its notes")
    }
    noteRemovals = olderRemovals
  }

  /// Restores a branch if it has been deleted, and stays at the current step.
  private mutating func restoreBranch(_ index: Int, from earlier: [Branch]) throws(InputRefusal)
    -> Int
  {
    var restored: History = history
    do throws(CommandError) {
      let newIndex: Int = try restored.restoreBranch(index, from: earlier)
      restored.go(to: history.branch, step: history.step)
      let hasNewBranches: Bool = restored.branches.count > history.branches.count
      history = restored
      if hasNewBranches {
        teachingAids.writtenNotes = WrittenNotes(teachingAids.writtenNotes.records, in: history)
      }
      return newIndex
    } catch { throw InputRefusal(error) }
  }
}
