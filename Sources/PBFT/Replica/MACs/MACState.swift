/// The extra state that a replica needs because MACs prove nothing to third parties (TOCS 2002,
/// §4.5).
///
/// The state belongs to one membership epoch.
struct MACState: EmptyByDefault {
  /// *Q*, the last view in which this replica pre-prepared each pair of sequence number and digest.
  var prePrepared: [Claims.Entry] = []
  var acknowledgements: [ViewChangeAck] = []
  /// Acknowledged VIEW-CHANGEs for the current or next view that a later VIEW-CHANGE from the same
  /// sender has replaced.
  var replacedViewChanges: [ViewChange] = []
  var unconfirmedNewViews: [NewView] = []
  var unverifiedProposals: [UnverifiedProposal] = []
  /// The checkpoint that the NEW-VIEW of the current view starts from, if it is above 0.
  var startingCheckpoint: Claims.Entry?
}

/// A replica's state for refreshing its MAC keys; the keys themselves are in its ``Signer``.
struct KeyRefreshState: EmptyByDefault {
  /// The number that identifies the running key-refresh timer; nil if the timer is not running.
  var timerToken: Int?
  /// The counter of the last NEW-KEY (session key announcement) from each replica, by replica
  /// number; missing entries are 0.
  var newKeyCounters: [Int] = []
  /// The value of `lastExecuted` when the replica refreshed its keys while it was missing messages.
  ///
  /// The next refresh waits until `lastExecuted` changes. The value is nil if nothing was missing,
  /// or if an earlier release is emulated.
  var lastExecutedWhenStalled: SequenceNumber?
  /// The replicas to which this replica has sent a STATUS (a request for missing messages).
  ///
  /// If a MAC key turns out to be outdated, the STATUS is resent once to the affected replica.
  var statusRetryRecipients: ReplicaSet = ReplicaSet()
}

/// A PRE-PREPARE with a request whose MAC is invalid at this replica.
public struct UnverifiedProposal: Hashable, Sendable {
  public let prePrepare: PrePrepare
  public let batch: Batch
}

extension Replica {
  var macState: MACState {
    get { epochState.macState.value }
    _modify { yield &epochState.macState.value }
  }

  /// The VIEW-CHANGE-ACKs received for views that this replica has not entered.
  public var acknowledgements: [ViewChangeAck] { macState.acknowledgements }

  /// The NEW-VIEWs that name a VIEW-CHANGE which this replica cannot verify yet.
  public var unconfirmedNewViews: [NewView] { macState.unconfirmedNewViews }

  /// The PRE-PREPAREs with a request that this replica cannot authenticate, buffered until enough
  /// other backups send matching PREPAREs.
  public var unverifiedProposals: [UnverifiedProposal] { macState.unverifiedProposals }

  /// The counter of the last NEW-KEY message in which this replica announced fresh session keys.
  public var keyCounter: Int { signer.keyRefreshCount }
}
