public import PBFT

/// A range of consecutive steps that are stored on one branch, as part of a path through the
/// history tree.
public struct BranchSegment: Hashable, Sendable {
  public let branch: Int
  /// The first step of the segment, which is greater than `lastStep` if the segment is empty.
  public let firstStep: Int
  public let lastStep: Int

  /// Returns the part of `steps` that is within this segment, if any.
  fileprivate func overlap(with steps: ClosedRange<Int>) -> ClosedRange<Int>? {
    let (lower, upper): (Int, Int) = (
      max(steps.lowerBound, firstStep), min(steps.upperBound, lastStep)
    )
    return lower <= upper ? lower...upper : nil
  }
}

/// Queries about a path through the history tree, from step 0 to the end of one branch.
extension History {
  /// Returns the segments of the path from step 0 to the end of a branch, earliest first.
  public func path(of branch: Int) -> [BranchSegment] {
    var segments: [BranchSegment] = []
    var (nextBranch, lastStep): (Int?, Int) = (branch, branches[branch].end)
    while let currentBranch = nextBranch {
      let forkStep = branches[currentBranch].forkStep
      segments.append(
        BranchSegment(branch: currentBranch, firstStep: forkStep + 1, lastStep: lastStep))
      lastStep = min(lastStep, forkStep)
      nextBranch = branches[currentBranch].parent
    }
    return segments.reversed()
  }

  /// Returns the kinds of event that occurred in a range of steps.
  ///
  /// `path` selects the history branches to search; see ``path(of:)``.
  public func eventFlags(in steps: ClosedRange<Int>, along path: [BranchSegment]) -> StepMarks {
    path.reduce(into: []) { combinedFlags, segment in
      guard let steps = segment.overlap(with: steps) else { return }
      combinedFlags.formUnion(branches[segment.branch].eventFlags(in: steps))
    }
  }

  /// Whether a command that satisfies `predicate` was performed in a range of steps.
  ///
  /// `path` selects the history branches to search.
  package func hasCommand(
    in steps: ClosedRange<Int>, along path: [BranchSegment], where predicate: (Command) -> Bool
  ) -> Bool {
    path.contains { segment in
      guard let steps = segment.overlap(with: steps) else { return false }
      let actions = branches[segment.branch].actions
      return steps.contains {
        if case .command(let command) = actions[$0 - segment.firstStep] {
          predicate(command)
        } else {
          false
        }
      }
    }
  }

  /// Returns the last view that began within `steps` on `path`, if any.
  ///
  /// A view begins when the first replica enters it.
  public func viewEntered(in steps: ClosedRange<Int>, along path: [BranchSegment]) -> View? {
    for segment in path.reversed() {
      guard let steps = segment.overlap(with: steps) else { continue }
      if let view = branches[segment.branch].viewEntered(in: steps) { return view }
    }
    return nil
  }

  /// Returns the text annotations attached to the steps of `path`, in step order.
  public func notes(along path: [BranchSegment]) -> [Note] {
    path.flatMap { segment in
      branches[segment.branch].notes.filter {
        ($0.step >= segment.firstStep || $0.step == 0) && $0.step <= segment.lastStep
      }
    }
  }

  /// Returns the steps of `path` at which the history splits into several branches, in ascending
  /// order.
  public func forks(along path: [BranchSegment]) -> [Int] {
    var lastStepByBranch: [Int: Int] = [:]
    for segment in path { lastStepByBranch[segment.branch] = segment.lastStep }
    var forkSteps = Set(path.filter { $0.lastStep < branches[$0.branch].end }.map(\.lastStep))
    for index in branches.indices where lastStepByBranch[index] == nil {
      let branch = branches[index]
      if let parent = branch.parent, let lastStep = lastStepByBranch[parent],
        branch.forkStep <= lastStep
      {
        forkSteps.insert(branch.forkStep)
      }
    }
    return forkSteps.sorted()
  }

  /// Counts how often each kind of event in `targets` occurs before (`behind`) and after (`ahead`)
  /// the current step.
  ///
  /// Several events of one kind in the same step count once. Text annotations (`.note`) are counted
  /// individually.
  public func eventCounts(for targets: [NavigationTarget]) -> [(behind: Int, ahead: Int)] {
    let path = path(of: branch)
    let eventMasks = targets.map(StepMarks.flags)
    var counts = targets.map { _ in (behind: 0, ahead: 0) }
    for segment in path {
      let eventFlagsByStep = branches[segment.branch].eventFlagsByStep
      for step in segment.firstStep..<max(segment.lastStep + 1, segment.firstStep)
      where step != self.step {
        let eventFlags = eventFlagsByStep[step - segment.firstStep]
        for index in eventMasks.indices where !eventFlags.isDisjoint(with: eventMasks[index]) {
          if step < self.step { counts[index].behind += 1 } else { counts[index].ahead += 1 }
        }
      }
    }
    if let index = targets.firstIndex(of: .note) {
      let noteSteps = notes(along: path).map(\.step).uniqued()
      counts[index] = (
        noteSteps.count { $0 < step && $0 > 0 }, noteSteps.count { $0 > step }
      )
    }
    return counts
  }
}

extension Branch {
  /// Returns the kinds of event that occurred in `steps`, which must lie after this branch's fork
  /// point.
  fileprivate func eventFlags(in steps: ClosedRange<Int>) -> StepMarks {
    let (firstIndex, lastIndex) = (steps.lowerBound - forkStep - 1, steps.upperBound - forkStep - 1)
    var (combinedFlags, index): (StepMarks, Int) = ([], firstIndex)
    while index <= lastIndex {
      // Use the cached event flags for each complete block of `chunkSize` steps. Read the remaining
      // steps at both ends of the range one by one.
      if index % Self.chunkSize == 0, index + Self.chunkSize <= lastIndex + 1 {
        combinedFlags.formUnion(eventFlagsByChunk[index / Self.chunkSize])
        index += Self.chunkSize
      } else {
        combinedFlags.formUnion(eventFlagsByStep[index])
        index += 1
      }
    }
    return combinedFlags
  }

  fileprivate func viewEntered(in steps: ClosedRange<Int>) -> View? {
    let endIndex: Int = enteredViews.partitionPoint { $0.step > steps.upperBound }
    guard endIndex > 0, enteredViews[endIndex - 1].step >= steps.lowerBound else { return nil }
    return enteredViews[endIndex - 1].view
  }
}
