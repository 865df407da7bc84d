internal import PBFT
internal import Simulation

/// Computes the status of every vote for one sequence number in one cluster state.
struct QuorumTableBuilder {
  let sequence: SequenceNumber
  let checkpoint: SequenceNumber
  let world: World
  /// The settings in effect at `sequence`, including which replicas are members of the cluster.
  private let settings: Settings
  /// If set, the table shows the votes received by this replica's twin.
  ///
  /// A twin is a second running copy of a replica, with the same ID and signing key.
  private let clonedReplicaID: ReplicaID?
  /// The in-flight messages that the table needs: votes for `sequence` or `checkpoint`, and replies
  /// to clients.
  let inFlight: [Envelope]
  /// The votes for `sequence` or `checkpoint` that were rejected or lost, oldest first.
  private let uncountedVotes: [MessageOutcome]
  /// The indices in `inFlight`, grouped by message kind, sender and recipient.
  ///
  /// The dictionary is never iterated, so its order does not matter.
  private var inFlightIndices: [MessageKey: [Int]] = [:]
  private var uncountedVoteIndices: [MessageKey: [Int]] = [:]
  /// The replies to clients that were accepted, ignored, rejected or lost.
  let replies: [MessageOutcome]

  /// The kind, sender and recipient of a message.
  private struct MessageKey: Hashable {
    let kind: Message.Kind
    let from: Principal
    let to: Principal

    init(_ message: Message, to recipient: Principal) {
      (kind, from, to) = (message.kind, message.author, recipient)
    }

    init(_ voteStatus: VoteStatus, to recipient: ReplicaID) {
      (kind, from, to) = (voteStatus.kind, .replica(voteStatus.sender), .replica(recipient))
    }
  }

  /// What happened to a message that is no longer in flight, such as a lost vote or an accepted
  /// reply.
  struct MessageOutcome {
    let message: Message
    let to: Principal
    let state: VoteStatus.State
    let time: Instant
  }

  init(
    _ sequence: SequenceNumber, _ world: World, _ pastEvents: some Sequence<TraceEvent>,
    toTwin clonedReplicaID: ReplicaID? = nil
  ) {
    self.clonedReplicaID = clonedReplicaID
    self.sequence = sequence
    self.world = world
    let checkpoint = Self.checkpoint(of: sequence, in: world)
    self.checkpoint = checkpoint
    // The settings at `sequence` also apply at `checkpoint`, because membership cannot change
    // between two checkpoints.
    settings = world.settings(at: sequence)
    func isRelevant(_ message: Message) -> Bool {
      switch message.kind {
      case .prePrepare, .prepare, .commit: message.sequence == sequence
      case .checkpoint: message.sequence == checkpoint
      case .reply: true
      default: false
      }
    }
    inFlight = world.inFlight.filter { envelope in
      envelope.toTwin == (clonedReplicaID != nil) && isRelevant(envelope.message)
        && (clonedReplicaID.map { envelope.to == .replica($0) } ?? true)
    }
    var (votes, replies): ([MessageOutcome], [MessageOutcome]) = ([], [])
    for traceEvent in pastEvents {
      guard let outcome = Self.messageOutcome(traceEvent, of: clonedReplicaID),
        isRelevant(outcome.message)
      else { continue }
      if outcome.message.kind == .reply {
        replies.append(outcome)
      } else {
        votes.append(outcome)
      }
    }
    (uncountedVotes, self.replies) = (votes, replies)
    for (index, envelope) in inFlight.enumerated() {
      inFlightIndices[MessageKey(envelope.message, to: envelope.to), default: []].append(index)
    }
    for (index, uncounted) in uncountedVotes.enumerated() {
      uncountedVoteIndices[MessageKey(uncounted.message, to: uncounted.to), default: []].append(
        index)
    }
  }

  /// Returns the sequence number of the first checkpoint at or after `sequence` (§4.3).
  static func checkpoint(of sequence: SequenceNumber, in world: World) -> SequenceNumber {
    let interval: Int = world.settings.checkpointInterval
    let remainder: Int = sequence.number % interval
    return remainder == 0 ? sequence : sequence + (interval - remainder)
  }

  private static func messageOutcome(_ traceEvent: TraceEvent, of twin: ReplicaID?)
    -> MessageOutcome?
  {
    guard let event = DeliveryEvent(traceEvent), let status = event.status,
      event.isAtTwin == (twin != nil),
      twin.map({ event.to == .replica($0) }) ?? true
    else { return nil }
    let isReply: Bool = event.message.kind == .reply
    let state: VoteStatus.State
    switch status {
    case .lost: state = .copy(status)
    case .judged(let result)
    where result.verdict == .refused || isReply && result.verdict == .nothingNew:
      state = .copy(status)
    case .judged(let result) where isReply && result.verdict == .accepted: state = .counts(1)
    default: return nil
    }
    return MessageOutcome(message: event.message, to: event.to, state: state, time: event.time)
  }

  // MARK: Columns

