/// A PBFT replica, as a deterministic state machine.
///
/// It takes an ``Event`` and returns every ``Effect`` that follows from it; it has no side effects.
/// It has no access to a timer, a network or randomness, and does not know which replicas are
/// faulty.
public struct Replica: Hashable, Sendable {
  public let id: ReplicaID
  /// The cluster's settings; the user can disable rules during a run.
  public internal(set) var settings: Settings
  /// The replica's private keys.
  public internal(set) var signer: Signer
  /// The optional events, such as executions and disk writes, that the replica reports to
  /// observers.
  public package(set) var reporting: ReportingOptions

  /// The view, log, CHECKPOINTs and VIEW-CHANGEs (§4.2), grouped because a reconfiguration replaces
  /// them together.
  var epochState: EpochState
  /// The highest sequence number that the replica has reached, by execution or by state transfer.
  public internal(set) var lastExecuted = SequenceNumber.zero
  /// The service's state and the last-reply table after `lastExecuted`.
  public internal(set) var state = Snapshot()
  /// The requests that are waiting to execute, in order of receipt.
  ///
  /// Normally only the newest request of each client is kept.
  public internal(set) var waitingRequests: [WaitingRequest] = []

  /// The proof of the stable checkpoint at the low watermark.
  public internal(set) var stableProof = StableProof.initial
  /// The proof of a checkpoint that became stable while garbage collection was disabled.
  ///
  /// The watermarks move to this checkpoint when garbage collection is enabled again.
  var proofAwaitingGarbageCollection: StableProof?
  /// The replica's own checkpoints, oldest first.
  ///
  /// Those below the low watermark are garbage-collected.
  public internal(set) var ownCheckpoints: [OwnCheckpoint] = []

  /// Messages of views not yet entered, in order of arrival.
  public internal(set) var bufferedMessages: [Message] = []
  var arrivalState: Boxed<Arrivals> = .empty
  /// The last view in which the replica executed a new request.
  ///
  /// When `doublingTimeoutPerView` is emulated, the view-change timeout doubles once for each view
  /// after this one.
  var lastExecutionView: View = View(0)

  /// The state transfer in progress, if any.
  public internal(set) var transfer: Transfer?
  /// The view-change timer, while it runs.
  public internal(set) var viewChangeTimer: RunningTimer?
  /// The proof of each membership change that the replica has applied, oldest first.
  public internal(set) var epochProofs: [EpochProof] = []
  /// The last sequence number before a pending reconfiguration takes effect, or `Int.max` if none
  /// is pending.
  var epochEnd = SequenceNumber(.max)
  /// The replica's local clock in milliseconds.
  ///
  /// The simulation advances this clock only if the cluster is configured to put clock readings in
  /// proposals.
  public var clock = 0
  /// The identifier of the resend timer; nil while the timer is stopped.
  var resendTimerToken: Int?
  /// The identifier of the primary's idle timer; nil while the timer is stopped.
  var idleTimerToken: Int?
  /// Empty unless views change at regular intervals.
  var rotation: Boxed<RotationState> = .empty
  var progressAtResendTimerStart = ProgressMarker()
  /// Whether the replica has seen evidence that it missed messages, and so should ask for
  /// retransmissions.
  var isBehind = false
  /// Whether the replica has ever requested missed messages; tracked only in a reconfigurable
  /// cluster.
  var hasRequestedCatchUp: Bool = false
  /// The number of times that the resend timer has expired since the replica last made progress.
  var resendTimeoutsWithoutProgress = 0
  var lastTimerToken = 0
  var keyRefreshState: Boxed<KeyRefreshState> = .empty
  /// The state of protocol optimisations such as tentative execution and read-only requests.
  var optimisationState: Boxed<OptimisationState> = .empty

  /// A request that waits for its execution.
  public struct WaitingRequest: Hashable, Sendable {
    public let request: Request
    /// Whether this replica, as primary, has assigned the request a sequence number in the current
    /// view.
    public internal(set) var isAssigned: Bool
  }

