/// An index of history branches, by name and by the action that started each branch.
///
/// The dictionaries are never iterated, so their unpredictable order cannot affect a simulation.
struct BranchLookup: Sendable {
  /// The fork point and first action of a branch.
  struct Origin: Hashable, Sendable {
    let parent: Int
    let forkStep: Int
    let action: History.Action
  }

  private var branchesByOrigin: [Origin: Int] = [:]
  /// The index of each branch, keyed by its lowercased name.
  private var branchesByName: [String: Int] = [:]
  /// The next numeric suffix to try for each base name.
  private var nextSuffixes: [String: Int] = [:]

  init(_ branches: [Branch]) {
    for (index, branch) in branches.enumerated() {
      add(branch, begunBy: branch.actions.first, at: index)
    }
  }

  mutating func add(_ branch: Branch, begunBy action: History.Action?, at index: Int) {
    branchesByName[branch.name.lowercased()] = index
    if let parent = branch.parent, let action {
      branchesByOrigin[Origin(parent: parent, forkStep: branch.forkStep, action: action)] = index
    }
  }

  mutating func rename(_ oldName: String, to newName: String, at index: Int) {
    branchesByName[oldName.lowercased()] = nil
    branchesByName[newName.lowercased()] = index
    // The rename may have freed a numeric suffix.
    nextSuffixes = [:]
  }

  /// The index of the branch with this fork point and first action.
  subscript(origin: Origin) -> Int? { branchesByOrigin[origin] }

  /// The index of the branch with this name, ignoring case.
  subscript(name: String) -> Int? { branchesByName[name.lowercased()] }

  /// Returns an unused branch name, truncating `name` and adding a numeric suffix as needed.
  mutating func uniqueName(_ name: String) -> String {
    let truncatedName = String(name.prefix(Branch.maxNameLength))
    guard self[truncatedName] != nil else { return truncatedName }
    var suffixNumber = nextSuffixes[name] ?? 2
    while true {
      let suffix = "-\(suffixNumber)"
      let candidate = String(name.prefix(Branch.maxNameLength - suffix.count)) + suffix
      suffixNumber += 1
      guard self[candidate] != nil else {
        nextSuffixes[name] = suffixNumber
        return candidate
      }
    }
  }
}
