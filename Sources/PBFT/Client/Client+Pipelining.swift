/// Support for several outstanding requests per client (not in the paper).
extension Client {
  /// An outstanding request other than the oldest, with its replies.
  public struct Outstanding: Hashable, Sendable {
    public let request: Request
    public internal(set) var replies: [Reply] = []
  }

  /// Sends further queued requests while an earlier request is outstanding.
  ///
  /// Replicas store only a limited number of replies per client, so a new timestamp must exceed the
  /// oldest outstanding timestamp by less than that number.
  mutating func sendPipelinedRequests(_ effects: inout [Effect]) {
    guard let oldest = outstanding?.timestamp else { return }
    while lastTimestamp.next.number < oldest.number + settings.outstanding, !queue.isEmpty {
      let request = nextRequest()
      pipelined.append(Outstanding(request: request))
      effects.observe(.requested(request))
      effects.append(.send(.request(request), to: .replica(settings.primary(of: view))))
    }
  }

  @inline(__always)
  func indexOfPipelined(_ t: Timestamp) -> Int? {
    pipelined.firstIndex { $0.request.timestamp == t }
  }

  /// The replies received so far for `request`, which must be outstanding.
  subscript(repliesTo request: Request) -> [Reply] {
    @inline(__always) get {
      indexOfPipelined(request.timestamp).map { pipelined[$0].replies } ?? replies
    }
    @inline(__always) _modify {
      if let index = indexOfPipelined(request.timestamp) {
        yield &pipelined[index].replies
      } else {
        yield &replies
      }
    }
  }

  /// Promotes the next pipelined request once the oldest is answered, and restarts the retry timer.
  mutating func waitForOldest(_ effects: inout [Effect]) {
    let oldest = pipelined.removeFirst()
    resume(oldest)
    setTimer(&effects)
  }
}
