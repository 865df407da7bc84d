public import PBFT

/// A replica of Viewstamped Replication (VR), as a state machine that turns events into effects.
///
/// It follows "Viewstamped Replication Revisited" (Liskov and Cowling 2012), cited as VR Revisited.
/// It tolerates crashes and lost, delayed or duplicated messages, but not Byzantine faults.
public struct ViewstampedReplica: CrashTolerantReplica, Equatable, Sendable {
  /// The sub-protocol that a replica is currently running (VR Revisited §4).
  public enum Status: Int, Hashable, Sendable {
    case normal, viewChange, recovering

    public var name: String {
      switch self {
      case .normal: "normal"
      case .viewChange: "view-change"
      case .recovering: "recovering"
      }
    }
  }

  var executor: RequestExecutor

  // Persistent state
  public internal(set) var view = View(0)
  public internal(set) var status = Status.normal
  /// The last view in which the replica's status was normal, which shows how recent its log is (VR
  /// Revisited §4.2).
  public internal(set) var lastNormalView = View(0)
  /// The log entries, starting at sequence number 1.
  package internal(set) var entries: SharedList<Batch> = SharedList()
  /// A copy of the whole log.
  public var log: [Batch] { Array(entries) }

  // State of the primary
  /// The highest sequence number that each backup has acknowledged, by replica index.
  package internal(set) var highestAcknowledged: [SequenceNumber]
  /// The highest sequence number that the primary has announced as committed.
  var lastAnnouncedCommit = SequenceNumber.zero
  /// The number of times that the primary has resent COMMIT to lagging backups since it last
  /// executed a log entry or reconnected.
  var commitResendCount = 0

  // View-change state
  /// The other replicas that are known to have joined the current view change.
  public internal(set) var viewChangeSenders = ReplicaSet()
  /// The latest DO-VIEW-CHANGE from each sender for this view.
  public internal(set) var doViewChanges: [DoViewChange] = []
  /// Whether the replica has created its DO-VIEW-CHANGE for this view.
  ///
  /// A backup sends it to the new primary; the new primary stores its own.
  var hasIssuedDoViewChange = false
  /// The number of view changes since the replica last executed an entry.
  var consecutiveViewChanges = 0

  // State transfer and recovery
  /// The PREPAREs that arrived out of order.
  var bufferedPrepares: [BufferedPrepare] = []
  var stateRequest: StateRequest?
  var recovery: Recovery?

  var replicaTimers = ReplicaTimers()

  /// The content of a DO-VIEW-CHANGE: its sender, the sender's log and its last normal view.
  public struct DoViewChange: Hashable, Sendable {
    public let replica: ReplicaID
    public let log: ViewLog
    public let lastNormalView: View
  }

  /// A PREPARE that arrived out of order and waits for the entries before it.
  struct BufferedPrepare: Hashable, Sendable {
    let sequence: SequenceNumber
    let batch: Batch
  }

  /// An unanswered GET-STATE.
  struct StateRequest: Hashable, Sendable {
    let view: View
    let afterSequence: SequenceNumber
    /// The replica to which the GET-STATE was last sent.
    var replica: ReplicaID
  }

  /// The progress of the recovery protocol at a replica that has lost its state (VR Revisited
  /// §4.3).
  struct Recovery: Hashable, Sendable {
    let nonce: Int
    /// The highest view that the replica had entered, read from disk.
    ///
    /// The replica must not recover into an earlier view.
    let minimumView: View
    var responses: [Response] = []

    struct Response: Hashable, Sendable {
      let replica: ReplicaID
      let view: View
      let log: ViewLog?
    }
  }

  /// Creates a replica from the contents of its disk.
  public init(
    restoring disk: CrashTolerantDisk, as id: ReplicaID, settings: Settings, signer: Signer,
    telling reporting: ReportingOptions
  ) {
    executor = RequestExecutor(
      id: id, settings: settings, signer: signer, reportingOptions: reporting)
    highestAcknowledged = Array(repeating: .zero, count: settings.cluster.replicaCount)
    view = disk.view
    guard !disk.hasLostData else {
      // A replica that has lost its log must not vote, because it could contradict its earlier
      // messages (VR Revisited §4.3).
      guard !isOff(.recoveringSilent) else { return }
      status = .recovering
      recovery = Recovery(nonce: disk.nonce + 1, minimumView: disk.view)
      return
    }
    status = disk.isNormal ? .normal : .viewChange
    lastNormalView = disk.lastNormalView
    entries = SharedList(disk.log.lazy.map(\.batch))
    var discardedEffects: [Effect] = []
    for batch in entries.prefix(disk.lastExecuted.number) {
      executor.execute(batch, in: view, isLeader: false, &discardedEffects)
    }
    lastAnnouncedCommit = executor.lastExecuted
  }

