public import PBFT

extension World {
  /// Whether a client sent this request as a read-only request (§5.1), which replicas can answer
  /// without ordering it.
  package func usesReadOnlyOptimisation(_ name: RequestName) -> Bool {
    settings.hasFastReads && (try? sentRequest(name))?.operation.isReadOnly == true
  }

  /// Returns the digest that a replica executed at sequence number `n`, if it differs from
  /// `digest`.
  ///
  /// The result is nil if `digest` is nil or no execution is on record.
  ///
  /// A mismatch is possible if a rule is disabled or more than f replicas are faulty. A replica may
  /// then execute one proposal for `n`, and accept another in a later view.
  public func executedDigest(
    insteadOf digest: Digest?, at n: SequenceNumber, by replica: ReplicaID
  ) -> Digest? {
    guard let digest else { return nil }
    let digests: [Digest] = executedDigests(at: n, by: replica)
    return digests.contains(digest) ? nil : digests.last
  }

  /// Returns a digest that the replica executed at sequence number `n`, or nil if none is on
  /// record.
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
