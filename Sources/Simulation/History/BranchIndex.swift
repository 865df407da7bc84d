/// An index of branches by name and by the action that started them.
///
/// The dictionaries are never iterated, so their order cannot affect a run.
struct BranchIndex: Sendable {
  /// The fork point and first action of a branch.
  struct Opening: Hashable, Sendable {
    let parent: Int
    let fork: Int
    let action: History.Action
  }

  private var openings: [Opening: Int] = [:]
  /// The index of each branch, keyed by its lowercased name.
  private var names: [String: Int] = [:]
  /// The next numeric suffix to try for each base name.
  private var numbers: [String: Int] = [:]

  init(_ branches: [Branch]) {
    for (place, branch) in branches.enumerated() {
      add(branch, begunBy: branch.actions.first, at: place)
    }
  }

  mutating func add(_ branch: Branch, begunBy action: History.Action?, at place: Int) {
    names[branch.name.lowercased()] = place
    if let parent = branch.parent, let action {
      openings[Opening(parent: parent, fork: branch.fork, action: action)] = place
    }
  }

  mutating func rename(_ old: String, to new: String, at place: Int) {
    names[old.lowercased()] = nil
    names[new.lowercased()] = place
    // The rename may have freed a numeric suffix.
    numbers = [:]
  }

  /// The index of the branch with this fork point and first action.
  subscript(opening: Opening) -> Int? { openings[opening] }

  /// The index of the branch with this name, ignoring case.
  subscript(name: String) -> Int? { names[name.lowercased()] }

  /// Returns an unused branch name, truncating `name` and adding a numeric suffix as needed.
  mutating func free(_ name: String) -> String {
    let short = String(name.prefix(Branch.longestName))
    guard self[short] != nil else { return short }
    var number = numbers[name] ?? 2
    while true {
      let suffix = "-\(number)"
      let free = String(name.prefix(Branch.longestName - suffix.count)) + suffix
      number += 1
      guard self[free] != nil else {
        numbers[name] = number
        return free
      }
    }
  }
}
