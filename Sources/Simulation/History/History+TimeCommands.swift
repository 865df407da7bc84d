package import PBFT

/// The verbs that move along a history.
extension History {
  /// Carries out what concerns the history itself.
  ///
  /// - Throws: `CommandError`. The present moment is then as it was, except where `step 12` came to the end of what can
  ///   happen.
  ///   - A moment is refused that is not there: before the start, after the end of a branch, or one that never comes.
  ///   - A branch, breakpoint or watched value is refused that nobody knows, and a name that is taken or is none.
  ///   - Neither the first branch nor the present one can be forgotten.
  ///   - What looks back is refused where the history keeps nothing of the past.
  public mutating func perform(_ command: TimeCommand) throws(CommandError) {
    var resumableOperation = ResumableOperation(command)
    try resumableOperation.finish(in: &self)
  }

  /// Carries out what takes no longer than a jump to one moment.
  mutating func performAtOnce(_ command: TimeCommand) throws(CommandError) {
    switch command {
    case .back(let count): try back(count)
    case .previous(let landmark): try previous(landmark)
    case .goTo(let step, let name): try go(step, name)
    case .goToTime(let instant): try go(to: instant)
    case .name(let name): try rename(name)
    case .note(let text): try setNote(text)
    case .breakAt(let condition):
      try world.resolve(condition)
      if !breakpoints.contains(condition) { breakpoints.append(condition) }
    case .breakOff(let condition): try removeBreakpoint(condition)
    case .watch(let watchExpression): try watch(watchExpression)
    case .watchOff(let watchExpression): try stopWatching(watchExpression)
    case .forget(let name): try forget(name)
    case .forward, .backFor, .backUntil, .next: preconditionFailure("\(command) goes on and on")
    }
  }

  // MARK: Steps and time

  /// One event forward: what is known already, or something new.
  ///
  /// Returns what happened.
  /// - Throws: `CommandError` when nothing more happens by itself, or the history is full.
  @discardableResult
  public mutating func advance() throws(CommandError) -> [TraceEvent] {
    var watch = ConditionMonitor(breakpoints, world)
    let traceEvents = step < end ? replayNextStep() : try perform(.step)
    stoppedAt = watch.becomesTrue(in: world)
    return traceEvents
  }

  private mutating func back(_ count: Int) throws(CommandError) {
    try checkPast()
    guard count <= step else {
      throw CommandError(
        "cannot go back \(count) steps from step \(step)", help: "use `goto 0` to go to the start")
    }
    seek(step - count)
  }

  func checkPast() throws(CommandError) {
    if step == 0 { throw CommandError("already at the first step") }
  }

  /// The last step of this line at or before an instant.
  package func latestStep(notAfter instant: Instant) -> Int {
    // Time never goes back, so the snapshot before it can be searched for by halves.
    let low: Int =
      (1..<step / Self.stride + 1).partitionPoint {
        snapshot(atOrBefore: $0 * Self.stride).now > instant
      } - 1
    // A young branch keeps none yet: the one before may lie further back.
    var found = snapshot(atOrBefore: low * Self.stride).step
    _ = walk(from: found, to: min((low + 1) * Self.stride, step)) { world, _ in
      if world.now <= instant { found = world.step }
    }
    return found
  }

  // MARK: Conditions

  /// The latest moment before a step of this line, and not before another, at which one of these became true:
  /// it is true there, and was not one step before; or it is true at the beginning.
  public func latestMoment(
    becoming conditions: [Condition], before limit: Int, from earliest: Int = 0
  ) -> (step: Int, condition: Condition)? {
    var search = BackwardSearch(conditions, before: limit, from: earliest)
    var steps = Int.max
    while !search.proceed(in: self, for: &steps) {}
    return search.found
  }

  // MARK: Landmarks

  private mutating func previous(_ landmark: NavigationTarget) throws(CommandError) {
    try checkPast()
    try check(landmark)
    // Nothing has happened at step 0, but it may have a note.
    let first = landmark == .note ? 0 : 1
    guard let known = find(landmark, in: first..<max(step, first), isLast: true) else {
      throw CommandError("no matching event occurred before step \(step)")
    }
    seek(known)
  }

  func check(_ landmark: NavigationTarget) throws(CommandError) {
    switch landmark {
    case .at(let replica): try world.check(.replica(replica))
    case .change(let watchExpression): try world.check(watchExpression)
    default: break
    }
  }

  /// The first such moment among some steps of the present line, or the last.
  func find(_ landmark: NavigationTarget, in steps: Range<Int>, isLast: Bool) -> Int? {
    let line = line(of: branch)
    if landmark == .note {
      let found = notes(along: line).map(\.step).filter(steps.contains)
      return isLast ? found.last : found.first
    }
    for stretch in isLast ? line.reversed() : line {
      let (first, end) = (
        max(stretch.first, steps.lowerBound), min(stretch.last + 1, steps.upperBound)
      )
      guard first < end else { continue }
      let marks = branches[stretch.branch].marks[(first - stretch.first)..<(end - stretch.first)]
      let isWanted = { (marks: StepMarks) in marks.isLandmark(landmark) }
      if let place = isLast ? marks.lastIndex(where: isWanted) : marks.firstIndex(where: isWanted) {
        return stretch.first + place
      }
    }
    return nil
  }

  // MARK: Anywhere

  private mutating func go(_ step: Int?, _ name: String?) throws(CommandError) {
    let target = try name.map { name throws(CommandError) in try known(name) } ?? branch
    if let step, step > branches[target].end {
      throw CommandError(
        "\(branches[target].name) ends at step \(branches[target].end)",
        help: "use `step` to continue from there")
    }
    if target == branch { seek(step ?? end) } else { go(to: target, step: step) }
  }

  private mutating func go(to instant: Instant) throws(CommandError) {
    let present = step
    // Where it lies is looked for backwards from the end.
    seek(end)
    // A user who types the last time on the screen means the end.
    guard instant <= world.now || instant.rounded == world.now.rounded else {
      let last = world.now
      seek(present)
      throw CommandError(
        "\(branches[branch].name) ends at \(last.rounded) s, before that time",
        help: "use `run until time …` to continue from there")
    }
    seek(latestStep(notAfter: instant))
  }

  /// The branch with this name, which must be there.
  func known(_ name: String) throws(CommandError) -> Int {
    if let index = index(named: name) { return index }
    throw CommandError(
      "there is no branch \(name)",
      help: "the branches include " + branches.prefix(8).map(\.name).joined(separator: ", "))
  }
}
