internal import PBFT
package import Simulation

/// Finds the causes of an outcome, a few steps at a time: first from its trace, and then by replays.
package struct CauseSearch: Sendable {
  @CopyOnWrite private var outcome: Outcome
  @CopyOnWrite private var history: History
  @CopyOnWrite private var start: World
  private let maxSteps: Int
  private var reading: TraceReading
  private var recording: RecordedRun
  @CopyOnWrite private var replays: FaultReplays?

  /// The history's current branch must reach the outcome; `maxSteps` limits the replays.
  package init(for outcome: Outcome, in history: History, maxSteps: Int = 1_000_000) {
    assert(history.end >= outcome.world.step, "the history must reach the outcome")
    self.maxSteps = maxSteps
    var start: World = history.world(at: outcome.firstReplayedStep)
    start.useSignatureScheme(.ideal)
    self.outcome = outcome
    self.history = history
    self.start = start
    reading = TraceReading(of: outcome, in: history)
    let lastRequest: Int? =
      outcome.world.loadInterval == nil ? nil : outcome.report.requests.lastRequest?.step
    let lastStep = max(outcome.questionEnd, lastRequest ?? 0)
    recording = RecordedRun(history.recordedActions(after: start.step, upTo: lastStep), from: start)
  }

  /// Takes about this many steps; returns nil until the causes are known.
  package mutating func advance(steps: Int) -> OutcomeCauses? {
    if replays == nil {
      guard reading.advance(steps: steps / 4 + 1, in: history),
        reading.faultLog.faults.isEmpty || recording.continueRecording(for: steps)
      else { return nil }
      replays = FaultReplays(
        of: outcome, reading.faultLog.faults, recording.entries, from: start, maxSteps: maxSteps)
    }
    let isReplayOver: Bool = replays?.advance(steps: steps) ?? false
    guard isReplayOver else { return nil }
    var attribution: FaultAttribution?
    do throws(FaultReplays.Interruption) {
      try replays?.attribute(into: &attribution)
    } catch {
      if error == .unfinished { return nil }
    }
    return OutcomeCauses(of: outcome, in: history, reading, attribution)
  }
}