  func column(_ recipient: Replica) -> QuorumColumn {
    let slot = recipient.log[sequence]
    let quorumSizes =
      recipient.log[sequence] == nil ? settings.voteThresholds : recipient.settings.voteThresholds
    let isCheckpointStable =
      max(recipient.lowWatermark, recipient.lastStableCheckpoint) >= checkpoint
    return QuorumColumn(
      replica: recipient.id, isMember: settings.members.contains(recipient.id),
      isTwin: clonedReplicaID != nil,
      view: recipient.enteredView, isActive: recipient.isActive,
      isDiscarded: sequence <= recipient.lowWatermark,
      isExecuted: sequence <= recipient.lastExecuted,
      acceptedDigest: slot?.prePrepare?.digest, hasRequests: slot?.batch != nil,
      prepares: QuorumTally(
        have: slot?.matchingPrepareCount(in: recipient.settings) ?? 0, need: quorumSizes.prepares),
      commits: QuorumTally(have: slot?.matchingCommitCount() ?? 0, need: quorumSizes.quorum),
      checkpoints: QuorumTally(
        have: checkpointVoteCount(at: recipient), need: quorumSizes.stableCheckpoint),
      isStable: isCheckpointStable, certificate: slot?.certificate)
  }

  private func checkpointVoteCount(at recipient: Replica) -> Int {
    if recipient.lowWatermark >= checkpoint {
      return recipient.stableProof.sequence == checkpoint
        ? recipient.stableProof.checkpoints.count : 0
    }
    return world.checkpointTally(of: checkpoint, at: recipient).tally.have
  }

  // MARK: Vote statuses

  func voteStatus(_ kind: VoteKind, from sender: ReplicaID, at recipient: Replica) -> VoteStatus {
    var voteStatus = voteStatusFromReplicaState(kind, from: sender, at: recipient)
    let messageKey = MessageKey(voteStatus, to: recipient.id)
    // Ignore messages from earlier views.
    func isNotStale(_ message: Message) -> Bool {
      (message.view ?? recipient.enteredView) >= recipient.enteredView
    }
    let uncountedVotes = (uncountedVoteIndices[messageKey] ?? []).map { self.uncountedVotes[$0] }
      .filter { isNotStale($0.message) }
    switch voteStatus.state {
    case .absent, .unexpected: break
    default:
      let conflictingVote = uncountedVotes.last { $0.message.digest != voteStatus.digest }
      if let rejection = conflictingVote?.state.deliveryStatus?.rejection,
        let digest = conflictingVote?.message.digest,
        voteStatus.digest != nil
      {
        voteStatus.conflictingVote = VoteStatus.ConflictingVote(digest: digest, result: rejection)
      }
      return voteStatus
    }
    let inFlightVote = inFlightIndices[messageKey]?.map { inFlight[$0] }.first {
      isNotStale($0.message)
    }
    if let inFlightVote {
      voteStatus.markInFlight(inFlightVote)
      voteStatus.digest = inFlightVote.message.digest
      voteStatus.view = inFlightVote.message.view
    } else if let lastUncountedVote = uncountedVotes.last {
      (voteStatus.state, voteStatus.time) = (lastUncountedVote.state, lastUncountedVote.time)
      voteStatus.digest = lastUncountedVote.message.digest
      voteStatus.view = lastUncountedVote.message.view
    }
    return voteStatus
  }

  /// Derives a vote's status from what the replicas have stored, ignoring messages in flight and
  /// past events.
  private func voteStatusFromReplicaState(
    _ kind: VoteKind, from sender: ReplicaID, at recipient: Replica
  )
    -> VoteStatus
  {
    var voteStatus = VoteStatus(
      kind.messageKind, from: sender, isOwn: sender == recipient.id, .absent(isSent: false))
    guard settings.members.contains(sender) else {
      voteStatus.state = .unexpected
      return voteStatus
    }
    if kind == .checkpoint {
      fillCheckpointStatus(&voteStatus, at: recipient)
      return voteStatus
    }
    let primary = world.settings(of: recipient.enteredView).primary(of: recipient.enteredView)
    if sequence <= recipient.lowWatermark {
      voteStatus.state =
        (kind == .prePrepare) != (sender == primary) && kind != .commit
        ? .unexpected : .discarded
      return voteStatus
    }
    let prePrepare = recipient.log[sequence]?.prePrepare
    let votedDigests = loggedVoteDigests(kind, of: sender, in: recipient)
    let countedDigests = votedDigests.filter { countsTowardsQuorum(kind, $0, sender, prePrepare) }
    if let votedDigest = countedDigests.first ?? votedDigests.last {
      voteStatus.digest = votedDigest
      voteStatus.view = recipient.enteredView
      voteStatus.state =
        !countedDigests.isEmpty
        ? .counts(countedDigests.count) : prePrepare == nil ? .early : .otherDigest
      if kind == .prePrepare, recipient.log[sequence]?.batch == nil {
        voteStatus.state = .withoutRequests
      }
      voteStatus.arrivedAfterQuorum =
        !countedDigests.isEmpty && arrivedAfterQuorum(kind, of: sender, in: recipient, prePrepare)
      return voteStatus
    }
    if kind == .prePrepare,
      let unverifiedPrePrepare = recipient.unverifiedProposal(at: sequence)?.prePrepare,
      unverifiedPrePrepare.replica == sender
    {
      (voteStatus.digest, voteStatus.view, voteStatus.state) = (
        unverifiedPrePrepare.digest, unverifiedPrePrepare.view, .early
      )
      return voteStatus
    }
    let bufferedVote = recipient.bufferedMessages.last {
      $0.kind == kind.messageKind && $0.author == .replica(sender) && $0.sequence == sequence
    }
    if let bufferedVote {
      (voteStatus.digest, voteStatus.view, voteStatus.state) = (
        bufferedVote.digest, bufferedVote.view, .later
      )
      return voteStatus
    }
    // A correct backup sends no PRE-PREPARE, and a correct primary sends no PREPARE (§4.2).
    if (kind == .prePrepare && sender != primary) || (kind == .prepare && sender == primary) {
      voteStatus.state = .unexpected
      return voteStatus
    }
    let senderState =
      voteStatus.isOwn ? recipient : world.instance(of: sender, connectedTo: .replica(recipient.id))
    voteStatus.state = .absent(isSent: hasSent(kind, senderState, in: recipient.enteredView))
    return voteStatus
  }

