internal import PBFT
internal import Simulation

/// Computes the status of every vote for one sequence number in one cluster state.
struct QuorumTableBuilder {
  let sequence: SequenceNumber
  let checkpoint: SequenceNumber
  let world: World
  /// The settings for the membership that is responsible for the sequence number and its
  /// checkpoint.
  private let settings: Settings
  /// The replica whose twin (second instance) is the recipient; nil if the recipients are the
  /// ordinary replicas.
  private let twin: ReplicaID?
  /// The messages in flight to the recipients: votes for the sequence number or its checkpoint, and
  /// replies.
  let inFlight: [Envelope]
  /// The rejected or lost votes for the sequence number or its checkpoint, in order.
  private let strays: [UncountedVote]
  /// The indices in `inFlight` for each route; used only for lookup, so dictionary order does not
  /// matter.
  private var copiesOf: [Route: [Int]] = [:]
  private var straysOf: [Route: [Int]] = [:]
  /// The replies that were received, rejected or lost.
  let replies: [UncountedVote]

  /// The kind, sender and recipient of a message.
  private struct Route: Hashable {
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

  /// A rejected or lost vote, or a past reply, with its outcome.
  struct UncountedVote {
    let message: Message
    let to: Principal
    let state: VoteStatus.State
    let time: Instant
  }

  init(
    _ sequence: SequenceNumber, _ world: World, _ all: some Sequence<TraceEvent>,
    toTwin twin: ReplicaID? = nil
  ) {
    self.twin = twin
    self.sequence = sequence
    self.world = world
    let checkpoint = Self.checkpoint(of: sequence, in: world)
    self.checkpoint = checkpoint
    // A sequence number and its checkpoint are in the same epoch, because every epoch ends with a
    // checkpoint.
    settings = world.settings(at: sequence)
    func belongs(_ message: Message) -> Bool {
      switch message.kind {
      case .prePrepare, .prepare, .commit: message.sequence == sequence
      case .checkpoint: message.sequence == checkpoint
      case .reply: true
      default: false
      }
    }
    inFlight = world.inFlight.filter { copy in
      copy.toTwin == (twin != nil) && belongs(copy.message)
        && (twin.map { copy.to == .replica($0) } ?? true)
    }
    var (votes, replies): ([UncountedVote], [UncountedVote]) = ([], [])
    for traceEvent in all {
      guard let stray = Self.stray(traceEvent, of: twin), belongs(stray.message) else { continue }
      if stray.message.kind == .reply { replies.append(stray) } else { votes.append(stray) }
    }
    (strays, self.replies) = (votes, replies)
    for (place, copy) in inFlight.enumerated() {
      copiesOf[Route(copy.message, to: copy.to), default: []].append(place)
    }
    for (place, stray) in strays.enumerated() {
      straysOf[Route(stray.message, to: stray.to), default: []].append(place)
    }
  }

  /// Returns the checkpoint that covers a sequence number; checkpoints are taken at multiples of K
  /// (§4.3).
  static func checkpoint(of sequence: SequenceNumber, in world: World) -> SequenceNumber {
    let interval: Int = world.settings.checkpointInterval
    let rest: Int = sequence.number % interval
    return rest == 0 ? sequence : sequence + (interval - rest)
  }

  private static func stray(_ traceEvent: TraceEvent, of twin: ReplicaID?) -> UncountedVote? {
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
    // Any other vote is in flight, or is or has been in the log.
    default: return nil
    }
    return UncountedVote(message: event.message, to: event.to, state: state, time: event.time)
  }

  // MARK: Columns

