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
  /// Maps each branch's lowercased name to its index.
  private var branchesByName: [String: Int] = [:]
  /// The next suffix to try when a name is already taken, such as 3 once `attack` and `attack-2`
  /// exist.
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
    // A numbered name such as `attack-2` may be free again, so restart the numbering.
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
