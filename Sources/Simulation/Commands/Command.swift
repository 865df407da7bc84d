public import PBFT

/// An action that the user can perform on the simulation (a ``World``); each case is one line of
/// the scenario language.
public indirect enum Command: Hashable, Sendable {
  // Commands that advance simulated time.
  /// `step`: processes the next event.
  case step
  /// `run 500ms`: processes all events that are due within the duration.
  case run(Duration)
  /// `run until CONDITION [within 60s]`: processes events until the condition becomes true.
  ///
  /// The command fails if the condition is still false when the run reaches its limit or no events
  /// remain.
  case runUntil(Condition, within: Duration?)

  // Commands for messages in flight. `REF` is a message's ID (`#31`) or description (`PREPARE
  // R2>R3`).
  /// `deliver REF`: delivers the message immediately.
  case deliver(MessageReference)
  /// `drop REF`: discards the message.
  case drop(MessageReference)
  /// `duplicate REF`: sends a second copy of an in-flight or recently delivered message, with its
  /// own latency.
  case duplicate(MessageReference)
  /// `hold REF`: keeps the message in flight until it is released.
  case hold(MessageReference)
  /// `release REF`: lets a held message continue, with a new latency.
  case release(MessageReference)
  /// `alter REF view 3`: tampers with an in-flight message.
  ///
  /// The sender must be faulty, and a message with a changed field is signed again with the
  /// sender's key. The exception is `alter REF corrupt`, which models damage by the network and
  /// works for any sender.
  case alter(MessageReference, Alteration)
  /// `drop each NEW-VIEW R1>* v1`: applies an action to every in-flight message that matches the
  /// pattern.
  ///
  /// The pattern must name a message kind. Delivering takes one simulation step per message. Any
  /// other action takes a single step for all the messages.
  case each(CopyAction, LinkPattern)
  /// `drop REF if any`: performs the wrapped message command, or does nothing if no message
  /// matches.
  case ifAny(Command)
  /// `in vr,paxos crash R0`: performs the wrapped command only if the cluster runs one of the
  /// listed protocols.
  ///
  /// Simulations compared side by side receive the same commands, but some commands apply only to
  /// certain protocols.
  case among([ReplicationProtocol], Command)

  // Commands that stand for several others, which are what a history records. They need PBFT.

  /// `advance R2 prepared 1`: delivers only the messages that the replica needs to reach the phase,
  /// and those that their senders need in turn.
  ///
  /// `advance all prepared 1` (nil) does so for every replica that can get there. If the sequence
  /// number is unused, a client first sends a request. If the phase is out of reach, nothing changes.
  case advance(ReplicaID?, Milestone, SequenceNumber)
  /// `end-view`: drops the view's messages that are in flight, and times out every running replica.
  case endView

  // Clients
  /// `request alice append x a`: submits a request.
  ///
  /// The client queues it if too many of its earlier requests are still unanswered.
  case request(ClientID, Operation)
  /// `load 300ms`: submits a request at this interval, from each client in turn.
  ///
  /// A client that is waiting for a reply misses its turn. `load off` (nil) stops the load.
  case load(every: Duration?)

  // Replicas
  /// `crash R0`: stops the replica.
  case crash(ReplicaID)
  /// `restart R0`: restarts a crashed replica from its stable storage.
  case restart(ReplicaID)
  /// `restart R0 amnesia`: restarts a crashed replica with an empty disk.
  ///
  /// A PBFT replica may then contradict its earlier messages, so it counts as faulty permanently.
  case restartEmpty(ReplicaID)
  /// `corrupt R0`: changes a value in the replica's in-memory service state.
  ///
  /// The replica counts as faulty permanently.
  case corruptState(ReplicaID)
  /// `fire R1 view-change`: makes the timer expire immediately.
  ///
  /// In PBFT, VR and Multi-Paxos, a replica's timer fires even if it is not running, as if the
  /// clock were faulty. In a user-defined protocol, the timer must be running.
  case fire(Principal, TimerName)
  /// `timers spread 300ms`: reschedules the running view-change timers to expire this far apart.
  ///
  /// `timers tie` (a gap of zero) makes them expire together. No gap is added between two copies
  /// of the same replica.
  case spreadTimers(by: Duration)

  // Commands for network links. A pattern matches all traffic on a link, or only certain messages
  // (`COMMIT *>R2 n1..3`).
  /// `delay R1>R2 500ms`: adds a fixed delay to the latency of the link.
  case delay(LinkPattern, by: Duration)
  /// `jitter R1>R2 50ms`: adds a random delay, up to the given duration, to each message.
  case jitter(LinkPattern, upTo: Duration)
  /// `hold R1>R2`, `hold every COMMIT R1>R2`: holds back matching messages until the link is
  /// healed.
  case holdLink(LinkPattern)
  /// `cut R1>R2`: drops every message sent over the link.
  case cut(LinkPattern)
  /// `lose R1>R2 10%`: drops each message on the link with this probability.
  case lose(LinkPattern, percent: Int)
  /// `duplicate R1>R2 20%`: duplicates each message on the link with this probability.
  case duplicateLink(LinkPattern, percent: Int)
  /// `heal R1>R2`: removes the link's faults, and releases the messages that those faults held
  /// back.
  ///
  /// `heal` alone (nil) restores all links and undoes every `timeout` command.
  case heal(LinkPattern?)
  /// `partition R0 R1 alice | R2 R3`: cuts all links between the groups.
  ///
  /// An unlisted replica joins the first group. An unlisted client stays connected to all groups. A
  /// client may be listed in several groups.
  case partition([[Principal]])
  /// `timeout R2 500ms`: overrides the replica's view-change timeout, from the next time that the
  /// timer is set.
  case timeout(ReplicaID, Duration)

  // Rules
  /// `rule join off`, `rule join on`: disables or enables a protocol rule at all replicas and
  /// clients.
  case rule(Rule, isOn: Bool)

  // Byzantine faults
  /// `silence R2`: stops the replica from sending messages, but not from receiving them.
  case silence(ReplicaID)
  /// `equivocate R0 …`: makes the replica send conflicting messages to different replicas.
  case equivocate(ReplicaID, Equivocation)
  /// `misbehave R0 withhold COMMIT to R1,R2`: gives the replica a Byzantine fault.
  ///
  /// The replica must not be crashed or silent. The new fault normally replaces an earlier fault of
  /// the same kind. A few kinds accumulate instead: for example, a replica can withhold both
  /// PREPAREs and COMMITs.
  case misbehave(ReplicaID, FaultSpecification)
  /// `honest R2`: makes a Byzantine replica follow the protocol again.
  ///
  /// Having been Byzantine earlier in the run, the replica still counts as faulty.
  case honest(ReplicaID)
  /// `twin R3 R1 alice | R0 R2`: runs two copies of a replica, which both follow the protocol and
  /// sign with the same key.
  ///
  /// In the example, one copy of R3 is connected to R1 and alice, and the other to R0 and R2. A
  /// replica or client in neither group is connected to both copies. Repeating the command changes
  /// the groups but keeps the state of both copies.
  case twin(ReplicaID, [[Principal]])
  /// `misbehave alice only-to R2`: makes a client faulty.
  ///
  /// Faulty clients do not count against f.
  case misbehaveClient(ClientID, ClientFault)
  /// `honest alice`: makes a faulty client follow the protocol again.
  case honestClient(ClientID)
  /// `forge R0>R1 COMMIT v0 n1 A`: makes a replica send one forged message.
  case forge(Forgery)
}

