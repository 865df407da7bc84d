public import PBFT

/// A Multi-Paxos replica with a stable leader, as a state machine from events to effects (Lamport,
/// Paxos Made Simple).
///
/// Every replica is a proposer, an acceptor and a learner. A ballot consists of a round, counted
/// from 0, and the replica that owns it: `1.2` is round 1 of R2. Ballots are stored as `View`
/// values. A replica that promises a ballot treats the ballot's owner as the leader.
public struct PaxosReplica: CrashTolerantReplica, Equatable, Sendable {
  public enum Role: Int, Hashable, Sendable {
    case follower, candidate, leader

    public var name: String {
      switch self {
      case .follower: "follower"
      case .candidate: "candidate"
      case .leader: "leader"
      }
    }
  }

  var executor: RequestExecutor

  // Durable state
  /// The highest ballot that the replica has promised, below which it accepts nothing (Paxos Made
  /// Simple §2.2).
  public internal(set) var promisedBallot = View(0)
  /// The accepted entries, sorted by sequence number; there may be gaps.
  package internal(set) var entries: SharedList<AcceptedEntry> = SharedList()
  /// A copy of all accepted entries.
  public var acceptedEntries: [AcceptedEntry] { Array(entries) }

  // Proposer state
  public internal(set) var role = Role.follower
  /// The highest ballot round that the replica has seen.
  var highestRound = 0
  /// The PROMISEs for this replica's ballot, one per sender, including its own.
  public internal(set) var promises: [Promise] = []
  /// The replicas that have accepted each of this replica's recent proposals.
  var votes: [Votes] = []
  /// The sequence number that the leader assigns to the next request.
  public internal(set) var nextSequence = SequenceNumber(1)
  /// The highest sequence number that the leader has announced as chosen.
  ///
  /// Reconnecting resets it to zero, so that the leader repeats the announcement.
  var lastAnnouncedCommit = SequenceNumber.zero
  /// The number of times that the leader has resent its COMMIT to lagging replicas.
  ///
  /// Executing an entry or reconnecting resets the count.
  var commitResendCount = 0
  /// The number of elections that this replica has started since it last executed an entry.
  var electionCountSinceProgress = 0

  /// The CATCH-UP request that has not been fully answered, if any.
  var pendingCatchUp: CatchUpRequest?
  var replicaTimers = ReplicaTimers()

  public struct Promise: Hashable, Sendable {
    public let replica: ReplicaID
    public let acceptedEntries: [AcceptedEntry]
  }

  struct Votes: Hashable, Sendable {
    let sequence: SequenceNumber
    var senders = ReplicaSet()
  }

  /// An unanswered request for chosen entries that this replica lacks.
  ///
  /// It holds the last sequence number needed and the replica that was asked most recently.
  struct CatchUpRequest: Hashable, Sendable {
    var lastNeeded: SequenceNumber
    var replica: ReplicaID
  }

  /// Creates a replica from its disk, which is empty on the first start.
  public init(
    restoring disk: CrashTolerantDisk, as id: ReplicaID, settings: Settings, signer: Signer,
    telling reporting: ReportingOptions
  ) {
    executor = RequestExecutor(
      id: id, settings: settings, signer: signer, reportingOptions: reporting)
    promisedBallot = disk.view
    highestRound = disk.view.epoch
    entries = disk.log
    var discardedEffects: [Effect] = []
    while let entry = self[executed.next], executed < disk.lastExecuted {
      executor.execute(entry.batch, in: promisedBallot, isLeader: false, &discardedEffects)
    }
    // On the first start, R0 leads without an election, because no value can have been accepted
    // yet. After a restart it must be elected, because the others may have promised a higher ballot
    // meanwhile (Paxos Made Simple §2.5).
    if disk == CrashTolerantDisk(), settings.primary(of: promisedBallot) == id { role = .leader }
  }

  public var id: ReplicaID { executor.id }
  public var settings: Settings { executor.settings }
  /// The last executed sequence number.
  public var executed: SequenceNumber { executor.lastExecuted }
  public var state: Snapshot { executor.state }
  /// The client requests that are waiting to be executed.
  public var waiting: [Request] { executor.waitingRequests }
  /// The presumed leader: the owner of the highest promised ballot.
  public var leader: ReplicaID { settings.primary(of: promisedBallot) }
  public var isLeader: Bool { role == .leader }

  var currentView: View { promisedBallot }
  var logEnd: SequenceNumber { entries.last?.sequence ?? .zero }
  static var heartbeatKinds: [Message.Kind] { [.accept, .commit] }

