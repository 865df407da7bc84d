import PBFT
import Simulation

/// Selects whether a `SequencerReplica` executes requests in the leader's order or as they arrive.
protocol OrderingPolicy: Sendable { static var executesInOrder: Bool { get } }
enum InOrder: OrderingPolicy { static let executesInOrder = true }
enum OutOfOrder: OrderingPolicy { static let executesInOrder = false }

/// A replica of a minimal replication protocol: R0 orders the requests, and every replica executes
/// them and replies.
///
/// The protocol has no votes and no views, so it tolerates neither a Byzantine fault nor a
/// permanent crash of R0. R0 resends lost proposals when a replica asks.
struct SequencerReplica<Execution: OrderingPolicy>: Node {
  static var protocolName: String { "telling" }

  private static var leader: ReplicaID { ReplicaID(0) }

  private let id: ReplicaID
  private var signer: Signer
  /// The batches executed so far, in order.
  private var executedBatches: [Batch] = []
  /// The batches that arrived out of order and are waiting to be executed.
  private var pendingBatches: [PendingBatch] = []
  private(set) var state = Snapshot()
  private(set) var settings: Settings
  private var timerToken = 0

  private struct PendingBatch: Equatable {
    let sequence: SequenceNumber
    let batch: Batch
  }

  private var isLeader: Bool { id == Self.leader }
  private var nextSequence: SequenceNumber { SequenceNumber(executedBatches.count + 1) }

  init(
    restoring disk: StableStorage, as id: ReplicaID, settings: Settings, signer: Signer,
    telling reporting: ReportingOptions
  ) {
    (self.id, self.signer, self.settings) = (id, signer, settings)
    var discardedEffects: [Effect] = []
    for case let committed? in disk.entries.map(\.committedBatch) {
      execute(committed.batch, &discardedEffects)
    }
  }

  mutating func use(_ signer: Signer) { self.signer = signer }

  mutating func use(_ settings: Settings, into effects: inout [Effect]) {
    self.settings = settings
  }

  var executed: SequenceNumber { SequenceNumber(executedBatches.count) }

  /// The replica's view status, which is always `nil` because this protocol has no views.
  var stand: ViewStatus? { nil }

  // MARK: Messages

  mutating func receive(
    _ message: Message, over link: Principal, into effects: inout [Effect]
  ) -> RuleResult {
    guard message.isAuthentic(for: id) else { return RuleResult(.authentic, .refused) }
    switch message {
    case .request(let request): return handleRequest(request, over: link, &effects)
    case .prePrepare(let prePrepare, let batch?) where prePrepare.replica == Self.leader:
      return handleProposal(batch, at: prePrepare.sequence, &effects)
    default:
      return RuleResult(.fromPrimary, .refused, Values(.replica, id.index, .view, 0))
    }
  }

  private mutating func handleRequest(
    _ request: Request, over link: Principal, _ effects: inout [Effect]
  ) -> RuleResult {
    if let lastReply = state.replies[request.client], request.timestamp <= lastReply.timestamp {
      switch link {
      case .client: reply(request, lastReply.result, &effects)
      // If a replica forwards a request that is already executed here, that replica may have missed
      // a proposal.
      case .replica(let sender): if isLeader { resendAllProposals(to: sender, &effects) }
      }
      return RuleResult(
        .requestFresh, .accepted,
        Values(.timestamp, request.timestamp.number, .lastTimestamp, lastReply.timestamp.number))
    }
    guard isLeader else {
      effects.append(.send(.request(request), to: .replica(Self.leader)))
      return RuleResult(.relayRequest, .accepted, Values(.replica, Self.leader.index))
    }
    let (n, batch) = (nextSequence, Batch([request]))
    effects.append(.write(.committed(proposal(batch, at: n), [], batch)))
    effects.append(.broadcast(.prePrepare(proposal(batch, at: n), batch)))
    execute(batch, &effects)
    return RuleResult(.requestAtPrimary, .accepted, Values(.n, n.number))
  }

