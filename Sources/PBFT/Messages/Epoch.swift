/// The proof that the cluster's membership has changed (not in the paper).
///
/// Each membership lasts for one epoch, whose final state lists the next members. The proof holds
/// CHECKPOINTs for that state from a quorum of the old members.
public struct EpochProof: Hashable, Sendable {
  public let members: Membership
  /// The digest of the key-value store and of each client's last reply, at the end of the previous
  /// epoch.
  public let service: Digest
  /// The previous members' CHECKPOINTs for the final state of their epoch.
  public let checkpoints: [Checkpoint]

  public init(members: Membership, service: Digest, checkpoints: [Checkpoint]) {
    self.members = members
    self.service = service
    self.checkpoints = checkpoints
  }

  /// Returns the stable checkpoint at which the new membership takes over.
  ///
  /// The checkpoint's digest also covers `earlierMemberships`, the memberships created by earlier
  /// reconfigurations.
  func startingCheckpoint(after earlierMemberships: some Sequence<Membership>) -> StableProof {
    StableProof(
      sequence: members.since,
      digest: Snapshot.digest(of: service, Array(earlierMemberships) + [members]),
      checkpoints: checkpoints)
  }

  /// Returns how many of the previous members have signed a valid CHECKPOINT in the proof.
  func signerCount(
    among previousMembers: Membership, after earlierMemberships: some Sequence<Membership>
  )
    -> Int
  {
    let expectedCheckpoint = startingCheckpoint(after: earlierMemberships)
    let validCheckpoints = checkpoints.filter {
      $0.isFromClaimedSender && $0.hasDigitalSignature && $0.isFromMember(of: previousMembers)
        && $0.sequence == expectedCheckpoint.sequence
        && $0.digest == expectedCheckpoint.digest
    }
    return previousMembers.count(of: ReplicaSet(validCheckpoints.map(\.replica)))
  }
}

/// ⟨EPOCH, e, proofs, i⟩σi: announces that the sender is in membership epoch e (not in the paper).
///
/// A receiver in an earlier epoch uses the proofs to catch up. A receiver in a later epoch treats
/// the message as a request to send its proofs back.
public struct Epoch: Hashable, Sendable {
  public let number: Int
  /// The sender's proofs of past reconfigurations, oldest first; empty if the sender is a client.
  public let proofs: [EpochProof]
  /// The replica or client that sent this message.
  ///
  /// A client sends an EPOCH message to ask for the proofs of reconfigurations that it has missed.
  public let sender: Principal
  public let signature: Signature

  public init(_ number: Int, proofs: [EpochProof], sender: Principal, by signer: Signer) {
    self.number = number
    self.proofs = proofs
    self.sender = sender
    signature = signer.usingSignatures.sign(as: sender, in: nil) { .epoch(number, proofs, sender) }
  }
}
