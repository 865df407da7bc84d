package import PBFT

/// The different requests that an equivocating primary has proposed at one sequence number.
package struct ConflictingProposals: Hashable, Sendable {
  package let sequence: SequenceNumber
  /// By replica index; nil for a replica that was sent nothing.
  package let digests: [Digest?]
}

extension World {
  /// What a replica has proposed under `equivocate` in its present view; nil if it has not equivocated there.
  package func conflictingProposals(of replica: ReplicaID) -> ConflictingProposals? {
    for misbehaviour in activeFaults(of: replica) {
      guard let told = (misbehaviour.adversary as? Equivocator)?.told,
        told.view == viewStatus(of: replica)?.view
      else { continue }
      return ConflictingProposals(sequence: told.sequence, digests: told.digests)
    }
    return nil
  }
}