  private func proposal(_ batch: Batch, at n: SequenceNumber) -> PrePrepare {
    PrePrepare(view: View(0), sequence: n, digest: batch.digest, replica: id, by: signer)
  }

  private func resendAllProposals(to recipient: ReplicaID, _ effects: inout [Effect]) {
    for (index, batch) in executedBatches.enumerated() {
      let proposal = proposal(batch, at: SequenceNumber(index + 1))
      effects.append(.send(.prePrepare(proposal, batch), to: .replica(recipient)))
    }
  }

  private mutating func handleProposal(
    _ batch: Batch, at n: SequenceNumber, _ effects: inout [Effect]
  ) -> RuleResult {
    let values = Values(.n, n.number, .executed, executedBatches.count)
    guard n >= nextSequence, !pendingBatches.contains(where: { $0.sequence == n }) else {
      return RuleResult(.onePrePrepare, .nothingNew, Values(.n, n.number))
    }
    pendingBatches.append(PendingBatch(sequence: n, batch: batch))
    let pendingCountBefore = pendingBatches.count
    while let index = pendingBatches.firstIndex(where: {
      $0.sequence == nextSequence || !Execution.executesInOrder
    }) {
      let batch = pendingBatches.remove(at: index).batch
      effects.append(.write(.committed(proposal(batch, at: nextSequence), [], batch)))
      execute(batch, &effects)
    }
    guard pendingBatches.count == pendingCountBefore else {
      return RuleResult(.executeInOrder, .accepted, values)
    }
    // An earlier batch is missing. If it has not arrived when the timer fires, ask R0 for it.
    timerToken += 1
    effects.append(.setTimer(.resend, token: timerToken, after: .milliseconds(200)))
    return RuleResult(.executeInOrder, .kept, values)
  }

  mutating func step(_ event: Event, into effects: inout [Effect]) {
    guard case .timer(.resend, timerToken) = event,
      let request = pendingBatches.first?.batch.requests.first
    else { return }
    effects.append(.send(.request(request), to: .replica(Self.leader)))
  }

  // MARK: Execution

  private mutating func execute(_ batch: Batch, _ effects: inout [Effect]) {
    let n = nextSequence
    executedBatches.append(batch)
    for (index, request) in batch.requests.enumerated() {
      let result = state.store.execute(request.operation)
      state.replies[request.client] = ReplyTable.Entry(
        timestamp: request.timestamp, result: result)
      effects.append(
        .observed(.executed(n, index: index, request, result: result, skipped: false)))
      reply(request, result, &effects)
    }
    effects.append(.observed(.executedBatch(n, batch.digest)))
  }

  private func reply(_ request: Request, _ result: String, _ effects: inout [Effect]) {
    let reply = Reply(
      view: View(0), timestamp: request.timestamp, client: request.client, replica: id,
      result: result, by: signer)
    effects.append(.send(.reply(reply), to: .client(request.client)))
  }

  // MARK: Display

  /// The summary of the replica's role and log that the screen displays.
  var portrait: NodeSummary {
    let executedRows = executedBatches.enumerated().map { index, batch in
      NodeSummary.LogRow(SequenceNumber(index + 1), batch.digest, [.reached, .reached])
    }
    let pendingRows = pendingBatches.sorted { $0.sequence < $1.sequence }.map {
      NodeSummary.LogRow($0.sequence, $0.batch.digest, [.reached, .empty])
    }
    return NodeSummary(
      leads: isLeader, role: isLeader ? "tells" : "listens",
      columns: ["told", "executed"],
      numbers: executedRows + pendingRows)
  }

  func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(
      id, executedBatches.map(\.digest), pendingBatches.map(\.sequence),
      pendingBatches.map(\.batch.digest))
    fingerprint.combine(state, timerToken)
  }
}
