/// A copy of an authentic message that was rejected only because the receiver was behind.
struct EarlyMessage: Hashable, Sendable {
  /// What must reach the message before the replica can use it.
  enum Limit: Hashable, Sendable {
    case highWatermark(SequenceNumber)
    case epoch(Int)
    case clientWindow(ClientID, Timestamp)
  }

  let message: Message
  /// The node that delivered the message, which need not be its author.
  let link: Principal
  let limit: Limit

  /// The node against whose quota the copy counts.
  ///
  /// For a proposal or vote this is the link, so that forwarded copies cannot displace the author's.
  var owner: Principal { message.kind == .request ? message.author : link }

  /// The message's position among those of its owner.
  var position: Int {
    if case .request(let request) = message { return request.timestamp.number }
    return message.sequence?.number ?? .max
  }
}

/// Checks rejected messages again when the replica has caught up with them (not in the paper).
///
/// Replicas move their watermarks and epochs at different times, so a correct message can arrive
/// too early. It is rejected, and does not enter the log. Checking a copy later is safe, because
/// the network could have delivered the message then.
extension Replica {
  /// Keeps a copy of a message that did not count, if it may count later.
  @inline(never)
  mutating func keepIfEarly(_ message: Message, link: Principal, rejectedBy rule: Rule) {
    guard let limit = limit(on: message, rejectedBy: rule), !hasReached(limit) else { return }
    let copy: EarlyMessage = EarlyMessage(message: message, link: link, limit: limit)
    let others = arrivals.earlyMessages.enumerated().filter { $0.element.owner == copy.owner }
    guard !others.contains(where: { $0.element.message == message }) else { return }
    // Keep the newest. A correct replica has a stable checkpoint that covers its older messages,
    // and a correct client has the results of its older requests.
    let quota: Int = message.kind == .request ? settings.maxOutstanding : maxBufferedCount
    if others.count >= quota,
      let oldest = others.min(by: { $0.element.position < $1.element.position })
    {
      guard oldest.element.position < copy.position else { return recordDiscarded(message) }
      recordDiscarded(arrivals.earlyMessages.remove(at: oldest.offset).message)
    }
    arrivals.earlyMessages.append(copy)
  }

  /// Returns whether the replica has rejected `message` as early, and will check it again.
  package func holdsEarlyCopy(of message: Message) -> Bool {
    arrivals.earlyMessages.contains { $0.message == message }
  }

  private func limit(on message: Message, rejectedBy rule: Rule) -> EarlyMessage.Limit? {
    switch rule {
    case .withinWatermarks where !settings.emulates(.discardingMessagesAboveWindow):
      // Without flow control, a message above H does not show that the receiver is behind.
      return isOn(.flowControl) ? message.sequence.map { .highWatermark($0) } : nil
    case .clientWindow where !settings.emulates(.discardingRequestsAboveWindow):
      guard case .request(let request) = message else { return nil }
      return .clientWindow(request.client, request.timestamp)
    case .sameEpoch: return laterEpoch(of: message).map { .epoch($0) }
    default: return nil
    }
  }

  /// Returns the later epoch in which a message from or to a non-member may count, if any.
  func laterEpoch(of message: Message) -> Int? {
    guard settings.isReconfigurable, !settings.emulates(.discardingMessagesOfLaterEpoch) else {
      return nil
    }
    if message.kind == .request { return view.epoch + 1 }
    return message.keyEpoch.flatMap { $0 > view.epoch ? $0 : nil }
  }

  @inline(__always)
  private func hasReached(_ limit: EarlyMessage.Limit) -> Bool {
    switch limit {
    case .highWatermark(let n): n <= highWatermark
    case .epoch(let epoch): epoch <= view.epoch
    case .clientWindow(let client, let t):
      settings.isWithinClientWindow(t, of: state.replies.lastTimestamp(of: client) ?? Timestamp(0))
    }
  }

  /// Processes the copies that the replica has caught up with, in order of arrival.
  @inline(never)
  mutating func receiveEarlyMessages(_ effects: inout [Effect]) {
    while let index = arrivals.earlyMessages.firstIndex(where: { hasReached($0.limit) }) {
      let copy: EarlyMessage = arrivals.earlyMessages.remove(at: index)
      guard isMember, !isObsolete(copy.message) else { continue }
      receiveBuffered(copy.message, link: copy.link, &effects)
      if settings.hasOptimisations { retryDeferredWork(&effects) }
    }
  }

  private func isObsolete(_ message: Message) -> Bool {
    switch message {
    case .prePrepare, .prepare, .commit, .checkpoint:
      message.view ?? view < view || message.sequence ?? .zero <= lowWatermark
    default: false
    }
  }
}

extension RuleResult {
  /// Whether the receiver may have kept a copy of the message to check again.
  @inline(__always)
  package var mayBeEarly: Bool {
    verdict != .nothingNew
      && (rule == .withinWatermarks || rule == .sameEpoch || rule == .clientWindow)
  }
}
