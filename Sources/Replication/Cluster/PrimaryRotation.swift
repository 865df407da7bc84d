/// The policy that assigns a primary to each view.
public enum PrimaryRotation: Hashable, Sendable {
  /// Round robin: *p = v mod |R|* (§4).
  case inTurn
  /// Round robin in a shuffled order, so that a replica's ID alone does not decide when it becomes
  /// primary.
  ///
  /// All replicas compute the same order from `seed`.
  case permuted(seed: UInt64)

  /// Returns the replicas' IDs in the order in which they become primary.
  ///
  /// Each ID takes four bits of the result, starting with the lowest bits.
  package func packedPrimaryIDs(of replicaCount: Int) -> UInt64 {
    var order = Array(0..<replicaCount)
    if case .permuted(let seed) = self {
      // Fisher and Yates' shuffle.
      var random = SplitMix64(seed)
      for index in stride(from: replicaCount - 1, to: 0, by: -1) {
        order.swapAt(index, Int(random.next() % UInt64(index + 1)))
      }
    }
    var packedIDs = UInt64(0)
    for (position, replica) in order.enumerated() {
      packedIDs |= UInt64(replica) << UInt64(4 * position)
    }
    return packedIDs
  }
}
