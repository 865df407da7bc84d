internal import PBFT
internal import Simulation

/// Reads the trace of a run from its first fault, or from its question if that comes first.
struct TraceReading: Sendable {
  private(set) var faultLog: FaultLog
  private(set) var links: CausalLinks = CausalLinks()
  private(set) var timeline: RunTimeline
  private(set) var replies: ReplyLog = ReplyLog()
  /// The events in which replicas reach the outcome's last sequence number.
  private(set) var finalExecutions: [TraceEvent] = []
  /// What correct replicas have executed for each request of a faulty client.
  private(set) var faultyOperations: [RequestName: [Operation]] = [:]
  private var world: World
  private let steps: ClosedRange<Int>
  private let lastSequence: SequenceNumber

  init(of outcome: Outcome, in history: History) {
    steps = outcome.report.startStep...outcome.world.step
    lastSequence = outcome.progress.lastSequence
    timeline = RunTimeline(about: outcome.subject)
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
      recogniseEndView(in: history)
      let events = faultLog.addNextStep(of: &world, in: history)
      guard world.step > steps.lowerBound else { continue }
      links.add(events)
      timeline.add(events, in: world, delayedMessageIDs: faultLog.delayedMessageIDs)
      replies.add(events, in: world)
      for case .observed(.replica(let id), .executed(_, _, let request, _, false)) in events.map(
        \.kind)
      where world.isFaulty(request.client) && !world.isFaulty(id) {
        faultyOperations[RequestName(request), default: []].append(request.operation)
      }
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

  /// A history records only the commands that `end-view` stands for.
  private mutating func recogniseEndView(in history: History) {
    let next: Int = world.step + 1
    guard history.hasCommand(after: world.step), !faultLog.endViewSteps.contains(next),
      let plan = try? EndViewPlan(world), plan.replicas.count > 1
    else { return }
    let isRecorded: Bool = plan.commands.enumerated().allSatisfy {
      history.recordedAction(after: world.step + $0) == .command($1)
    }
    if isRecorded { faultLog.endViewSteps = next..<next + plan.commands.count }
  }
}
