internal import PBFT
internal import Simulation

/// Runs on from an outcome under traffic, until its faults have had their chance.
///
/// A fault may show only at a checkpoint, when the log is full (§4.3), or in the next view.
struct LaterTrafficTrial: Sendable {
  enum Result {
    /// The outcome must also follow the requests up to this step, because it would be false otherwise.
    case changesOutcome(step: Int)
    case finished(LaterTraffic)
  }

  /// The trial runs at least this long, even if the faults have had their chance sooner.
  private static let leastDuration: Duration = .seconds(30)
  /// The trial stops after this many steps, even if the faults have not had their chance.
  private static let maxStepCount: Int = 30_000

  private var world: World
  private var progress: RunProgress
  private var faultLog: FaultLog
  private var lags: LagTracker
  /// The faults that have met no message up to the outcome.
  private let idleFaults: [FaultID]
  private let hasViewFailed: Bool
  private let earlierLatency: Duration
  private let startTime: Instant
  private let lastStep: Int
  /// No request gets this sequence number unless a new checkpoint has become stable.
  private let sequenceBeyondLog: SequenceNumber
  /// The step at which the run had gone far enough; the requests sent by then still have to finish.
  private var horizonStep: Int?

  init(from world: World, after earlier: RunProgress, _ faultLog: FaultLog) {
    self.world = world
    self.faultLog = faultLog
    progress = RunProgress(of: world, from: world.oldestOpenRequest?.sendTime ?? world.now)
    progress.regularChanges = earlier.regularChanges
    progress.requests.includeOpenRequests(of: world)
    lags = LagTracker(in: world)
    idleFaults = faultLog.faults.ids { !$0.hasActed }
    hasViewFailed = !earlier.viewStartsAfterFailure.isEmpty
    earlierLatency = earlier.requests.slowest?.cost.latency ?? world.stallTime
    startTime = world.now
    lastStep = world.step + Self.maxStepCount
    sequenceBeyondLog = progress.lastSequence.next + world.settings.logSize
  }

  /// Runs at most this many events; returns nil if the trial is unfinished.
  mutating func advance(events count: Int, in history: History) -> Result? {
    for _ in 0..<count {
      // What follows the user's next command is no longer the outcome of this question.
      if history.hasCommand(after: world.step) { return finish() }
      if world.step >= lastStep {
        return change(ifWaitExceeds: earlierLatency.doubled(1)) ?? finish()
      }
      let events = faultLog.addNextStep(of: &world, in: history)
      progress.add(events, in: world)
      lags.add(events, in: world)
      if contradictsOutcome { return .changesOutcome(step: world.step) }
      if let result = change(ifWaitExceeds: longestUnexplainedWait) { return result }
      if horizonStep == nil, haveFaultsHadChance, world.now >= startTime + Self.leastDuration {
        horizonStep = world.step
      }
      if let horizonStep, world.oldestOpenRequest?.sendStep ?? .max > horizonStep {
        return finish()
      }
    }
    return nil
  }

  /// If the outcome has no delay to explain yet, the first long wait becomes its subject.
  private var longestUnexplainedWait: Duration {
    let normal = world.configuration.longestNormalLatency
    return earlierLatency <= normal ? normal.doubled(1) : world.stallTime
  }

  private func change(ifWaitExceeds limit: Duration) -> Result? {
    guard let open = world.oldestOpenRequest, world.now > open.sendTime + limit else { return nil }
    return .changesOutcome(step: open.sendStep)
  }

  private var contradictsOutcome: Bool {
    let isViolated = progress.violationStep == world.step
    let isFirstFailure = !hasViewFailed && !progress.viewStartsAfterFailure.isEmpty
    return isViolated || isFirstFailure || idleFaults.contains { faultLog.faults[$0].hasActed }
  }

  /// Whether the run has got past a full log, and past the next regular view change if one is due.
  private var haveFaultsHadChance: Bool {
    let rotates =
      world.settings.rotationInterval != nil && !world.rulesOff.contains(.regularViewChange)
    let awaitsRotation = rotates && progress.viewStarts.isEmpty
    return progress.lastSequence >= sequenceBeyondLog && !awaitsRotation
  }

  private func finish() -> Result {
    .finished(
      LaterTraffic(
        longestLatency: progress.requests.slowest?.cost.latency,
        failedViewCount: progress.viewStartsAfterFailure.count, lags: lags.lags, end: world.now,
        isCutShort: !haveFaultsHadChance))
  }
}
