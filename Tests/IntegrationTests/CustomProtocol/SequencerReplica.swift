import PBFT
import Simulation

/// Whether replicas execute requests in the order that R0 assigns.
protocol OrderingPolicy: Sendable { static var isKept: Bool { get } }
enum Kept: OrderingPolicy { static let isKept = true }
enum Ignored: OrderingPolicy { static let isKept = false }

/// A replica of the smallest protocol that replicates a service: R0 assigns the order, and every
/// replica executes and replies.
///
/// There are no votes and no views, so it tolerates neither a Byzantine fault nor a crash of R0. R0
/// resends a lost message on request.
struct SequencerReplica<Execution: OrderingPolicy>: Node {
  static var protocolName: String { "telling" }

  private static var leader: ReplicaID { ReplicaID(0) }

  private let id: ReplicaID
  private var signer: Signer
  /// The batches executed so far, in order.
  private var told: [Batch] = []
  /// The batches that arrived out of order and are waiting to be executed.
  private var early: [Early] = []
  private(set) var state = Snapshot()
  private(set) var settings: Settings
  private var token = 0

  private struct Early: Equatable {
    let sequence: SequenceNumber
    let batch: Batch
  }

  private var isLeader: Bool { id == Self.leader }
  private var next: SequenceNumber { SequenceNumber(told.count + 1) }

  init(
    restoring disk: StableStorage, as id: ReplicaID, settings: Settings, signer: Signer,
    telling tells: ReportingOptions
  ) {
    (self.id, self.signer, self.settings) = (id, signer, settings)
    var forgotten: [Effect] = []
    for case let committed? in disk.entries.map(\.committed) {
      execute(committed.batch, &forgotten)
    }
  }

  mutating func use(_ signer: Signer) { self.signer = signer }

  mutating func use(_ settings: Settings, into effects: inout [Effect]) {
    self.settings = settings
  }

  var executed: SequenceNumber { SequenceNumber(told.count) }

  /// Always nil, because this protocol has no views.
  var stand: ViewStatus? { nil }

  // MARK: Messages

  mutating func receive(
    _ message: Message, over link: Principal, into effects: inout [Effect]
  ) -> RuleResult {
    guard message.isAuthentic(for: id) else { return RuleResult(.authentic, .refused) }
    switch message {
    case .request(let request): return take(request, over: link, &effects)
    case .prePrepare(let prePrepare, let batch?) where prePrepare.replica == Self.leader:
      return take(batch, at: prePrepare.sequence, &effects)
    default:
      return RuleResult(.fromPrimary, .refused, Values(.replica, id.index, .view, 0))
    }
  }

  private mutating func take(
    _ request: Request, over link: Principal, _ effects: inout [Effect]
  ) -> RuleResult {
    if let last = state.replies[request.client], request.timestamp <= last.timestamp {
      switch link {
      case .client: reply(request, last.result, &effects)
      // A replica that forwards an executed request has missed its proposal.
      case .replica(let other): if isLeader { tellAll(other, &effects) }
      }
      return RuleResult(
        .requestFresh, .accepted,
        Values(.timestamp, request.timestamp.number, .lastTimestamp, last.timestamp.number))
    }
    guard isLeader else {
      effects.append(.send(.request(request), to: .replica(Self.leader)))
      return RuleResult(.relayRequest, .accepted, Values(.replica, Self.leader.index))
    }
    let (n, batch) = (next, Batch([request]))
    effects.append(.write(.committed(proposal(batch, at: n), [], batch)))
    effects.append(.broadcast(.prePrepare(proposal(batch, at: n), batch)))
    execute(batch, &effects)
    return RuleResult(.requestAtPrimary, .accepted, Values(.n, n.number))
  }

  private func proposal(_ batch: Batch, at n: SequenceNumber) -> PrePrepare {
    PrePrepare(view: View(0), sequence: n, digest: batch.digest, replica: id, by: signer)
  }

  private func tellAll(_ other: ReplicaID, _ effects: inout [Effect]) {
    for (index, batch) in told.enumerated() {
      let proposal = proposal(batch, at: SequenceNumber(index + 1))
      effects.append(.send(.prePrepare(proposal, batch), to: .replica(other)))
    }
  }

  private mutating func take(
    _ batch: Batch, at n: SequenceNumber, _ effects: inout [Effect]
  ) -> RuleResult {
    let values = Values(.n, n.number, .executed, told.count)
    guard n >= next, !early.contains(where: { $0.sequence == n }) else {
      return RuleResult(.onePrePrepare, .nothingNew, Values(.n, n.number))
    }
    early.append(Early(sequence: n, batch: batch))
    let wait = early.count
    while let place = early.firstIndex(where: { $0.sequence == next || !Execution.isKept }) {
      let batch = early.remove(at: place).batch
      effects.append(.write(.committed(proposal(batch, at: next), [], batch)))
      execute(batch, &effects)
    }
    guard early.count == wait else { return RuleResult(.executeInOrder, .accepted, values) }
    // An earlier batch is missing. If it has not arrived when the timer fires, ask R0 for it.
    token += 1
    effects.append(.setTimer(.resend, token: token, after: .milliseconds(200)))
    return RuleResult(.executeInOrder, .kept, values)
  }

  mutating func step(_ event: Event, into effects: inout [Effect]) {
    guard case .timer(.resend, token) = event, let request = early.first?.batch.requests.first
    else { return }
    effects.append(.send(.request(request), to: .replica(Self.leader)))
  }

  // MARK: Execution

  private mutating func execute(_ batch: Batch, _ effects: inout [Effect]) {
    let n = next
    told.append(batch)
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

  var portrait: NodeSummary {
    let executed = told.enumerated().map { index, batch in
      NodeSummary.LogRow(SequenceNumber(index + 1), batch.digest, [.reached, .reached])
    }
    let waiting = early.sorted { $0.sequence < $1.sequence }.map {
      NodeSummary.LogRow($0.sequence, $0.batch.digest, [.reached, .empty])
    }
    return NodeSummary(
      leads: isLeader, role: isLeader ? "tells" : "listens",
      columns: ["told", "executed"],
      numbers: executed + waiting)
  }

  func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(id, told.map(\.digest), early.map(\.sequence), early.map(\.batch.digest))
    fingerprint.combine(state, token)
  }
}
