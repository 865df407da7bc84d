internal import PBFT
internal import Simulation

extension OutcomeCauses {
  /// Chooses the quorums behind the violation, or else those of a request that the faults have met.
  mutating func chooseOverlap(of outcome: Outcome) {
    let votes: VoteLog = outcome.votes
    let world: World = outcome.world
    if let violation = outcome.progress.violation {
      return overlap = votes.overlaps(at: violation.sequence, in: world).first {
        $0.isFailure || $0.subject == .conflictingProposals
      }
    }
    let recent: [QuorumOverlap] = votes.votes.keys.sorted().suffix(100).flatMap {
      votes.overlaps(at: $0, in: world)
    }
    .filter { $0.second.step > outcome.report.startStep && $0.first.digest != Batch.null.digest }
    let mattering: [RunFault] = relevantFaults.filter(matters).map { faults[$0] }
    // A proposal with a wrong digest fails a check long before any quorum matters.
    let hasWrongDigest: Bool = faults.flatMap(\.receptions).contains {
      $0.label == .rejected(.digestMatches)
    }
    let conflict: QuorumOverlap? = recent.first { pair in
      let primary: Principal = .replica(
        world.settings(of: pair.first.view).primary(of: pair.first.view))
      return pair.subject == .conflictingProposals && !hasWrongDigest
        && (mattering.isEmpty || mattering.contains { $0.node == primary })
    }
    guard conflict == nil, outcome.ending == .settled else { return overlap = conflict }
    let changes: [QuorumOverlap] = recent.filter {
      $0.subject != .conflictingProposals && !outcome.progress.regularChanges.leadTo($0.second.view)
    }
    let firstAct: Int = max(
      mattering.compactMap(\.firstActStep).min() ?? 0, outcome.report.startStep)
    let unfinished: [QuorumOverlap] = changes.filter { pair in
      votes.executions(at: pair.sequence).count { $0.step <= firstAct } < world.cluster.weakQuorum
    }
    let slowest: SequenceNumber? = rescue.flatMap { outcome.progress.executed[$0.answer.name] }
    // A false view-change message also puts a finished request at risk.
    let isViewChangeAttacked: Bool = faults[relevantFaults].contains(where: \.falsifiesViewChange)
    // If delays end a view, the diagram shows why, and the quorums do not.
    let isAboutTiming: Bool =
      mattering.contains { $0[.delayed] != nil }
      && mattering.allSatisfy { $0[.delayed] != nil || $0.isCrash }
    if isAboutTiming, !isViewChangeAttacked { return }
    let ofSlowest = unfinished.first { $0.sequence == slowest }
    // Under traffic, some other request is always unfinished, and the caption is not about it.
    guard world.loadInterval == nil else { return overlap = ofSlowest }
    overlap =
      ofSlowest ?? unfinished.last
      ?? (isViewChangeAttacked || rescue == nil ? changes.last : nil)
  }
}

extension VoteLog {
  func executions(at n: SequenceNumber) -> [Quorum] {
    (quorums[n] ?? []).filter { if case .execution = $0.kind { true } else { false } }
  }
}
