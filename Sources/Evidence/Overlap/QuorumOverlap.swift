package import PBFT

/// Two sets of replicas that decided about one sequence number, and the replicas in both.
///
/// Safety rests on any two quorums sharing a correct replica (§4.5.1).
package struct QuorumOverlap: Hashable, Sendable {
  package enum Subject: Hashable, Sendable {
    /// Two requests were proposed in one view.
    case conflictingProposals
    /// Two correct replicas prepared or executed different requests.
    case disagreement(ReplicaID, ReplicaID)
    /// A new view re-proposes a request, or does not.
    case viewChange(keeps: Bool, Digest)
  }

  package struct Quorum: Hashable, Sendable {
    package enum Kind: Hashable, Sendable {
      /// The members proposed the request or accepted the proposal.
      case votes(Digest)
      /// The members prepared the request.
      case prepared(Digest)
      /// The members' votes form one replica's prepared certificate.
      case certificate(Digest, at: ReplicaID)
      /// One replica executed the request with the members' COMMITs or, in VR and Multi-Paxos, once
      /// the members had accepted it.
      case execution(Digest, at: ReplicaID)
      /// The view started with the members' view-change messages.
      case viewStart
    }

    package let kind: Kind
    package let view: View
    /// The step at which the quorum was used, or at which its latest member joined.
    package let step: Int
    /// The replicas in whose names the votes were cast, once for each vote that was counted.
    package let members: [ReplicaID]
    /// The members whose vote another replica signed.
    package var impersonated: [ReplicaID] = []
    /// The true digest of what was executed, if the votes named another.
    var mismatchedDigest: Digest?
    /// Whether the replica executed without waiting for COMMITs; the members are then those that had prepared.
    package var lacksCommits: Bool = false

    package var digest: Digest? {
      switch kind {
      case .votes(let digest), .prepared(let digest), .certificate(let digest, _),
        .execution(let digest, _):
        digest
      case .viewStart: nil
      }
    }

    /// The members that were counted more than once.
    package var repeated: [ReplicaID] {
      members.uniqued().filter { id in members.count { $0 == id } > 1 }
    }
  }

  package let subject: Subject
  package let sequence: SequenceNumber
  package let first, second: Quorum
  /// The members of the cluster at the time of the quorums.
  package let replicas: [ReplicaID]
  package let byzantine: [ReplicaID]
  /// The protocol's own sizes, whichever rules are disabled.
  package let cluster: Cluster
  /// Whether no rule was disabled, and no more replicas are Byzantine than are tolerated.
  package let isGuaranteed: Bool
  /// The disabled rules that can have let the quorums decide differently.
  package var disabledRules: [Rule] = []
  /// Whether a request that the new view has dropped was then proposed again at the same place.
  package var isOrderedAnew: Bool = false
  /// What the two replicas executed in later views, in place of what they had prepared.
  package var laterExecutions: [Quorum] = []

  /// The replicas that have themselves voted in both quorums.
  package var shared: [ReplicaID] {
    replicas.filter { id in
      [first, second].allSatisfy { $0.members.contains(id) && !$0.impersonated.contains(id) }
    }
  }

  package var sharesCorrectReplica: Bool { !shared.allSatisfy(byzantine.contains) }

  /// Whether both quorums voted for one digest, under which different requests were executed.
  package var hasAmbiguousDigest: Bool {
    first.digest == second.digest && first.mismatchedDigest != second.mismatchedDigest
  }

  /// Whether the quorums show a loss of safety.
  package var isFailure: Bool {
    switch (subject, first.kind) {
    case (.disagreement, _), (.viewChange(keeps: false, _), .execution): true
    default: false
    }
  }

  package func emptyPlaces(in quorum: Quorum) -> Int {
    max(cluster.quorum - Set(quorum.members).count, 0)
  }
}
