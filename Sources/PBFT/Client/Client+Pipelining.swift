/// A client that may have several requests outstanding (added here).
extension Client {
  /// One of them, beside the oldest, and the replies to it.
  public struct Outstanding: Hashable, Sendable {
    public let request: Request
    public internal(set) var replies: [Reply] = []
  }

  /// Asks for one thing more while it waits.
  ///
  /// Replicas keep the replies to its last requests only: it goes no further beyond the oldest than they remember.
  mutating func sendAnother(_ effects: inout [Effect]) {
    guard let oldest = outstanding?.timestamp else { return }
    while lastTimestamp.next.number < oldest.number + settings.outstanding, !queue.isEmpty {
      let request = nextRequest()
      others.append(Outstanding(request: request))
      effects.observe(.requested(request))
      effects.append(.send(.request(request), to: .replica(settings.primary(of: view))))
    }
  }

  /// A reply to one of those beside the oldest: it is counted for itself.
  mutating func receive(
    _ reply: Reply, at place: Int, _ effects: inout [Effect]
  ) -> RuleResult {
    if settings.hasOptimisations {
      var held: [Reply] = others[place].replies
      let (result, proof): (RuleResult, [Reply]?) = count(
        reply, to: others[place].request, &held, &effects)
      others[place].replies = held
      if let proof { accept(proof, at: place, &effects) }
      return result
    }
    let isOne = !settings.rulesOff.contains(.oneReply)
    if let finding = others[place].replies.take(reply, oneOfEach: isOne) { return finding }
    let matching = others[place].replies.filter { $0.result == reply.result }
    if matching.count >= settings.needs.replies { accept(matching, at: place, &effects) }
    return .accepted(.replyQuorum, Values(.have, matching.count, .need, settings.needs.replies))
  }

  /// Accepts the result of the first of these replies, to a request beside the oldest.
  private mutating func accept(_ matching: [Reply], at place: Int, _ effects: inout [Effect]) {
    let timestamp: Timestamp = others.remove(at: place).request.timestamp
    effects.observe(
      .accepted(timestamp, result: matching[0].result, from: matching.map(\.replica)))
    sendNext(&effects)
  }

  /// The oldest is answered: its timer runs for the next one.
  mutating func waitForOldest(_ effects: inout [Effect]) {
    let oldest = others.removeFirst()
    resume(oldest)
    setTimer(&effects)
  }
}

extension [Reply] {
  /// Takes a reply among those to the same request, one of each replica (§4.1); returns why it does not count, or nil.
  mutating func take(_ reply: Reply, oneOfEach: Bool) -> RuleResult? {
    if oneOfEach, let held = first(where: { $0.replica == reply.replica }) {
      return RuleResult(
        .oneReply, held.result == reply.result ? .nothingNew : .refused,
        Values(.replica, reply.replica.index))
    }
    append(reply)
    return nil
  }
}
