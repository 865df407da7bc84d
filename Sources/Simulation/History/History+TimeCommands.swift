package import PBFT

/// The commands that navigate and annotate a history.
extension History {
  /// Performs a command that navigates or annotates the history.
  ///
  /// A failed command normally leaves the current step unchanged. However, if a command to take
  /// several steps fails partway, the steps already taken remain.
  ///
  /// - Throws: `CommandError`, for example in these cases:
  ///   - The target step is before the start, after the end of the branch, or never reached.
  ///   - The branch, breakpoint or watched value does not exist.
  ///   - A new name is invalid or in use.
  ///   - The command would delete the root branch or the current branch.
  ///   - The command needs earlier steps, and this history does not record them.
  public mutating func perform(_ command: TimeCommand) throws(CommandError) {
    var resumableOperation = ResumableOperation(command)
    try resumableOperation.finish(in: &self)
  }

  /// Performs a command that needs no lengthy search or simulation.
  ///
  /// Passing a long-running command is a programming error; use `ResumableOperation` for those.
  mutating func performQuickCommand(_ command: TimeCommand) throws(CommandError) {
    switch command {
    case .back(let count): try back(count)
    case .previous(let target): try goToPrevious(target)
    case .goTo(let step, let name): try goToStep(step, onBranch: name)
    case .goToTime(let instant): try go(to: instant)
    case .name(let name): try renameCurrentBranch(to: name)
    case .note(let text): try setNote(text)
    case .breakAt(let condition):
      try world.validate(condition)
      if !breakpoints.contains(condition) { breakpoints.append(condition) }
    case .breakOff(let condition): try removeBreakpoint(condition)
    case .watch(let watchExpression): try watch(watchExpression)
    case .watchOff(let watchExpression): try stopWatching(watchExpression)
    case .forget(let name): try deleteBranch(name)
    case .forward, .backFor, .backUntil, .next: preconditionFailure("\(command) goes on and on")
    }
  }

  // MARK: Steps and time

  /// Moves forward one step, replaying it if it is recorded, and returns its trace events.
  ///
  /// - Throws: `CommandError` if a new step is needed but no event is pending or the history is
  ///   full.
  @discardableResult
  public mutating func advance() throws(CommandError) -> [TraceEvent] {
    var monitor = ConditionMonitor(breakpoints, world)
    let traceEvents = step < end ? replayNextStep() : try perform(.step)
    stoppedAt = monitor.newlyTrueCondition(in: world)
    return traceEvents
  }

  private mutating func back(_ count: Int) throws(CommandError) {
    try checkCanGoBack()
    guard count <= step else {
      throw CommandError(
        "cannot go back \(count) steps from step \(step)", help: "use `goto 0` to go to the start")
    }
    seek(step - count)
  }

  func checkCanGoBack() throws(CommandError) {
    if step == 0 { throw CommandError("already at the first step") }
  }

  /// Returns the latest step that occurred at or before `instant`, ignoring steps after the current
  /// one.
  package func latestStep(notAfter instant: Instant) -> Int {
    // Time is monotonic, so a binary search finds the last snapshot not after `instant`.
    let snapshotIndex: Int =
      (1..<step / Self.snapshotInterval + 1).partitionPoint {
        snapshot(atOrBefore: $0 * Self.snapshotInterval).now > instant
      } - 1
    // Short branches store no snapshots, so the nearest snapshot may be before step `snapshotIndex
    // * snapshotInterval`.
    var latestStepSoFar = snapshot(atOrBefore: snapshotIndex * Self.snapshotInterval).step
    _ = replaySteps(
      from: latestStepSoFar, to: min((snapshotIndex + 1) * Self.snapshotInterval, step)
    ) {
      world, _ in
      if world.now <= instant { latestStepSoFar = world.step }
    }
    return latestStepSoFar
  }

  // MARK: Conditions

