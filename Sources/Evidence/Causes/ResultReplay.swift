internal import PBFT
internal import Simulation

/// Finishes a replay, and runs on until it ends in one of the ways that an outcome does.
struct ResultReplay: Sendable {
  struct Limits {
    /// Waiting requests get at least as much time as they had in the original run.
    var earliestEnd: Instant
    /// Set if the outcome is about what follows a violation.
    let ignoresViolations: Bool
    /// If nil, a look-ahead decides.
    var endingWithoutProgress: RunResult.Ending?
    /// How long the run may go on without progress once every request has its result; nil for `stallTime`.
    var timeAfterResults: Duration?
  }

  private var replay: PartialReplay?
  private var limits: Limits
  private var world: World
  private var progress: RunProgress
  private var lookAhead: TrialRun?
  private let firstStep: Int
  private var lookAheadStepCount: Int = 0

  init(_ replay: PartialReplay, _ limits: Limits) {
    self.replay = replay
    self.limits = limits
    world = replay.world
    firstStep = replay.world.step
    progress = replay.progress ?? RunProgress(of: world, from: .start)
  }

  var stepCount: Int { world.step - firstStep + lookAheadStepCount }

  /// Takes about this many steps; returns nil until the run is over.
  mutating func advance(steps: Int) -> RunResult? {
    replay?.advance(bySteps: steps)
    if let replay {
      guard replay.wasConditionMet != nil else { return nil }
      world = replay.world
      progress = replay.progress ?? progress
      self.replay = nil
    }
    let ending: RunResult.Ending? =
      lookAhead == nil ? run(upTo: world.step + steps) : continueLookAhead(steps: steps)
    return ending.map { RunResult($0, progress, in: world) }
  }

  private var violation: RunResult.Ending? {
    limits.ignoresViolations ? nil : progress.violation.map { .violated($0.invariant) }
  }

  private var end: Instant {
    let shorterTime = progress.requests.isComplete ? limits.timeAfterResults : nil
    let time = min(shorterTime ?? world.stallTime, world.stallTime)
    return max(progress.lastAdvance.time + time, limits.earliestEnd)
  }

  private mutating func run(upTo lastStep: Int) -> RunResult.Ending? {
    while world.step < lastStep {
      let isAnswered: Bool = progress.requests.isComplete
      if violation == .violated(.agreement)
        || isAnswered && world.hasSettled(upTo: progress.lastSequence)
      {
        return violation ?? .settled
      }
      let step: Int = world.step
      let end: Instant = end
      _ = progress.follow(&world, dueBy: end, maxEvents: lastStep - step, stopsAtPossibleEnd: true)
      guard world.step == step else { continue }
      if let ending = violation ?? (isAnswered ? .settled : limits.endingWithoutProgress) {
        return ending
      }
      if world.timeoutShorterThanAnyMessage != nil { return .stalled }
      lookAhead = TrialRun(pastStallOf: progress, in: world)
      break
    }
    return nil
  }

  private mutating func continueLookAhead(steps: Int) -> RunResult.Ending? {
    var budget: Int = steps
    let result: TrialRun.Result? = lookAhead?.advance(budget: &budget)
    lookAheadStepCount += steps - budget
    guard let result else { return nil }
    guard result.ending == .reachedTarget, result.time > limits.earliestEnd else {
      return result.hasReachedLimit ? .undecided : .stalled
    }
    limits.earliestEnd = result.time
    lookAhead = nil
    return nil
  }
}
