internal import PBFT

/// Checks the invariants on stable checkpoints and watermarks.
///
/// The checker does not trust a replica's claim that a checkpoint is stable. It counts the signed
/// CHECKPOINTs, and the replicas that really took the checkpoint.
extension InvariantChecker {
  /// Returns whether a quorum of members (normally 2f + 1) has signed the checkpoint (§4.3).
  func isSignedByQuorum(_ proof: StableProof) -> Bool {
    let members = membershipHistory.members(at: proof.sequence)
    var signers = ReplicaSet()
    for checkpoint in proof.checkpoints
    where checkpoint.sequence == proof.sequence && checkpoint.digest == proof.digest
      && members.contains(checkpoint.replica) && checkpoint.isFromClaimedSender
    {
      signers.insert(checkpoint.replica)
    }
    return members.isQuorum(signers)
  }

  /// Returns the sequence number of the latest genuine checkpoint listed in a NEW-VIEW, up to
  /// `maxSequence`.
  ///
  /// With MACs, VIEW-CHANGEs list checkpoints without proof. A faulty replica could therefore
  /// invent one to make the NEW-VIEW omit earlier requests.
  ///
  /// A checkpoint counts as genuine if a correct replica took it, or if it is too old to check. If
  /// none is genuine, the result is the sequence number of the last reconfiguration before the
  /// view, or 0.
  func latestGenuineCheckpoint(in newView: NewView, upTo maxSequence: SequenceNumber)
    -> SequenceNumber
  {
    let records: SequenceTable<ExecutionRecord> = serviceChecker.executionRecords
    var latestSequence: SequenceNumber = membershipHistory.members(of: newView.view).since
    for entry in newView.viewChanges.flatMap({ $0.claims?.checkpoints ?? [] })
    where entry.sequence > latestSequence && entry.sequence <= maxSequence {
      let recordedCheckpoints: [ExecutionRecord.AgreeingReplicas] =
        records.record(of: entry.sequence.number)?.checkpoints ?? []
      if entry.sequence.number <= records.discardedUpTo
        || recordedCheckpoints.contains(where: { $0.digest == entry.digest })
      {
        latestSequence = entry.sequence
      }
    }
    return latestSequence
  }

  /// Checks that f + 1 correct replicas took the checkpoint that a correct replica declares stable.
  ///
  /// With fewer, there may be no replica from which to fetch the checkpoint's state (§4.3). A
  /// checkpoint older than the checker's stored history is not checked.
  ///
  /// If a quorum signed `proof`, the checker also advances its copy of the replica's low watermark.
  mutating func checkStableCheckpoint(_ proof: StableProof, at replica: ReplicaID) -> [Violation] {
    guard !isFaulty(replica), let digest = proof.digest else { return [] }
    let n = proof.sequence
    if isSignedByQuorum(proof) {
      lowWatermarks[replica.index] = max(lowWatermarks[replica.index], n)
    }
    guard n.number > serviceChecker.executionRecords.discardedUpTo else { return [] }
    let matchingCheckpoint = serviceChecker.executionRecords.record(of: n.number)?.checkpoints.first
    {
      $0.digest == digest
    }
    let correctReplicasWithCheckpoint = (matchingCheckpoint?.replicaMask ?? 0) & ~faultyMask
    guard
      !membershipHistory.members(at: n).includesCorrectReplica(
        ReplicaSet(mask: correctReplicasWithCheckpoint))
    else {
      return []
    }
    var violations: [Violation] = []
    report(
      Violation(
        .stableHeld, n, View(0),
        [.init(replica, digest)]
          + replicas(correctReplicasWithCheckpoint).filter { $0 != replica }.map {
            .init($0, digest)
          }),
      &violations)
    return violations
  }

  /// Whether n is at most the replica's high watermark H and, if `checksLowWatermark` is true,
  /// above its low watermark h.
  @inline(__always)
  func isInWindow(_ n: SequenceNumber, of replica: ReplicaID, checksLowWatermark: Bool) -> Bool {
    n <= lowWatermarks[replica.index] + settings.logSize
      && (n > lowWatermarks[replica.index] || !checksLowWatermark)
  }

  /// Reports a violation if a correct replica has accepted or executed sequence number `n` outside
  /// its watermarks (§4.2, §4.3).
  ///
  /// If `checksLowWatermark` is false, only the high watermark is checked.
  mutating func checkWatermarks(
    _ n: SequenceNumber, _ view: View, _ replica: ReplicaID, checksLowWatermark: Bool
  ) -> [Violation] {
    guard !isInWindow(n, of: replica, checksLowWatermark: checksLowWatermark), !isFaulty(replica)
    else {
      return []
    }
    let lowWatermark: SequenceNumber = lowWatermarks[replica.index]
    let window = Violation.Window(low: lowWatermark, high: lowWatermark + settings.logSize)
    var violations: [Violation] = []
    report(Violation(.withinWindow, n, view, [.init(replica, nil)], window: window), &violations)
    return violations
  }
}
