public import PBFT
public import Simulation

/// Why something has not happened, as a chain of causes that ends in something the user can change.
public struct Reason: Hashable, Sendable {
  public let fact: Fact
  /// The command that would help here; `run` where it is only a matter of time.
  public let remedy: Command?
  /// The deeper reasons, or what would mend it; empty where there are none.
  public let causes: [Reason]

  public init(_ fact: Fact, remedy: Command? = nil, _ causes: [Reason] = []) {
    self.fact = fact
    self.remedy = remedy
    // While a link is at fault no timer helps: that comes first.
    self.causes = causes.filter(\.hasLinkFault) + causes.filter { !$0.hasLinkFault }
  }

  /// What can be done, each once: what heals links first, all of them where several are at fault, then the rest in
  /// the order of the chain.
  public var remedies: [Command] {
    var links: [Command] = []
    var others: [Command] = []
    visit { reason in
      guard let remedy = reason.remedy else { return }
      if case .heal = remedy {
        if !links.contains(remedy) { links.append(remedy) }
      } else if !others.contains(remedy) {
        others.append(remedy)
      }
    }
    if links.count > 1 { links = [.heal(nil)] + links.filter { $0 != .heal(nil) } }
    return links + others
  }

  private func visit(_ body: (Reason) -> Void) {
    body(self)
    for cause in causes { cause.visit(body) }
  }

  /// Whether it names a link to be healed.
  var hasLinkFault: Bool {
    if case .heal? = remedy { return true }
    return causes.contains(where: \.hasLinkFault)
  }

  /// One link of the chain.
  public enum Fact: Hashable, Sendable {
    // Where a request has got to
    /// The client has too few matching replies.
    case replies(ClientID, have: Int, need: Int)
    /// The primary has not received it.
    case requestMissing(RequestName, ReplicaID, View)
    /// The primary does not lead, since it is crashed, misbehaves or is elsewhere.
    case primary(ReplicaID, View, PrimaryProblem)
    /// No backup's timer runs, since none of these has received the request.
    case nobodySuspects([ReplicaID])

    // Numbers
    /// So many matching votes of this kind for a number are held at a replica.
    case votes(Message.Kind, SequenceNumber, at: ReplicaID, have: Int, need: Int)
    case notYet(ReplicaID, Milestone, SequenceNumber)
    /// It accepted another proposal at this number.
    case votedOtherwise(ReplicaID, SequenceNumber)
    /// The primary of the view has proposed nothing at this number.
    case notProposed(ReplicaID, View, SequenceNumber)
    /// The requests of a proposal are known by their digest only.
    case requestsUnknown(ReplicaID, SequenceNumber)
    /// A number waits for a lower one.
    case waitsForLower(ReplicaID, SequenceNumber, lower: SequenceNumber)
    /// The members of this epoch decide on the number, and the replica is none of them.
    case decidedByOthers(ReplicaID, SequenceNumber, epoch: Int, [ReplicaID])
    /// The next number lies above H.
    case windowFull(ReplicaID, SequenceNumber, high: SequenceNumber)
    /// The next number lies above last executed + W.
    case flowControl(ReplicaID, SequenceNumber, executed: SequenceNumber, assignAhead: Int)
    /// A state transfer is under way.
    case transfer(ReplicaID, SequenceNumber, source: ReplicaID, attempt: Int)

    /// Others have discarded the number with a stable checkpoint: it comes with the state of that.
    case outdated(
      ReplicaID, SequenceNumber, checkpoint: SequenceNumber, at: ReplicaID, isKnown: Bool)

    // Views
    /// A replica, mostly the primary of the next view, holds too few VIEW-CHANGEs for it.
    case viewChanges(ReplicaID, View, isPrimary: Bool, have: Int, need: Int)
    case notAsked(ReplicaID, View)
    case elsewhere(ReplicaID, View, isActive: Bool)
    case awaitsNewView(ReplicaID, View, of: ReplicaID)
    /// Too few replicas work in the view.
    case fewActive(View, have: Int, need: Int)

    /// A future leader of VR or Multi-Paxos holds too few DO-VIEW-CHANGEs or PROMISEs.
    case election(Message.Kind, View, at: ReplicaID, have: Int, need: Int)
    // Reconfiguration
    /// A replica or a client lacks the proof of this epoch.
    case epochUnknown(Principal, epoch: Int)
    /// An epoch ends at this checkpoint, which is not stable at the replica.
    case epochEnds(ReplicaID, epoch: Int, at: SequenceNumber)
    /// The replica has entered this epoch, and is not one of its members.
    case hasLeft(ReplicaID, epoch: Int)

    // Replies and reads (section 5.1)
    /// The client needs 2f + 1 replies rather than f + 1.
    case replyQuorum(ReplyQuorumCause)
    /// The client holds tentative replies from these views.
    case mixedViews(ClientID, [View])
    /// A replica's reply differs from those that the client is counting.
    case otherResult(ReplicaID, isOtherVersion: Bool)
    /// Enough digests agree, but the full result of the designated replica is missing or wrong.
    case fullResult(ClientID, from: ReplicaID, isWrong: Bool)
    /// What the client does after its timeout.
    case retries(ClientID, RetryPurpose)
    case readWaits(ReplicaID, ReadObstacle)
    /// Neither the READ for a replica nor its answer is in flight.
    case readLost(ReplicaID)

