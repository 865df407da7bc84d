public import PBFT
public import Simulation

/// Why something has not happened: a fact, its causes, and possibly a command that would help.
public struct Reason: Hashable, Sendable {
  public let fact: Fact
  /// A command that would remove this obstacle, if any.
  ///
  /// If the user only has to wait, this is the `run` command. It has not been tried, and other
  /// obstacles may remain.
  public let remedy: Command?
  /// The underlying causes of `fact`, such as a cut link; empty if `fact` is itself a root cause.
  public let causes: [Reason]

  public init(_ fact: Fact, remedy: Command? = nil, _ causes: [Reason] = []) {
    self.fact = fact
    self.remedy = remedy
    // List link faults first, because waiting for a timeout cannot help while a link is faulty.
    self.causes = causes.filter(\.hasLinkFault) + causes.filter { !$0.hasLinkFault }
  }

  /// The commands suggested by this reason and all its causes, without duplicates.
  ///
  /// They are listed in this order:
  /// - A command that heals all links, if several `heal` commands were suggested.
  /// - The suggested `heal` commands.
  /// - The other commands, in the order of the causes.
  public var remedies: [Command] {
    var healCommands: [Command] = []
    var otherCommands: [Command] = []
    visit { reason in
      guard let remedy = reason.remedy else { return }
      if case .heal = remedy {
        if !healCommands.contains(remedy) { healCommands.append(remedy) }
      } else if !otherCommands.contains(remedy) {
        otherCommands.append(remedy)
      }
    }
    if healCommands.count > 1 {
      healCommands = [.heal(nil)] + healCommands.filter { $0 != .heal(nil) }
    }
    return healCommands + otherCommands
  }

  func visit(_ body: (Reason) -> Void) {
    body(self)
    for cause in causes { cause.visit(body) }
  }

  /// Whether this reason, or any of its causes, is a faulty link that the user could heal.
  var hasLinkFault: Bool {
    if case .heal? = remedy { return true }
    return causes.contains(where: \.hasLinkFault)
  }

  /// Whether this reason is a message that a faulty link has really lost.
  var isLossOnLink: Bool {
    switch fact {
    case .message(_, _, _, .cut), .message(_, _, _, .lossy): true
    default: false
    }
  }

  /// Whether this reason is a faulty link that has not lost the message yet.
  var isPossibleLoss: Bool {
    if case .message(_, _, _, .faultyLink) = fact { true } else { false }
  }

