/// The votes of one phase for one sequence number, in order of arrival.
///
/// While all votes agree, which is nearly always, the set stores only the first vote and the
/// senders' IDs packed into integers. Copying the set then copies no array. Votes that differ are
/// stored individually.
struct VoteSet: Hashable, Sendable {
  private enum Content: Hashable, Sendable {
    case none
    /// Every vote equals this first vote except for its sender and signature.
    case unanimous(Vote)
    /// The votes are stored individually, because they differ, a replica has voted twice, or a
    /// signature is not valid for every receiver.
    case mixed([Vote])
  }

  private var content = Content.none
  /// A bit mask in which bit i is set if replica i has voted.
  private(set) var senderMask = UInt16(0)
  /// The voters' IDs in order of arrival, packed four bits each with the first voter in the lowest
  /// bits.
  ///
  /// The value is used only while the votes are unanimous.
  private var packedArrivalOrder = UInt64(0)
  private(set) var count = 0

  /// Adds a vote at the end.
  @inline(__always)
  mutating func append(_ vote: Vote) {
    if staysUnanimous(afterAdding: vote) {
      if count == 0 { content = .unanimous(vote) }
      packedArrivalOrder |= UInt64(vote.replica.number) &<< UInt64(4 &* count)
    } else {
      appendToVoteArray(vote)
    }
    senderMask |= 1 &<< UInt16(vote.replica.number)
    count += 1
  }

  private mutating func appendToVoteArray(_ vote: Vote) {
    content = .mixed(self + [vote])
    packedArrivalOrder = 0
  }

  /// Returns whether the set can be stored as `.unanimous` after adding `vote`.
  ///
  /// All votes must match, be validly signed and come from different senders.
  @inline(__always)
  private func staysUnanimous(afterAdding vote: Vote) -> Bool {
    switch content {
    case .none: vote.isValidForAllReceivers
    case .unanimous(let first):
      first.digest == vote.digest && first.view == vote.view && first.sequence == vote.sequence
        && vote.isValidForAllReceivers && !contains(vote.replica)
    case .mixed: false
    }
  }

  /// Whether a replica has voted.
  @inline(__always)
  func contains(_ replica: ReplicaID) -> Bool {
    senderMask & (1 &<< UInt16(replica.number)) != 0
  }

  /// The first vote, if all votes match, are validly signed and come from different senders;
  /// otherwise nil.
  var unanimousVote: Vote? { if case .unanimous(let first) = content { first } else { nil } }

  /// Removes all votes of a replica.
  mutating func remove(_ replica: ReplicaID) {
    let remainingVotes = filter { $0.replica != replica }
    removeAll()
    for vote in remainingVotes { append(vote) }
  }

  @inline(__always)
  mutating func removeAll() { if count > 0 { self = VoteSet() } }
}

extension VoteSet: RandomAccessCollection {
  var startIndex: Int { 0 }
  var endIndex: Int { count }

  subscript(index: Int) -> Vote {
    switch content {
    case .none: preconditionFailure("nobody has voted")
    case .mixed(let votes): return votes[index]
    case .unanimous(let first):
      let replica = ReplicaID(Int(packedArrivalOrder >> UInt64(4 * index) & 15))
      return Vote(
        view: first.view, sequence: first.sequence, digest: first.digest, replica: replica,
        signature: Signature(signedBy: .replica(replica)))
    }
  }
}

/// The content of a PREPARE or a COMMIT (§4.2).
///
/// The phase is not stored, because all votes in a ``VoteSet`` belong to the same phase.
struct Vote: Hashable, Sendable {
  let view: View
  let sequence: SequenceNumber
  let digest: Digest
  /// The sender's number, stored in 32 bits so that it shares a machine word with `signatureBits`
  /// without padding.
  private let senderNumber: Int32
  /// The signature, encoded in 32 bits.
  ///
  /// A message's MACs are not stored, so that a vote fits in seven machine words.
  private let signatureBits: Int32

  @inline(__always)
  init(
    view: View, sequence: SequenceNumber, digest: Digest, replica: ReplicaID, signature: Signature
  ) {
    (self.view, self.sequence, self.digest) = (view, sequence, digest)
    (senderNumber, signatureBits) = (Int32(replica.number), signature.packedBits)
  }

  var replica: ReplicaID { ReplicaID(Int(senderNumber)) }

  var signature: Signature { @inline(__always) get { Signature(packedBits: signatureBits) } }

  /// Whether the vote is signed by its claimed sender and valid for every receiver.
  @inline(__always)
  var isValidForAllReceivers: Bool { signature.isSignedBy(replica) }
}

/// The two phases in which replicas vote on a PRE-PREPARE (§4.2).
enum VotingPhase { case prepare, commit }