    // Tentative execution and decision forwarding
    case tentative(ReplicaID, SequenceNumber)
    /// The replica has undone what it executed tentatively in this view.
    case rolledBack(ReplicaID, SequenceNumber, View)
    /// The replica has too few matching DECIDED messages for what others have executed.
    case decisions(ReplicaID, SequenceNumber, have: Int, need: Int)

    // MACs
    case unusableMAC(Message.Kind, from: ReplicaID, to: ReplicaID, MACProblem)
    /// The request's MACs are invalid at these replicas.
    case invalidRequestMACs(RequestName, [ReplicaID])
    /// A backup holds back a PRE-PREPARE until enough replicas vouch for its request.
    case unverifiedRequest(ReplicaID, SequenceNumber, have: Int, need: Int)
    /// The new primary holds enough VIEW-CHANGEs, but cannot send the NEW-VIEW.
    case newViewWaits(ReplicaID, View, NewViewObstacle)
    /// The new primary has too few VIEW-CHANGE-ACKs for a replica's VIEW-CHANGE.
    case acknowledgements(of: ReplicaID, at: ReplicaID, have: Int, need: Int)
    /// A backup holds back a NEW-VIEW, and has too few VIEW-CHANGE-ACKs for one of its VIEW-CHANGEs.
    case unconfirmed(ReplicaID, View, author: ReplicaID, have: Int, need: Int)

    // What lies at the end
    case message(Message.Kind, from: Principal, to: Principal, DeliveryProblem)
    case down(ReplicaID)
    /// It has lost its memory, and asks the others for it (VRR 4.3).
    case recovering(ReplicaID)
    case misbehaves(ReplicaID, ActiveFault.Behaviour)
    case timer(Principal, TimerName, due: Instant)
    case noTimer(Principal, TimerName, TimerIdleReason)
    /// What would bring it about is a matter of a rule that has been taken away.
    case ruleOff(Rule)
    /// This principal talks to the second copy of the replica only.
    case apart(ReplicaID, Principal)
    /// With the links as they are nothing new can be committed.
    case split
    /// Nothing waits to be proposed.
    case nothingRequested
    /// What happens next, where nothing else is known.
    case next(Instant)
  }

  /// What prevents a primary from leading its view.
  public enum PrimaryProblem: Hashable, Sendable {
    case crashed
    case misbehaves(ActiveFault.Behaviour)
    /// It is in this view, or is changing to it.
    case elsewhere(View, isActive: Bool)
    /// It has lost its disk, and recovery needs the primary's log (VRR 4.3).
    case recovering
    /// It has restarted or heard of a higher ballot, and leads no more (PMS 2.5).
    case steppedDown
  }

  /// Why an expected message has not arrived: the status of its copy, or a fault on the link that
  /// it needs.
  public enum DeliveryProblem: Hashable, Sendable {
    /// `id`: its number, while it is on its way.
    case copy(DeliveryStatus, id: Int?)
    case heldOnLink(id: Int)
    /// `ofSome`: not all that is sent over the link, but such messages.
    case cut(ofSome: Bool)
    case lossy(percent: Int, ofSome: Bool)
  }

  /// Why a timer is not running.
  public enum TimerIdleReason: Hashable, Sendable {
    /// As the replica itself says of its view-change timer.
    case rests(TimerState.InactiveReason)
    /// It does not know that it lacks anything.
    case unaware
  }
}

/// A request whose client is still waiting, with the reason.
public struct WaitingRequest: Hashable, Sendable {
  public let request: Request
  public let reason: Reason
}

extension World {
  /// For every request that a client waits for, why it waits.
  public func progress() -> [WaitingRequest] {
    clients.compactMap { client in
      guard let request = client.outstanding else { return nil }
      var explainer = WaitAnalyser(self)
      return WaitingRequest(
        request: request,
        reason: supports(.certificates)
          ? explainer.whyWaits(request, client) : explainer.whyUnanswered(request))
    }
  }

  /// Why a number has not reached a milestone at a replica; nil where it has, or where there is no such replica or
  /// number.
  public func whyNot(
    _ milestone: Milestone, _ n: SequenceNumber, at replica: ReplicaID
  ) -> Reason? {
    guard n > .zero, replica.index < machines.count else { return nil }
    var explainer = WaitAnalyser(self)
    if !supports(.certificates) { return explainer.whyBehind(milestone, n, replica) }
    guard let reason = explainer.whyNot(milestone, n, replica) else { return nil }
    let blamed = milestone == .prePrepared ? nil : explainer.blamingLinks(reason)
    return explainer.completed(blamed ?? reason)
  }
}

extension Reason.Fact {
  /// When it ends by itself: a timer fires, or a message arrives.
  package var due: Instant? {
    switch self {
    case .timer(_, _, let due): due
    case .message(_, _, _, .copy(let fate, _)): fate.arrives
    default: nil
    }
  }
}
