internal import Language
internal import PBFT
internal import Simulation

/// The methods that write each part of a session.
///
/// Each method keeps `cursor` at the position that a ``SessionReader`` reaches by replaying the
/// lines so far.
extension SessionWriter {
  private mutating func write(_ command: TimeCommand) { lines.append(command.text) }

  mutating func go(to target: Cursor) {
    guard target != cursor else { return }
    let name = branches.first { $0.id == target.branch }?.name
    write(.goTo(step: target.step, branch: target.branch == cursor.branch ? nil : name))
    cursor = target
  }

  // MARK: Branches

  /// Writes a `forget` command for each deleted timeline branch.
  ///
  /// Descendants of a deleted branch need no command, because `forget` deletes them too.
  mutating func writeDeletedBranches(_ history: History) {
    let isSame = branches.indices.allSatisfy {
      history.branches.indices.contains($0) && history.branches[$0].id == branches[$0].id
    }
    if isSame { return }
    let kept = Set(history.branches.map(\.id))
    let deleted = branches.filter { !kept.contains($0.id) }
    if deleted.isEmpty { return }
    if !kept.contains(cursor.branch) { go(to: Cursor(branch: 0, step: 0)) }
    for branch in deleted {
      if let parent = branch.parent, kept.contains(parent) { write(.forget(branch.name)) }
    }
    branches.removeAll { !kept.contains($0.id) }
    stops.removeAll { !kept.contains($0.cursor.branch) }
  }

  /// Writes a `name` command for each branch that has been renamed since it was last written.
  mutating func writeBranchNames(_ history: History) {
    var toRename = branches.indices.filter { branches[$0].name != history.branches[$0].name }
    while let first = toRename.first {
      if let free = toRename.firstIndex(where: { isFree(history.branches[$0].name, for: $0) }) {
        let index = toRename.remove(at: free)
        rename(index, to: history.branches[index].name)
      } else {
        // The renames form a cycle, so give one branch a temporary name to break the cycle.
        var number = 1
        while !isFree("aside-\(number)", for: first)
          || history.index(named: "aside-\(number)") != nil
        { number += 1 }
        rename(first, to: "aside-\(number)")
      }
    }
  }

  /// Whether no other written branch has this name, ignoring case.
  private func isFree(_ name: String, for index: Int) -> Bool {
    !branches.indices.contains {
      $0 != index && branches[$0].name.lowercased() == name.lowercased()
    }
  }

  private mutating func rename(_ index: Int, to name: String) {
    if cursor.branch != branches[index].id {
      go(to: Cursor(branch: branches[index].id, step: branches[index].end))
    }
    write(.name(name))
    branches[index].name = name
  }

  // MARK: Recorded actions

  /// Writes the actions of a branch that have not been written yet.
  mutating func writeActions(of index: Int, _ history: History) {
    let isNew = index == branches.count
    guard isNew || branches[index].end < history.branches[index].end else { return }
    if isNew { open(index, history) }
    let branch = history.branches[index]
    var writtenUpTo = branches[index].end
    var checkedUpTo: Int = isNew ? branch.fork : writtenUpTo
    go(to: Cursor(branch: branch.id, step: writtenUpTo))
    let first = (writtenUpTo / Self.interval + 1) * Self.interval
    for step in Array(stride(from: first, to: branch.end, by: Self.interval)) + [branch.end] {
      lines += history.recordedActions(of: index, after: writtenUpTo, upTo: step).map {
        $0.text(in: history)
      }
      lines.append(
        Session.Entry.check(EventCheck((checkedUpTo + 1)...step, of: index, in: history)).text)
      (writtenUpTo, checkedUpTo) = (step, step)
    }
    branches[index].end = branch.end
    cursor = Cursor(branch: branch.id, step: branch.end)
  }

  /// Writes the start of a new timeline branch: its first action, which creates the fork on replay,
  /// and then its name.
  private mutating func open(_ index: Int, _ history: History) {
    let branch = history.branches[index]
    guard let parent = branch.parent.map({ history.branches[$0] }) else { return }
    go(to: Cursor(branch: parent.id, step: branch.fork))
    let first = branch.fork + 1
    lines += history.recordedActions(of: index, after: branch.fork, upTo: first).map {
      $0.text(in: history)
    }
    write(.name(branch.name))
    branches.append(WrittenBranch(id: branch.id, parent: parent.id, name: branch.name, end: first))
    cursor = Cursor(branch: branch.id, step: first)
  }

  // MARK: Notes, lesson pauses, breakpoints and watch expressions

  mutating func writeNotes(of index: Int, _ history: History) {
    let (old, new) = (branches[index].notes, history.branches[index].notes)
    if old == new { return }
    let id = branches[index].id
    for note in old where !new.contains(where: { $0.step == note.step }) {
      go(to: Cursor(branch: id, step: note.step))
      write(.note(""))
    }
    for note in new where !old.contains(note) {
      go(to: Cursor(branch: id, step: note.step))
      write(.note(note.text))
    }
    branches[index].notes = new
  }

  mutating func writeStops(_ new: [Stop]) {
    var writtenCount = stops.count
    if !new.starts(with: stops) {
      lines.append(Session.Entry.reached(0).text)
      writtenCount = 0
    }
    for stop in new[writtenCount...] {
      go(to: stop.cursor)
      lines.append(Session.Entry.reached(stop.number).text)
    }
    stops = new
  }

  /// Writes the commands that turn the previously written list of breakpoints or watch expressions
  /// into `newItems`.
  mutating func writeListChanges<Item: Equatable>(
    _ list: WritableKeyPath<Self, [Item]>, now new: [Item], _ add: (Item) -> TimeCommand,
    _ remove: (Item?) -> TimeCommand
  ) {
    var written = self[keyPath: list]
    if !new.starts(with: written.filter(new.contains)) {
      write(remove(nil))
      written = []
    }
    for item in written where !new.contains(item) { write(remove(item)) }
    for item in new where !written.contains(item) { write(add(item)) }
    self[keyPath: list] = new
  }
}

extension RecordedAction {
  /// Returns the session line that replays this action.
  ///
  /// A single event is written as `step`, which can start a new timeline branch. `step 1` would
  /// only move along the existing branch.
  fileprivate func text(in history: History) -> String {
    switch self {
    case .steps(1): Command.step.text
    case .steps(let count): TimeCommand.forward(count).text
    case .wait(let time): Command.run(time).text
    case .command(let command):
      command.encodedForSession(clients: history.world.configuration.clientCount).text
    case .skipped(let command): Session.Entry.skipped(command).text
    }
  }
}
