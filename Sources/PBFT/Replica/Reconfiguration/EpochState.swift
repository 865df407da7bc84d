/// The part of a replica's state that belongs to one epoch (the period between two
/// reconfigurations).
///
/// A new epoch replaces the whole value. The design note "Members change at a checkpoint" lists the
/// fields of ``Replica`` that outlive an epoch.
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
  var newMembersWithState: ReplicaSet?
  /// A bit mask in which bit i is set if replica i has sent a vote above the high watermark since
  /// the watermarks last moved.
  var sendersAboveWindow: UInt16 = 0
  /// Saved proofs of reconfigurations that this replica has not executed yet.
  ///
  /// If the replica is still in this epoch when its resend timer fires, it uses the proofs to skip
  /// ahead.
  var deferredProofs: [EpochProof] = []
  /// The replicas that have been asked for reconfiguration proofs since the resend timer last
  /// fired.
  var replicasAskedForProofs: ReplicaSet = ReplicaSet()
  var macState: Boxed<MACState> = .empty

  /// Creates the state for view 0 of a membership, with an empty log above `low`.
  init(_ members: Membership, low: SequenceNumber, window: Int) {
    view = View(0, in: members.epoch)
    enteredView = view
    lastAssigned = max(low, members.since)
    log = Log(windowSize: window)
    log.advance(to: low)
  }
}

/// The fields of ``EpochState``, under the names that the paper and the public API use.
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

  /// The highest sequence number that this replica has assigned as primary of the current view.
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

  /// The NEW-VIEW that the current view was entered with; nil in view 0.
  public internal(set) var newView: NewView? {
    @inline(__always) _read { yield epochState.newView }
    @inline(__always) _modify { yield &epochState.newView }
  }

  /// The number of view-change timeouts since the back-off (§4.5.2) was last reset, for example by
  /// executing a new request.
  ///
  /// Joining a view change that other replicas started counts as the first timeout.
  public internal(set) var consecutiveTimeouts: Int {
    @inline(__always) get { epochState.consecutiveTimeouts }
    @inline(__always) _modify { yield &epochState.consecutiveTimeouts }
  }

  /// The new members that are known to hold the service state.
  ///
  /// Only a replica that a reconfiguration has removed tracks this set. The value is nil at other
  /// replicas, and becomes nil once the set forms a quorum.
  public internal(set) var newMembersWithState: ReplicaSet? {
    @inline(__always) get { epochState.newMembersWithState }
    @inline(__always) _modify { yield &epochState.newMembersWithState }
  }
}
