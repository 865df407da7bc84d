/// Proof of an epoch: the state after the last number of the epoch before names its members, and a quorum of the members
/// before has signed that state (added here).
public struct EpochProof: Hashable, Sendable {
  public let members: Membership
  /// D(store, last replies) of that state.
  public let service: Digest
  /// The CHECKPOINTs of the members before.
  public let checkpoints: [Checkpoint]

  public init(members: Membership, service: Digest, checkpoints: [Checkpoint]) {
    self.members = members
    self.service = service
    self.checkpoints = checkpoints
  }

  /// The stable checkpoint that the epoch begins with; `earlier` are the members after the founders and before these.
  func stable(after earlier: some Sequence<Membership>) -> StableProof {
    StableProof(
      sequence: members.since, digest: Snapshot.digest(of: service, Array(earlier) + [members]),
      checkpoints: checkpoints)
  }

  /// How many of the members before have signed it.
  func signers(among before: Membership, after earlier: some Sequence<Membership>) -> Int {
    let stable = stable(after: earlier)
    let signers = checkpoints.filter {
      $0.isOfAuthor && $0.isSigned && $0.isVote(of: before) && $0.sequence == stable.sequence
        && $0.digest == stable.digest
    }
    return before.count(of: ReplicaSet(signers.map(\.replica)))
  }
}

/// ⟨EPOCH, e, proofs, i⟩σi: its sender is in epoch e; whoever is in an earlier one can follow by the proofs (added here).
///
/// From somebody in an earlier epoch it is a question, and has no proofs.
public struct Epoch: Hashable, Sendable {
  public let number: Int
  /// Of every epoch after that of the founders, in order.
  public let proofs: [EpochProof]
  /// A client may ask too.
  public let sender: Principal
  public let signature: Signature

  public init(_ number: Int, proofs: [EpochProof], sender: Principal, by signer: Signer) {
    self.number = number
    self.proofs = proofs
    self.sender = sender
    signature = signer.signing.sign(as: sender, in: nil) { .epoch(number, proofs, sender) }
  }
}
