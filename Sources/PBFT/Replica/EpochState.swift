/// Everything that a replica counts, or has been promised, in one epoch.
///
/// A new epoch replaces this value whole. The design note "Members change at a checkpoint" lists the
/// fields of ``Replica`` that outlive an epoch, and a test compares that list with the code.
struct EpochState: Hashable, Sendable {
  var view: View
  var isActive: Bool = true
  var enteredView: View
  var log: Log
  var lastAssigned: SequenceNumber
  var checkpoints: [Checkpoint] = []
  var viewChanges: [ViewChange] = []
  var newView: NewView?
  var timeoutsInVain: Int = 0
  var successors: ReplicaSet?
  /// Bit i: replica i has sent a vote above H since h last moved.
  var aheadOfWindow: UInt16 = 0
  /// Proofs of later epochs, which the replica follows unless it completes this epoch in time.
  var deferredProofs: [EpochProof] = []
  /// The replicas that it has asked for such proofs since its resend timer last fired.
  var askedForProofs: ReplicaSet = ReplicaSet()

  /// View 0 of these members, with an empty log above `low`.
  init(_ members: Membership, low: SequenceNumber, window: Int) {
    view = View(0, in: members.epoch)
    enteredView = view
    lastAssigned = max(low, members.since)
    log = Log(window: window)
    log.advance(to: low)
  }
}
