public import PBFT

/// The part of a path through the history tree whose steps are stored on one branch.
public struct BranchSegment: Hashable, Sendable {
  public let branch: Int
  /// The first step of the segment, which is greater than `lastStep` if the segment is empty.
  public let first: Int
  public let last: Int

  /// Returns the part of `steps` that is within this segment, if any.
  fileprivate func overlap(with steps: ClosedRange<Int>) -> ClosedRange<Int>? {
    let (lower, upper): (Int, Int) = (max(steps.lowerBound, first), min(steps.upperBound, last))
    return lower <= upper ? lower...upper : nil
  }
}

/// Queries along a path, which is a branch together with the steps of its ancestors that lead to
/// it.
///
/// The queries are cheap even on a long path.
extension History {
  /// Returns the segments of the path from step 0 to the end of a branch, earliest first.
  public func path(of branch: Int) -> [BranchSegment] {
    var segments: [BranchSegment] = []
    var (next, last): (Int?, Int) = (branch, branches[branch].end)
    while let current = next {
      let fork = branches[current].fork
      segments.append(BranchSegment(branch: current, first: fork + 1, last: last))
      last = min(last, fork)
      next = branches[current].parent
    }
    return segments.reversed()
  }

  /// Returns the kinds of event that occurred in a range of steps along a path.
  public func marks(in steps: ClosedRange<Int>, along path: [BranchSegment]) -> StepMarks {
    path.reduce(into: []) { marks, segment in
      guard let steps = segment.overlap(with: steps) else { return }
      marks.formUnion(branches[segment.branch].marks(in: steps))
    }
  }

  /// Whether a command that satisfies `predicate` was performed in a range of steps along a path.
  package func hasCommand(
    in steps: ClosedRange<Int>, along path: [BranchSegment], where predicate: (Command) -> Bool
  ) -> Bool {
    path.contains { segment in
      guard let steps = segment.overlap(with: steps) else { return false }
      let actions = branches[segment.branch].actions
      return steps.contains {
        if case .command(let command) = actions[$0 - segment.first] {
          predicate(command)
        } else {
          false
        }
      }
    }
  }

  /// Returns the last view entered in a range of steps along a path.
  public func viewEntered(in steps: ClosedRange<Int>, along path: [BranchSegment]) -> View? {
    for segment in path.reversed() {
      guard let steps = segment.overlap(with: steps) else { continue }
      if let view = branches[segment.branch].viewEntered(in: steps) { return view }
    }
    return nil
  }

  /// Returns the notes along a path, in step order.
  public func notes(along path: [BranchSegment]) -> [Note] {
    path.flatMap { segment in
      branches[segment.branch].notes.filter {
        ($0.step >= segment.first || $0.step == 0) && $0.step <= segment.last
      }
    }
  }

  /// Returns the steps after which another branch leaves the path, in ascending order.
  public func forks(along path: [BranchSegment]) -> [Int] {
    var lastStepByBranch: [Int: Int] = [:]
    for segment in path { lastStepByBranch[segment.branch] = segment.last }
    var forks = Set(path.filter { $0.last < branches[$0.branch].end }.map(\.last))
    for index in branches.indices where lastStepByBranch[index] == nil {
      let branch = branches[index]
      if let parent = branch.parent, let last = lastStepByBranch[parent], branch.fork <= last {
        forks.insert(branch.fork)
      }
    }
    return forks.sorted()
  }

  /// Counts, for each kind of event in `targets`, the steps with such an event before and after the
  /// current step.
  public func count(_ targets: [NavigationTarget]) -> [(behind: Int, ahead: Int)] {
    let path = path(of: branch)
    let masks = targets.map(StepMarks.matching)
    var counts = targets.map { _ in (behind: 0, ahead: 0) }
    for segment in path {
      let marks = branches[segment.branch].marks
      for step in segment.first..<max(segment.last + 1, segment.first) where step != self.step {
        let marks = marks[step - segment.first]
        for index in masks.indices where !marks.isDisjoint(with: masks[index]) {
          if step < self.step { counts[index].behind += 1 } else { counts[index].ahead += 1 }
        }
      }
    }
    if let index = targets.firstIndex(of: .note) {
      let notes = notes(along: path)
      counts[index] = (
        notes.count { $0.step < step && $0.step > 0 }, notes.count { $0.step > step }
      )
    }
    return counts
  }
}

extension Branch {
  /// Returns the kinds of event that occurred in a range of this branch's own steps.
  fileprivate func marks(in steps: ClosedRange<Int>) -> StepMarks {
    let (first, last) = (steps.lowerBound - fork - 1, steps.upperBound - fork - 1)
    var (union, index): (StepMarks, Int) = ([], first)
    while index <= last {
      // Use the cached union for each whole chunk, and single steps at the ends of the range.
      if index % Self.chunkSize == 0, index + Self.chunkSize <= last + 1 {
        union.formUnion(chunkMarks[index / Self.chunkSize])
        index += Self.chunkSize
      } else {
        union.formUnion(marks[index])
        index += 1
      }
    }
    return union
  }

  fileprivate func viewEntered(in steps: ClosedRange<Int>) -> View? {
    let end: Int = enteredViews.partitionPoint { $0.step > steps.upperBound }
    guard end > 0, enteredViews[end - 1].step >= steps.lowerBound else { return nil }
    return enteredViews[end - 1].view
  }
}
