internal import PBFT

/// A Viewstamped Replication (VR) or Multi-Paxos replica.
///
/// The request handling and timers that VR and Multi-Paxos share are implemented in extensions.
protocol CrashTolerantReplica {
  /// The messages from the leader that count as a heartbeat.
  static var heartbeatKinds: [Message.Kind] { get }

  var executor: RequestExecutor { get set }
  var replicaTimers: ReplicaTimers { get set }
  /// The highest sequence number that this replica, as leader, has announced as committed.
  var lastAnnouncedCommit: SequenceNumber { get set }
  /// The number of times that the leader has resent its COMMIT to lagging replicas since it last
  /// executed a batch or reconnected.
  var commitResendCount: Int { get set }

  var id: ReplicaID { get }
  var settings: Settings { get }
  /// The last sequence number executed.
  var executed: SequenceNumber { get }
  var isLeader: Bool { get }
  /// The current VR view, or the highest Paxos ballot that the replica has promised.
  var currentView: View { get }
  /// The highest sequence number in the replica's log.
  var logEnd: SequenceNumber { get }

  /// Handles a message from another replica.
  ///
  /// The caller has checked that the sender belongs to the cluster.
  mutating func process(_ message: CrashTolerantMessage, _ effects: inout [Effect]) -> RuleResult

  // MARK: Requests

  /// The reason why the replica currently ignores all requests, or nil if it handles them.
  var reasonToIgnoreRequests: RuleResult? { get }
  /// The leader to which requests are relayed, or nil if no leader is known.
  var knownLeader: ReplicaID? { get }

  /// Returns whether the unexecuted part of the log holds this request or a later request from the
  /// same client.
  func isAlreadyProposed(_ request: Request) -> Bool

  /// Proposes a request, and returns its sequence number.
  mutating func propose(_ request: Request, _ effects: inout [Effect]) -> SequenceNumber

  // MARK: Timers

  /// How long the replica waits before it suspects the leader, or nil if it is not waiting for the
  /// leader.
  var leaderTimeout: Duration? { get }
  /// Whether the replica has sent a message that still needs an answer.
  var awaitsAnswer: Bool { get }

  /// Returns whether `replica` is behind this leader.
  ///
  /// A replica is behind if it has not acknowledged the log entry that the leader executed last.
  func isLagging(_ replica: ReplicaID) -> Bool

  /// Handles the expiry of the view-change timer.
  mutating func handleViewChangeTimeout(_ effects: inout [Effect])

  /// Resends unanswered messages when the resend timer expires.
  mutating func resend(_ effects: inout [Effect])
}

extension CrashTolerantReplica {
  func isOff(_ rule: Rule) -> Bool { executor.isOff(rule) }

  /// Builds a message from this replica in its current view.
  func makeMessage(_ content: CrashTolerantMessage.Content) -> Message {
    executor.message(content, in: currentView)
  }

  func send(
    _ content: CrashTolerantMessage.Content, to receiver: ReplicaID, _ effects: inout [Effect]
  ) {
    effects.append(.send(makeMessage(content), to: .replica(receiver)))
  }

  /// Returns the view numbers of the message and of this replica, for inclusion in a `RuleResult`.
  func comparedViewNumbers(_ message: CrashTolerantMessage) -> Values {
    Values(.view, message.view.number, .ownView, currentView.number)
  }

  func reportRuleResult(_ result: @autoclosure () -> RuleResult, _ effects: inout [Effect]) {
    executor.report(result(), &effects)
  }

  /// Handles a message from a client or a replica, and then updates the timers.
  mutating func handle(
    _ message: Message, _ sender: Principal, _ effects: inout [Effect]
  ) -> RuleResult {
    let result: RuleResult =
      switch message {
      case .request(let request): reasonToIgnoreRequests ?? process(request, sender, &effects)
      case .benign(let message): executor.rejection(of: message) ?? process(message, &effects)
      default: .refused(.authentic)
      }
    if settings.heartbeat != nil, message.author == .replica(settings.primary(of: currentView)),
      message.view == currentView, Self.heartbeatKinds.contains(message.kind)
    {
      replicaTimers.heartbeatCount += 1
    }
    updateTimers(&effects)
    return result
  }

  /// Handles a client's request (VR Revisited §4.1, Paxos Made Simple §3).
  ///
  /// If the request is valid and new, the leader proposes it. A replica that is not the leader
  /// stores the request, and may forward it to the leader.
  private mutating func process(
    _ request: Request, _ sender: Principal, _ effects: inout [Effect]
  ) -> RuleResult {
    let view: View = currentView
    if let result = executor.handleIfForgedOrStale(request, in: view, &effects) { return result }
    guard isLeader else {
      let leader: ReplicaID? = knownLeader
      return executor.forward(request, sender, to: leader, in: view, &effects)
    }
    guard !isAlreadyProposed(request) else {
      return .nothingNew(.requestNewest, RequestExecutor.diagnosticValues(forDuplicate: request))
    }
    return .accepted(.requestAtPrimary, Values(.n, propose(request, &effects).number))
  }

  /// Proposes the waiting requests that are not yet in the log; called when this replica becomes
  /// leader.
  mutating func proposeWaitingRequests(_ effects: inout [Effect]) {
    for request in executor.waitingRequests where !isAlreadyProposed(request) {
      _ = propose(request, &effects)
    }
  }
}

extension RuleResult {
  /// Returns `accepted` if a view or ballot has the votes that a rule requires, otherwise `notYet`.
  static func quorumResult(_ rule: Rule, have: Int, need: Int, in view: View) -> RuleResult {
    let reportedValues: Values = Values(.have, have, .need, need, .view, view.number)
    return RuleResult(rule, have >= need ? .accepted : .notYet, reportedValues)
  }
}
