internal import PBFT

/// The action taken at each step of a branch.
///
/// Almost every action in a long history is `.step`, so only the other actions are stored.
struct ActionList: Sendable {
  /// The actions other than `.step`, sorted by index.
  private var nonStepActions: [(index: Int, action: History.Action)] = []
  private(set) var count = 0

  mutating func append(_ action: History.Action) {
    if action != .step { nonStepActions.append((count, action)) }
    count += 1
  }

  /// Returns the index of the last command before `end`, without reading the steps between.
  func indexOfLastCommand(before end: Int) -> Int? {
    nonStepActions[..<nonStepActions.partitionPoint { $0.index >= end }].last {
      if case .command = $0.action { true } else { false }
    }?.index
  }

  /// Returns the actions other than `.step` in a range, without reading the steps between.
  func nonStepActions(in range: Range<Int>) -> ArraySlice<(index: Int, action: History.Action)> {
    let first = nonStepActions.partitionPoint { $0.index >= range.lowerBound }
    return nonStepActions[first...].prefix { $0.index < range.upperBound }
  }
}

extension ActionList: RandomAccessCollection {
  var startIndex: Int { 0 }
  var endIndex: Int { count }

  subscript(index: Int) -> History.Action {
    precondition(indices.contains(index), "no action has this number")
    let position: Int = nonStepActions.partitionPoint { $0.index >= index }
    return position < nonStepActions.count && nonStepActions[position].index == index
      ? nonStepActions[position].action : .step
  }
}