  /// A fact about the cluster that helps to explain why progress is blocked.
  public indirect enum Fact: Hashable, Sendable {
    // The progress of a request
    /// The client has too few matching replies.
    case replies(ClientID, have: Int, need: Int)
    /// The primary does not have the request.
    case requestMissing(RequestName, ReplicaID, View)
    /// The primary is not leading its view, for example because it has crashed or is Byzantine.
    case primary(ReplicaID, View, PrimaryProblem)
    /// No backup's view-change timer is running, because the listed backups do not have the request.
    case nobodySuspects([ReplicaID])

    // Sequence numbers
    /// The replica has too few matching votes, such as PREPAREs or COMMITs, for the sequence
    /// number.
    case votes(Message.Kind, SequenceNumber, at: ReplicaID, have: Int, need: Int)
    /// The sequence number has not reached this phase at the replica.
    case notYet(ReplicaID, Milestone, SequenceNumber)
    /// The replica accepted a different proposal for this sequence number.
    case votedOtherwise(ReplicaID, SequenceNumber)
    /// The replica holds one proposal for this sequence number, and a correct replica has executed another.
    case holdsOtherProposal(ReplicaID, SequenceNumber, held: Digest, executed: Digest)
    /// The replica can fetch the state of this checkpoint, once the others have reached it.
    case awaitsCheckpoint(ReplicaID, SequenceNumber)
    /// The replica's CHECKPOINT for this sequence number has a different digest.
    case otherCheckpoint(ReplicaID, SequenceNumber)
    /// The primary of the view has proposed nothing for this sequence number.
    case notProposed(ReplicaID, View, SequenceNumber)
    /// The replica has the digest of a proposal, but not its requests.
    case requestsUnknown(ReplicaID, SequenceNumber)
    /// A sequence number cannot execute until a lower one has.
    case waitsForLower(ReplicaID, SequenceNumber, lower: SequenceNumber)
    /// The replica cannot vote on the sequence number, because it is not a member of the cluster in
    /// that number's epoch.
    ///
    /// The array lists the members in that epoch.
    case decidedByOthers(ReplicaID, SequenceNumber, epoch: Int, [ReplicaID])
    /// The sequence number is above the replica's high watermark H.
    case windowFull(ReplicaID, SequenceNumber, high: SequenceNumber)
    /// The primary cannot assign the next sequence number, because that number is more than
    /// `assignAhead` above the last executed one.
    case flowControl(ReplicaID, SequenceNumber, executed: SequenceNumber, assignAhead: Int)
    /// A state transfer is under way.
    case transfer(ReplicaID, SequenceNumber, source: ReplicaID, attempt: Int)

    /// The replica has fallen behind and needs a state transfer.
    ///
    /// Another replica, given by `at`, has a stable checkpoint that covers the sequence number, and
    /// has discarded the messages for that number.
    case outdated(
      ReplicaID, SequenceNumber, checkpoint: SequenceNumber, at: ReplicaID, isKnown: Bool)

    // Views
    /// A replica, usually the new primary, has too few VIEW-CHANGEs for the view.
    case viewChanges(ReplicaID, View, isPrimary: Bool, have: Int, need: Int)
    /// The replica has not sent a VIEW-CHANGE for this view.
    case notAsked(ReplicaID, View)
    /// The replica is in, or is changing to, the given view instead of the expected one.
    case elsewhere(ReplicaID, View, isActive: Bool)
    /// A replica counts only the highest VIEW-CHANGE of each sender, and has one for a view that its
    /// faulty sender has not reached.
    case laterViewChange(from: ReplicaID, at: ReplicaID, View)
    case awaitsNewView(ReplicaID, View, of: ReplicaID)
    /// Too few replicas are active in the view.
    case fewActive(View, have: Int, need: Int)

    /// A VR or Multi-Paxos replica has too few DO-VIEW-CHANGEs or PROMISEs to become the leader.
    case election(Message.Kind, View, at: ReplicaID, have: Int, need: Int)
    // Reconfiguration
    /// A replica or client has not received proof of the membership change that started this epoch.
    case epochUnknown(Principal, epoch: Int)
    /// The current membership epoch ends at this checkpoint, which is not yet stable at the
    /// replica.
    case epochEnds(ReplicaID, epoch: Int, at: SequenceNumber)
    /// The replica was removed from the cluster by the membership change that started this epoch.
    case hasLeft(ReplicaID, epoch: Int)

    // Replies and reads (section 5.1)
    /// The client needs 2f + 1 replies rather than f + 1, for example because some replies are
    /// tentative.
    case replyQuorum(ReplyQuorumCause)
    /// The client's tentative replies do not match, because they were sent in different views.
    case mixedViews(ClientID, [View])
    /// A replica's reply differs from those that the client is counting.
    ///
    /// If `isOtherVersion` is true, the replica read the same value from the key-value store, but
    /// with a different version.
    case otherResult(ReplicaID, isOtherVersion: Bool)
    /// The client has enough matching result digests, but the full result from the designated
    /// replica is missing or wrong (§5.1).
    case fullResult(ClientID, from: ReplicaID, isWrong: Bool)
    /// The client will resend its request after a timeout; `RetryPurpose` says what the retry
    /// should achieve.
    case retries(ClientID, RetryPurpose)
    /// The replica has deferred a read-only request, for the given reason.
    case readWaits(ReplicaID, ReadObstacle)
    /// Neither the client's read-only request to this replica nor the replica's reply is in flight.
    case readLost(ReplicaID)

    // Execution without a quorum of COMMITs
    /// The replica's execution of the sequence number is still tentative.
    case tentative(ReplicaID, SequenceNumber)
    /// The replica has undone a tentative execution that took place in the given view.
    case rolledBack(ReplicaID, SequenceNumber, View)
    /// The replica has too few matching DECIDED messages, in which other replicas report the
    /// sequence number as committed.
    case decisions(ReplicaID, SequenceNumber, have: Int, need: Int)

    // MACs
    case unusableMAC(Message.Kind, from: ReplicaID, to: ReplicaID, MACProblem)
    /// The request's MACs are invalid at these replicas.
    case invalidRequestMACs(RequestName, [ReplicaID])
    /// A backup cannot authenticate the request in a PRE-PREPARE, and is waiting for enough
    /// replicas to vouch for the request.
    case unverifiedRequest(ReplicaID, SequenceNumber, have: Int, need: Int)
    /// The new primary holds enough VIEW-CHANGEs, but cannot send the NEW-VIEW.
    case newViewWaits(ReplicaID, View, NewViewObstacle)
    /// The new primary has too few VIEW-CHANGE-ACKs for a replica's VIEW-CHANGE.
    case acknowledgements(of: ReplicaID, at: ReplicaID, have: Int, need: Int)
    /// A backup cannot accept a NEW-VIEW yet, because it has too few VIEW-CHANGE-ACKs to verify a
    /// VIEW-CHANGE inside it.
    case unconfirmed(ReplicaID, View, author: ReplicaID, have: Int, need: Int)

    // Root causes
    case message(Message.Kind, from: Principal, to: Principal, DeliveryProblem)
    case down(ReplicaID)
    /// The replica has lost its state and is recovering it from the other replicas (VR Revisited
    /// §4.3).
    case recovering(ReplicaID)
    /// A PBFT replica has restarted with an empty disk, so it can contradict its earlier messages.
    case lostDisk(ReplicaID)
    case misbehaves(ReplicaID, ActiveFault.Behaviour)
    case timer(Principal, TimerName, due: Instant)
    case noTimer(Principal, TimerName, TimerIdleReason)
    /// Progress depends on a rule that is disabled.
    case ruleOff(Rule)
    /// The replica runs as two copies (twins), and the given node is connected only to the second
    /// copy.
    case apart(ReplicaID, Principal)
    /// The current link faults prevent any new request from committing.
    case split
    /// No request is waiting to be proposed.
    case nothingRequested
    /// The simulation's next event is due at this time.
    ///
    /// If no other cause suggests a command, the user is advised to run until then.
    case next(Instant)
  }