  /// Returns the latest step in `earliest..<limit` at which one of the conditions became true.
  ///
  /// A condition that holds at step 0 counts as becoming true there.
  public func latestMoment(
    becoming conditions: [Condition], before limit: Int, from earliest: Int = 0
  ) -> (step: Int, condition: Condition)? {
    var search = BackwardSearch(conditions, before: limit, from: earliest)
    var stepBudget = Int.max
    while !search.continueSearch(in: self, for: &stepBudget) {}
    return search.match
  }

  // MARK: Navigation targets

  private mutating func goToPrevious(_ target: NavigationTarget) throws(CommandError) {
    try checkCanGoBack()
    try validate(target)
    // Step 0 has no events, so search it only when looking for a user's note.
    let firstStep = target == .note ? 0 : 1
    guard
      let matchingStep = findStep(
        matching: target, in: firstStep..<max(step, firstStep), isLast: true)
    else {
      throw CommandError("there is no \(target.noun) before step \(step)")
    }
    seek(matchingStep)
  }

  /// Returns the latest step, up to the current one, that has one of these kinds of event.
  package func lastStep(with targets: [NavigationTarget]) -> Int? {
    targets.reduce(nil) { findStep(matching: $1, in: ($0 ?? 1)..<step + 1, isLast: true) ?? $0 }
  }

  func validate(_ target: NavigationTarget) throws(CommandError) {
    switch target {
    case .at(let replica): try world.check(.replica(replica))
    case .change(let watchExpression): try world.validate(watchExpression)
    default: break
    }
  }

  /// Returns the first step in the range that matches `target`, or the last matching step if
  /// `isLast` is true.
  func findStep(matching target: NavigationTarget, in steps: Range<Int>, isLast: Bool) -> Int? {
    let branchSegments = path(of: branch)
    if target == .note {
      let noteSteps = notes(along: branchSegments).map(\.step).filter(steps.contains)
      return isLast ? noteSteps.last : noteSteps.first
    }
    for segment in isLast ? branchSegments.reversed() : branchSegments {
      let (firstStep, endStep) = (
        max(segment.firstStep, steps.lowerBound), min(segment.lastStep + 1, steps.upperBound)
      )
      guard firstStep < endStep else { continue }
      let eventFlags = branches[segment.branch].eventFlagsByStep[
        (firstStep - segment.firstStep)..<(endStep - segment.firstStep)]
      let matchesTarget = { (stepFlags: StepMarks) in stepFlags.matches(target) }
      if let offset = isLast
        ? eventFlags.lastIndex(where: matchesTarget) : eventFlags.firstIndex(where: matchesTarget)
      {
        return segment.firstStep + offset
      }
    }
    return nil
  }

  // MARK: The `goto` command

  private mutating func goToStep(_ step: Int?, onBranch name: String?) throws(CommandError) {
    let targetBranch =
      try name.map { name throws(CommandError) in try requireBranch(named: name) } ?? branch
    if let step, step > branches[targetBranch].end {
      throw CommandError(
        "\(branches[targetBranch].name) ends at step \(branches[targetBranch].end)",
        help: "use `step` to continue from there")
    }
    if targetBranch == branch { seek(step ?? end) } else { go(to: targetBranch, step: step) }
  }

  private mutating func go(to instant: Instant) throws(CommandError) {
    let originalStep = step
    // `latestStep(notAfter:)` searches only up to the current step, so move to the end first.
    seek(end)
    // The user may have copied a rounded time from the screen, so accept a time just past the
    // branch's end if both round to the same value.
    guard instant <= world.now || instant.roundedSecondsText == world.now.roundedSecondsText else {
      let endTime = world.now
      seek(originalStep)
      throw CommandError(
        "\(branches[branch].name) ends at \(endTime.roundedSecondsText) s, before that time",
        help: "use `run until time …` to continue from there")
    }
    seek(latestStep(notAfter: instant))
  }

  /// Returns the index of the branch with this name, or throws if there is none.
  func requireBranch(named name: String) throws(CommandError) -> Int {
    if let index = index(named: name) { return index }
    throw CommandError(
      "there is no branch \(name)",
      help: "the branches include " + branches.prefix(8).map(\.name).joined(separator: ", "))
  }
}
