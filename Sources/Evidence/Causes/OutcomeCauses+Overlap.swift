internal import PBFT
internal import Simulation

/// Chooses the two quorums that an outcome draws.
extension OutcomeCauses {
  static func overlap(behindViolationIn outcome: Outcome) -> QuorumOverlap? {
    guard let n = outcome.progress.violation?.sequence else { return nil }
    return outcome.votes.overlaps(at: n, in: outcome.world).first {
      $0.isFailure || $0.subject == .conflictingProposals
    }
  }

  /// Returns the subject's own quorums, if it has had a rival or has been through a view change.
  func overlap(ofSubjectIn outcome: Outcome) -> QuorumOverlap? {
    guard let subject = outcome.subject else { return nil }
    let proposals: [RequestLog.Proposal] = outcome.report.requestLog.proposals[subject.name] ?? []
    let own: [QuorumOverlap] = proposals.uniqued().flatMap { proposal in
      outcome.votes.overlaps(at: proposal.sequence, in: outcome.world).filter {
        $0.first.digest == proposal.digest || $0.second.digest == proposal.digest
      }
    }
    let isAboutFate: Bool = summary.step.contains { if case .fate = $0 { true } else { false } }
    let mattering: [RunFault] = faults[relevantFaults.filter(matters)]
    // A proposal with a wrong digest fails a check long before any quorum matters.
    let hasWrongDigest: Bool = faults.flatMap(\.receptions).contains {
      $0.label == .rejected(.digestMatches)
    }
    let conflict: QuorumOverlap? = own.first { pair in
      let view: View = pair.first.view
      let primary: Principal = .replica(outcome.world.settings(of: view).primary(of: view))
      return pair.subject == .conflictingProposals && !hasWrongDigest
        && (mattering.isEmpty || mattering.contains { $0.node == primary })
    }
    let changes: [QuorumOverlap] = own.filter { $0.subject != .conflictingProposals }
    if isAboutFate { return changes.first ?? conflict }
    guard conflict == nil, subject.answer != nil else { return conflict }
    // A false view-change message also puts a finished request at risk.
    if faults[relevantFaults].contains(where: \.falsifiesViewChange) { return changes.first }
    // If delays end a view, the diagram shows why, and the quorums do not.
    let isAboutTiming: Bool =
      mattering.contains { $0[.delayed] != nil }
      && mattering.allSatisfy { $0[.delayed] != nil || $0.isCrash }
    guard !isAboutTiming else { return nil }
    return changes.first { pair in subject.awaitedViews.contains { $0.view == pair.second.view } }
  }
}

extension VoteLog {
  func executions(at n: SequenceNumber) -> [Quorum] {
    (quorums[n] ?? []).filter { if case .execution = $0.kind { true } else { false } }
  }
}
