internal import PBFT

/// Sends messages: each one is subject to the sender's faults and the link's faults, and enters the
/// event queue unless it is dropped.
extension World {
  /// Sends a message from a replica or client to the cluster's replicas, except the sender.
  ///
  /// `broadcastRecipients` decides which replicas those are if the membership can change.
  mutating func broadcast(
    _ message: Message, from: Principal, _ traceEvents: inout [TraceEvent]
  ) {
    guard case .replica(let sender) = from, byzantineMask == 0, !hasTwins, !links.hasAdministrator
    else {
      for recipient in broadcastRecipients(of: message, from: from)
      where .replica(recipient) != from {
        send(message, from: from, to: .replica(recipient), isBroadcast: true, &traceEvents)
      }
      return
    }
    // Fast path: the membership is fixed, and no replica is Byzantine or runs as two copies.
    // Messages can go straight onto the links.
    for index in 0..<links.replicaCount where index != sender.index {
      transmitOnLink(
        message, from: from, to: .replica(ReplicaID(index)), after: Duration(microseconds: 0),
        toTwin: false, &traceEvents)
    }
  }

  /// Returns the recipients of a broadcast: normally the replicas that the sender believes to be
  /// cluster members.
  ///
  /// An EPOCH message, which concerns a membership change, also goes to non-members.
  private func broadcastRecipients(of message: Message, from: Principal) -> [ReplicaID] {
    if !canChangeMembers || message.kind == .epoch { return machines }
    return switch from {
    case .replica(let replica): currentInstance(of: replica).settings.members.replicas
    // From its third retry on, a client sends to all replicas, including non-members.
    case .client(let client):
      clients[client.index].retryCount > 2
        ? machines : clients[client.index].settings.members.replicas
    }
  }

  /// Sends a message, first applying the sender's Byzantine faults, if it has any.
  mutating func send(
    _ message: Message, from: Principal, to: Principal, isBroadcast: Bool = false,
    _ traceEvents: inout [TraceEvent]
  ) {
    guard participantExists(to) else { return }
    if hasTwins, !currentInstanceCanSend(from: from, to: to) { return }
    if byzantineMask != 0, case .replica(let replica) = from, misbehaves(replica) {
      sendThroughAdversaries(message, of: replica, to: to, author: nil, &traceEvents)
      return
    }
    if case .client(let client) = from, let fault = clientFaults[client.index] {
      sendFromFaultyClient(
        message, fault, from: client, to: to, isBroadcast: isBroadcast, &traceEvents)
      return
    }
    transmit(message, from: from, to: to, &traceEvents)
  }

  /// Puts a message on the link to the recipient.
  ///
  /// A Byzantine recipient may run as two instances with the same identity. Each instance that is
  /// connected to the sender then gets the message.
  mutating func transmit(
    _ message: Message, from: Principal, to: Principal,
    after delay: Duration = Duration(microseconds: 0), _ traceEvents: inout [TraceEvent]
  ) {
    guard participantExists(to) else { return }
    if case .client(let client) = from, isFaulty(client) {
      recordFaultyClientRequest(in: message)
    }
    if hasTwins {
      for toTwin in twinDeliveryFlags(to: to, from: from) {
        transmitOnLink(message, from: from, to: to, after: delay, toTwin: toTwin, &traceEvents)
      }
    } else {
      transmitOnLink(message, from: from, to: to, after: delay, toTwin: false, &traceEvents)
    }
  }

  // Puts a message on one link. If `toTwin` is true, the message goes to the recipient's twin, a
  // second instance with the same identity.
  @inline(__always)
  private mutating func transmitOnLink(
    _ message: Message, from: Principal, to: Principal, after delay: Duration, toTwin: Bool,
    _ traceEvents: inout [TraceEvent]
  ) {
    lastMessageID += 1
    let id = lastMessageID
    assignRequestLabel(message)
    let isFromSecondCopy = isSecondCopySending(from)
    if recordingOptions.contains(.fullHistory) {
      runRecord.sentMessages.add(
        message, on: Link(from, to, fromTwin: isFromSecondCopy, toTwin: toTwin))
    }
    let latency = sampleLatency() + delay.microseconds + extraPrepareDelay
    let due: Instant = now + Duration(microseconds: latency)
    let envelope: Envelope = Envelope(
      message: message, id: id, sent: now, due: due, from: from, to: to, isHeldByLinkFault: false,
      toTwin: toTwin, fromTwin: isFromSecondCopy)
    guard !links.hasFaults else { return transmit(envelope, latency, &traceEvents) }
    eventQueue.add(envelope)
    emit(.send(id: id, message, from: from, to: to, arrives: due), &traceEvents)
  }

