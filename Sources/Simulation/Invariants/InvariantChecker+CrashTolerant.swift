internal import CrashTolerant
internal import PBFT

/// The invariants specific to Viewstamped Replication and Multi-Paxos.
///
/// They are checked against the replicas' logs, never against vote counts, because a leader in
/// these protocols cannot detect false votes.
extension InvariantChecker {
  /// A view, and the log with which its primary started it.
  struct ViewStart: Equatable, Sendable {
    let view: View
    let primary: ReplicaID
    let log: [Digest]
  }

  /// Records that a replica has logged (VR) or accepted (Multi-Paxos) a value, and returns any
  /// violations.
  mutating func holds(
    _ digest: Digest, at n: SequenceNumber, in view: View, _ replica: ReplicaID, _ phase: Phase
  ) -> [Violation] {
    let bit = UInt16(1) << UInt16(replica.index)
    guard let place = phaseRecords.place(of: n.number) else { return [] }
    let (own, others) = phaseRecords[place].reach(phase, view, digest, bit)
    guard faulty & bit == 0, !others.isEmpty else { return [] }
    var found: [Violation] = []
    for other in others {
      guard other.digest != digest,
        let witness = replicas(other.reached.prePrepared & ~faulty).first
      else { continue }
      let witnesses = [Violation.Witness(replica, digest), .init(witness, other.digest)]
      if other.view == view { report(Violation(.heldOnce, n, view, witnesses), &found) }
      // In Multi-Paxos a quorum of acceptances decides a value; in VR the first execution does.
      guard settings.protocol.decidesOnAcceptance else { continue }
      let (earlier, later) = own.view < other.view ? (own, other) : (other, own)
      if earlier.view < later.view, isHeldWidely(earlier) {
        report(Violation(.decidedSurvives, n, later.view, witnesses), &found)
      }
    }
    return found
  }

  /// Whether a quorum of correct replicas holds the value, so that every other quorum includes a
  /// holder.
  private func isHeldWidely(_ agreement: VoteRecord.Agreement) -> Bool {
    (agreement.reached.prePrepared & ~faulty).nonzeroBitCount >= settings.cluster.quorum
  }

  /// Records that a replica considers a value decided, and returns any violations.
  mutating func decides(
    _ digest: Digest, at n: SequenceNumber, in view: View, _ replica: ReplicaID, _ phase: Phase
  ) -> [Violation] {
    let bit = UInt16(1) << UInt16(replica.index)
    guard let place = phaseRecords.place(of: n.number) else { return [] }
    let (own, others) = phaseRecords[place].reach(phase, view, digest, bit)
    guard faulty & bit == 0 else { return [] }
    var found: [Violation] = []
    let all = [own] + others.filter { $0.digest == digest }
    if !all.contains(where: isHeldWidely) {
      let holders = own.reached.prePrepared & ~faulty & ~bit
      report(
        Violation(
          .decidedMeansHeld, n, view,
          [.init(replica, digest)] + replicas(holders).map { .init($0, digest) }), &found)
    }
    // Views may start out of order, so check the decision only against the logs of higher views.
    for later in begun where later.view > view { check(digest, at: n, replica, in: later, &found) }
    return found
  }

  /// Records the log with which a primary starts a view, and checks that it keeps all earlier
  /// decisions.
  mutating func begins(_ view: View, with log: [Digest], _ primary: ReplicaID) -> [Violation] {
    let new = ViewStart(view: view, primary: primary, log: log)
    guard !isFaulty(primary), !begun.contains(new) else { return [] }
    begun.append(new)
    var found: [Violation] = []
    for n in phaseRecords.numbers(above: 0) {
      for agreement in phaseRecords.record(of: n)?.agreements ?? [] where agreement.view < view {
        guard let witness = replicas(agreement.reached.committed & ~faulty).first else { continue }
        check(agreement.digest, at: SequenceNumber(n), witness, in: new, &found)
      }
    }
    return found
  }

  private mutating func check(
    _ digest: Digest, at n: SequenceNumber, _ witness: ReplicaID, in later: ViewStart,
    _ found: inout [Violation]
  ) {
    let held = n.number <= later.log.count ? later.log[n.number - 1] : nil
    guard held != digest else { return }
    report(
      Violation(
        .decidedSurvives, n, later.view, [.init(witness, digest), .init(later.primary, held)]),
      &found)
  }
}

extension World {
  mutating func checkCrashTolerantInvariants(
    _ observation: PBFT.Observation, of replica: ReplicaID, _ traceEvents: inout [TraceEvent]
  ) {
    func report(_ found: [Violation]) {
      reportViolations(found, at: .replica(replica), &traceEvents)
    }
    switch observation {
    case .phase(let phase, let view, let n, let digest, _):
      switch phase {
      case .logged, .accepted:
        report(invariantChecker.holds(digest, at: n, in: view, replica, phase))
      case .committed, .chosen:
        report(invariantChecker.decides(digest, at: n, in: view, replica, phase))
      default: break
      }
    case .view(let view, active: true, _):
      // The replica's whole log now counts as logged in this view.
      guard let own = viewstamped(replica), own.view == view else { return }
      let log: [Digest] = own.log.map(\.digest)
      for (n, digest) in zip(1..., log) {
        report(invariantChecker.holds(digest, at: SequenceNumber(n), in: view, replica, .logged))
      }
      if own.isPrimary { report(invariantChecker.begins(view, with: log, replica)) }
    default: break
    }
  }
}
