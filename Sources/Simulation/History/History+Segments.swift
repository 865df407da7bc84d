public import PBFT

/// The part of a path through the history tree whose steps are stored on one branch.
public struct BranchSegment: Hashable, Sendable {
  public let branch: Int
  /// The first step of the segment, which is greater than `last` if the segment is empty.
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
  public func line(of branch: Int) -> [BranchSegment] {
    var stretches: [BranchSegment] = []
    var (next, last): (Int?, Int) = (branch, branches[branch].end)
    while let current = next {
      let fork = branches[current].fork
      stretches.append(BranchSegment(branch: current, first: fork + 1, last: last))
      last = min(last, fork)
      next = branches[current].parent
    }
    return stretches.reversed()
  }

  /// Returns the kinds of event that occurred in a range of steps along a path.
  public func marks(in steps: ClosedRange<Int>, along line: [BranchSegment]) -> StepMarks {
    line.reduce(into: []) { marks, stretch in
      guard let steps = stretch.overlap(with: steps) else { return }
      marks.formUnion(branches[stretch.branch].marks(in: steps))
    }
  }

  /// Whether a command that satisfies `predicate` was performed in a range of steps along a path.
  package func hasCommand(
    in steps: ClosedRange<Int>, along line: [BranchSegment], where fits: (Command) -> Bool
  ) -> Bool {
    line.contains { stretch in
      guard let steps = stretch.overlap(with: steps) else { return false }
      let actions = branches[stretch.branch].actions
      return steps.contains {
        if case .command(let command) = actions[$0 - stretch.first] { fits(command) } else { false }
      }
    }
  }

  /// Returns the last view entered in a range of steps along a path.
  public func viewEntered(in steps: ClosedRange<Int>, along line: [BranchSegment]) -> View? {
    for stretch in line.reversed() {
      guard let steps = stretch.overlap(with: steps) else { continue }
      if let view = branches[stretch.branch].viewEntered(in: steps) { return view }
    }
    return nil
  }

  /// Returns the notes along a path, in step order.
  public func notes(along line: [BranchSegment]) -> [Note] {
    line.flatMap { stretch in
      branches[stretch.branch].notes.filter {
        ($0.step >= stretch.first || $0.step == 0) && $0.step <= stretch.last
      }
    }
  }

  /// Returns the steps after which another branch leaves the path, in ascending order.
  public func forks(along line: [BranchSegment]) -> [Int] {
    var last: [Int: Int] = [:]
    for stretch in line { last[stretch.branch] = stretch.last }
    var forks = Set(line.filter { $0.last < branches[$0.branch].end }.map(\.last))
    for index in branches.indices where last[index] == nil {
      let branch = branches[index]
      if let parent = branch.parent, let last = last[parent], branch.fork <= last {
        forks.insert(branch.fork)
      }
    }
    return forks.sorted()
  }

  /// Counts the steps that match each target, before and after the current step.
  public func count(_ landmarks: [NavigationTarget]) -> [(behind: Int, ahead: Int)] {
    let line = line(of: branch)
    let masks = landmarks.map(StepMarks.of)
    var counts = landmarks.map { _ in (behind: 0, ahead: 0) }
    for stretch in line {
      let marks = branches[stretch.branch].marks
      for step in stretch.first..<max(stretch.last + 1, stretch.first) where step != self.step {
        let marks = marks[step - stretch.first]
        for index in masks.indices where !marks.isDisjoint(with: masks[index]) {
          if step < self.step { counts[index].behind += 1 } else { counts[index].ahead += 1 }
        }
      }
    }
    if let index = landmarks.firstIndex(of: .note) {
      let notes = notes(along: line)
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
      if index % Self.chunk == 0, index + Self.chunk <= last + 1 {
        union.formUnion(chunks[index / Self.chunk])
        index += Self.chunk
      } else {
        union.formUnion(marks[index])
        index += 1
      }
    }
    return union
  }

  fileprivate func viewEntered(in steps: ClosedRange<Int>) -> View? {
    let end: Int = entered.partitionPoint { $0.step > steps.upperBound }
    guard end > 0, entered[end - 1].step >= steps.lowerBound else { return nil }
    return entered[end - 1].view
  }
}
