internal import PBFT

/// Records which replicas have pre-prepared, prepared or committed each proposal for one sequence
/// number.
struct VoteRecord: SequenceRecord {
  /// The progress of all replicas on one proposal, which is identified by its view and digest.
  struct ProposalProgress: Equatable, Sendable {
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

  var proposals: [ProposalProgress] = []

  mutating func clear() { proposals.removeAll(keepingCapacity: true) }

  /// Records that the replicas in `replicaMask` reached a phase for the proposal with this view and
  /// digest.
  ///
  /// Returns the progress of that proposal, and of any other proposals for the same sequence
  /// number. Normally there are no others.
  @inline(__always)
  mutating func recordPhase(
    _ phase: Phase, _ view: View, _ digest: Digest, _ replicaMask: UInt16
  ) -> (updated: ProposalProgress, others: [ProposalProgress]) {
    let index = indexOfProposal(view, digest)
    switch phase {
    case .empty: break
    case .prePrepared: proposals[index].phaseMasks.prePrepared |= replicaMask
    case .prepared: proposals[index].phaseMasks.prepared |= replicaMask
    case .committed, .chosen: proposals[index].phaseMasks.committed |= replicaMask
    case .logged, .accepted: proposals[index].phaseMasks.prePrepared |= replicaMask
    }
    var otherProposals: [ProposalProgress] = []
    if proposals.count > 1 {
      otherProposals = proposals
      otherProposals.remove(at: index)
    }
    return (proposals[index], otherProposals)
  }

  /// Returns the index of the entry in `proposals` for this view and digest, adding an entry if
  /// needed.
  @inline(__always)
  private mutating func indexOfProposal(_ view: View, _ digest: Digest) -> Int {
    for index in proposals.indices
    where proposals[index].view == view && proposals[index].digest == digest {
      return index
    }
    proposals.append(ProposalProgress(view: view, digest: digest))
    return proposals.count - 1
  }
}