/// How a replica equivocates.
public struct Equivocation: Hashable, Sendable {
  /// One request and the backups to which it is proposed: `alice/1>R1,R2`.
  public struct GroupProposal: Hashable, Sendable {
    public let request: RequestName
    public let replicas: [ReplicaID]

    public init(_ request: RequestName, _ replicas: [ReplicaID]) {
      self.request = request
      self.replicas = replicas
    }
  }

  /// The request that the primary proposes to each group of backups: `alice/1>R1,R2 bob/1>R3`.
  ///
  /// If the list is empty, the primary waits for two client requests. It proposes the first to the
  /// lower-numbered half of the backups and the second to the rest. Colluding backups always get
  /// the first.
  public let shares: [GroupProposal]
  /// Whether the primary goes on to support its conflicting proposals instead of falling silent
  /// (the `votes` option).
  ///
  /// A PBFT primary sends each group a COMMIT for that group's proposal. If a backup colludes, the
  /// PBFT primary does so even without this option.
  public let votes: Bool
  /// The equivocating primary that this backup colludes with, written `with R0`.
  ///
  /// Suppose that the primary proposes A to R1 and B to R2. The primary and this backup then vote
  /// for A in their messages to R1, and for B in their messages to R2.
  public let colludingPrimary: ReplicaID?
  /// The replica to which a backup sends its false votes, written `against R2`.
  ///
  /// If this is nil, they go to the replicas whose ID is above n / 2.
  public private(set) var deceivedReplica: ReplicaID?

  public init(shares: [GroupProposal] = [], votes: Bool = false) {
    self.shares = shares
    self.votes = votes
    colludingPrimary = nil
  }

  /// Creates the behaviour of a backup that colludes with an equivocating primary.
  public init(with colludingPrimary: ReplicaID) {
    (shares, votes) = ([], false)
    self.colludingPrimary = colludingPrimary
  }

  /// Creates the behaviour of a backup that sends false votes to one replica, and true ones to the others.
  public init(against deceivedReplica: ReplicaID) {
    self.init()
    self.deceivedReplica = deceivedReplica
  }
}

