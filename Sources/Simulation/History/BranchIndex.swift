/// Finds a branch among many by its name, or by what began it.
///
/// It is only for look-ups and never walked: the order of a table decides nothing.
struct BranchIndex: Sendable {
  /// What was done where, so that a branch began.
  struct Opening: Hashable, Sendable {
    let parent: Int
    let fork: Int
    let action: History.Action
  }

  private var openings: [Opening: Int] = [:]
  /// By the name in lower case.
  private var names: [String: Int] = [:]
  /// The numbers below these have been given to branches of the same name.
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
    // A number may be free again.
    numbers = [:]
  }

  /// The branch that this has begun.
  subscript(opening: Opening) -> Int? { openings[opening] }

  /// The branch with this name; upper and lower case are the same.
  subscript(name: String) -> Int? { names[name.lowercased()] }

  /// The name, or the name with the first number that no branch has yet; cut to what a name may have.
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
