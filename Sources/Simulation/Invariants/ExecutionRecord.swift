internal import PBFT

/// The batches that replicas executed at one sequence number, and the checkpoints that they took
/// there.
struct ExecutionRecord: SequenceRecord {
  /// A group of replicas that agree on one digest.
  struct AgreeingReplicas: Equatable, Sendable {
    let digest: Digest
    /// The replicas in the group, one bit for each.
    var replicaMask: UInt16
  }

  /// The replicas that executed this sequence number, grouped by batch digest.
  var executions: [AgreeingReplicas] = []
  /// The replicas that took a checkpoint at this sequence number, grouped by checkpoint digest.
  var checkpoints: [AgreeingReplicas] = []

  mutating func clear() {
    executions.removeAll(keepingCapacity: true)
    checkpoints.removeAll(keepingCapacity: true)
  }

  /// Records that the given replicas executed a batch.
  ///
  /// Returns the replicas that executed a different batch at this sequence number, normally none.
  @inline(__always)
  mutating func addExecution(_ digest: Digest, by replicaMask: UInt16) -> [AgreeingReplicas] {
    executions.add(digest, by: replicaMask)
  }

  /// Records that the given replicas took a checkpoint.
  ///
  /// Returns the replicas whose checkpoint at this sequence number has a different digest.
  mutating func addCheckpoint(_ digest: Digest, by replicaMask: UInt16) -> [AgreeingReplicas] {
    checkpoints.add(digest, by: replicaMask)
  }
}

extension [ExecutionRecord.AgreeingReplicas] {
  /// Records that the given replicas have `digest`, and returns the replicas that have other
  /// digests.
  @inline(__always)
  fileprivate mutating func add(_ digest: Digest, by replicaMask: UInt16) -> [Element] {
    let index = firstIndex { $0.digest == digest } ?? count
    if index == count { append(Element(digest: digest, replicaMask: 0)) }
    self[index].replicaMask |= replicaMask
    return count == 1 ? [] : filter { $0.digest != digest }
  }
}