  func column(_ own: Replica) -> QuorumColumn {
    let slot = own.log[sequence]
    let needs = own.log[sequence] == nil ? settings.needs : own.settings.needs
    let isStable = own.low >= checkpoint
    return QuorumColumn(
      replica: own.id, isMember: settings.members.contains(own.id), isTwin: twin != nil,
      view: own.enteredView, isActive: own.isActive,
      isDiscarded: sequence <= own.low, isExecuted: sequence <= own.lastExecuted,
      accepted: slot?.prePrepare?.digest, hasRequests: slot?.batch != nil,
      prepares: QuorumTally(
        have: slot?.matchingPrepares(in: own.settings) ?? 0, need: needs.prepares),
      commits: QuorumTally(have: slot?.matchingCommits() ?? 0, need: needs.quorum),
      checkpoints: QuorumTally(have: checkpointVotes(at: own), need: needs.stable),
      isStable: isStable, certificate: slot?.certificate)
  }

  private func checkpointVotes(at own: Replica) -> Int {
    if own.low >= checkpoint {
      return own.stable.sequence == checkpoint ? own.stable.checkpoints.count : 0
    }
    return world.checkpointTally(of: checkpoint, at: own).tally.have
  }

  // MARK: Vote statuses

  func voteStatus(_ kind: VoteKind, from sender: ReplicaID, at own: Replica) -> VoteStatus {
    var voteStatus = held(kind, from: sender, at: own)
    let way = Route(voteStatus, to: own.id)
    // Ignore messages from earlier views.
    func matters(_ message: Message) -> Bool {
      (message.view ?? own.enteredView) >= own.enteredView
    }
    let strays = (straysOf[way] ?? []).map { self.strays[$0] }.filter { matters($0.message) }
    switch voteStatus.state {
    case .absent, .unexpected: break
    default:
      let other = strays.last { $0.message.digest != voteStatus.digest }
      if let finding = other?.state.fate?.refusal, let digest = other?.message.digest,
        voteStatus.digest != nil
      {
        voteStatus.second = VoteStatus.ConflictingVote(digest: digest, finding: finding)
      }
      return voteStatus
    }
    let copy = copiesOf[way]?.map { inFlight[$0] }.first { matters($0.message) }
    if let copy {
      voteStatus.take(copy)
      voteStatus.digest = copy.message.digest
      voteStatus.view = copy.message.view
    } else if let stray = strays.last {
      (voteStatus.state, voteStatus.time) = (stray.state, stray.time)
      voteStatus.digest = stray.message.digest
      voteStatus.view = stray.message.view
    }
    return voteStatus
  }

  /// Returns the status of a vote from replica state alone, ignoring messages in flight and past
  /// events.
  private func held(_ kind: VoteKind, from sender: ReplicaID, at own: Replica) -> VoteStatus {
    var voteStatus = VoteStatus(
      kind.message, from: sender, isOwn: sender == own.id, .absent(isSent: false))
    guard settings.members.contains(sender) else {
      voteStatus.state = .unexpected
      return voteStatus
    }
    if kind == .checkpoint {
      holdCheckpoint(&voteStatus, own)
      return voteStatus
    }
    let primary = world.settings(of: own.enteredView).primary(of: own.enteredView)
    if sequence <= own.low {
      voteStatus.state =
        (kind == .prePrepare) != (sender == primary) && kind != .commit
        ? .unexpected : .discarded
      return voteStatus
    }
    let accepted = own.log[sequence]?.prePrepare
    let votes = votes(kind, of: sender, in: own)
    let counted = votes.filter { counts(kind, $0, sender, accepted) }
    if let vote = counted.first ?? votes.last {
      voteStatus.digest = vote
      voteStatus.view = own.enteredView
      voteStatus.state =
        !counted.isEmpty ? .counts(counted.count) : accepted == nil ? .early : .otherDigest
      if kind == .prePrepare, own.log[sequence]?.batch == nil {
        voteStatus.state = .withoutRequests
      }
      voteStatus.isSpare = !counted.isEmpty && isSpare(kind, of: sender, in: own, accepted)
      return voteStatus
    }
    if kind == .prePrepare, let held = own.unverifiedProposal(at: sequence)?.prePrepare,
      held.replica == sender
    {
      (voteStatus.digest, voteStatus.view, voteStatus.state) = (held.digest, held.view, .early)
      return voteStatus
    }
    let later = own.future.last {
      $0.kind == kind.message && $0.author == .replica(sender) && $0.sequence == sequence
    }
    if let later {
      (voteStatus.digest, voteStatus.view, voteStatus.state) = (later.digest, later.view, .later)
      return voteStatus
    }
    // Only the primary sends a PRE-PREPARE, and that message replaces its PREPARE (§4.2).
    if (kind == .prePrepare && sender != primary) || (kind == .prepare && sender == primary) {
      voteStatus.state = .unexpected
      return voteStatus
    }
    let copy = voteStatus.isOwn ? own : world.copy(of: sender, heardBy: .replica(own.id))
    voteStatus.state = .absent(isSent: hasSent(kind, copy, in: own.enteredView))
    return voteStatus
  }

