public import PBFT

/// A replica of Viewstamped Replication Revisited (Liskov and Cowling 2012; sections are cited as VRR): events in, effects
/// out.
///
/// It stands crashes and a network that loses, delays and repeats. It believes what it is told.
public struct ViewstampedReplica: CrashTolerantReplica, Equatable, Sendable {
  /// What it takes part in (VRR 4).
  public enum Status: Int, Hashable, Sendable {
    case normal, viewChange, recovering

    public var word: String {
      switch self {
      case .normal: "normal"
      case .viewChange: "view-change"
      case .recovering: "recovering"
      }
    }
  }

  var executor: RequestExecutor

  // On its disk
  public internal(set) var view = View(0)
  public internal(set) var status = Status.normal
  /// The last view in which its status was normal: how new the whole log is (VRR 4.2).
  public internal(set) var lastNormal = View(0)
  /// The operations that it holds at 1, 2 and so on.
  package internal(set) var entries: SharedList<Batch> = SharedList()
  /// A copy of the whole log.
  public var log: [Batch] { Array(entries) }

  // As primary of this view
  /// Up to which number each backup has acknowledged the log.
  var acknowledged: [SequenceNumber]
  /// Up to which number all have been told to execute.
  var announced = SequenceNumber.zero
  /// How often backups have been told again since something was executed.
  var reminders = 0

  // In a view change
  /// The others that are known to be in this view too.
  public internal(set) var callers = ReplicaSet()
  /// The DO-VIEW-CHANGEs for this view: one of each sender, the last.
  public internal(set) var offers: [DoViewChange] = []
  var hasOffered = false
  /// How many views in a row have brought nothing new.
  var viewsInVain = 0

  // Catching up
  /// PREPAREs that have come before their turn.
  var early: [BufferedPrepare] = []
  var question: StateRequest?
  var recovery: Recovery?

  var replicaTimers = ReplicaTimers()

  /// The content of a DO-VIEW-CHANGE: its sender, the sender's log and its last normal view.
  public struct DoViewChange: Hashable, Sendable {
    public let replica: ReplicaID
    public let log: ViewLog
    public let lastNormal: View
  }

  /// A PREPARE that arrived out of order and waits for the entries before it.
  struct BufferedPrepare: Hashable, Sendable {
    let sequence: SequenceNumber
    let batch: Batch
  }

  /// An unanswered GET-STATE.
  struct StateRequest: Hashable, Sendable {
    let view: View
    let start: SequenceNumber
    /// Whom it has asked last.
    var replica: ReplicaID
  }

  /// What it has heard since it lost its memory (VRR 4.3).
  struct Recovery: Hashable, Sendable {
    let nonce: Int
    /// The highest view that it has ever entered, which has survived.
    let least: View
    var answers: [Answer] = []

    struct Answer: Hashable, Sendable {
      let replica: ReplicaID
      let view: View
      let log: ViewLog?
    }
  }

  /// A replica that starts with what is on its disk: nothing at first.
  public init(
    restoring disk: CrashTolerantDisk, as id: ReplicaID, settings: Settings, signer: Signer,
    telling tells: ReportingOptions
  ) {
    executor = RequestExecutor(id: id, settings: settings, signer: signer, tells: tells)
    acknowledged = Array(repeating: .zero, count: settings.cluster.replicaCount)
    view = disk.view
    guard !disk.isEmpty else {
      // Without its log it must not vote: it may have said something that it does not know of (VRR 4.3).
      guard !isOff(.recoveringSilent) else { return }
      status = .recovering
      recovery = Recovery(nonce: disk.nonce + 1, least: disk.view)
      return
    }
    status = disk.isNormal ? .normal : .viewChange
    lastNormal = disk.lastNormal
    entries = SharedList(disk.log.lazy.map(\.batch))
    var forgotten: [Effect] = []
    for batch in entries.prefix(disk.executed.number) {
      executor.execute(batch, in: view, leads: false, &forgotten)
    }
    announced = executor.executed
  }

  public var id: ReplicaID { executor.id }
  public var settings: Settings { executor.settings }
  /// *k*: it has executed all up to here.
  public var executed: SequenceNumber { executor.executed }
  /// *n*, the last number of its log.
  public var end: SequenceNumber { SequenceNumber(entries.count) }
  public var state: Snapshot { executor.state }
  public var waiting: [Request] { executor.waiting }
  public var primary: ReplicaID { settings.primary(of: view) }
  public var isPrimary: Bool { primary == id }
  /// It leads, and its view has begun.
  public var leads: Bool { isPrimary && status == .normal }

  var currentView: View { view }
  static var heartbeatKinds: [Message.Kind] { [.prepare, .commit, .startView] }

  /// Signs with another key of the same owner from now on.
  public mutating func use(_ signer: Signer) { executor.signer = signer }

  /// Goes by these settings from now on.
  public mutating func use(_ settings: Settings, into effects: inout [Effect]) {
    executor.settings = settings
    if leads { commit(&effects) }
    updateTimers(&effects)
  }

  // MARK: Events

  /// A message arrives; adds what follows from it, and returns what it made of the message.
  public mutating func receive(
    _ message: Message, over link: Principal, into effects: inout [Effect]
  ) -> RuleResult {
    handle(message, link, &effects)
  }

  mutating func process(_ message: CrashTolerantMessage, _ effects: inout [Effect]) -> RuleResult {
    if status == .recovering {
      guard case .recoveryResponse(let nonce, let log) = message.content else {
        // It votes for nothing and answers nobody (VRR 4.3).
        return .refused(.recoveringSilent, Values(.replica, message.replica.index))
      }
      return recover(message, nonce, log, &effects)
    }
    switch message.content {
    case .prepare(let batch, let n, let committed):
      return process(batch, at: n, committed, message, &effects)
    case .commit(let committed): return process(committed, message, &effects)
    case .prepareOk(let n): return count(n, message, &effects)
    case .startViewChange: return join(message, &effects)
    case .doViewChange(let log, let lastNormal):
      return process(
        DoViewChange(replica: message.replica, log: log, lastNormal: lastNormal), message, &effects)
    case .startView(let log): return start(log, message, &effects)
    case .getState(let start): return answer(start, message, &effects)
    case .newState(let log): return process(log, message, &effects)
    case .recovery(let nonce): return answerRecovery(nonce, message, &effects)
    case .recoveryResponse: return .nothingNew(.recoveryNonce)
    case .ask, .promise, .accept, .accepted, .nack, .catchUp, .learn:
      return .refused(.sameView, values(message))
    }
  }

  /// Anything else happens.
  public mutating func step(_ event: Event, into effects: inout [Effect]) {
    switch event {
    case .receive(let message, let link): _ = receive(message, over: link, into: &effects)
    case .timer(let name, let token): timerFired(name, token, &effects)
    case .restart: resume(&effects)
    case .reconnected:
      // What was lost while the link was down is told again.
      reminders = 0
    }
    updateTimers(&effects)
  }

  private mutating func resume(_ effects: inout [Effect]) {
    replicaTimers.forget()
    if recovery != nil { return askToRecover(&effects) }
    // Whether it has missed anything, nobody may tell it for a long time (added here).
    if status == .normal { ask(view, after: end, &effects) }
  }

  func write(_ effects: inout [Effect]) {
    effects.append(
      .write(.benign(.view(view, isNormal: status == .normal, lastNormal: lastNormal))))
  }
}
