internal import Language
internal import PBFT
internal import Simulation

/// Methods that write each part of a session file.
///
/// Between calls, `cursor` holds the branch and step that a ``SessionReader`` would reach by
/// replaying the lines written so far.
extension SessionWriter {
  private mutating func write(_ command: TimeCommand) { lines.append(command.text) }

  /// Writes a `goto` command for `target`, unless the cursor is already there.
  mutating func moveCursor(to target: Cursor) {
    guard target != cursor else { return }
    let name = branches.first { $0.id == target.branchID }?.name
    write(.goTo(step: target.step, branch: target.branchID == cursor.branchID ? nil : name))
    cursor = target
  }

  // MARK: Branches

  /// Writes `forget` commands for the deleted timeline branches.
  ///
  /// Descendants of a deleted branch need no command, because `forget` deletes them too.
  mutating func writeDeletedBranches(_ history: History) {
    let hasSameBranches = branches.indices.allSatisfy {
      history.branches.indices.contains($0) && history.branches[$0].id == branches[$0].id
    }
    if hasSameBranches { return }
    let remainingBranchIDs = Set(history.branches.map(\.id))
    let deletedBranches = branches.filter { !remainingBranchIDs.contains($0.id) }
    if deletedBranches.isEmpty { return }
    if !remainingBranchIDs.contains(cursor.branchID) {
      moveCursor(to: Cursor(branchID: 0, step: 0))
    }
    for branch in deletedBranches {
      if let parent = branch.parent, remainingBranchIDs.contains(parent) {
        write(.forget(branch.name))
      }
    }
    branches.removeAll { !remainingBranchIDs.contains($0.id) }
    writtenLessonStops.removeAll { !remainingBranchIDs.contains($0.cursor.branchID) }
  }

  /// Writes a `name` command for each branch that has been renamed since it was last written.
  mutating func writeBranchNames(_ history: History) {
    var renameQueue = branches.indices.filter { branches[$0].name != history.branches[$0].name }
    while let firstPendingIndex = renameQueue.first {
      if let positionInQueue = renameQueue.firstIndex(where: {
        isNameAvailable(history.branches[$0].name, for: $0)
      }) {
        let index = renameQueue.remove(at: positionInQueue)
        rename(index, to: history.branches[index].name)
      } else {
        // The renames form a cycle, so give one branch a temporary name to break the cycle.
        var suffixNumber = 1
        while !isNameAvailable("aside-\(suffixNumber)", for: firstPendingIndex)
          || history.index(named: "aside-\(suffixNumber)") != nil
        { suffixNumber += 1 }
        rename(firstPendingIndex, to: "aside-\(suffixNumber)")
      }
    }
  }

  /// Returns whether no other branch in the session file is called `name`.
  ///
  /// The comparison ignores case.
  private func isNameAvailable(_ name: String, for index: Int) -> Bool {
    !branches.indices.contains {
      $0 != index && branches[$0].name.lowercased() == name.lowercased()
    }
  }

  private mutating func rename(_ index: Int, to name: String) {
    if cursor.branchID != branches[index].id {
      moveCursor(to: Cursor(branchID: branches[index].id, step: branches[index].endStep))
    }
    write(.name(name))
    branches[index].name = name
  }

  // MARK: Recorded actions

  /// Writes a branch's new actions to the session file.
  mutating func writeActions(of index: Int, _ history: History) {
    let isNew = index == branches.count
    guard isNew || branches[index].endStep < history.branches[index].end else { return }
    if isNew { writeNewBranch(index, history) }
    let branch = history.branches[index]
    var lastWrittenStep = branches[index].endStep
    var lastHashedStep: Int = isNew ? branch.forkStep : lastWrittenStep
    moveCursor(to: Cursor(branchID: branch.id, step: lastWrittenStep))
    let firstStepToHash =
      (lastWrittenStep / Self.stepsBetweenHashChecks + 1) * Self.stepsBetweenHashChecks
    for step in Array(
      stride(from: firstStepToHash, to: branch.end, by: Self.stepsBetweenHashChecks)) + [
        branch.end
      ]
    {
      lines += history.recordedActions(of: index, after: lastWrittenStep, upTo: step).map {
        $0.text(in: history)
      }
      lines.append(
        Session.Entry.eventHash(ReplayChecksum((lastHashedStep + 1)...step, of: index, in: history))
          .text)
      (lastWrittenStep, lastHashedStep) = (step, step)
    }
    branches[index].endStep = branch.end
    cursor = Cursor(branchID: branch.id, step: branch.end)
  }

