internal import PBFT
internal import Simulation

/// Finishes a replay, and runs on until it ends in one of the ways that an outcome does.
struct ResultReplay: Sendable {
  struct Limits {
    /// Waiting requests get at least as much time as they had in the original run.
    var rule: EndRule
    /// Set if the outcome is about what follows a violation.
    let ignoresViolations: Bool
    /// If nil, a look-ahead decides.
    var endingWithoutProgress: RunResult.Ending?
  }

  private var replay: PartialReplay?
  private var limits: Limits
  private(set) var world: World
  /// The events since it was last emptied, if the replay collects them.
  var trace: [TraceEvent]?
  private(set) var skippedCommandCount: Int = 0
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
      trace = replay.trace
      skippedCommandCount = replay.skippedCommands.count
      self.replay = nil
    }
    let ending: RunResult.Ending? =
      lookAhead == nil ? run(upTo: world.step + steps) : continueLookAhead(steps: steps)
    return ending.map { RunResult($0, progress, in: world) }
  }

  private var violation: RunResult.Ending? {
    limits.ignoresViolations ? nil : progress.violation.map { .violated($0.invariant) }
  }

  private mutating func run(upTo lastStep: Int) -> RunResult.Ending? {
    while world.step < lastStep {
      if violation == .violated(.agreement) { return violation }
      switch limits.rule.end(of: progress, in: world, isAnswered: progress.requests.isComplete) {
      case nil:
        _ = progress.follow(
          &world, dueBy: limits.rule.deadline(after: progress, in: world),
          maxEvents: lastStep - world.step, stopsAtPossibleEnd: true, trace: &trace)
      case .atRest, .answered: return violation ?? .settled
      case .stalled:
        if let ending = violation ?? limits.endingWithoutProgress { return ending }
        if world.timeoutShorterThanAnyMessage != nil { return .stalled }
        lookAhead = TrialRun(pastStallOf: progress, in: world)
        return nil
      }
    }
    return nil
  }

  private mutating func continueLookAhead(steps: Int) -> RunResult.Ending? {
    var budget: Int = steps
    let result: TrialRun.Result? = lookAhead?.advance(budget: &budget)
    lookAheadStepCount += steps - budget
    guard let result else { return nil }
    guard result.ending == .reachedTarget, result.time > limits.rule.earliestEnd else {
      return result.hasReachedLimit ? .undecided : .stalled
    }
    limits.rule.earliestEnd = result.time
    lookAhead = nil
    return nil
  }
}
