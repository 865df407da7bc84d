internal import PBFT

/// What was done on a branch, step by step.
///
/// Hardly anything but one event after the other happens in a long history, so only what is something else takes
/// room.
struct ActionList: Sendable {
  /// What was not a single step, in order.
  private var others: [(index: Int, action: History.Action)] = []
  private(set) var count = 0

  mutating func append(_ action: History.Action) {
    if action != .step { others.append((count, action)) }
    count += 1
  }
}

extension ActionList: RandomAccessCollection {
  var startIndex: Int { 0 }
  var endIndex: Int { count }

  subscript(index: Int) -> History.Action {
    precondition(indices.contains(index), "no action has this number")
    let found: Int = others.partitionPoint { $0.index >= index }
    return found < others.count && others[found].index == index ? others[found].action : .step
  }
}
