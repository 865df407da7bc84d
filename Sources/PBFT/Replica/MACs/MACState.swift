/// The extra per-epoch state that a replica needs because MACs prove nothing to third parties (TOCS
/// 2002, §4.5).
struct MACState: EmptyByDefault {
  /// *Q*, the last view in which this replica pre-prepared each pair of sequence number and digest.
  var prePrepared: [Claims.Entry] = []
  var acknowledgements: [ViewChangeAck] = []
  /// The VIEW-CHANGEs that this replica has acknowledged and whose senders have since requested a
  /// later view.
  var replacedViewChanges: [ViewChange] = []
  var unconfirmedNewViews: [NewView] = []
  var unverifiedProposals: [UnverifiedProposal] = []
  /// The checkpoint that the NEW-VIEW of the current view starts from, if it is above 0.
  var startingCheckpoint: Claims.Entry?
}

/// A replica's state for refreshing its MAC keys; the keys themselves are in its ``Signer``.
struct KeyRefreshState: EmptyByDefault {
  /// The token of the key-refresh timer, while it runs.
  var token: Int?
  /// The counter of each replica's last NEW-KEY, by replica number; missing entries are 0.
  var counters: [Int] = []
  /// The last executed sequence number at the last key change, or nil if the replica was not
  /// waiting for messages then.
  var stalledAt: SequenceNumber?
  /// The replicas that get one repeated STATUS if a key change may have invalidated the first
  /// exchange.
  var pendingStatusReceivers: ReplicaSet = ReplicaSet()
}

/// A PRE-PREPARE with a request whose MAC is invalid at this replica.
public struct UnverifiedProposal: Hashable, Sendable {
  public let prePrepare: PrePrepare
  public let batch: Batch
}

extension Replica {
  var macs: MACState {
    get { epochState.macs.value }
    _modify { yield &epochState.macs.value }
  }

  /// The VIEW-CHANGE-ACKs received for views that this replica has not entered.
  public var acknowledgements: [ViewChangeAck] { macs.acknowledgements }

  /// The NEW-VIEWs that name a VIEW-CHANGE which this replica cannot verify yet.
  public var unconfirmedNewViews: [NewView] { macs.unconfirmedNewViews }

  /// The PRE-PREPAREs buffered until other backups vouch for their requests.
  public var unverifiedProposals: [UnverifiedProposal] { macs.unverifiedProposals }

  /// The counter of this replica's last NEW-KEY.
  public var keyCounter: Int { signer.keyCounter }
}
