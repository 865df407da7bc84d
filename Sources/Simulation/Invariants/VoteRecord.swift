internal import PBFT

/// Records which replicas have pre-prepared, prepared or committed each proposal for one sequence
/// number.
struct VoteRecord: SequenceRecord {
  /// The progress of all replicas on one proposal, which is identified by its view and digest.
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

  /// Records that the replicas in `replicaMask` reached a phase for the proposal with this view and
  /// digest.
  ///
  /// Returns the progress of that proposal, and of any other proposals for the same sequence
  /// number. Normally there are no others.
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

  /// Returns the index of the entry in `proposals` for this view and digest, adding an entry if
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
