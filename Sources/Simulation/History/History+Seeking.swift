internal import PBFT

/// Moving to any step of a history by replaying from the nearest snapshot.
extension History {
  /// Moves to a step of the current branch, clamped to the recorded range.
  public mutating func seek(_ target: Int) {
    let target = max(start, min(target, end))
    if target == step { return }
    if target > step, target - step <= Self.kept {
      while step < target { _ = replayNextStep() }
      return
    }
    leave(for: branch, target)
  }

  /// Moves to a step of another branch, or to that branch's end if `step` is nil.
  public mutating func go(to branch: Int, step: Int? = nil) {
    guard branches.indices.contains(branch) else { return }
    leave(for: branch, max(0, min(step ?? branches[branch].end, branches[branch].end)))
  }

  private mutating func leave(for branch: Int, _ target: Int) {
    guard keepsPast else { return }
    keepTip()
    self.branch = branch
    let steps = replay(to: target, keeping: Self.kept)
    world = steps.world
    recent = steps.traceEvents
    recentStart = target - recent.count + 1
    isReplayed = true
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
    appendToRecent(traceEvents)
    return traceEvents
  }

  /// The trace events of one step of this branch.
  public func traceEvents(of step: Int) -> [TraceEvent] {
    let index = step - recentStart
    if recent.indices.contains(index) { return recent[index] }
    guard step > start, step <= end else { return [] }
    return replay(to: step, keeping: 1).traceEvents.last ?? []
  }

  /// The trace events of a range of steps of this branch, grouped by step.
  public func traceEvents(in steps: ClosedRange<Int>) -> [[TraceEvent]] {
    var all: [[TraceEvent]] = []
    visit(steps) { all.append($0) }
    return all
  }

  /// Visits the trace events of a range of steps of this branch, one step at a time.
  ///
  /// Events that are not cached are recomputed by replay: 100,000 steps take about 150 ms.
  public func visit(_ steps: ClosedRange<Int>, _ body: ([TraceEvent]) -> Void) {
    let (first, last) = (max(steps.lowerBound, start + 1), min(steps.upperBound, end))
    guard first <= last else { return }
    if recent.indices.contains(first - recentStart), recent.indices.contains(last - recentStart) {
      recent[(first - recentStart)...(last - recentStart)].forEach(body)
      return
    }
    _ = walk(from: first - 1, to: last) { world, those in
      if world.step >= first { body(those) }
    }
  }

  /// Returns the simulation's state at a step of the current branch.
  public func world(at step: Int) -> World {
    let step = max(start, min(step, end))
    return step == self.step ? world : replay(to: step, keeping: 0).world
  }

  /// Returns the simulation's state at a step of any branch.
  public func world(at moment: Moment) -> World {
    if moment.branch == branch { return world(at: moment.step) }
    var other = self
    other.branch = moment.branch
    return other.replay(to: max(0, min(moment.step, other.end)), keeping: 0).world
  }

  /// Replays to `target` from a snapshot, and returns the state there with the trace events of the
  /// last `traceStepCount` steps.
  private func replay(
    to target: Int, keeping kept: Int
  ) -> (world: World, traceEvents: [[TraceEvent]]) {
    var traceEvents: [[TraceEvent]] = []
    let world = walk(from: max(0, target - kept), to: target) { world, those in
      if world.step > target - kept { traceEvents.append(those) }
    }
    return (world, traceEvents)
  }

  /// Replays from the snapshot at or before `start` up to `target`, calling `visit` after each
  /// step.
  func walk(
    from start: Int, to target: Int, _ visit: (World, [TraceEvent]) -> Void
  ) -> World {
    var world = snapshot(atOrBefore: start)
    // Replay with simulated signatures, because no behaviour depends on the bytes of a signature.
    world.use(.ideal)
    walk(&world, to: target, visit)
    return world
  }

  /// Replays the current branch in `world` up to step `target`, calling `visit` after each step.
  func walk(_ world: inout World, to target: Int, _ visit: (World, [TraceEvent]) -> Void) {
    // Compute the segments once, because finding each step's branch would climb the tree every
    // time.
    let line = line(of: branch)
    var place = 0
    while world.step < target {
      while line[place].last <= world.step { place += 1 }
      let action = branches[line[place].branch].actions[world.step + 1 - line[place].first]
      do throws(CommandError) {
        let those = try Self.apply(action, on: &world)
        visit(world, those)
      } catch {
        preconditionFailure("what was done at step \(world.step) cannot be done again: \(error)")
      }
    }
  }

  func snapshot(atOrBefore step: Int) -> World {
    var branch: Int? = branch
    var limit = step
    while let current = branch {
      let first = branches[current].firstSnapshot
      if limit >= first { return branches[current].snapshots[(limit - first) / Self.stride] }
      limit = min(limit, branches[current].fork)
      branch = branches[current].parent
    }
    preconditionFailure("the first branch holds the beginning")
  }
}
