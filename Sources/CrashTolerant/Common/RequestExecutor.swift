internal import PBFT

/// The request handling that VR and Multi-Paxos replicas share: it executes batches in order,
/// replies to clients and tracks pending requests.
struct RequestExecutor: Hashable, Sendable {
  let id: ReplicaID
  var settings: Settings
  var signer: Signer
  let reportingOptions: ReportingOptions
  /// The last executed sequence number.
  private(set) var lastExecuted = SequenceNumber.zero
  private(set) var state = Snapshot()
  /// The requests that this replica received as a non-leader and has not yet executed.
  ///
  /// They are in order of arrival. Only the newest request of each client is kept.
  private(set) var waitingRequests: [Request] = []

  func isOff(_ rule: Rule) -> Bool { settings.rulesOff.contains(rule) }

  func message(_ content: CrashTolerantMessage.Content, in view: View) -> Message {
    .benign(CrashTolerantMessage(content, in: view, from: id, by: signer))
  }

  /// Returns a rejection if the message's sender is unknown, or if its signature is invalid and the
  /// rule `authentic` is enabled; otherwise nil.
  func rejection(of message: CrashTolerantMessage) -> RuleResult? {
    guard message.replica.index < settings.cluster.replicaCount else {
      return .refused(.knownSender, Values(.replica, message.replica.index))
    }
    // VR and Paxos assume that the network identifies the sender (VR Revisited §2.1), so the rule
    // `authentic` is off unless the user enables it.
    return message.signature.isSignedBy(message.replica) || isOff(.authentic)
      ? nil : .refused(.authentic)
  }

  // MARK: Requests

  /// Rejects a forged request, ignores an outdated one, or resends the reply to a repeated one.
  ///
  /// Returns nil if the request is none of these. Forgeries are detected only if the rule
  /// `authentic` is enabled.
  func handleIfForgedOrStale(_ request: Request, in view: View, _ effects: inout [Effect])
    -> RuleResult?
  {
    guard request.isAuthentic(for: id) || isOff(.authentic) else { return .refused(.authentic) }
    guard let lastReply = state.replies[request.client], request.timestamp <= lastReply.timestamp
    else {
      return nil
    }
    let comparedTimestamps = Values(
      .timestamp, request.timestamp.number, .lastTimestamp, lastReply.timestamp.number)
    guard request.timestamp == lastReply.timestamp else {
      return .nothingNew(.requestFresh, comparedTimestamps)
    }
    // Resend the reply, which may have been lost. In VR Revisited §4.1, only the leader replies.
    // Here every replica does, because the leader may have crashed unnoticed.
    reply(to: request, lastReply.result, in: view, &effects)
    return .accepted(.requestFresh, comparedTimestamps)
  }

  /// Handles a client request at a replica that is not the leader.
  ///
  /// The replica remembers each client's newest request, to notice if it is never executed. A
  /// request that came directly from the client is forwarded to the leader, if one is known. This
  /// differs from VR Revisited §4.1, where backups ignore clients.
  mutating func forward(
    _ request: Request, _ link: Principal, to leader: ReplicaID?, in view: View,
    _ effects: inout [Effect]
  ) -> RuleResult {
    let isNew = enqueue(request)
    if let leader, case .client = link {
      effects.append(.send(.request(request), to: .replica(leader)))
      return .accepted(.relayRequest, Values(.replica, leader.index))
    }
    guard isNew else {
      return .nothingNew(.requestNewest, Self.diagnosticValues(forDuplicate: request))
    }
    return leader.map { .kept(.relayRequest, Values(.replica, $0.index)) }
      ?? .kept(.requestDuringViewChange, Values(.ownView, view.number))
  }

  static func diagnosticValues(forDuplicate request: Request) -> Values {
    Values(.timestamp, request.timestamp.number, .heldTimestamp, request.timestamp.number)
  }

  /// Queues a request and returns true, unless an equally new or newer request from the same client
  /// is already queued.
  private mutating func enqueue(_ request: Request) -> Bool {
    if let index = waitingRequests.firstIndex(where: { $0.client == request.client }) {
      guard waitingRequests[index].timestamp < request.timestamp else { return false }
      waitingRequests.remove(at: index)
    }
    waitingRequests.append(request)
    return true
  }

  // MARK: Execution

  /// Executes the batch decided at the next sequence number (VR Revisited §4.1).
  ///
  /// An already executed request is skipped, since a request may be ordered at two sequence
  /// numbers.
  mutating func execute(
    _ batch: Batch, in view: View, isLeader: Bool, _ effects: inout [Effect]
  ) {
    lastExecuted = lastExecuted.next
    effects.append(.write(.benign(.executed(lastExecuted))))
    for (index, request) in batch.requests.enumerated() {
      let lastReply = state.replies[request.client]
      let wasExecuted = lastReply.map { request.timestamp <= $0.timestamp } ?? false
      let result = wasExecuted ? lastReply?.result ?? "" : state.store.execute(request.operation)
      if !wasExecuted {
        state.replies[request.client] = ReplyTable.Entry(
          timestamp: request.timestamp, result: result)
      }
      if reportingOptions.contains(.executions) {
        effects.append(
          .observed(
            .executed(lastExecuted, index: index, request, result: result, skipped: wasExecuted)))
      }
      if isLeader, request.timestamp == state.replies[request.client]?.timestamp {
        reply(to: request, result, in: view, &effects)
      }
      waitingRequests.removeAll { $0.client == request.client && $0.timestamp <= request.timestamp }
    }
    if reportingOptions.contains(.executions) {
      effects.append(.observed(.executedBatch(lastExecuted, batch.digest)))
    }
  }

  private func reply(
    to request: Request, _ result: String, in view: View, _ effects: inout [Effect]
  ) {
    let reply = Reply(
      view: view, timestamp: request.timestamp, client: request.client, replica: id,
      result: result, by: signer)
    effects.append(.send(.reply(reply), to: .client(request.client)))
  }

  /// Reports the result of checking a protocol rule, if detailed reporting is enabled.
  func report(_ result: @autoclosure () -> RuleResult, _ effects: inout [Effect]) {
    if reportingOptions.contains(.details) { effects.append(.observed(.held(result()))) }
  }

  /// Reports that a sequence number has reached a phase, if the reporting options include phases.
  func report(
    _ phase: Phase, _ view: View, _ n: SequenceNumber, _ batch: Batch, _ result: RuleResult,
    _ effects: inout [Effect]
  ) {
    if reportingOptions.contains(.phases) {
      effects.append(.observed(.phase(phase, view, n, batch.digest, result)))
    }
  }
}

extension RequestExecutor: Fingerprintable {
  func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(id, settings, lastExecuted, state, waitingRequests)
  }
}

extension Batch {
  /// Returns whether the batch contains this request or a later request from the same client.
  func containsOrSupersedes(_ request: Request) -> Bool {
    requests.contains { $0.client == request.client && $0.timestamp >= request.timestamp }
  }
}
