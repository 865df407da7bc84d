import PBFT
import Simulation

/// Recomputes the service invariants naively from the trace.
struct ReferenceServiceChecker {
  private struct Execution {
    let replica: ReplicaID
    let sequence: SequenceNumber
    let index: Int
    let request: Request
    let result: String
  }

  private var requested: [Request] = []
  private var executions: [Execution] = []
  private var checkpoints: [SequenceNumber: Set<Digest>] = [:]
  private var windows: [ReplicaID: ClosedRange<Int>] = [:]
  private(set) var broken: Set<Invariant> = []
  /// The faulty client, if any.
  ///
  /// It gets no guarantees, and it may sign requests that the trace does not record as requested.
  private let faulty: ClientID?

  init(faulty: ClientID?) { self.faulty = faulty }

  mutating func take(_ kind: TraceEvent.Kind) {
    switch kind {
    case .observed(_, .requested(let request)): requested.append(request)
    case .observed(
      .replica(let replica), .executed(let n, let index, let request, let result, false)):
      execute(
        Execution(replica: replica, sequence: n, index: index, request: request, result: result))
    case .send(_, .checkpoint(let checkpoint), let from, _, _)
    where from == .replica(checkpoint.replica):
      checkpoints[checkpoint.sequence, default: []].insert(checkpoint.digest)
      if checkpoints[checkpoint.sequence]?.count ?? 0 > 1 { broken.insert(.checkpointsEqual) }
    case .observed(.replica(let replica), .stable(_, let low, let high)):
      windows[replica] = low.number + 1...high.number
    case .receive(_, let message, _, .replica(let replica), let finding):
      takeIn(message, finding, at: replica)
    case .observed(.replica(let replica), .executedBatch(let n, _)):
      if let window = windows[replica], n.number > window.upperBound {
        broken.insert(.withinWindow)
      }
    case .observed(.client(let client), .accepted(let timestamp, let result, _))
    where client != faulty:
      let isAgreed = executions.contains {
        $0.request.client == client && $0.request.timestamp == timestamp && $0.result == result
      }
      if !isAgreed { broken.insert(.clientAgrees) }
    default: break
    }
  }

  private mutating func execute(_ execution: Execution) {
    let request = execution.request
    let isAsked =
      requested.contains { $0 == request } || (request.client == faulty && request.isOfAuthor)
    if !isAsked { broken.insert(.onlyRequested) }
    for other in executions where other.request == execution.request {
      if other.result != execution.result { broken.insert(.oneResult) }
      if other.replica == execution.replica,
        other.sequence != execution.sequence || other.index != execution.index
      {
        broken.insert(.exactlyOnce)
      }
    }
    executions.append(execution)
  }

  private mutating func takeIn(_ message: Message, _ finding: RuleResult, at replica: ReplicaID) {
    guard [.prePrepare, .prepare, .commit].contains(message.kind),
      [.accepted, .kept].contains(finding.verdict),
      finding.rule != .higherViewKept, let n = message.sequence, let window = windows[replica]
    else { return }
    if !window.contains(n.number) { broken.insert(.withinWindow) }
  }
}
