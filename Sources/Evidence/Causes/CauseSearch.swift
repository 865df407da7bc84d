internal import PBFT
package import Simulation

/// Finds the causes of an outcome, a few steps at a time: first from its trace, and then by replays.
package struct CauseSearch: Sendable {
  private let outcome: Outcome
  private let history: History
  private let start: World
  private var reading: TraceReading
  private var recording: RecordedRun
  private var replays: FaultReplays?

  /// The history's current branch must reach the outcome.
  package init(for outcome: Outcome, in history: History) {
    var start: World = history.world(at: 0)
    start.useSignatureScheme(.ideal)
    (self.outcome, self.history, self.start) = (outcome, history, start)
    reading = TraceReading(of: outcome, in: history)
    let lastRequest: Int? =
      outcome.world.loadInterval == nil ? nil : outcome.report.requests.lastRequest?.step
    recording = RecordedRun(
      history.recordedActions(upTo: max(outcome.questionEnd, lastRequest ?? 0)), from: start)
  }

  /// Takes about this many steps; returns nil until the causes are known.
  package mutating func advance(steps: Int) -> OutcomeCauses? {
    if replays == nil {
      guard reading.advance(steps: steps / 4 + 1, in: history),
        reading.faultLog.faults.isEmpty || recording.continueRecording(for: steps)
      else { return nil }
      replays = FaultReplays(of: outcome, reading.faultLog.faults, recording.entries, from: start)
    }
    guard replays?.advance(steps: steps) == true else { return nil }
    var attribution: FaultAttribution?
    do throws(FaultReplays.Interruption) {
      try replays?.attribute(into: &attribution)
    } catch {
      if error == .unfinished { return nil }
    }
    return OutcomeCauses(of: outcome, in: history, reading, attribution)
  }
}

/// Reads the trace of a run from its first fault, or from its question if that comes first.
struct TraceReading: Sendable {
  private(set) var faultLog: FaultLog
  private(set) var links: CausalLinks = CausalLinks()
  private(set) var replies: ReplyLog = ReplyLog()
  /// The events in which replicas reach the outcome's last sequence number.
  private(set) var finalExecutions: [TraceEvent] = []
  private var world: World
  private let steps: ClosedRange<Int>
  private let lastSequence: SequenceNumber

  init(of outcome: Outcome, in history: History) {
    (steps, lastSequence) = (
      outcome.report.startStep...outcome.world.step, outcome.progress.lastSequence
    )
    let firstFault: Int? = history.recordedCommands(upTo: steps.lowerBound).first {
      !$0.command.isWorkload
    }?.step
    world = history.world(at: firstFault.map { $0 - 1 } ?? steps.lowerBound)
    world.useSignatureScheme(.ideal)
    faultLog = FaultLog(world.configuration.settings)
  }

  /// Reads at most this many steps, and returns whether it has reached the outcome.
  mutating func advance(steps count: Int, in history: History) -> Bool {
    for _ in 0..<min(count, steps.upperBound - world.step) {
      if world.step == steps.lowerBound { faultLog.beginQuestion(primary: world.currentPrimary) }
      let primary: ReplicaID? =
        history.recordedAction(after: world.step)?.isCommand == true ? world.currentPrimary : nil
      world.deviations = []
      let events: [TraceEvent] = history.advance(&world)
      faultLog.add(events, in: world, primary: primary)
      guard world.step > steps.lowerBound else { continue }
      links.add(events)
      replies.add(events, in: world)
      finalExecutions += events.filter {
        switch $0.kind {
        case .observed(_, .executedBatch(let n, _)), .observed(_, .transferred(let n, _)):
          n == lastSequence
        default: false
        }
      }
    }
    return world.step == steps.upperBound
  }
}