  /// Writes the first action of a new timeline branch, followed by the branch's name.
  ///
  /// When the session is loaded, replaying that action creates the branch.
  private mutating func writeNewBranch(_ index: Int, _ history: History) {
    let branch = history.branches[index]
    guard let parent = branch.parent.map({ history.branches[$0] }) else { return }
    moveCursor(to: Cursor(branchID: parent.id, step: branch.forkStep))
    let firstStep = branch.forkStep + 1
    lines += history.recordedActions(of: index, after: branch.forkStep, upTo: firstStep).map {
      $0.text(in: history)
    }
    write(.name(branch.name))
    branches.append(
      WrittenBranch(id: branch.id, parent: parent.id, name: branch.name, endStep: firstStep))
    cursor = Cursor(branchID: branch.id, step: firstStep)
  }

  // MARK: Questions, notes, lesson stops, breakpoints and watch expressions

  mutating func writeQuestions(of index: Int, _ history: History) {
    let changed: [AskedQuestion] = history.branches[index].questions(
      notIn: branches[index].questions)
    branches[index].questions = history.branches[index].questions
    if changed.isEmpty { return }
    if cursor.branchID != branches[index].id {
      moveCursor(to: Cursor(branchID: branches[index].id, step: branches[index].endStep))
    }
    lines += changed.map { Session.Entry.question($0).text }
  }

  mutating func writeNotes(of index: Int, _ history: History) {
    let (removed, written) = history.branches[index].changesOfNotes(since: branches[index].notes)
    for note in removed.map({ Note(step: $0.step, text: "", on: $0.screen) }) + written {
      moveCursor(to: Cursor(branchID: branches[index].id, step: note.step))
      let entry: Session.Entry =
        note.screen.map { .note(note.text, on: $0) } ?? .historyCommand(.note(note.text))
      lines.append(entry.text)
    }
    branches[index].notes = history.branches[index].notes
  }

  mutating func writeLessonStops(_ newStops: [LessonStop]) {
    var writtenCount = writtenLessonStops.count
    if !newStops.starts(with: writtenLessonStops) {
      lines.append(Session.Entry.reachedLessonStop(0).text)
      writtenCount = 0
    }
    for stop in newStops[writtenCount...] {
      moveCursor(to: stop.cursor)
      lines.append(Session.Entry.reachedLessonStop(stop.number).text)
    }
    writtenLessonStops = newStops
  }

  /// Writes the commands that turn the previously written list of breakpoints or watch expressions
  /// into `newItems`.
  mutating func writeListChanges<Item: Equatable>(
    _ list: WritableKeyPath<Self, [Item]>, now newItems: [Item], _ add: (Item) -> TimeCommand,
    _ remove: (Item?) -> TimeCommand
  ) {
    var writtenItems = self[keyPath: list]
    if !newItems.starts(with: writtenItems.filter(newItems.contains)) {
      write(remove(nil))
      writtenItems = []
    }
    for item in writtenItems where !newItems.contains(item) { write(remove(item)) }
    for item in newItems where !writtenItems.contains(item) { write(add(item)) }
    self[keyPath: list] = newItems
  }
}

extension RecordedAction {
  /// Returns the line of the session file that replays this action.
  fileprivate func text(in history: History) -> String {
    switch self {
    // Write a single step as `step`, not `step 1`. Only a bare `step` can start a new timeline
    // branch; `step 1` would follow the existing branch.
    case .steps(1): Command.step.text
    case .steps(let count): TimeCommand.forward(count).text
    case .wait(let time): Command.run(time).text
    case .command(let command):
      command.encodedForSession(clients: history.world.configuration.clientCount).text
    case .skipped(let command): Session.Entry.skipped(command).text
    }
  }
}
