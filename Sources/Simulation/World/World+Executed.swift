public import PBFT

extension World {
  /// Whether a client sent this request as a read-only request (§5.1), which replicas can answer
  /// without ordering it.
  package func usesReadOnlyOptimisation(_ name: RequestName) -> Bool {
    settings.hasFastReads && (try? sentRequest(name))?.operation.isReadOnly == true
  }

  /// If the replica executed a batch other than `digest` at sequence number `n`, returns that
  /// batch's digest.
  ///
  /// This can happen if a protocol rule is disabled or more than f replicas are faulty: a replica
  /// may then execute one proposal and accept another in a later view.
  ///
  /// The result is nil if the replica executed `digest`, if no execution is on record, or if
  /// `digest` is nil.
  public func executedDigest(
    insteadOf digest: Digest?, at n: SequenceNumber, by replica: ReplicaID
  ) -> Digest? {
    guard let digest else { return nil }
    let digests: [Digest] = executedDigests(at: n, by: replica)
    return digests.contains(digest) ? nil : digests.last
  }

  /// Returns the digest that the replica executed at sequence number `n`, or nil if no execution is
  /// on record.
  ///
  /// If several digests are on record, one of them is returned.
  public func executedDigest(at n: SequenceNumber, by replica: ReplicaID) -> Digest? {
    executedDigests(at: n, by: replica).last
  }

  private func executedDigests(at n: SequenceNumber, by replica: ReplicaID) -> [Digest] {
    guard n <= lastExecuted(of: replica) else { return [] }
    let replicaBit = UInt16(1) << UInt16(replica.index)
    let executions =
      invariantChecker.serviceChecker.executionRecords.record(of: n.number)?.executions ?? []
    return executions.filter { $0.replicaMask & replicaBit != 0 }.map(\.digest)
  }
}
