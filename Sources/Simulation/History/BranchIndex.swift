/// An index of branches by name and by the action that started them.
///
/// The dictionaries are never iterated, so their order cannot affect a run.
struct BranchIndex: Sendable {
  /// The fork point and first action of a branch.
  struct Origin: Hashable, Sendable {
    let parent: Int
    let fork: Int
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
      branchesByOrigin[Origin(parent: parent, fork: branch.fork, action: action)] = index
    }
  }

  mutating func rename(_ old: String, to new: String, at index: Int) {
    branchesByName[old.lowercased()] = nil
    branchesByName[new.lowercased()] = index
    // The rename may have freed a numeric suffix.
    nextSuffixes = [:]
  }

  /// The index of the branch with this fork point and first action.
  subscript(origin: Origin) -> Int? { branchesByOrigin[origin] }

  /// The index of the branch with this name, ignoring case.
  subscript(name: String) -> Int? { branchesByName[name.lowercased()] }

  /// Returns an unused branch name, truncating `name` and adding a numeric suffix as needed.
  mutating func uniqueName(_ name: String) -> String {
    let truncated = String(name.prefix(Branch.maxNameLength))
    guard self[truncated] != nil else { return truncated }
    var number = nextSuffixes[name] ?? 2
    while true {
      let suffix = "-\(number)"
      let candidate = String(name.prefix(Branch.maxNameLength - suffix.count)) + suffix
      number += 1
      guard self[candidate] != nil else {
        nextSuffixes[name] = number
        return candidate
      }
    }
  }
}