  /// Returns the digests of the sender's votes in the recipient's log slot; empty for CHECKPOINTs,
  /// which are not stored there.
  private func votes(_ kind: VoteKind, of sender: ReplicaID, in own: Replica) -> [Digest] {
    guard let slot = own.log[sequence] else { return [] }
    switch kind {
    case .prePrepare:
      return slot.prePrepare.flatMap { $0.replica == sender ? [$0.digest] : nil } ?? []
    case .prepare: return slot.prepares.filter { $0.replica == sender }.map(\.digest)
    case .commit: return slot.commits.filter { $0.replica == sender }.map(\.digest)
    case .checkpoint: return []
    }
  }

  /// Whether a vote counts towards a quorum, by the same rules that the replica's log applies.
  private func counts(
    _ kind: VoteKind, _ digest: Digest, _ sender: ReplicaID, _ accepted: PrePrepare?
  ) -> Bool {
    let off = world.rulesOff
    guard let accepted else { return false }
    guard digest == accepted.digest || off.contains(.voteForOtherDigest) else { return false }
    // The primary's PRE-PREPARE is its vote; a PREPARE in its name would be a second one (§4.2).
    return kind != .prepare
      || sender != world.settings(of: accepted.view).primary(of: accepted.view)
      || off.contains(.notFromPrimary)
  }

  /// Whether the quorum was already complete when the sender's vote arrived.
  private func isSpare(
    _ kind: VoteKind, of sender: ReplicaID, in own: Replica, _ accepted: PrePrepare?
  ) -> Bool {
    guard let slot = own.log[sequence] else { return false }
    let votes: [(Digest, ReplicaID)]
    let need: Int
    switch kind {
    case .prePrepare, .checkpoint: return false
    case .prepare:
      votes = slot.prepares.map { ($0.digest, $0.replica) }
      need = settings.needs.prepares
    case .commit:
      votes = slot.commits.map { ($0.digest, $0.replica) }
      need = settings.needs.quorum
    }
    return !votes.filter { counts(kind, $0, $1, accepted) }.prefix(need).contains { $1 == sender }
  }

  /// Whether the sender's own state shows that it sent a vote of this kind in `view`, disregarding
  /// Byzantine faults.
  private func hasSent(_ kind: VoteKind, _ sender: Replica, in view: View) -> Bool {
    guard sender.enteredView == view else { return false }
    return sequence <= sender.low || !votes(kind, of: sender.id, in: sender).isEmpty
  }

  // MARK: Requests

  /// Every batch for the sequence number that appears in a log, or in an in-flight, rejected or
  /// lost PRE-PREPARE.
  var batches: [Batch] {
    var found: [Batch] = []
    for replica in twin.flatMap({ world.twin(of: $0) }).map({ [$0] }) ?? Array(world.pbftReplicas) {
      if let slot = replica.log[sequence] { found += slot.batches }
      if let held = replica.unverifiedProposal(at: sequence) { found.append(held.batch) }
    }
    for message in inFlight.map(\.message) + strays.map(\.message) {
      if case .prePrepare(_, let batch?) = message { found.append(batch) }
    }
    return found.uniqued()
  }
}

extension VoteStatus {
  /// Marks the vote as in flight in `envelope`.
  mutating func take(_ envelope: Envelope) {
    state = .copy(DeliveryStatus(due: envelope.due))
    copy = envelope.id
  }
}
