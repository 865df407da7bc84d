internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import PromptLanguage
internal import Scenarios
internal import Simulation

/// The place in the history up to which plain mode has printed the steps.
struct PrintedPosition {
  fileprivate let moment: Moment
  fileprivate let branchCount: Int

  init(_ history: History) {
    moment = history.moment
    branchCount = history.branches.count
  }
}

/// Prints the steps that a line has performed.
extension Model {
  /// Prints the simulation steps that have been performed since `start`.
  ///
  /// If a branch was deleted, or the history rewound without advancing again, prints the new
  /// position instead, in the second case after `rewindPrefix`.
  func printSteps(
    since start: PrintedPosition, rewindPrefix: String = "", _ printLine: (String) -> Void
  ) {
    guard history.branches.count >= start.branchCount else { return printLine(positionText) }
    let commonStep = lastCommonStep(with: start.moment)
    if commonStep < start.moment.step, commonStep < history.step {
      printLine("going back to step \(commonStep) and continuing from there:")
    }
    if history.step > commonStep {
      printSteps((commonStep + 1)...history.step, printLine)
    } else if commonStep < start.moment.step {
      printLine(rewindPrefix + positionText)
    }
  }

  /// Performs an action and prints its steps, also those before a refusal.
  mutating func performAndPrintSteps(_ action: Action, _ printLine: (String) -> Void)
    throws(InputRefusal) -> UpdateEffect
  {
    let start = PrintedPosition(history)
    defer { printSteps(since: start, printLine) }
    return try submit(action)
  }

  /// Prints the events of the given steps, unless the user interrupts.
  private func printSteps(_ steps: ClosedRange<Int>, _ printLine: (String) -> Void) {
    let formatter: EventFormatter = exactTimeFormatter
    let omitsVoteCounts: Bool = currentLessonDisplay.omittedParts.contains(.neededVotes)
    var nextStep = steps.lowerBound
    var recentSteps: [[TraceEvent]] = history.traceEvents(
      in: (nextStep - History.maxLookbackSteps)...(nextStep - 1))
    while nextStep <= steps.upperBound {
      if workQueue.isInterruptRequested() {
        printLine("steps \(nextStep) to \(steps.upperBound) were not printed")
        return
      }
      // The history rebuilds past steps by replaying from a snapshot. Print one snapshot interval
      // at a time, so that no step is replayed twice.
      let lastStep = min(
        steps.upperBound, (nextStep / History.snapshotInterval + 1) * History.snapshotInterval)
      history.visit(nextStep...lastStep) { events in
        if !preferences.printsStepSummaries {
          for traceEvent in events { printLine(formatter.traceLine(traceEvent)) }
        } else if let first = events.first {
          if recentSteps.count > History.maxLookbackSteps { recentSteps.removeFirst() }
          recentSteps.append(events)
          // The shortest sentence gives no reason, and so no number of votes.
          let sentences: [String] = Narrator(world).sentences(forLastOf: recentSteps[...])
          let sentence: String = sentences[omitsVoteCounts ? sentences.count - 1 : 0]
          printLine(
            "step \(first.step), \(first.time.roundedSecondsText) s: \(sentence)"
          )
        }
      }
      nextStep = lastStep + 1
    }
  }

  /// Executes a navigation command and, if it succeeds, prints the new position instead of each
  /// step.
  mutating func goAndPrintPosition(_ command: TimeCommand, _ printLine: (String) -> Void)
    throws(InputRefusal) -> UpdateEffect
  {
    let effect = try submit([.statement(.historyCommand(command))])
    printLine(positionText)
    return effect
  }

  /// Returns the step of the latest common ancestor of `earlier` and the current position in the
  /// history tree.
  private func lastCommonStep(with earlier: Moment) -> Int {
    var step = min(earlier.step, history.step)
    while step > 0 {
      let earlierBranch = history.indexOfBranch(storing: Moment(branch: earlier.branch, step: step))
      if earlierBranch == history.indexOfBranch(storing: step) { break }
      // The branches differ at this step, so skip back to the later of their two fork points.
      step = max(
        history.branches[earlierBranch].forkStep,
        history.branches[history.indexOfBranch(storing: step)].forkStep
      )
    }
    return step
  }

  /// The current step, branch and simulated time, as one line.
  var positionText: String {
    "step \(history.step) of \(history.end) on branch \(history.branches[history.branch].name), "
      + "\(world.now.roundedSecondsText) s"
  }
}
