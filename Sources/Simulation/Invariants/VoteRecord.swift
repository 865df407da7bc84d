internal import PBFT

/// The phases ever reached at one sequence number, and by which replicas.
struct VoteRecord: SequenceRecord {
  /// The progress of all replicas on one digest in one view.
  struct Agreement: Equatable, Sendable {
    let view: View
    let digest: Digest
    /// For each phase, a bit mask of the replicas that have reached it.
    var phaseMasks: (prePrepared: UInt16, prepared: UInt16, committed: UInt16) = (0, 0, 0)

    static func == (lhs: Self, rhs: Self) -> Bool {
      lhs.view == rhs.view && lhs.digest == rhs.digest && lhs.phaseMasks == rhs.phaseMasks
    }

    func mask(_ phase: Phase) -> UInt16 {
      switch phase {
      case .empty: 0
      case .prePrepared: phaseMasks.prePrepared
      case .prepared: phaseMasks.prepared
      case .committed, .chosen: phaseMasks.committed
      case .logged, .accepted: phaseMasks.prePrepared
      }
    }
  }

  var agreements: [Agreement] = []

  mutating func clear() { agreements.removeAll(keepingCapacity: true) }

  /// Records that replicas reached a phase.
  ///
  /// Returns the updated entry for this view and digest, and the entries for other views or
  /// digests, of which there are normally none.
  @inline(__always)
  mutating func recordPhase(
    _ phase: Phase, _ view: View, _ digest: Digest, _ replicaMask: UInt16
  ) -> (updated: Agreement, others: [Agreement]) {
    let index = indexOfAgreement(view, digest)
    switch phase {
    case .empty: break
    case .prePrepared: agreements[index].phaseMasks.prePrepared |= replicaMask
    case .prepared: agreements[index].phaseMasks.prepared |= replicaMask
    case .committed, .chosen: agreements[index].phaseMasks.committed |= replicaMask
    case .logged, .accepted: agreements[index].phaseMasks.prePrepared |= replicaMask
    }
    var otherAgreements: [Agreement] = []
    if agreements.count > 1 {
      otherAgreements = agreements
      otherAgreements.remove(at: index)
    }
    return (agreements[index], otherAgreements)
  }

  /// Returns the index of the entry in `agreements` for this view and digest, adding an entry if
  /// needed.
  @inline(__always)
  private mutating func indexOfAgreement(_ view: View, _ digest: Digest) -> Int {
    for index in agreements.indices
    where agreements[index].view == view && agreements[index].digest == digest {
      return index
    }
    agreements.append(Agreement(view: view, digest: digest))
    return agreements.count - 1
  }
}
