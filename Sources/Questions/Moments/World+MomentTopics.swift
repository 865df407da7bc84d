internal import Evidence
internal import PBFT
internal import Simulation

/// Decides which sequence number, view or request a moment is about.
extension World {
  /// How far back the proposal of a waiting request is sought.
  private static let maxSequencesToSearch: Int = 64

  /// `chosen` is a sequence number that the user follows.
  func topic(of moment: FaultMoment, chosen: SequenceNumber?) -> FaultMoment.Topic? {
    switch moment.topic {
    case .letter(let index): return .sequence(sequence(ofLetter: index))
    case .client(let id): return .request(oldestOrNextRequest(of: id))
    case .sequence, .view, .request: return moment.topic
    case nil: break
    }
    switch moment.event {
    case .stableCheckpoint, .sent(.checkpoint, _): return .sequence(nextCheckpointToBecomeStable)
    case .backupsAskedForView, .enteredView: return .view(comingView)
    case .sent(let kind, _) where kind.role(in: settings.protocol) == .elect:
      return .view(comingView)
    case .reached, .sent: return .sequence(followedSequence(chosen: chosen))
    case .result, .requestResent:
      let client = oldestOpenRequest?.name.client ?? clients[0].id
      return .request(oldestOrNextRequest(of: client))
    case .timePassed: return nil
    }
  }

  /// Returns the topic for a moment that has already passed; nil if it has no next time.
  func topic(after topic: FaultMoment.Topic?) -> FaultMoment.Topic? {
    switch topic {
    case .sequence: .sequence(lastHonestSequence.next)
    case .view(let view): .view(view.next)
    case .letter, .client, .request, nil: nil
    }
  }

  /// The sequence number of the oldest waiting request that has one, or else the first free one.
  func followedSequence(chosen: SequenceNumber?) -> SequenceNumber {
    if let chosen, correctReplicas.contains(where: { lastExecuted(of: $0) < chosen }) {
      return chosen
    }
    let waiting = clients.flatMap(\.unansweredRequests).compactMap(proposedDigest)
    return firstSequence(among: waiting) ?? lastHonestSequence.next
  }

  /// Letters are given in the order of the first proposals, so a later one is a later number.
  private func sequence(ofLetter index: Int) -> SequenceNumber {
    guard index < requestLabels.count else {
      return lastHonestSequence.next + (index - requestLabels.count)
    }
    // A request that has left every log has passed all its phases.
    return firstSequence(among: [requestLabels[index]])
      ?? max(latestStableCheckpoint, SequenceNumber(1))
  }

  private func firstSequence(among digests: [Digest]) -> SequenceNumber? {
    let last = lastSequence.number
    let first = max(latestStableCheckpoint.number, last - Self.maxSequencesToSearch) + 1
    guard !digests.isEmpty, first <= last else { return nil }
    return (first...last).map(SequenceNumber.init).first { n in
      machines.compactMap { progress(of: n, at: $0).digest }.contains(where: digests.contains)
    }
  }

  private func oldestOrNextRequest(of id: ClientID) -> RequestName {
    let client = clients[id.index]
    return RequestName(id, client.unansweredRequests.first?.timestamp ?? client.lastTimestamp.next)
  }

  private var nextCheckpointToBecomeStable: SequenceNumber {
    latestStableCheckpoint + settings.checkpointInterval
  }

  /// The view of the view change that is under way, or else of the next.
  private var comingView: View {
    let view = clusterView.view
    let isBeingAnnounced = inFlight.contains {
      $0.message.kind == newViewKind && $0.message.view == view
    }
    return clusterView.isChanging || isBeingAnnounced ? view : view.next
  }

  /// The message with which a primary starts its view; Multi-Paxos has none.
  var newViewKind: Message.Kind? {
    settings.protocol.hasBallots ? nil : settings.protocol.viewChangeKinds.last
  }
}
