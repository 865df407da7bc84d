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
  package let prepares, commits: QuorumTally
  /// All logged PREPAREs and COMMITs in order of arrival, including those that do not match.
  package let preparers, committers: [Vote]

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
    prePrepare != nil || !preparers.isEmpty || !committers.isEmpty || certificate != nil
  }

  init(_ n: SequenceNumber, _ slot: Slot?, _ settings: Settings) {
    sequence = n
    (prePrepare, batch, certificate) = (slot?.prePrepare, slot?.batch, slot?.certificate)
    phase = slot?.phase(in: settings) ?? .empty
    prepares = QuorumTally(
      have: slot?.matchingPrepares(in: settings) ?? 0, need: settings.needs.prepares)
    commits = QuorumTally(have: slot?.matchingCommits() ?? 0, need: settings.needs.quorum)
    preparers =
      slot?.prepares.map { Vote(replica: $0.replica, view: $0.view, digest: $0.digest) } ?? []
    committers =
      slot?.commits.map { Vote(replica: $0.replica, view: $0.view, digest: $0.digest) } ?? []
  }
}

extension World {
  /// Summarises the log slot for sequence number `n` at a replica or its twin.
  package func slotSummary(of n: SequenceNumber, at own: Replica) -> SlotSummary {
    // Logged votes belong to the replica's own epoch, even if a different membership will decide
    // this sequence number.
    SlotSummary(n, own.log[n], own.log[n] == nil ? settings(at: n) : own.settings)
  }

  /// Returns a summary of each non-empty log slot of a replica, in order.
  package func slotsInUse(at own: Replica) -> [SlotSummary] {
    own.log.slots.map { SlotSummary($0.sequence, $0, own.settings) }.filter(\.isInUse)
  }

  /// How many VIEW-CHANGEs a replica holds for the view that it is changing to, and how many it
  /// needs.
  package func viewChangeTally(with own: Replica) -> QuorumTally {
    QuorumTally(
      have: own.viewChanges.count { $0.view == own.view }, need: settings(of: own.view).needs.quorum
    )
  }

  /// Whether any replica has entered a view by a NEW-VIEW.
  package var hasChangedView: Bool { pbftReplicas.contains { $0.enteredView > View(0) } }
}
