public import PBFT

/// A replica of Multi-Paxos with a stable leader (Lamport, Paxos Made Simple, cited as PMS): events in, effects out.
///
/// Every replica proposes, accepts and learns. There is no view that all pass through: each knows the highest ballot that
/// it has promised, and takes the owner of that one for the leader. A ballot is written as a view: `1.2` is the second
/// round of R2, counted from zero.
public struct PaxosReplica: CrashTolerantReplica, Equatable, Sendable {
  public enum Role: Int, Hashable, Sendable {
    case follower, candidate, leader

    public var word: String {
      switch self {
      case .follower: "follower"
      case .candidate: "candidate"
      case .leader: "leader"
      }
    }
  }

  var executor: RequestExecutor

  // On its disk
  /// The highest ballot that it has promised: it accepts nothing in a lower one (PMS 2.2).
  public internal(set) var promised = View(0)
  /// What it has accepted, in order of the numbers; there may be gaps.
  package internal(set) var entries: SharedList<AcceptedEntry> = SharedList()
  /// A copy of all that it has accepted.
  public var accepted: [AcceptedEntry] { Array(entries) }

  // As proposer
  public internal(set) var role = Role.follower
  /// The highest round that it has heard of.
  var round = 0
  /// The PROMISEs for its ballot, its own among them: one of each sender.
  public internal(set) var promises: [Promise] = []
  /// Who has accepted what it has proposed in its ballot, by number.
  var votes: [Votes] = []
  /// The number that it gives to the next request.
  public internal(set) var next = SequenceNumber(1)
  /// Up to which number all have been told what is chosen.
  var announced = SequenceNumber.zero
  /// How often followers have been told again since something was executed.
  var reminders = 0
  /// How many elections of its own have brought nothing new.
  var electionsInVain = 0

  /// An open CATCH-UP: up to where it is behind, and whom it has asked last.
  var question: CatchUpRequest?
  var replicaTimers = ReplicaTimers()

  public struct Promise: Hashable, Sendable {
    public let replica: ReplicaID
    public let accepted: [AcceptedEntry]
  }

  struct Votes: Hashable, Sendable {
    let sequence: SequenceNumber
    var senders = ReplicaSet()
  }

  /// An unanswered CATCH-UP: the sequence number up to which the replica is behind, and the replica
  /// that it asked last.
  struct CatchUpRequest: Hashable, Sendable {
    var end: SequenceNumber
    var replica: ReplicaID
  }

  /// A replica that starts with what is on its disk: nothing at first.
  public init(
    restoring disk: CrashTolerantDisk, as id: ReplicaID, settings: Settings, signer: Signer,
    telling tells: ReportingOptions
  ) {
    executor = RequestExecutor(id: id, settings: settings, signer: signer, tells: tells)
    promised = disk.view
    round = disk.view.epoch
    entries = disk.log
    var forgotten: [Effect] = []
    while let entry = self[executed.next], executed < disk.executed {
      executor.execute(entry.batch, in: promised, leads: false, &forgotten)
    }
    // Ballot 0 is R0's from the start: nobody can have accepted anything earlier. Who has started again needs a higher
    // one, since it cannot know whether others have promised that since (PMS 2.5).
    if disk == CrashTolerantDisk(), settings.primary(of: promised) == id { role = .leader }
  }

  public var id: ReplicaID { executor.id }
  public var settings: Settings { executor.settings }
  /// *k*: it has executed all up to here.
  public var executed: SequenceNumber { executor.executed }
  public var state: Snapshot { executor.state }
  public var waiting: [Request] { executor.waiting }
  /// The owner of the ballot that it has promised.
  public var leader: ReplicaID { settings.primary(of: promised) }
  public var leads: Bool { role == .leader }

  var currentView: View { promised }
  var end: SequenceNumber { entries.last?.sequence ?? .zero }
  static var heartbeatKinds: [Message.Kind] { [.accept, .commit] }

  /// What it has accepted at a number, or nil.
  public subscript(n: SequenceNumber) -> AcceptedEntry? { place(of: n).map { entries[$0] } }

  func place(of n: SequenceNumber) -> Int? {
    let place = firstPlace(from: n)
    return place < entries.count && entries[place].sequence == n ? place : nil
  }

  /// The place of the first number that is not lower.
  package func firstPlace(from n: SequenceNumber) -> Int {
    entries.firstIndex(from: n)
  }

  /// What it has accepted and not executed.
  package var open: Slice<SharedList<AcceptedEntry>> { entries[firstPlace(from: executed.next)...] }

  /// Whether a number is near enough that a leader could fill what lies below it: without a liar every one is.
  func reaches(_ n: SequenceNumber) -> Bool { n > .zero && n <= executed + 4_000 }

  /// Signs with another key of the same owner from now on.
  public mutating func use(_ signer: Signer) { executor.signer = signer }

  /// Goes by these settings from now on.
  public mutating func use(_ settings: Settings, into effects: inout [Effect]) {
    executor.settings = settings
    if leads { choose(&effects) }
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
    switch message.content {
    case .ask(let start): return promise(from: start, message, &effects)
    case .promise(let accepted): return count(accepted, message, &effects)
    case .accept(let batch, let n, let committed):
      return accept(batch, at: n, committed, message, &effects)
    case .accepted(let n): return count(n, message, &effects)
    case .commit(let committed): return learn(upTo: committed, message, &effects)
    case .nack: return stepDown(for: message, &effects)
    case .catchUp(let start): return answerCatchUp(from: start, message, &effects)
    case .learn(let entries): return learn(entries, message, &effects)
    case .prepare, .prepareOk, .startViewChange, .doViewChange, .startView, .getState, .newState,
      .recovery, .recoveryResponse:
      return .refused(.ballotOwner, values(message))
    }
  }

  /// Anything else happens.
  public mutating func step(_ event: Event, into effects: inout [Effect]) {
    switch event {
    case .receive(let message, let link): _ = receive(message, over: link, into: &effects)
    case .timer(let name, let token): timerFired(name, token, &effects)
    case .restart:
      replicaTimers.forget()
      if role != .follower { resign() }
      // Whether it has missed anything, nobody may tell it for a long time (added here).
      effects.append(.broadcast(makeMessage(.catchUp(from: executed.next))))
    case .reconnected:
      // What was lost while the link was down is told again.
      reminders = 0
      if leads { announced = .zero }
    }
    updateTimers(&effects)
  }

  /// What it promises and accepts is on the disk before the answer leaves (PMS 2.5).
  func write(_ record: CrashTolerantRecord, _ effects: inout [Effect]) {
    guard !isOff(.promiseDurable) else { return }
    if case .entry(let entry) = record {
      let values = Values(.n, entry.sequence.number, .view, entry.ballot.number)
      reportRule(.accepted(.promiseDurable, values), &effects)
    } else {
      reportRule(.accepted(.promiseDurable, Values(.view, promised.number)), &effects)
    }
    effects.append(.write(.benign(record)))
  }
}
