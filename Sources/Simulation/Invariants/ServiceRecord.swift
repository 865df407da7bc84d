internal import PBFT

/// What replicas have executed at one sequence number, and the states that they were in after it.
struct ServiceRecord: SequenceRecord {
  /// A digest and the replicas that report it.
  struct Report: Equatable, Sendable {
    let digest: Digest
    /// Bit i: replica i.
    var replicas: UInt16
  }

  /// By the digests of the batches.
  var executions: [Report] = []
  /// By the digests of the states, where replicas took a checkpoint.
  var checkpoints: [Report] = []

  mutating func clear() {
    executions.removeAll(keepingCapacity: true)
    checkpoints.removeAll(keepingCapacity: true)
  }

  /// Replicas have executed this digest; returns what others have executed in its place, which is nearly always
  /// nothing.
  @inline(__always)
  mutating func execute(_ digest: Digest, by replicas: UInt16) -> [Report] {
    executions.add(digest, by: replicas)
  }

  /// Replicas have taken a checkpoint of this digest; returns the others there are.
  mutating func take(_ digest: Digest, by replicas: UInt16) -> [Report] {
    checkpoints.add(digest, by: replicas)
  }
}

extension [ServiceRecord.Report] {
  /// Adds a report; returns those of other digests.
  @inline(__always)
  fileprivate mutating func add(_ digest: Digest, by replicas: UInt16) -> [Element] {
    let index = firstIndex { $0.digest == digest } ?? count
    if index == count { append(Element(digest: digest, replicas: 0)) }
    self[index].replicas |= replicas
    return count == 1 ? [] : filter { $0.digest != digest }
  }
}
