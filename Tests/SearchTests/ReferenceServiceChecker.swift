import PBFT
import Simulation

/// A simple, independent checker of the replicated service's invariants, such as exactly-once
/// execution.
///
/// It works from a run's trace events.
struct ReferenceServiceChecker {
  private struct Execution {
    let replica: ReplicaID
    let sequence: SequenceNumber
    let indexInBatch: Int
    let request: Request
    let result: String
  }

  private var sentRequests: [Request] = []
  private var executions: [Execution] = []
  private var checkpointDigests: [SequenceNumber: Set<Digest>] = [:]
  private var watermarkRanges: [ReplicaID: ClosedRange<Int>] = [:]
  private(set) var violatedInvariants: Set<Invariant> = []
  /// The faulty client, if any.
  ///
  /// The results that this client accepts are not checked. Any request with its signature counts as
  /// sent, even if the trace does not record the request.
  private let faultyClient: ClientID?

  init(faultyClient: ClientID?) { self.faultyClient = faultyClient }

  mutating func record(_ kind: TraceEvent.Kind) {
    switch kind {
    case .observed(_, .requested(let request)): sentRequests.append(request)
    case .observed(
      .replica(let replica), .executed(let n, let index, let request, let result, false)):
      recordExecution(
        Execution(
          replica: replica, sequence: n, indexInBatch: index, request: request, result: result))
    case .send(_, .checkpoint(let checkpoint), let from, _, _)
    where from == .replica(checkpoint.replica):
      checkpointDigests[checkpoint.sequence, default: []].insert(checkpoint.digest)
      if checkpointDigests[checkpoint.sequence]?.count ?? 0 > 1 {
        violatedInvariants.insert(.checkpointsEqual)
      }
    case .observed(.replica(let replica), .stable(_, let low, let high)):
      watermarkRanges[replica] = low.number + 1...high.number
    case .receive(_, let message, _, .replica(let replica), let ruleResult):
      checkWatermarks(message, ruleResult, at: replica)
    case .observed(.replica(let replica), .executedBatch(let n, _)):
      if let window = watermarkRanges[replica], n.number > window.upperBound {
        violatedInvariants.insert(.withinWindow)
      }
    case .observed(.client(let client), .accepted(let timestamp, let result, _))
    where client != faultyClient:
      let matchesExecution = executions.contains {
        $0.request.client == client && $0.request.timestamp == timestamp && $0.result == result
      }
      if !matchesExecution { violatedInvariants.insert(.clientAgrees) }
    default: break
    }
  }

  private mutating func recordExecution(_ execution: Execution) {
    let request = execution.request
    let wasRequested =
      sentRequests.contains { $0 == request }
      || (request.client == faultyClient && request.isFromClaimedSender)
    if !wasRequested { violatedInvariants.insert(.onlyRequested) }
    for other in executions where other.request == execution.request {
      if other.result != execution.result { violatedInvariants.insert(.oneResult) }
      if other.replica == execution.replica,
        other.sequence != execution.sequence || other.indexInBatch != execution.indexInBatch
      {
        violatedInvariants.insert(.exactlyOnce)
      }
    }
    executions.append(execution)
  }

  private mutating func checkWatermarks(
    _ message: Message, _ ruleResult: RuleResult, at replica: ReplicaID
  ) {
    guard [.prePrepare, .prepare, .commit].contains(message.kind),
      [.accepted, .kept].contains(ruleResult.verdict),
      ruleResult.rule != .higherViewKept, let n = message.sequence,
      let window = watermarkRanges[replica]
    else { return }
    if !window.contains(n.number) { violatedInvariants.insert(.withinWindow) }
  }
}
