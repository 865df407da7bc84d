internal import PBFT

/// The invariants on stable checkpoints and watermarks.
///
/// Both are checked against the signed CHECKPOINTs, never against a replica's own conclusions.
extension InvariantChecker {
  /// Whether 2f + 1 different replicas have signed the checkpoint (§4.3).
  func isProven(_ proof: StableProof) -> Bool {
    let members = memberHistory.members(at: proof.sequence)
    var signers = ReplicaSet()
    for checkpoint in proof.checkpoints
    where checkpoint.sequence == proof.sequence && checkpoint.digest == proof.digest
      && members.contains(checkpoint.replica) && checkpoint.isFromClaimedSender
    {
      signers.insert(checkpoint.replica)
    }
    return members.isQuorum(signers)
  }

  /// Returns the latest genuine checkpoint, up to `maxSequence`, that the NEW-VIEW's VIEW-CHANGEs
  /// list.
  ///
  /// A checkpoint is genuine if a correct replica has taken it. With MACs, checkpoints are listed
  /// without proof, and a fabricated checkpoint must not let a NEW-VIEW omit earlier requests.
  func latestGenuineCheckpoint(in newView: NewView, upTo maxSequence: SequenceNumber)
    -> SequenceNumber
  {
    let records: SequenceTable<ServiceRecord> = serviceChecker.executionRecords
    var latestSequence: SequenceNumber = memberHistory.members(of: newView.view).since
    for entry in newView.viewChanges.flatMap({ $0.claims?.checkpoints ?? [] })
    where entry.sequence > latestSequence && entry.sequence <= maxSequence {
      let reports: [ServiceRecord.Report] =
        records.record(of: entry.sequence.number)?.checkpoints ?? []
      if entry.sequence.number <= records.discardedUpTo
        || reports.contains(where: { $0.digest == entry.digest })
      {
        latestSequence = entry.sequence
      }
    }
    return latestSequence
  }

  /// Checks that f + 1 correct replicas took the checkpoint that a replica declares stable.
  ///
  /// With fewer, there may be no replica from which to fetch the checkpoint's state (§4.3).
  mutating func checkStableCheckpoint(_ proof: StableProof, at replica: ReplicaID) -> [Violation] {
    guard !isFaulty(replica), let digest = proof.digest else { return [] }
    let n = proof.sequence
    if isProven(proof) { lowWatermarks[replica.index] = max(lowWatermarks[replica.index], n) }
    guard n.number > serviceChecker.executionRecords.discardedUpTo else { return [] }
    let matchingReport = serviceChecker.executionRecords.record(of: n.number)?.checkpoints.first {
      $0.digest == digest
    }
    let holderMask = (matchingReport?.replicaMask ?? 0) & ~faultyMask
    guard !memberHistory.members(at: n).includesCorrectReplica(ReplicaSet(mask: holderMask)) else {
      return []
    }
    var violations: [Violation] = []
    report(
      Violation(
        .stableHeld, n, View(0),
        [.init(replica, digest)]
          + replicas(holderMask).filter { $0 != replica }.map { .init($0, digest) }), &violations)
    return violations
  }

  /// Whether n is at most the replica's high watermark H and, if `discardsLog` is true, above its
  /// low watermark h.
  @inline(__always)
  func isInWindow(_ n: SequenceNumber, of replica: ReplicaID, discardsLog: Bool) -> Bool {
    n <= lowWatermarks[replica.index] + settings.logSize
      && (n > lowWatermarks[replica.index] || !discardsLog)
  }

  /// Checks that `n`, which the replica has accepted or executed, lies between the replica's
  /// watermarks (§4.2, §4.3).
  ///
  /// The low watermark is checked only if `discardsLog` is true.
  mutating func checkWatermarks(
    _ n: SequenceNumber, _ view: View, _ replica: ReplicaID, discardsLog: Bool
  ) -> [Violation] {
    guard !isInWindow(n, of: replica, discardsLog: discardsLog), !isFaulty(replica) else {
      return []
    }
    let lowWatermark: SequenceNumber = lowWatermarks[replica.index]
    let window = Violation.Window(low: lowWatermark, high: lowWatermark + settings.logSize)
    var violations: [Violation] = []
    report(Violation(.withinWindow, n, view, [.init(replica, nil)], window: window), &violations)
    return violations
  }
}
