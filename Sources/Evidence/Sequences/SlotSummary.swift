package import PBFT
package import Simulation

/// What a replica has logged for one sequence number, and the phase that it has reached there.
package struct SlotSummary: Hashable, Sendable {
  package let sequence: SequenceNumber
  /// The PRE-PREPARE that it has accepted in its view.
  package let prePrepare: PrePrepare?
  /// The requests of that, where it knows them.
  package let batch: Batch?
  /// That something prepared there in an earlier view.
  package let certificate: PreparedProof?
  package let phase: Phase
  /// How many PREPAREs and COMMITs count, of how many that it takes.
  package let prepares, commits: QuorumTally
  /// All that it holds, in order of arrival, whether they count or not.
  package let preparers, committers: [Vote]

  /// A vote: its sender, its view and its digest.
  package struct Vote: Hashable, Sendable {
    package let replica: ReplicaID
    package let view: View
    package let digest: Digest
  }

  package var digest: Digest? { prePrepare?.digest }

  /// Whether a vote is for what it has accepted.
  package func matches(_ vote: Vote) -> Bool {
    vote.digest == prePrepare?.digest && vote.view == prePrepare?.view
  }

  /// Whether a proposal, a vote or a proof is there.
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
  /// What a replica of this cluster, or its twin, has logged for a sequence number.
  package func slotSummary(of n: SequenceNumber, at own: Replica) -> SlotSummary {
    // Votes that it holds are of its own epoch, whoever will decide on the number.
    SlotSummary(n, own.log[n], own.log[n] == nil ? settings(at: n) : own.settings)
  }

  /// The sequence numbers for which a replica has logged anything, in order.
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