  /// A checkpoint that the replica has taken itself or fetched by state transfer.
  public struct OwnCheckpoint: Hashable, Sendable {
    public let message: Checkpoint
    public let snapshot: Snapshot
    public var sequence: SequenceNumber { message.sequence }
    public var digest: Digest { message.digest }
  }

  /// A running view-change timer and the event that it is waiting for.
  public struct RunningTimer: Hashable, Sendable {
    public enum Purpose: Hashable, Sendable {
      /// The timer waits for this request to execute.
      case request(Request)
      /// The timer waits for the NEW-VIEW of the view that the replica is changing to.
      case newView
      /// The timer waits for the execution of the next batch while a reconfiguration is pending.
      case change
      /// The timer waits for the replica's latest checkpoint to become stable.
      case checkpoint
    }
    let token: Int
    public let purpose: Purpose
  }

  /// A record of the replica's progress, used to detect whether it has advanced since the resend
  /// timer was set.
  struct ProgressMarker: Hashable, Sendable {
    var view = View(0)
    var isActive = true
    var lastExecuted = SequenceNumber.zero
    var lowWatermark = SequenceNumber.zero
  }

  /// The timer identifier that is used when the user fires a timer manually.
  ///
  /// The replica accepts it in place of the running timer's identifier.
  public static let forcedToken = -1

  public init(
    _ id: ReplicaID, settings: Settings, signer: Signer,
    telling reporting: ReportingOptions = .everything
  ) {
    precondition(
      id.index < settings.machineCount, "\(id) is not one of \(settings.machineCount) machines")
    precondition(settings.problem == nil, settings.problem ?? "")
    self.id = id
    self.settings = settings
    self.signer = settings.usesMACs ? signer.usingMACs(for: settings.machines) : signer
    self.reporting = reporting
    epochState = EpochState(settings.initialMembers, low: .zero, window: settings.logWindow)
  }

  // These accessors, like other read-only helpers that run for every message, are inlined because a
  // call would copy the whole replica.

  public var cluster: Cluster { @inline(__always) get { settings.cluster } }
  /// The number of votes that each protocol step needs.
  var voteThresholds: Thresholds { @inline(__always) get { settings.voteThresholds } }
  /// The primary of the replica's view.
  public var primary: ReplicaID { @inline(__always) get { settings.primary(of: view) } }
  public var isPrimary: Bool { @inline(__always) get { primary == id } }
  /// *h*, the low watermark.
  public var lowWatermark: SequenceNumber { log.lowWatermark }
  /// *H = h + L*, the high watermark.
  public var highWatermark: SequenceNumber { log.highWatermark }

  /// The last stable checkpoint, which is above *h* only while garbage collection is disabled.
  package var lastStableCheckpoint: SequenceNumber {
    max(stableProof.sequence, proofAwaitingGarbageCollection?.sequence ?? .zero)
  }

  /// Returns the phase of a sequence number at this replica in the current view.
  public func phase(of n: SequenceNumber) -> Phase { log[n]?.phase(in: settings) ?? .empty }

  /// Whether h < n ≤ H (§4.2).
  ///
  /// H is ignored if garbage collection is disabled. Both h and H are ignored if the watermark
  /// check is disabled.
  @inline(__always)
  func isWithinWatermarks(_ n: SequenceNumber) -> Bool {
    log.contains(n)
      || (settings.ignoresHighWatermark && n > (isOff(.withinWatermarks) ? .zero : lowWatermark))
  }

  /// Switches the replica to a different signature scheme during a simulation.
  ///
  /// `signer` must belong to this replica.
  public mutating func use(_ signer: Signer) {
    self.signer = signer.advanced(toEpoch: self.signer.epoch).withSessionKeys(of: self.signer)
  }

  mutating func nextTimerToken() -> Int {
    lastTimerToken += 1
    return lastTimerToken
  }

  /// Returns whether to act on a timer expiry, rather than ignore it as stale.
  ///
  /// The result is true if the token is the running timer's, if the user fired the timer, or if
  /// this check is disabled.
  func isCurrentTimer(_ token: Int, running: Int?) -> Bool {
    satisfies(.timerCurrent, token == running || token == Self.forcedToken)
  }
}
