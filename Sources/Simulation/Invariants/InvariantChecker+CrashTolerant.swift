internal import CrashTolerant
internal import PBFT

/// The invariants specific to Viewstamped Replication and Multi-Paxos.
///
/// The checks use what the replicas have really logged. A leader's vote count is not reliable,
/// because these protocols cannot detect a replica that lies.
extension InvariantChecker {
  /// A view, and the log with which its primary started it.
  struct ViewStart: Equatable, Sendable {
    let view: View
    let primary: ReplicaID
    let log: [Digest]
  }

  /// Records that a replica has logged (VR) or accepted (Multi-Paxos) a value, and returns any
  /// violations.
  mutating func recordLogEntry(
    _ digest: Digest, at n: SequenceNumber, in view: View, _ replica: ReplicaID, _ phase: Phase
  ) -> [Violation] {
    let replicaBit = UInt16(1) << UInt16(replica.index)
    guard let position = phaseRecords.position(of: n.number) else { return [] }
    let (agreement, otherAgreements) = phaseRecords[position].recordPhase(
      phase, view, digest, replicaBit)
    guard faultyMask & replicaBit == 0, !otherAgreements.isEmpty else { return [] }
    var violations: [Violation] = []
    for otherAgreement in otherAgreements {
      guard otherAgreement.digest != digest,
        let witness = replicas(otherAgreement.phaseMasks.prePrepared & ~faultyMask).first
      else { continue }
      let witnesses = [Violation.Witness(replica, digest), .init(witness, otherAgreement.digest)]
      if otherAgreement.view == view {
        report(Violation(.heldOnce, n, view, witnesses), &violations)
      }
      // The next check is for Multi-Paxos, where a value is decided once a quorum accepts it. In
      // VR, a value is not decided until a replica executes it.
      guard settings.protocol.decidesOnceMajorityAccepts else { continue }
      let (earlierAgreement, laterAgreement) =
        agreement.view < otherAgreement.view
        ? (agreement, otherAgreement) : (otherAgreement, agreement)
      if earlierAgreement.view < laterAgreement.view, isHeldByQuorum(earlierAgreement) {
        report(Violation(.decidedSurvives, n, laterAgreement.view, witnesses), &violations)
      }
    }
    return violations
  }

  /// Whether a quorum of correct replicas has logged the value.
  ///
  /// Quorums intersect, so any other quorum then includes one of these replicas.
  private func isHeldByQuorum(_ agreement: VoteRecord.ProposalProgress) -> Bool {
    (agreement.phaseMasks.prePrepared & ~faultyMask).nonzeroBitCount >= settings.cluster.quorum
  }

  /// Records that a replica considers a value decided, and returns any violations.
  mutating func recordDecision(
    _ digest: Digest, at n: SequenceNumber, in view: View, _ replica: ReplicaID, _ phase: Phase
  ) -> [Violation] {
    let replicaBit = UInt16(1) << UInt16(replica.index)
    guard let position = phaseRecords.position(of: n.number) else { return [] }
    let (agreement, otherAgreements) = phaseRecords[position].recordPhase(
      phase, view, digest, replicaBit)
    guard faultyMask & replicaBit == 0 else { return [] }
    var violations: [Violation] = []
    let recordsForDigest = [agreement] + otherAgreements.filter { $0.digest == digest }
    if !recordsForDigest.contains(where: isHeldByQuorum) {
      let otherWitnessesMask = agreement.phaseMasks.prePrepared & ~faultyMask & ~replicaBit
      report(
        Violation(
          .decidedMeansHeld, n, view,
          [.init(replica, digest)] + replicas(otherWitnessesMask).map { .init($0, digest) }),
        &violations)
    }
    // A higher view may have started before this decision was made. Its initial log must contain
    // the decided value too.
    for laterView in initialLogsOfViews where laterView.view > view {
      checkDecisionSurvives(digest, at: n, replica, in: laterView, &violations)
    }
    return violations
  }

  /// Records the log with which a correct primary starts a view, and checks that the log keeps the
  /// decisions of earlier views.
  mutating func recordViewStart(_ view: View, with log: [Digest], _ primary: ReplicaID)
    -> [Violation]
  {
    let viewStart = ViewStart(view: view, primary: primary, log: log)
    guard !isFaulty(primary), !initialLogsOfViews.contains(viewStart) else { return [] }
    initialLogsOfViews.append(viewStart)
    var violations: [Violation] = []
    for n in phaseRecords.sequenceNumbers(above: 0) {
      for agreement in phaseRecords.record(of: n)?.proposals ?? [] where agreement.view < view {
        guard let witness = replicas(agreement.phaseMasks.committed & ~faultyMask).first else {
          continue
        }
        checkDecisionSurvives(
          agreement.digest, at: SequenceNumber(n), witness, in: viewStart, &violations)
      }
    }
    return violations
  }

  private mutating func checkDecisionSurvives(
    _ digest: Digest, at n: SequenceNumber, _ witness: ReplicaID, in laterView: ViewStart,
    _ violations: inout [Violation]
  ) {
    let loggedDigest = n.number <= laterView.log.count ? laterView.log[n.number - 1] : nil
    guard loggedDigest != digest else { return }
    report(
      Violation(
        .decidedSurvives, n, laterView.view,
        [.init(witness, digest), .init(laterView.primary, loggedDigest)]),
      &violations)
  }
}

extension World {
  mutating func checkCrashTolerantInvariants(
    _ observation: PBFT.Observation, of replica: ReplicaID, _ traceEvents: inout [TraceEvent]
  ) {
    func report(_ violations: [Violation]) {
      reportViolations(violations, at: .replica(replica), &traceEvents)
    }
    switch observation {
    case .phase(let phase, let view, let n, let digest, _):
      switch phase {
      case .logged, .accepted:
        report(invariantChecker.recordLogEntry(digest, at: n, in: view, replica, phase))
      case .committed, .chosen:
        report(invariantChecker.recordDecision(digest, at: n, in: view, replica, phase))
      default: break
      }
    case .view(let view, active: true, _):
      // On entering a view, a VR replica adopts that view's log, so record every entry as logged in
      // this view.
      guard let vrReplica = viewstampedReplica(replica), vrReplica.view == view else { return }
      let log: [Digest] = vrReplica.log.map(\.digest)
      for (n, digest) in zip(1..., log) {
        report(
          invariantChecker.recordLogEntry(digest, at: SequenceNumber(n), in: view, replica, .logged)
        )
      }
      if vrReplica.isPrimary { report(invariantChecker.recordViewStart(view, with: log, replica)) }
    default: break
    }
  }
}
