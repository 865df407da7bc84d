internal import PBFT

/// The batches that replicas executed at one sequence number, and the checkpoints that they took
/// there.
struct ExecutionRecord: SequenceRecord {
  /// A digest and the replicas that report it.
  struct DigestReport: Equatable, Sendable {
    let digest: Digest
    /// A bit mask of the replicas that reported the digest.
    var replicaMask: UInt16
  }

  /// One report for each batch digest executed at this sequence number.
  var executions: [DigestReport] = []
  /// One report for each checkpoint digest at this sequence number.
  var checkpoints: [DigestReport] = []

  mutating func clear() {
    executions.removeAll(keepingCapacity: true)
    checkpoints.removeAll(keepingCapacity: true)
  }

  /// Records that replicas executed a batch, and returns the reports of conflicting batches,
  /// normally none.
  @inline(__always)
  mutating func addExecution(_ digest: Digest, by replicaMask: UInt16) -> [DigestReport] {
    executions.add(digest, by: replicaMask)
  }

  /// Records that replicas took a checkpoint, and returns the reports of conflicting checkpoints.
  mutating func addCheckpoint(_ digest: Digest, by replicaMask: UInt16) -> [DigestReport] {
    checkpoints.add(digest, by: replicaMask)
  }
}

extension [ExecutionRecord.DigestReport] {
  /// Adds the replicas to the digest's report, and returns the reports for all other digests.
  @inline(__always)
  fileprivate mutating func add(_ digest: Digest, by replicaMask: UInt16) -> [Element] {
    let index = firstIndex { $0.digest == digest } ?? count
    if index == count { append(Element(digest: digest, replicaMask: 0)) }
    self[index].replicaMask |= replicaMask
    return count == 1 ? [] : filter { $0.digest != digest }
  }
}
