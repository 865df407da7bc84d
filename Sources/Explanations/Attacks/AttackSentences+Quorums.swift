internal import Language
internal import Evidence
internal import PBFT
internal import Simulation

/// Shows which quorums have decided differently, and where they overlap.
extension AttackSentences {
  /// The replicas whose messages justified one decision.
  private struct Quorum {
    let view: View
    let members: [ReplicaID]
    /// What the quorum did, as in `voted for A`.
    let action: String
  }

  /// Names the two quorums behind conflicting decisions, and the replicas that are in both.
  var quorumOverlap: String? {
    guard let violation, [.agreement, .preparedUnique].contains(violation.invariant) else {
      return nil
    }
    // Two requests that prepared in one view are the root of any later fork.
    let conflict: Violation =
      world.violations(of: .preparedUnique).last { $0.sequence == violation.sequence } ?? violation
    var quorums: [Quorum] = grouped(conflict.witnesses, by: \.digest).compactMap {
      quorum(behind: $0.elements[0], in: conflict)
    }.sorted { $0.view < $1.view }
    guard quorums.count == 2 else { return nil }
    if quorums[0].view < quorums[1].view {
      // A later view may vote differently. The quorum that should have prevented this started it.
      guard let start = viewStarts.first(where: { $0.view == quorums[1].view }),
        !start.reports.isEmpty
      else { return nil }
      quorums[1] = Quorum(view: start.view, members: start.reports.map(\.sender), action: "formed")
    }
    let shared: [ReplicaID] = quorums[0].members.filter(quorums[1].members.contains)

    let size: Int = world.cluster.quorum
    let texts: [String] = quorums.map {
      "\(list($0.members)) \($0.action) \(formatter.label($0.view))"
        + (Set($0.members).count < size ? " (the protocol requires \(size) replicas)" : "")
    }
    let repeated: [ReplicaID] = quorums.flatMap {
      grouped($0.members, by: \.self).filter { $0.elements.count > 1 }.map(\.key)
    }
    let opening: String =
      "The two quorums: \(texts[0]); \(texts[1]). "
      + (conflict.invariant == .preparedUnique ? "The primary votes with its PRE-PREPARE. " : "")
      + (repeated.isEmpty
        ? "" : "\(clause(repeated, "get")) counted more than once in one quorum. ")
    guard shared.allSatisfy(world.isFaulty) else {
      // The overlap is not what failed.
      return world.guarantee.exceedsTolerance
        ? opening + "The quorums share \(listMarkingByzantine(shared))." : nil
    }
    let safeguard: String =
      quorums[0].view == quorums[1].view
      ? "would have voted for only one request"
      : "would have \(reportedPhase.name) the request before voting, and reported it to the new \(formatter.terms.primary)"
    return opening
      + (shared.isEmpty
        ? "The quorums share no replica" : "The quorums share only Byzantine \(list(shared))")
      + ". A correct replica in both \(safeguard)."
  }

  private func quorum(behind witness: Violation.Witness, in conflict: Violation) -> Quorum? {
    guard let digest = witness.digest else { return nil }
    let (n, isFork): (SequenceNumber, Bool) = (conflict.sequence, conflict.invariant == .agreement)
    let step: Int? =
      isFork
      ? replay.events.first {
        $0.kind == .observed(.replica(witness.replica), .executedBatch(n, digest))
      }?.step
      : loggedEntries.first {
        ($0.replica, $0.digest, $0.view) == (witness.replica, digest, conflict.view)
      }?.step
    let state: World = replay.world(after: step ?? replay.start.step)
    guard state.supports(.certificates) else { return majority(for: digest, at: n, in: state) }
    let entry: StableStorage.Entry? = state.disk(of: witness.replica)[n]
    if isFork, let committed = entry?.committedBatch {
      guard !committed.commits.isEmpty else { return nil }
      return Quorum(
        view: committed.prePrepare.view, members: committed.commits.map(\.replica),
        action: "voted to commit \(name(of: digest)) in")
    }
    guard let proof = entry?.preparedProof, proof.digest == digest else { return nil }
    return Quorum(
      view: proof.view, members: [proof.prePrepare.replica] + proof.prepares.map(\.replica),
      action: "voted for \(name(of: digest)) in \(witness.replica)'s certificate of")
  }

  /// Returns the leader that proposed a request in VR or Multi-Paxos, with the replicas that took it.
  private func majority(for digest: Digest, at n: SequenceNumber, in state: World) -> Quorum? {
    let entries: [LogEntryEvent] = loggedEntries.filter {
      $0.digest == digest && $0.step <= state.step
    }
    guard let view = entries.last?.view else { return nil }
    let members: [ReplicaID] =
      [world.settings.primary(of: view)] + entries.filter { $0.view == view }.map(\.replica)
    guard Set(members).count >= world.settings.voteThresholds.quorum else { return nil }
    return Quorum(
      view: view, members: members.uniqued(), action: "voted for \(name(of: digest)) in")
  }
}
