internal import PBFT
internal import Simulation

/// Replays a run with some of its faults, and remembers the results.
///
/// As in `LookAhead`, a question throws until its replay is over, and asking again continues the work.
struct FaultReplays: Sendable {
  enum Interruption: Error { case unfinished, limitReached }

  /// Other random numbers, from the first command of a fault on.
  struct Reseeding: Hashable {
    let seed: UInt64
    let fault: FaultID
  }

  private struct Plan: Hashable {
    let faults: Set<FaultID>
    let reseeding: Reseeding?
    var passive: [FaultID] = []
  }

  /// No further replay starts once the finished ones have taken this many steps.
  private let maxSteps: Int

  let faults: [RunFault]
  let actual: RunResult
  private let entries: [RecordedRun.Entry]
  /// The entries of each fault's commands.
  private let entryIndices: [FaultID: [Int]]
  private let limits: ResultReplay.Limits
  /// The replay up to the first fault, from which all others go on.
  private var prefix: PartialReplay
  private var results: [Plan: RunResult]
  @CopyOnWrite private var current: (plan: Plan, replay: ResultReplay)?
  private var stepCount: Int = 0

  init(
    of outcome: Outcome, _ faults: [RunFault], _ entries: [RecordedRun.Entry], from start: World,
    maxSteps: Int
  ) {
    self.maxSteps = maxSteps
    self.faults = faults
    self.entries = entries
    actual = RunResult(outcome)
    let indicesByStep: [Int: Int] = Dictionary(
      uniqueKeysWithValues: entries.indices.filter { entries[$0].command != nil }.map {
        (entries[$0].step, $0)
      })
    entryIndices = Dictionary(
      uniqueKeysWithValues: faults.ids.map { id in
        (id, faults[id].commandEvents.compactMap { indicesByStep[$0.step] })
      })
    let firstFaultEntry: Int? = faults.first?.commandEvents.first.flatMap { indicesByStep[$0.step] }
    limits = ResultReplay.Limits(
      rule: EndRule(earliestEnd: outcome.world.now),
      ignoresViolations: outcome.earlierViolation != nil)
    prefix = PartialReplay(firstFaultEntry == nil ? [] : entries, leavingOut: [], from: start)
    prefix.pausesBeforeEntry = firstFaultEntry
    let isLoaded: Bool = outcome.world.loadInterval != nil
    prefix.progress = RunProgress(
      of: start, from: outcome.report.startTime,
      to: isLoaded ? outcome.report.requests.lastRequest?.time : nil)
    results = [Plan(faults: Set(faults.ids), reseeding: nil): actual]
  }

  /// Continues the replay that the last question needs; returns false if that is unfinished.
  mutating func advance(steps: Int) -> Bool {
    prefix.advance(bySteps: steps)
    guard let plan = current?.plan else { return prefix.wasConditionMet != nil }
    guard let result = current?.replay.advance(steps: steps) else { return false }
    results[plan] = result
    stepCount += current?.replay.stepCount ?? 0
    current = nil
    return true
  }

  /// Returns the result with only these faults.
  ///
  /// The replica of a `passive` fault counts as faulty, but follows the protocol.
  mutating func result(with kept: [FaultID], _ reseeding: Reseeding? = nil, passive: [FaultID] = [])
    throws(Interruption)
    -> RunResult
  {
    let plan: Plan = Plan(faults: Set(kept), reseeding: reseeding, passive: passive)
    if let result = results[plan] { return result }
    guard stepCount < maxSteps else { throw .limitReached }
    assert(current == nil, "a replay must finish before the next one starts")
    assert(passive.allSatisfy(kept.contains), "only a fault that is kept can be passive")
    let omitted: [FaultID] = faults.ids.without(kept)
    let rules: [Rule] = faults[omitted].filter(\.isFromSettings).compactMap(\.disabledRule)
    var entries: [RecordedRun.Entry] = entries
    for fault in passive {
      guard let id = faults[fault].byzantineReplica, let index = entryIndices[fault]?.first else {
        continue
      }
      entries[index] = entries[index].replacingCommand(
        with: .misbehave(id, FaultSpecification(.byHand)))
    }
    let replay: PartialReplay = prefix.continued(
      with: entries, leavingOut: Set(omitted.flatMap { entryIndices[$0] ?? [] }), enabling: rules,
      reseeding: reseeding.map {
        (entryIndices[$0.fault]?.first ?? 0, prefix.world.configuration.seed &+ $0.seed)
      })
    var limits: ResultReplay.Limits = limits
    // A look-ahead is the longest part of a replay, so one that only confirms a result does without.
    if actual.ending == .undecided {
      limits.endingWithoutProgress = .undecided
    } else if reseeding != nil, actual.ending != .settled {
      limits.endingWithoutProgress = .stalled
    }
    // To confirm a violation, a replay need not wait for a lagging replica. It leaves time for two more views.
    if reseeding != nil, case .violated = actual.ending {
      limits.rule.timeAfterResults = prefix.world.settings.viewChangeTimeout.doubled(2)
    }
    current = (plan, ResultReplay(replay, limits))
    throw .unfinished
  }
}
