internal import PBFT

/// Renaming, deleting and restoring branches, and removing breakpoints.
extension History {
  // MARK: Branches

  mutating func renameCurrentBranch(to name: String, isDefault: Bool = false) throws(CommandError) {
    guard Branch.isValidName(name) else {
      throw CommandError(
        "\(name) is not a valid branch name",
        help: "use 1 to \(Branch.maxNameLength) letters, digits, - or _, but not only digits "
          + "and not start, end, of or off")
    }
    if let existingIndex = index(named: name), existingIndex != branch {
      throw CommandError("another branch is already called \(name)")
    }
    let oldName = branches[branch].name
    if name == oldName { return }
    branches[branch].name = name
    branches[branch].hasDefaultName = isDefault
    branchLookup.rename(oldName, to: name, at: branch)
  }

  mutating func deleteBranch(_ name: String) throws(CommandError) {
    let targetIndex = try requireBranch(named: name)
    guard targetIndex != 0 else {
      throw CommandError(
        "the first branch cannot be deleted because it contains the start of the run")
    }
    var deletedIndices = Set([targetIndex])
    // Children come after their parents in the array, so one pass finds all descendants.
    for index in branches.indices {
      if let parent = branches[index].parent, deletedIndices.contains(parent) {
        deletedIndices.insert(index)
      }
    }
    guard !deletedIndices.contains(branch) else {
      throw CommandError(
        "the current step depends on branch \(name)", help: "go to another branch first")
    }
    var newIndices: [Int?] = []
    var remainingBranches: [Branch] = []
    for index in branches.indices {
      newIndices.append(deletedIndices.contains(index) ? nil : remainingBranches.count)
      if deletedIndices.contains(index) {
        stepCount -= branches[index].actions.count
      } else {
        remainingBranches.append(branches[index])
      }
    }
    for index in remainingBranches.indices {
      remainingBranches[index].parent = remainingBranches[index].parent.flatMap { newIndices[$0] }
    }
    branches = remainingBranches
    branchLookup = BranchLookup(branches)
    branch = newIndices[branch] ?? 0
  }

  /// Replays a deleted branch with its notes and questions, and returns its index.
  ///
  /// `earlier` is the list of branches from before the deletion, and `index` refers to it. Replaying
  /// follows any branch that has since been made with the same commands.
  package mutating func restoreBranch(_ index: Int, from earlier: [Branch]) throws(CommandError)
    -> Int
  {
    let old: Branch = earlier[index]
    if let existing = branches.firstIndex(where: { $0.id == old.id }) { return existing }
    let parent: Int = try restoreBranch(old.parent ?? 0, from: earlier)
    let branchCount: Int = branches.count
    go(to: parent, step: old.forkStep)
    for offset in 0..<old.actions.count { _ = try performAndRecord(old.actions[offset]) }
    if branch >= branchCount, self.index(named: old.name) == nil {
      try renameCurrentBranch(to: old.name, isDefault: old.hasDefaultName)
    }
    for question in old.questions { store(question) }
    for oldNote in old.notes where note(at: oldNote.step, on: oldNote.screen) == nil {
      seek(oldNote.step)
      try setNote(oldNote.text, on: oldNote.screen)
    }
    return branch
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
