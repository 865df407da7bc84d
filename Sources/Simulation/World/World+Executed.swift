public import PBFT

extension World {
  /// Whether a client sent this request as a READ, so that no replica need ever execute it.
  package func isFastRead(_ name: RequestName) -> Bool {
    settings.hasFastReads && (try? find(name))?.operation.isReadOnly == true
  }

  /// What a replica has executed at a number instead of this; nil where it has executed this, or nothing that is known.
  ///
  /// It may accept another proposal for the number in a later view, where a rule is off or more than f are faulty.
  public func executed(
    insteadOf digest: Digest?, at n: SequenceNumber, by replica: ReplicaID
  ) -> Digest? {
    guard let digest else { return nil }
    let own: [Digest] = executedDigests(at: n, by: replica)
    return own.contains(digest) ? nil : own.last
  }

  /// What a replica has executed at a number, the last of several; nil where that is not known.
  public func executed(at n: SequenceNumber, by replica: ReplicaID) -> Digest? {
    executedDigests(at: n, by: replica).last
  }

  private func executedDigests(at n: SequenceNumber, by replica: ReplicaID) -> [Digest] {
    guard n <= lastExecuted(of: replica) else { return [] }
    let bit = UInt16(1) << UInt16(replica.index)
    let executions =
      invariantChecker.service.executionRecords.record(of: n.number)?.executions ?? []
    return executions.filter { $0.replicas & bit != 0 }.map(\.digest)
  }
}