  /// What prevents a primary from leading its view.
  public enum PrimaryProblem: Hashable, Sendable {
    case crashed
    case misbehaves(ActiveFault.Behaviour)
    /// The primary is not active in the view that it should lead.
    ///
    /// The associated view is the one that it is in or changing to.
    case elsewhere(View, isActive: Bool)
    /// The VR primary has lost its disk, and cannot recover until another replica becomes primary.
    ///
    /// Recovery needs a copy of the log from a working primary (VR Revisited §4.3).
    case recovering
    /// The leader has stepped down, after a restart or on learning of a higher ballot (Paxos Made
    /// Simple, §2.5).
    case steppedDown
  }

  /// Why an expected message has not arrived, or has been rejected.
  public enum DeliveryProblem: Hashable, Sendable {
    /// What has happened to this recipient's copy of the message.
    ///
    /// `id` identifies the copy if it is still in the network.
    case copy(DeliveryStatus, id: Int?)
    case heldOnLink(id: Int)
    /// The link is cut.
    ///
    /// If `ofSome` is true, the link drops only certain messages, and this message is one of them.
    case cut(ofSome: Bool)
    case lossy(percent: Int, ofSome: Bool)
    /// The link is cut or lossy, but has not lost such a message yet.
    case faultyLink(isCut: Bool)
  }

  /// Why a timer is not running.
  public enum TimerIdleReason: Hashable, Sendable {
    /// The replica is not running its view-change timer, for example because no request is waiting
    /// to execute.
    case rests(TimerState.InactiveReason)
    /// A timer for resending messages is not set, because its owner does not know that a message is
    /// missing.
    case unaware
  }
}

/// A request whose client is still waiting, with the reason.
public struct WaitingRequest: Hashable, Sendable {
  public let request: Request
  public let reason: Reason
}

extension World {
  /// Returns each client's outstanding requests, with the reasons why they have not completed.
  public func waitingRequests() -> [WaitingRequest] {
    let waitingClients: [Client] = clients.flatMap(\.waitingForEachRequest)
    return waitingClients.isEmpty
      ? [] : waitingClients.compactMap(WaitAnalyser(self).waitingRequest)
  }

  /// Returns up to `count` unanswered requests, roughly in the order in which they will complete.
  ///
  /// Requests that lack only replies come first. Next come the requests still being agreed or
  /// executed, in order of sequence number.
  func firstWaitingRequests(_ count: Int) -> [WaitingRequest] {
    func sortKey(_ waiting: WaitingRequest) -> Int {
      switch waiting.reason.fact {
      case .replies, .fullResult: 0
      case .votes(_, let n, _, _, _), .notYet(_, _, let n): n.number
      default: .max
      }
    }
    let waitingClients: [Client] = clients.flatMap(\.waitingForEachRequest)
    guard waitingClients.count > count else {
      return waitingRequests().sorted { sortKey($0) < sortKey($1) }
    }
    let analyser: WaitAnalyser = WaitAnalyser(self)
    var briefAnalyser: WaitAnalyser = analyser
    briefAnalyser.explainsMissingVotes = false
    return waitingClients.compactMap(briefAnalyser.waitingRequest).sorted {
      sortKey($0) < sortKey($1)
    }
    .prefix(count).compactMap {
      clients[$0.request.client.index].waiting(for: $0.request.timestamp)
    }.compactMap(analyser.waitingRequest)
  }

  /// Explains why sequence number `n` has not reached a milestone (phase) at a replica.
  ///
  /// The result is nil if the milestone is reached, or if the replica or sequence number is
  /// invalid.
  public func whyNot(
    _ milestone: Milestone, _ n: SequenceNumber, at replica: ReplicaID
  ) -> Reason? {
    guard n > .zero, replica.index < machines.count else { return nil }
    var analyser = WaitAnalyser(self)
    if !supports(.certificates) { return analyser.whyPhaseNotReached(milestone, n, replica) }
    guard let reason = analyser.whyNotReached(milestone, n, replica) else { return nil }
    let partitionReason = milestone == .prePrepared ? nil : analyser.addingPartitionCause(reason)
    return analyser.withDefaultSuggestion(partitionReason ?? reason)
  }
}
