/// Support for several outstanding requests per client, executed in timestamp order or in any order
/// (not in the paper).
extension Replica {
  /// Returns whether two requests map to the same entry in the waiting queue.
  ///
  /// The queue has one entry per client, or one per timestamp if a client may have several requests
  /// outstanding.
  @inline(__always)
  func haveSameQueueEntry(_ first: Request, _ second: Request) -> Bool {
    first.client == second.client
      && (settings.maxOutstanding == 1 || first.timestamp == second.timestamp)
  }

  /// Checks that a request's timestamp is not too far ahead of its client's last executed
  /// timestamp.
  ///
  /// Returns nil if the request may proceed. A request also fails if `hasTimestampBelowOne` is true
  /// for it.
  ///
  /// The limit bounds the size of the last-reply table. A client that skips timestamps blocks only
  /// its own requests.
  func checkTimestampJump(_ request: Request, _ effects: inout [Effect]) -> RuleResult? {
    let lastTimestamp: Timestamp = state.replies.lastTimestamp(of: request.client) ?? Timestamp(0)
    assert(settings.maxOutstanding > 1)
    let reportedValues = Values(
      .timestamp, request.timestamp.number, .lastTimestamp, lastTimestamp.number, .need,
      settings.maxOutstanding)
    if hasTimestampBelowOne(request) { return .oldRequest(request.timestamp, last: lastTimestamp) }
    guard settings.isWithinClientWindow(request.timestamp, of: lastTimestamp) else {
      return .refused(.clientWindow, reportedValues)
    }
    reportDetail(.accepted(.clientWindow, reportedValues), &effects)
    return nil
  }

  /// Returns whether a request can never execute because its timestamp is below 1.
  ///
  /// This applies only if pipelined requests must execute in timestamp order, which starts at 1.
  /// Some earlier releases lacked the check, so it is skipped when emulating them.
  @inline(__always)
  func hasTimestampBelowOne(_ request: Request) -> Bool {
    settings.maxOutstanding > 1 && settings.keepsOrder && request.timestamp.number < 1
      && !settings.usesLegacy(.waitingOnUnexecutableRequests)
  }

  /// Returns whether a pipelined request may execute, given the last executed timestamp of its
  /// client.
  func mayExecute(_ request: Request, _ effects: inout [Effect]) -> Bool {
    let lastTimestamp: Timestamp = state.replies.lastTimestamp(of: request.client) ?? Timestamp(0)
    assert(settings.maxOutstanding > 1)
    guard settings.keepsOrder else {
      return settings.isWithinClientWindow(request.timestamp, of: lastTimestamp)
    }
    if isOff(.clientOrder) { return true }
    let reportedValues = Values(
      .client, Int(request.client.number), .timestamp, request.timestamp.number,
      .lastTimestamp, lastTimestamp.number)
    let isNext = request.timestamp == lastTimestamp.next
    reportDetail(
      isNext ? .accepted(.clientOrder, reportedValues) : .notYet(.clientOrder, reportedValues),
      &effects)
    return isNext
  }

  /// The oldest waiting request that a correct primary could get executed.
  ///
  /// Only such a request may start the view-change timer (§4.4).
  @inline(__always)
  var oldestExecutableRequest: Request? {
    if settings.maxOutstanding == 1 { return waitingRequests.first?.request }
    return waitingRequests.first { [settings, waitingRequests, replies = state.replies] in
      settings.isExecutable($0.request, after: replies, among: waitingRequests)
    }?.request
  }

  /// Whether the replica should ask for retransmissions because requests are waiting to execute.
  ///
  /// A request may be blocked because an earlier one from its client is missing. Asking can still
  /// help, since other replicas may have executed the missing request. If every waiting request is
  /// blocked, the replica gives up after three resend periods without progress.
  @inline(__always)
  var needsRetransmissionForRequests: Bool {
    !waitingRequests.isEmpty
      && (resendTimeoutsWithoutProgress < 3 || !oldestExecutableRequest.isNil)
  }

  /// Returns whether the primary may assign a sequence number to a pipelined request.
  ///
  /// If requests must execute in timestamp order, the client's previous request must already have a
  /// sequence number.
  func mayPropose(_ request: Request) -> Bool {
    assert(settings.maxOutstanding > 1)
    guard settings.keepsOrder, isOn(.clientOrder) else {
      return settings.isExecutable(request, after: state.replies, among: waitingRequests)
    }
    let lastTimestamp = state.replies[request.client]?.timestamp ?? Timestamp(0)
    return request.timestamp <= lastTimestamp.next
      || waitingRequests.contains {
        $0.isAssigned && $0.request.client == request.client
          && $0.request.timestamp.next == request.timestamp
      }
  }

  /// Returns whether the batch at sequence number `n` has already been executed.
  ///
  /// Any request that was postponed from that batch needs a new sequence number. The result is
  /// false without pipelining, or when emulating a release that lacked this check.
  func hasExecutedPipelinedBatch(_ n: SequenceNumber) -> Bool {
    settings.maxOutstanding > 1 && n <= lastExecuted
      && !settings.usesLegacy(.waitingOnUnexecutableRequests)
  }

  /// Puts a request back in the queue to get a new sequence number, because it must wait for an
  /// earlier request of the same client.
  ///
  /// All correct replicas make the same decision when they execute the batch.
  mutating func postpone(_ request: Request) {
    enqueue(request)
    for index in waitingRequests.indices where waitingRequests[index].request == request {
      waitingRequests[index].isAssigned = false
    }
  }

  /// Stores a request's result in the reply table.
  ///
  /// The table keeps several recent results per client, because the client may be waiting for up to
  /// `maxOutstanding` of them.
  mutating func storeInReplyTable(_ result: String, for request: Request) {
    let entry: ReplyTable.Entry =
      state.replies[request.client] ?? ReplyTable.Entry(timestamp: Timestamp(0), result: "")
    state.replies[request.client] = entry.adding(
      request.timestamp, result, keeping: settings.maxOutstanding, inOrder: settings.keepsOrder)
  }
}

extension Settings {
  /// Returns whether `timestamp` exceeds `lastTimestamp` by at most the number of requests that a
  /// client may have outstanding.
  ///
  /// A Byzantine client may use any timestamp, so the addition is checked for overflow.
  fileprivate func isWithinClientWindow(_ timestamp: Timestamp, of lastTimestamp: Timestamp) -> Bool
  {
    let (maxTimestamp, didOverflow) = lastTimestamp.number.addingReportingOverflow(maxOutstanding)
    return didOverflow || timestamp.number <= maxTimestamp
  }

  /// Returns whether `request` could be executed under a correct primary, given a replica's stored
  /// replies and waiting requests.
  ///
  /// If requests must execute in timestamp order, each earlier request of the client must be
  /// executed or waiting. The result is always true when emulating a release that lacked this
  /// check.
  fileprivate func isExecutable(
    _ request: Request, after replies: ReplyTable, among waiting: [Replica.WaitingRequest]
  ) -> Bool {
    if usesLegacy(.waitingOnUnexecutableRequests) { return true }
    var lastTimestamp: Timestamp = replies[request.client]?.timestamp ?? Timestamp(0)
    guard keepsOrder else { return isWithinClientWindow(request.timestamp, of: lastTimestamp) }
    while lastTimestamp.next < request.timestamp, !rulesOff.contains(.clientOrder) {
      lastTimestamp = lastTimestamp.next
      guard
        waiting.contains(where: {
          $0.request.client == request.client && $0.request.timestamp == lastTimestamp
        })
      else { return false }
    }
    return true
  }
}
