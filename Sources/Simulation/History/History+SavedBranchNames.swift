/// Reads the names of a session's branches, because the file does not say who chose them.
extension History {
  /// Marks the branches whose names the program has made up; call it once, after loading.
  package mutating func recogniseDefaultNames() {
    for index in branches.indices where !branches[index].hasDefaultName {
      branches[index].hasDefaultName = couldHaveMadeUpName(of: branches[index])
    }
  }

  private func couldHaveMadeUpName(of branch: Branch) -> Bool {
    guard let parent = branch.parent, let first = branch.actions.first else {
      return branch.name == "main"
    }
    // A suffix such as `-2` may have replaced the end of a long name.
    var stem = branch.name[...]
    while stem.last?.isNumber ?? false { stem.removeLast() }
    stem = stem.last == "-" ? stem.dropLast() : branch.name[...]
    func matches(_ name: String) -> Bool {
      name == branch.name || name == stem
        || branch.name.count == Branch.maxNameLength && name.hasPrefix(stem)
    }
    if matches(first.branchName) { return true }
    guard branch.name.hasPrefix(Branch.Naming.takenBackPrefix) else { return false }
    if matches(Branch.Naming.without(.step).text) { return true }
    // The command that was taken back comes after the fork, on the parent or on a later branch.
    return branches[parent...].contains { other in
      other.actions.dropFirst(max(branch.forkStep - other.forkStep, 0)).contains {
        guard case .command(let command) = $0 else { return false }
        return matches(Branch.Naming.without(command).text)
      }
    }
  }
}