  /// Transmits a message subject to link faults, which may drop, delay, hold or duplicate it.
  private mutating func transmit(
    _ original: Envelope, _ latency: Int, _ traceEvents: inout [TraceEvent]
  ) {
    let (id, message, from, to) = (original.id, original.message, original.from, original.to)
    let linkState = links.faultEffects(for: message, on: original.link)
    let isLost =
      linkState.lossPercent > 0 && randomStreams.loss.integer(below: 100) < linkState.lossPercent
    if linkState.isCut || isLost {
      emit(.send(id: id, message, from: from, to: to, arrives: nil), &traceEvents)
      emit(
        .drop(id: id, message, from: from, to: to, linkState.isCut ? .cut : .lossy), &traceEvents)
      return
    }
    var latency = latency + linkState.delay.microseconds
    if linkState.jitter > .seconds(0) {
      latency += randomStreams.jitter.integer(below: linkState.jitter.microseconds + 1)
    }
    let due = linkState.isHeld ? nil : now + Duration(microseconds: latency)
    let envelope = Envelope(
      message: message, id: id, sent: now, due: due, from: from, to: to,
      isHeldByLinkFault: linkState.isHeld,
      toTwin: original.toTwin, fromTwin: original.fromTwin)
    eventQueue.add(envelope)
    emit(.send(id: id, message, from: from, to: to, arrives: due), &traceEvents)
    // If the link is holding messages back, do not duplicate this one. It is delivered once, when
    // the link is healed.
    if linkState.isHeld { return emit(.hold(id: id, message, from: from, to: to), &traceEvents) }
    guard linkState.duplicatePercent > 0,
      randomStreams.duplication.integer(below: 100) < linkState.duplicatePercent
    else {
      return
    }
    let (minLatency, maxLatency) = (configuration.leastLatency, configuration.mostLatency)
    let extraLatency = randomStreams.duplication.integer(
      below: maxLatency.microseconds - minLatency.microseconds + 1)
    let duplicateLatency = Duration(
      microseconds: minLatency.microseconds + extraLatency + linkState.delay.microseconds)
    scheduleDuplicate(envelope, due: now + duplicateLatency, &traceEvents)
  }

  /// Whether the current sender is the second copy of a replica (its twin) rather than the
  /// original.
  @inline(__always)
  private func isSecondCopySending(_ from: Principal) -> Bool {
    guard isApplyingTwinEffects, case .replica(let replica) = from else { return false }
    return twins[replica.index] != nil
  }

  /// Whether the replica or client exists; a forged request may name a nonexistent client.
  @inline(__always)
  private func participantExists(_ principal: Principal) -> Bool {
    switch principal {
    case .replica(let replica): replica.index < links.replicaCount
    case .client(let client): client.index < clients.count
    }
  }

  /// Returns a random message latency in microseconds, excluding delays from link faults.
  @inline(__always)
  mutating func sampleLatency() -> Int {
    let minLatency = configuration.leastLatency.microseconds
    return minLatency
      + randomStreams.latency.integer(
        below: configuration.mostLatency.microseconds - minLatency + 1)
  }

  /// Assigns the next display label (A, B and so on) to a newly proposed digest, other than the
  /// null request's.
  ///
  /// Labels are assigned only while the full history is being recorded.
  @inline(__always)
  mutating func assignRequestLabel(_ message: Message) {
    guard recordingOptions.contains(.fullHistory) else { return }
    let proposedDigest: Digest
    switch message {
    case .prePrepare(let prePrepare, _): proposedDigest = prePrepare.digest
    case .benign(let message):
      guard let digest = message.digest else { return }
      proposedDigest = digest
    default: return
    }
    guard proposedDigest != Batch.null.digest else { return }
    let isNew: Bool = runRecord.proposedDigests.insert(proposedDigest)
    guard isNew || !forgedDigests.isEmpty, let batch = message.proposedBatch,
      batch.digest == proposedDigest
    else { return }
    // A digest does not cover the signature, so the client may yet send the same request.
    if batch.requests.allSatisfy(\.isFromClaimedSender) {
      runRecord.forgedDigests.remove(proposedDigest)
    } else if isNew {
      runRecord.forgedDigests.insert(proposedDigest)
    }
  }
}
