/// Support for several outstanding requests per client (not in the paper).
extension Client {
  /// An unanswered request that was sent while an older request was still outstanding, with the
  /// replies received so far.
  public struct PipelinedRequest: Hashable, Sendable {
    public let request: Request
    public internal(set) var replies: [Reply] = []
  }

  /// The requests that have been sent and have no result yet, oldest first.
  package var unansweredRequests: [Request] {
    guard let outstandingRequest else { return [] }
    return [outstandingRequest] + pipelinedRequests.map(\.request)
  }

  /// Returns whether the client has accepted a result for this request, which it can before an
  /// older request has one.
  package func hasResult(for timestamp: Timestamp) -> Bool {
    timestamp <= lastTimestamp && timestamp != outstandingRequest?.timestamp
      && pipelinedRequestIndex(timestamp) == nil
  }

  /// Returns a copy, for observers, whose `outstandingRequest` and `replies` are those of this
  /// timestamp; nil unless the client is waiting for it.
  package func waiting(for timestamp: Timestamp) -> Client? {
    if timestamp == outstandingRequest?.timestamp { return self }
    guard let index = pipelinedRequestIndex(timestamp) else { return nil }
    var copy: Client = self
    copy.outstandingRequest = pipelinedRequests[index].request
    copy.replies = pipelinedRequests[index].replies
    copy.pipelinedRequests = []
    return copy
  }

  /// One such copy for each unanswered request.
  package var waitingForEachRequest: [Client] {
    unansweredRequests.compactMap { waiting(for: $0.timestamp) }
  }

  /// Sends further queued requests while an earlier request is outstanding.
  ///
  /// Outstanding requests must fit in a window of `maxOutstanding` consecutive timestamps, because
  /// replicas store only a limited number of replies per client.
  mutating func sendPipelinedRequests(_ effects: inout [Effect]) {
    guard let oldestTimestamp = outstandingRequest?.timestamp else { return }
    while lastTimestamp.next.number < oldestTimestamp.number + settings.maxOutstanding,
      !queue.isEmpty
    {
      let request = nextRequest()
      pipelinedRequests.append(PipelinedRequest(request: request))
      effects.appendObservation(.requested(request))
      effects.append(.send(.request(request), to: .replica(settings.primary(of: view))))
    }
  }

  @inline(__always)
  func pipelinedRequestIndex(_ t: Timestamp) -> Int? {
    pipelinedRequests.firstIndex { $0.request.timestamp == t }
  }

  /// The replies received so far for `request`, which must be outstanding.
  subscript(repliesTo request: Request) -> [Reply] {
    @inline(__always) get {
      pipelinedRequestIndex(request.timestamp).map { pipelinedRequests[$0].replies } ?? replies
    }
    @inline(__always) _modify {
      if let index = pipelinedRequestIndex(request.timestamp) {
        yield &pipelinedRequests[index].replies
      } else {
        yield &replies
      }
    }
  }

  /// Moves the first pipelined request into `outstandingRequest`, and restarts the retry timer.
  ///
  /// Call this once the previous `outstandingRequest` has been answered.
  mutating func promoteNextPipelinedRequest(_ effects: inout [Effect]) {
    let oldest = pipelinedRequests.removeFirst()
    setOutstandingRequest(oldest)
    startRetryTimer(&effects)
  }
}
