internal import PBFT

/// Renaming and deleting branches, and editing notes and breakpoints.
extension History {
  // MARK: Branches

  mutating func rename(_ name: String) throws(CommandError) {
    guard Branch.isName(name) else {
      throw CommandError(
        "\(name) is not a valid branch name",
        help: "use 1 to \(Branch.longestName) letters, digits, - or _, but not only digits "
          + "and not start, end, of or off")
    }
    if let other = index(named: name), other != branch {
      throw CommandError("another branch is already called \(name)")
    }
    let old = branches[branch].name
    if name == old { return }
    branches[branch].name = name
    branchIndex.rename(old, to: name, at: branch)
  }

  mutating func forget(_ name: String) throws(CommandError) {
    let target = try known(name)
    guard target != 0 else {
      throw CommandError(
        "the first branch cannot be deleted because it contains the start of the run")
    }
    var gone = Set([target])
    // Children come after their parents in the array, so one pass finds all descendants.
    for index in branches.indices {
      if let parent = branches[index].parent, gone.contains(parent) { gone.insert(index) }
    }
    guard !gone.contains(branch) else {
      throw CommandError(
        "the current step depends on branch \(name)", help: "go to another branch first")
    }
    var places: [Int?] = []
    var kept: [Branch] = []
    for index in branches.indices {
      places.append(gone.contains(index) ? nil : kept.count)
      if gone.contains(index) {
        stepCount -= branches[index].actions.count
      } else {
        kept.append(branches[index])
      }
    }
    for index in kept.indices { kept[index].parent = kept[index].parent.flatMap { places[$0] } }
    branches = kept
    branchIndex = BranchIndex(branches)
    branch = places[branch] ?? 0
  }

  // MARK: Notes

  /// Returns the note attached to a step of the current branch.
  public func note(at step: Int) -> String? {
    branches[owner(of: step)].notes.first { $0.step == step }?.text
  }

  mutating func setNote(_ text: String) throws(CommandError) {
    guard text.utf8.count <= Note.longestText else {
      throw CommandError(
        "a note of \(text.utf8.count) bytes is too long",
        help: "the limit is \(Note.longestText) bytes")
    }
    let here = owner(of: step)
    let step = step
    branches[here].notes.removeAll { $0.step == step }
    guard !text.isEmpty else { return }
    let after = branches[here].notes.firstIndex { $0.step > step }
    let note = Note(step: step, text: text)
    branches[here].notes.insert(note, at: after ?? branches[here].notes.endIndex)
  }

  // MARK: Breakpoints

  mutating func removeBreakpoint(_ condition: Condition?) throws(CommandError) {
    guard let condition else {
      breakpoints = []
      return
    }
    guard let index = breakpoints.firstIndex(of: condition) else {
      throw CommandError("there is no such breakpoint", help: "`break off` removes all breakpoints")
    }
    breakpoints.remove(at: index)
  }
}
