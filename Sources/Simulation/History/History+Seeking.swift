internal import PBFT

/// Moving to any step of a history by replaying from an earlier snapshot.
extension History {
  /// Moves to a step of the current branch, clamped to the recorded range.
  public mutating func seek(_ target: Int) {
    let target = max(start, min(target, end))
    if target == step { return }
    if target > step, target - step <= Self.cachedStepCount {
      while step < target { _ = replayNextStep() }
      return
    }
    jump(to: branch, target)
  }

  /// Moves to a step of the given branch, or to that branch's end if `step` is nil.
  ///
  /// Nothing happens if the branch does not exist or the history does not record past steps.
  public mutating func go(to branch: Int, step: Int? = nil) {
    guard branches.indices.contains(branch) else { return }
    jump(to: branch, max(0, min(step ?? branches[branch].end, branches[branch].end)))
  }

  private mutating func jump(to branch: Int, _ target: Int) {
    guard keepsPast else { return }
    cacheEndState()
    self.branch = branch
    let replayResult = replay(to: target, keeping: Self.cachedStepCount)
    world = replayResult.world
    recentEvents = replayResult.traceEvents
    firstCachedStep = target - recentEvents.count + 1
    wasRebuiltFromSnapshot = true
  }

  /// Moves back one step.
  ///
  /// Returns false if the history is already at its first step.
  @discardableResult
  public mutating func back() -> Bool {
    guard step > start else { return false }
    seek(step - 1)
    return true
  }

  /// Replays the action that is recorded after the current step.
  mutating func replayNextStep() -> [TraceEvent] {
    var traceEvents: [TraceEvent] = []
    do throws(CommandError) {
      traceEvents = try Self.apply(action(after: step), on: &world)
    } catch {
      preconditionFailure("what was done at step \(step) cannot be done again: \(error)")
    }
    cacheRecentEvents(traceEvents)
    return traceEvents
  }

  /// The trace events of one step of this branch.
  public func traceEvents(of step: Int) -> [TraceEvent] {
    let index = step - firstCachedStep
    if recentEvents.indices.contains(index) { return recentEvents[index] }
    guard step > start, step <= end else { return [] }
    return replay(to: step, keeping: 1).traceEvents.last ?? []
  }

  /// The trace events of a range of steps of this branch, grouped by step.
  public func traceEvents(in steps: ClosedRange<Int>) -> [[TraceEvent]] {
    var eventsByStep: [[TraceEvent]] = []
    visit(steps) { eventsByStep.append($0) }
    return eventsByStep
  }

  /// Visits the trace events of a range of steps of this branch, one step at a time.
  ///
  /// Events that are not cached are recomputed by replay: 100,000 steps take about 150 ms.
  public func visit(_ steps: ClosedRange<Int>, _ body: ([TraceEvent]) -> Void) {
    let (firstStep, lastStep) = (max(steps.lowerBound, start + 1), min(steps.upperBound, end))
    guard firstStep <= lastStep else { return }
    if recentEvents.indices.contains(firstStep - firstCachedStep),
      recentEvents.indices.contains(lastStep - firstCachedStep)
    {
      recentEvents[(firstStep - firstCachedStep)...(lastStep - firstCachedStep)].forEach(body)
      return
    }
    _ = replaySteps(from: firstStep - 1, to: lastStep) { world, stepEvents in
      if world.step >= firstStep { body(stepEvents) }
    }
  }

  /// Returns the simulation's state at a step of the current branch; `step` is clamped to the
  /// recorded range.
  public func world(at step: Int) -> World {
    let step = max(start, min(step, end))
    return step == self.step ? world : replay(to: step, keeping: 0).world
  }

  /// Returns the simulation's state at a step of any branch.
  public func world(at moment: Moment) -> World {
    if moment.branch == branch { return world(at: moment.step) }
    var history = self
    history.branch = moment.branch
    return history.replay(to: max(0, min(moment.step, history.end)), keeping: 0).world
  }

  /// Replays to `target` from a snapshot, and returns the state there with the trace events of the
  /// last `traceStepCount` steps.
  private func replay(
    to target: Int, keeping traceStepCount: Int
  ) -> (world: World, traceEvents: [[TraceEvent]]) {
    var traceEvents: [[TraceEvent]] = []
    let world = replaySteps(from: max(0, target - traceStepCount), to: target) {
      world, stepEvents in
      if world.step > target - traceStepCount { traceEvents.append(stepEvents) }
    }
    return (world, traceEvents)
  }

  /// Replays up to step `target`, calling `visit` after each step.
  ///
  /// The replay begins at the last snapshot taken at or before step `start`.
  func replaySteps(
    from start: Int, to target: Int, _ visit: (World, [TraceEvent]) -> Void
  ) -> World {
    var world = snapshot(atOrBefore: start)
    // Replay with simulated signatures, because no behaviour depends on the bytes of a signature.
    world.useSignatureScheme(.ideal)
    replaySteps(&world, to: target, visit)
    return world
  }

  /// Advances `world` to step `target` by replaying the current branch, calling `visit` after each
  /// step.
  func replaySteps(_ world: inout World, to target: Int, _ visit: (World, [TraceEvent]) -> Void) {
    // Compute the branch's chain of ancestors once, instead of searching the branch tree again for
    // each step.
    let segments = path(of: branch)
    var index = 0
    while world.step < target {
      while segments[index].lastStep <= world.step { index += 1 }
      let action = branches[segments[index].branch].actions[
        world.step + 1 - segments[index].firstStep]
      do throws(CommandError) {
        let stepEvents = try Self.apply(action, on: &world)
        visit(world, stepEvents)
      } catch {
        preconditionFailure("what was done at step \(world.step) cannot be done again: \(error)")
      }
    }
  }

  func snapshot(atOrBefore step: Int) -> World {
    var branch: Int? = branch
    var maxStep = step
    while let branchIndex = branch {
      let firstSnapshotStep = branches[branchIndex].firstSnapshotStep
      if maxStep >= firstSnapshotStep {
        return branches[branchIndex].snapshots[
          (maxStep - firstSnapshotStep) / Self.snapshotInterval]
      }
      maxStep = min(maxStep, branches[branchIndex].forkStep)
      branch = branches[branchIndex].parent
    }
    preconditionFailure("the first branch holds the beginning")
  }
}
