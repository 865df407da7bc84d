/// The part of a replica's state that belongs to one epoch (the period between two
/// reconfigurations).
///
/// A new epoch replaces the whole value. The other fields of ``Replica`` outlive an epoch, such as
/// the service state, a state transfer and the waiting requests. `beginEpoch` updates those that
/// depend on the members.
struct EpochState: Hashable, Sendable {
  var view: View
  var isActive: Bool = true
  var enteredView: View
  var log: Log
  var lastAssigned: SequenceNumber
  var checkpoints: [Checkpoint] = []
  var viewChanges: [ViewChange] = []
  var newView: NewView?
  var consecutiveTimeouts: Int = 0
  /// For a removed replica, the new members that have confirmed that they hold the service state.
  var newMembersWithState: ReplicaSet?
  /// A bit mask in which bit i is set if replica i has sent a vote above the high watermark.
  ///
  /// It is cleared when the watermarks move or a new view begins.
  var votersAboveHighWatermark: UInt16 = 0
  /// Certificates for membership changes that this replica has heard of but has not executed yet.
  ///
  /// If the replica is still behind when its resend timer fires, it uses them to jump to the new
  /// membership.
  var pendingMembershipProofs: [EpochProof] = []
  /// The peers from which this replica has requested the certificate of a membership change.
  ///
  /// The set is cleared when the resend timer fires.
  var replicasAskedForProofs: ReplicaSet = ReplicaSet()
  var macState: Boxed<MACState> = .empty

  /// Creates the state in which `members` begin their epoch: view 0, and an empty log with the low
  /// watermark `low`.
  init(_ members: Membership, low: SequenceNumber, window: Int) {
    view = View(0, in: members.epoch)
    enteredView = view
    lastAssigned = max(low, members.since)
    log = Log(windowSize: window)
    log.advanceWatermarks(to: low)
  }
}

/// Public accessors for fields of ``EpochState``.
extension Replica {
  /// *v*, the view that the replica is in or is changing to.
  public internal(set) var view: View {
    @inline(__always) get { epochState.view }
    @inline(__always) _modify { yield &epochState.view }
  }

  /// Whether the replica is operating in `view`; false from its VIEW-CHANGE until the NEW-VIEW.
  public internal(set) var isActive: Bool {
    @inline(__always) get { epochState.isActive }
    @inline(__always) _modify { yield &epochState.isActive }
  }

  /// The last view that the replica entered.
  ///
  /// The votes in its log belong to this view.
  public internal(set) var enteredView: View {
    @inline(__always) get { epochState.enteredView }
    @inline(__always) _modify { yield &epochState.enteredView }
  }

  /// The log between the watermarks.
  public internal(set) var log: Log {
    @inline(__always) _read { yield epochState.log }
    @inline(__always) _modify { yield &epochState.log }
  }

  /// The last sequence number that this replica assigned as primary.
  ///
  /// A new view or a stable checkpoint also updates the value, so that the next proposal gets an
  /// unused sequence number.
  public internal(set) var lastAssigned: SequenceNumber {
    @inline(__always) get { epochState.lastAssigned }
    @inline(__always) _modify { yield &epochState.lastAssigned }
  }

  /// The CHECKPOINTs above the low watermark h, including the replica's own, in order of arrival.
  public internal(set) var checkpoints: [Checkpoint] {
    @inline(__always) _read { yield epochState.checkpoints }
    @inline(__always) _modify { yield &epochState.checkpoints }
  }

  /// Each sender's latest valid VIEW-CHANGE for a view not yet entered, including the replica's
  /// own, in order of arrival.
  public internal(set) var viewChanges: [ViewChange] {
    @inline(__always) _read { yield epochState.viewChanges }
    @inline(__always) _modify { yield &epochState.viewChanges }
  }

  /// The NEW-VIEW that started `enteredView`; nil if that is view 0.
  public internal(set) var newView: NewView? {
    @inline(__always) _read { yield epochState.newView }
    @inline(__always) _modify { yield &epochState.newView }
  }

  /// The number of view-change timeouts in a row, which determines the exponential back-off
  /// (§4.5.2).
  ///
  /// Progress, such as executing a new request, resets the count. Joining a view change that other
  /// replicas started counts as the first timeout.
  public internal(set) var consecutiveTimeouts: Int {
    @inline(__always) get { epochState.consecutiveTimeouts }
    @inline(__always) _modify { yield &epochState.consecutiveTimeouts }
  }

  /// The new members that have confirmed having a copy of the service state.
  ///
  /// After its removal from the cluster, a replica keeps answering requests for that state until a
  /// quorum of the new members has confirmed. The value is nil at all other times.
  public internal(set) var newMembersWithState: ReplicaSet? {
    @inline(__always) get { epochState.newMembersWithState }
    @inline(__always) _modify { yield &epochState.newMembersWithState }
  }
}
