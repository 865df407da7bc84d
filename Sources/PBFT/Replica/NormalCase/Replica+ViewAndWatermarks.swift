/// The view and watermark checks for PRE-PREPARE, PREPARE and COMMIT, and the buffering of messages
/// for later views.
extension Replica {
  /// Checks the view v and sequence number n of a message from replica i.
  ///
  /// Returns nil if the message can be processed, and otherwise the reason why it was rejected,
  /// ignored or buffered.
  @inline(__always)
  mutating func checkViewAndWatermarks(
    _ message: @autoclosure () -> Message, _ v: View, _ n: SequenceNumber, _ i: ReplicaID
  ) -> RuleResult? {
    // The replica must be in view v (§4.2), and not in a view change (§4.4), unless the user has
    // disabled these rules.
    guard (v == view && isActive) || acceptsStaleView(v) else {
      if v >= view { return buffer(message(), for: v, from: i) }
      if v.epoch < view.epoch {
        return .epochMismatch(v, ownView: view, isRedundant: n <= lowWatermark)
      }
      return isActive ? .viewMismatch(v, ownView: view) : .viewChangeInProgress(v, ownView: view)
    }
    // The sequence number must lie between the watermarks: h < n ≤ H (§4.2).
    guard isWithinWatermarks(n) else {
      if n > highWatermark { recordVoteAboveHighWatermark(from: i) }
      return .outsideWatermarks(
        n, low: lowWatermark, high: highWatermark, isRedundant: n > .zero && n <= lowWatermark)
    }
    return checkEndOfEpoch(n)
  }

  /// The primary of the last view that the replica entered.
  ///
  /// During a view change this is still the old primary, because the votes in the log belong to the
  /// old view.
  @inline(__always)
  var primaryOfLastEnteredView: ReplicaID { settings.primary(of: isActive ? view : enteredView) }

  /// The most messages to keep from one sender: what a correct replica sends for two full logs.
  var maxBufferedCount: Int { 4 * settings.logSize }

  /// Buffers a message that arrived before its view's NEW-VIEW, up to a limit per sender (not in
  /// the paper).
  mutating func buffer(_ message: Message, for v: View, from i: ReplicaID) -> RuleResult {
    assert(canEnter(v))
    guard isOn(.higherViewKept) else { return .laterViewMessageDropped(v, ownView: view) }
    let bufferedCount: Int = bufferedMessages.count { $0.author == .replica(i) }
    guard satisfies(.bufferBound, bufferedCount < maxBufferedCount) else {
      recordDiscarded(message)
      return .bufferFull(for: i, have: bufferedCount, limit: maxBufferedCount)
    }
    guard satisfies(.oneVote, !bufferedMessages.contains(message)) else {
      return .alreadyBuffered(from: i)
    }
    bufferedMessages.append(message)
    return .laterViewMessageBuffered(v, ownView: view)
  }

  /// Processes the messages that were buffered for the view just entered.
  mutating func receiveBufferedMessages(_ effects: inout [Effect]) {
    let messages = bufferedMessages
    bufferedMessages.removeAll()
    for message in messages {
      guard let messageView = message.view, messageView >= view else { continue }
      if messageView > view {
        bufferedMessages.append(message)
      } else {
        receiveBuffered(message, link: message.author, &effects)
      }
    }
    // Ask for the messages that did not fit into the buffer.
    if hasMissedVotes, !settings.emulates(.notAskingAfterFullBuffer) {
      effects.append(.broadcast(.status(statusMessage)))
    }
  }
}
