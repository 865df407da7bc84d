internal import PBFT

/// The phases ever reached at one sequence number, and by which replicas.
struct VoteRecord: SequenceRecord {
  /// Everything about one digest in one view.
  struct Agreement: Equatable, Sendable {
    let view: View
    let digest: Digest
    /// Bit i: replica i has reached the phase, pre-prepared first.
    var reached: (prePrepared: UInt16, prepared: UInt16, committed: UInt16) = (0, 0, 0)

    static func == (one: Self, other: Self) -> Bool {
      one.view == other.view && one.digest == other.digest && one.reached == other.reached
    }

    func mask(_ phase: Phase) -> UInt16 {
      switch phase {
      case .empty: 0
      case .prePrepared: reached.prePrepared
      case .prepared: reached.prepared
      case .committed, .chosen: reached.committed
      case .logged, .accepted: reached.prePrepared
      }
    }
  }

  var agreements: [Agreement] = []

  mutating func clear() { agreements.removeAll(keepingCapacity: true) }

  /// Replicas have reached a phase; returns what is known of that digest in that view now, and of all others there are:
  /// nearly always none.
  @inline(__always)
  mutating func reach(
    _ phase: Phase, _ view: View, _ digest: Digest, _ replicas: UInt16
  ) -> (own: Agreement, others: [Agreement]) {
    let index = agreement(view, digest)
    switch phase {
    case .empty: break
    case .prePrepared: agreements[index].reached.prePrepared |= replicas
    case .prepared: agreements[index].reached.prepared |= replicas
    case .committed, .chosen: agreements[index].reached.committed |= replicas
    case .logged, .accepted: agreements[index].reached.prePrepared |= replicas
    }
    var others: [Agreement] = []
    if agreements.count > 1 {
      others = agreements
      others.remove(at: index)
    }
    return (agreements[index], others)
  }

  /// Where the agreement on this digest in this view is, added if need be.
  @inline(__always)
  private mutating func agreement(_ view: View, _ digest: Digest) -> Int {
    for index in agreements.indices
    where agreements[index].view == view && agreements[index].digest == digest {
      return index
    }
    agreements.append(Agreement(view: view, digest: digest))
    return agreements.count - 1
  }
}
