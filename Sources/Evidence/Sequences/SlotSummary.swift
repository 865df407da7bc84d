package import PBFT
package import Simulation

/// A replica's logged messages and phase for one sequence number.
package struct SlotSummary: Hashable, Sendable {
  package let sequence: SequenceNumber
  /// The PRE-PREPARE that the replica has accepted in its view.
  package let prePrepare: PrePrepare?
  /// The requests of the accepted PRE-PREPARE, if the replica has them.
  package let batch: Batch?
  /// The prepared certificate from an earlier view, if any.
  package let certificate: PreparedProof?
  package let phase: Phase
  /// The numbers of matching PREPAREs and COMMITs, each with the number needed.
  package let prepareTally, commitTally: QuorumTally
  /// All logged PREPAREs and COMMITs in order of arrival, including those that do not match.
  package let prepareVotes, commitVotes: [Vote]

  /// A vote: its sender, its view and its digest.
  package struct Vote: Hashable, Sendable {
    package let replica: ReplicaID
    package let view: View
    package let digest: Digest
  }

  package var digest: Digest? { prePrepare?.digest }

  /// Whether a vote has the view and digest of the accepted PRE-PREPARE.
  package func matches(_ vote: Vote) -> Bool {
    vote.digest == prePrepare?.digest && vote.view == prePrepare?.view
  }

  /// Whether the slot holds a proposal, a vote or a certificate.
  package var isInUse: Bool {
    prePrepare != nil || !prepareVotes.isEmpty || !commitVotes.isEmpty || certificate != nil
  }

  init(_ n: SequenceNumber, _ slot: Slot?, _ settings: Settings) {
    sequence = n
    (prePrepare, batch, certificate) = (slot?.prePrepare, slot?.batch, slot?.certificate)
    phase = slot?.phase(in: settings) ?? .empty
    prepareTally = QuorumTally(
      have: slot?.matchingPrepareCount(in: settings) ?? 0, need: settings.voteThresholds.prepares)
    commitTally = QuorumTally(
      have: slot?.matchingCommitCount() ?? 0, need: settings.voteThresholds.quorum)
    prepareVotes =
      slot?.prepares.map { Vote(replica: $0.replica, view: $0.view, digest: $0.digest) } ?? []
    commitVotes =
      slot?.commits.map { Vote(replica: $0.replica, view: $0.view, digest: $0.digest) } ?? []
  }
}

extension World {
  /// Summarises the log slot for sequence number `n` at a replica.
  package func slotSummary(of n: SequenceNumber, at replica: Replica) -> SlotSummary {
    // Quorum sizes can change in a reconfiguration. If `n` is not in the replica's log, use the
    // sizes of the membership that is responsible for `n`.
    SlotSummary(n, replica.log[n], replica.log[n] == nil ? settings(at: n) : replica.settings)
  }

  /// Returns a summary of each non-empty log slot of a replica, in order.
  package func slotsInUse(at replica: Replica) -> [SlotSummary] {
    replica.log.slots.map { SlotSummary($0.sequence, $0, replica.settings) }.filter(\.isInUse)
  }

  /// How many VIEW-CHANGEs a replica holds for the view that it is changing to, and how many it
  /// needs.
  package func viewChangeTally(with replica: Replica) -> QuorumTally {
    // With MACs, the new primary can use only acknowledged VIEW-CHANGEs (TOCS 2002, §4.5).
    // A backup also counts those for later views (§4.5.2).
    QuorumTally(
      have: settings.usesMACs && replica.isPrimary
        ? replica.acknowledgedViewChanges.count
        : replica.viewChanges.count {
          $0.view == replica.view || !replica.isPrimary && $0.view > replica.view
        },
      need: settings(of: replica.view).voteThresholds.quorum
    )
  }

  /// Whether any PBFT replica has entered a view after the initial one, by a view change or a
  /// reconfiguration.
  package var hasChangedView: Bool { pbftReplicas.contains { $0.enteredView > View(0) } }
}