  public var id: ReplicaID { executor.id }
  public var settings: Settings { executor.settings }
  /// The last executed sequence number, *k* in the VR paper.
  public var executed: SequenceNumber { executor.lastExecuted }
  /// The last sequence number in the log, *n* in the VR paper.
  public var logEnd: SequenceNumber { SequenceNumber(entries.count) }
  public var state: Snapshot { executor.state }
  /// The queued requests that have not been executed yet, at most one per client.
  public var waiting: [Request] { executor.waitingRequests }
  public var primary: ReplicaID { settings.primary(of: view) }
  public var isPrimary: Bool { primary == id }
  /// Whether this replica is the primary and its view has started.
  public var isLeader: Bool { isPrimary && status == .normal }

  var currentView: View { view }
  static var heartbeatKinds: [Message.Kind] { [.prepare, .commit, .startView] }

  /// Replaces the signer with another one that signs for the same replica.
  public mutating func use(_ signer: Signer) { executor.signer = signer }

  /// Applies new settings and updates the timers.
  ///
  /// An active primary also commits any log entries that can commit under the new settings.
  public mutating func use(_ settings: Settings, into effects: inout [Effect]) {
    executor.settings = settings
    if isLeader { commit(&effects) }
    updateTimers(&effects)
  }

  // MARK: Events

  /// Handles a message, appends the resulting effects, and returns whether the message was accepted
  /// and why.
  public mutating func receive(
    _ message: Message, over link: Principal, into effects: inout [Effect]
  ) -> RuleResult {
    handle(message, link, &effects)
  }

  mutating func process(_ message: CrashTolerantMessage, _ effects: inout [Effect]) -> RuleResult {
    if status == .recovering {
      guard case .recoveryResponse(let nonce, let log) = message.content else {
        // A recovering replica ignores every message except RECOVERY-RESPONSE (VR Revisited §4.3).
        return .refused(.recoveringSilent, Values(.replica, message.replica.index))
      }
      return handleRecoveryResponse(message, nonce, log, &effects)
    }
    switch message.content {
    case .prepare(let batch, let n, let commitNumber):
      return handlePrepare(batch, at: n, commitNumber, message, &effects)
    case .commit(let commitNumber): return handleCommit(commitNumber, message, &effects)
    case .prepareOk(let n): return handlePrepareOk(n, message, &effects)
    case .startViewChange: return handleStartViewChange(message, &effects)
    case .doViewChange(let log, let senderLastNormalView):
      return handleDoViewChange(
        DoViewChange(replica: message.replica, log: log, lastNormalView: senderLastNormalView),
        message,
        &effects)
    case .startView(let log): return handleStartView(log, message, &effects)
    case .getState(let start): return handleGetState(start, message, &effects)
    case .newState(let log): return handleNewState(log, message, &effects)
    case .recovery(let nonce): return answerRecovery(nonce, message, &effects)
    case .recoveryResponse: return .nothingNew(.recoveryNonce)
    case .ask, .promise, .accept, .accepted, .nack, .catchUp, .learn:
      return .refused(.sameView, comparedViewNumbers(message))
    }
  }

  /// Handles a message, timer, restart or reconnection, and appends the resulting effects.
  public mutating func step(_ event: Event, into effects: inout [Effect]) {
    switch event {
    case .receive(let message, let sender): _ = receive(message, over: sender, into: &effects)
    case .timer(let name, let token): timerFired(name, token, &effects)
    case .restart: resumeAfterRestart(&effects)
    case .reconnected:
      // Allow COMMITs to be resent to lagging backups again, because earlier ones may have been
      // lost while the link was down.
      commitResendCount = 0
    }
    updateTimers(&effects)
  }

  private mutating func resumeAfterRestart(_ effects: inout [Effect]) {
    replicaTimers.resetAfterCrash()
    if recovery != nil { return broadcastRecovery(&effects) }
    // Request any missed log entries immediately (not in the VR paper). Otherwise, the replica
    // might not notice the gap for a long time.
    if status == .normal { requestState(view, after: logEnd, &effects) }
  }

  func persistView(_ effects: inout [Effect]) {
    effects.append(
      .write(.benign(.view(view, isNormal: status == .normal, lastNormal: lastNormalView))))
  }
}