/// A single message that a faulty replica forges for one recipient and signs with its own key.
public struct Forgery: Hashable, Sendable {
  public enum Content: Hashable, Sendable {
    /// `REQUEST alice/1`: a copy of a request that the client has already sent.
    case request(RequestName)
    /// `PRE-PREPARE v0 n1 alice/1`: a proposal, with the requests attached if they are known.
    case prePrepare(View, SequenceNumber, DigestName)
    case prepare(View, SequenceNumber, DigestName)
    case commit(View, SequenceNumber, DigestName)
    /// `CHECKPOINT n5 bogus`: a CHECKPOINT with the given sequence number and state digest.
    case checkpoint(SequenceNumber, DigestName)
    /// `REPLY v0 alice/1 LIE`: a reply to the named request, with an arbitrary result.
    case reply(View, RequestName, result: String)
    /// `VIEW-CHANGE v1`: by default, a VIEW-CHANGE with the replica's real stable checkpoint and no
    /// prepared certificates.
    ///
    /// Adding `stable n10 bogus` forges the checkpoint. Adding `prepared n1 v0 A` forges a prepared
    /// certificate, signed only with the forger's key. With MACs there are no certificates, so the
    /// message just lists batch A as prepared and pre-prepared.
    case viewChange(View, stable: ClaimedCheckpoint? = nil, prepared: [ClaimedProof])
    /// `NEW-VIEW v1 from R1 R2 R3`: a NEW-VIEW built from the VIEW-CHANGEs of the listed replicas.
    ///
    /// The forger can make up its own VIEW-CHANGE, but must have received the others. Adding
    /// `empty` omits the PRE-PREPAREs (the paper's set O).
    case newView(View, from: [ReplicaID], emptyO: Bool)
    /// `STATUS v0`: a request for missed messages, in which the sender claims to be in the given
    /// view.
    case status(View)
    /// `FETCH n1 A`: a request for the batch with the given sequence number and digest.
    case fetch(SequenceNumber, DigestName)
    /// `DATA n1 A`: answers a FETCH with an empty batch instead of the requested batch.
    case data(SequenceNumber, DigestName)
    /// `DATA state n5`: answers the recipient's state request with a bogus state.
    case dataState(SequenceNumber)
    /// `EPOCH 1 R0 R1 R2 R4 from R0 R1 R2`: announces that `members` form the new membership.
    ///
    /// The message carries a proof, supposedly signed by the `from` replicas. Only the signatures
    /// of faulty replicas are valid; the others are forged.
    case epoch(Int, members: [ReplicaID], from: [ReplicaID])
    /// `DECIDED n1 A`: claims that the replica has executed this batch.
    case decided(SequenceNumber, DigestName)
    /// A VR or Multi-Paxos message of the given kind, such as a DO-VIEW-CHANGE.
    case told(Message.Kind, CrashTolerantFields)
  }

  /// The fields of a forged VR or Multi-Paxos message; each kind of message uses only some of them.
  public struct CrashTolerantFields: Hashable, Sendable {
    /// The message's view (`v1`) or Multi-Paxos ballot (`v1.2`).
    public let view: View
    /// The message's sequence number, such as `n1`.
    public let sequence: SequenceNumber?
    /// The view that the message's log entries come from, written `of v9`.
    ///
    /// In VR it is the log's last normal view. In Multi-Paxos it is the ballot in which the values
    /// were accepted.
    public let logView: View?
    /// The batches of requests that the message carries, one per sequence number, written as in
    /// `alice/1 bob/1`.
    public let digests: [DigestName]

    public init(
      _ view: View, _ sequence: SequenceNumber? = nil, of logView: View? = nil,
      _ digests: [DigestName] = []
    ) {
      self.view = view
      self.sequence = sequence
      self.logView = logView
      self.digests = digests
    }
  }

  /// A stable checkpoint that a VIEW-CHANGE claims.
  public struct ClaimedCheckpoint: Hashable, Sendable {
    public let sequence: SequenceNumber
    /// The claimed state digest.
    ///
    /// The name `bogus` stands for the made-up state that a replica sends after the command
    /// `misbehave R0 bogus-state`.
    public let digest: DigestName
    /// `from R0 R1 R2`: the claimed senders of the proof's CHECKPOINTs; empty means all members.
    public let signers: [ReplicaID]

    public init(_ sequence: SequenceNumber, _ digest: DigestName, from signers: [ReplicaID] = []) {
      self.sequence = sequence
      self.digest = digest
      self.signers = signers
    }
  }

  /// A prepared certificate that a VIEW-CHANGE claims.
  public struct ClaimedProof: Hashable, Sendable {
    public let sequence: SequenceNumber
    public let view: View
    public let digest: DigestName

    public init(_ sequence: SequenceNumber, _ view: View, _ digest: DigestName) {
      self.sequence = sequence
      self.view = view
      self.digest = digest
    }
  }

  public let from: ReplicaID
  public let to: Principal
  /// The exclusive upper bound on the replica ID that a forged message can name as its sender.
  ///
  /// It equals the size of the largest supported cluster.
  public static let claimableIDCount = Cluster.supportedSizes.max() ?? 0

  /// `as R2`: the claimed sender, which may be a non-member such as R9; nil means the real sender.
  public let claim: ReplicaID?
  public let content: Content

  public init(from: ReplicaID, to: Principal, claim: ReplicaID? = nil, content: Content) {
    self.from = from
    self.to = to
    self.claim = claim
    self.content = content
  }
}