  /// Returns the digests of the sender's votes in the recipient's log slot; empty for CHECKPOINTs,
  /// which are not stored there.
  private func loggedVoteDigests(_ kind: VoteKind, of sender: ReplicaID, in recipient: Replica)
    -> [Digest]
  {
    guard let slot = recipient.log[sequence] else { return [] }
    switch kind {
    case .prePrepare:
      return slot.prePrepare.flatMap { $0.replica == sender ? [$0.digest] : nil } ?? []
    case .prepare: return slot.prepares.filter { $0.replica == sender }.map(\.digest)
    case .commit: return slot.commits.filter { $0.replica == sender }.map(\.digest)
    case .checkpoint: return []
    }
  }

  /// Whether a vote counts towards a quorum, by the same rules that the replica's log applies.
  private func countsTowardsQuorum(
    _ kind: VoteKind, _ digest: Digest, _ sender: ReplicaID, _ prePrepare: PrePrepare?
  ) -> Bool {
    let rulesOff = world.rulesOff
    guard let prePrepare else { return false }
    guard digest == prePrepare.digest || rulesOff.contains(.voteForOtherDigest) else {
      return false
    }
    // A PREPARE from the primary normally does not count, because the PRE-PREPARE is already the
    // primary's vote (§4.2).
    return kind != .prepare
      || sender != world.settings(of: prePrepare.view).primary(of: prePrepare.view)
      || rulesOff.contains(.notFromPrimary)
  }

  /// Whether the quorum was already complete when the sender's PREPARE or COMMIT arrived; false for
  /// other kinds of vote.
  private func arrivedAfterQuorum(
    _ kind: VoteKind, of sender: ReplicaID, in recipient: Replica, _ prePrepare: PrePrepare?
  ) -> Bool {
    guard let slot = recipient.log[sequence] else { return false }
    let votes: [(Digest, ReplicaID)]
    let requiredCount: Int
    switch kind {
    case .prePrepare, .checkpoint: return false
    case .prepare:
      votes = slot.prepares.map { ($0.digest, $0.replica) }
      requiredCount = settings.voteThresholds.prepares
    case .commit:
      votes = slot.commits.map { ($0.digest, $0.replica) }
      requiredCount = settings.voteThresholds.quorum
    }
    return !votes.filter { countsTowardsQuorum(kind, $0, $1, prePrepare) }.prefix(requiredCount)
      .contains { $1 == sender }
  }

  /// Whether `sender` appears to have sent this kind of vote in `view`; false if the sender is now
  /// in another view.
  ///
  /// The answer is inferred from the sender's log and low watermark, so it may be wrong for a
  /// Byzantine sender.
  private func hasSent(_ kind: VoteKind, _ sender: Replica, in view: View) -> Bool {
    guard sender.enteredView == view else { return false }
    return sequence <= sender.lowWatermark
      || !loggedVoteDigests(kind, of: sender.id, in: sender).isEmpty
  }

  // MARK: Requests

  /// The distinct request batches proposed for `sequence`.
  ///
  /// They are collected from the replicas and from PRE-PREPAREs that are in flight, rejected or
  /// lost.
  var batches: [Batch] {
    var result: [Batch] = []
    for replica in clonedReplicaID.flatMap({ world.twin(of: $0) }).map({ [$0] })
      ?? Array(world.pbftReplicas)
    {
      if let slot = replica.log[sequence] { result += slot.batches }
      if let bufferedProposal = replica.unverifiedProposal(at: sequence) {
        result.append(bufferedProposal.batch)
      }
    }
    for message in inFlight.map(\.message) + uncountedVotes.map(\.message) {
      if case .prePrepare(_, let batch?) = message { result.append(batch) }
    }
    return result.uniqued()
  }
}

extension VoteStatus {
  /// Marks the vote as in flight, and records its message ID and delivery time.
  mutating func markInFlight(_ envelope: Envelope) {
    state = .copy(DeliveryStatus(due: envelope.due))
    messageID = envelope.id
  }
}