  /// The entry accepted at a sequence number, or nil.
  public subscript(n: SequenceNumber) -> AcceptedEntry? { entryIndex(of: n).map { entries[$0] } }

  func entryIndex(of n: SequenceNumber) -> Int? {
    let index = firstEntryIndex(from: n)
    return index < entries.count && entries[index].sequence == n ? index : nil
  }

  /// Returns the index of the first entry whose sequence number is at least `n`, or the end index
  /// if there is none.
  package func firstEntryIndex(from n: SequenceNumber) -> Int {
    entries.firstIndex(from: n)
  }

  /// The entries that have been accepted but not executed.
  package var unexecutedEntries: Slice<SharedList<AcceptedEntry>> {
    entries[firstEntryIndex(from: executed.next)...]
  }

  /// Returns whether n is positive and at most 4,000 above the last executed sequence number.
  ///
  /// The limit bounds the gap that a leader must fill with no-ops if a Byzantine sender uses a huge
  /// sequence number.
  func isAcceptableSequenceNumber(_ n: SequenceNumber) -> Bool {
    n > .zero && n <= executed + 4_000
  }

  /// Replaces the signer with another one that signs for the same replica.
  public mutating func use(_ signer: Signer) { executor.signer = signer }

  /// Replaces the settings and updates the timers.
  ///
  /// A leader also checks whether any of its proposals now has a quorum.
  public mutating func use(_ settings: Settings, into effects: inout [Effect]) {
    executor.settings = settings
    if isLeader { markChosenAndExecute(&effects) }
    updateTimers(&effects)
  }

  // MARK: Events

  /// Handles a message and appends the resulting effects.
  ///
  /// The result says whether the message was accepted, and names the protocol rule that decided
  /// this.
  public mutating func receive(
    _ message: Message, over link: Principal, into effects: inout [Effect]
  ) -> RuleResult {
    handle(message, link, &effects)
  }

  mutating func process(_ message: CrashTolerantMessage, _ effects: inout [Effect]) -> RuleResult {
    switch message.content {
    case .ask(let firstSequence): return handlePrepare(from: firstSequence, message, &effects)
    case .promise(let reportedEntries): return handlePromise(reportedEntries, message, &effects)
    case .accept(let batch, let n, let commitNumber):
      return handleAccept(batch, at: n, commitNumber, message, &effects)
    case .accepted(let n): return handleAccepted(n, message, &effects)
    case .commit(let commitNumber): return learnChosenEntries(upTo: commitNumber, message, &effects)
    case .nack: return handleNack(message, &effects)
    case .catchUp(let firstSequence): return answerCatchUp(from: firstSequence, message, &effects)
    case .learn(let entries): return handleLearn(entries, message, &effects)
    case .prepare, .prepareOk, .startViewChange, .doViewChange, .startView, .getState, .newState,
      .recovery, .recoveryResponse:
      return .refused(.ballotOwner, comparedViewNumbers(message))
    }
  }

  /// Handles one event and appends the resulting effects.
  public mutating func step(_ event: Event, into effects: inout [Effect]) {
    switch event {
    case .receive(let message, let sender): _ = receive(message, over: sender, into: &effects)
    case .timer(let name, let token): timerFired(name, token, &effects)
    case .restart:
      replicaTimers.resetAfterCrash()
      if role != .follower { becomeFollower() }
      // Ask for missed entries, since otherwise the replica might not learn of them for a long time
      // (not in the paper).
      effects.append(.broadcast(makeMessage(.catchUp(from: executed.next))))
    case .reconnected:
      // Announce the highest chosen sequence number again, in case a COMMIT was lost while the link
      // was down.
      commitResendCount = 0
      if isLeader { lastAnnouncedCommit = .zero }
    }
    updateTimers(&effects)
  }

  /// Writes a promise or an accepted value to disk before the answer is sent (Paxos Made Simple
  /// §2.5).
  ///
  /// Does nothing if the rule `promiseDurable` is disabled.
  func write(_ record: CrashTolerantRecord, _ effects: inout [Effect]) {
    guard !isOff(.promiseDurable) else { return }
    if case .entry(let entry) = record {
      let resultDetails = Values(.n, entry.sequence.number, .view, entry.ballot.number)
      reportRuleResult(.accepted(.promiseDurable, resultDetails), &effects)
    } else {
      reportRuleResult(.accepted(.promiseDurable, Values(.view, promisedBallot.number)), &effects)
    }
    effects.append(.write(.benign(record)))
  }
}
