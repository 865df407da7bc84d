/// The conditions that PRE-PREPARE, PREPARE and COMMIT share, and the buffer for later views.
extension Replica {
  /// Returns why a message from replica i about view v and sequence number n does not count now, or nil.
  @inline(__always)
  mutating func checkViewAndWatermarks(
    _ message: @autoclosure () -> Message, _ v: View, _ n: SequenceNumber, _ i: ReplicaID
  ) -> RuleResult? {
    // The replica is in view v (§4.2). During a view change it accepts none of these messages (§4.4).
    guard (v == view && isActive) || disabledRuleAdmits(v) else {
      if v >= view { return buffer(message(), for: v, from: i) }
      if v.epoch < view.epoch { return .otherEpoch(v, own: view, isKnown: n <= low) }
      return isActive ? .otherView(v, own: view) : .changingView(v, own: view)
    }
    // h < n ≤ H (§4.2).
    guard admits(n) else {
      if n > high { learnAhead(i) }
      return .outsideWatermarks(n, low: low, high: high, isKnown: n > .zero && n <= low)
    }
    return checkEndOfEpoch(n)
  }

  /// The primary of the view that the logged votes belong to: the current view, or the last view
  /// entered during a view change.
  @inline(__always)
  var votingPrimary: ReplicaID { settings.primary(of: isActive ? view : enteredView) }

  /// Buffers a message that arrived before its view's NEW-VIEW, up to a limit per sender (not in
  /// the paper).
  mutating func buffer(_ message: Message, for v: View, from i: ReplicaID) -> RuleResult {
    assert(canEnter(v))
    guard isOn(.higherViewKept) else { return .laterViewDropped(v, own: view) }
    let (held, limit) = (future.count { $0.author == .replica(i) }, 4 * settings.logSize)
    guard satisfies(.bufferBound, held < limit) else {
      return .bufferFull(for: i, have: held, limit: limit)
    }
    guard satisfies(.oneVote, !future.contains(message)) else { return .alreadyBuffered(from: i) }
    future.append(message)
    return .laterViewBuffered(v, own: view)
  }

  /// Processes the messages that were buffered for the view just entered.
  mutating func receiveBufferedMessages(_ effects: inout [Effect]) {
    let kept = future
    future.removeAll()
    for message in kept {
      guard let messageView = message.view, messageView >= view else { continue }
      if messageView > view { future.append(message) } else { receiveBuffered(message, &effects) }
    }
  }
}
