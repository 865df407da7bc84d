public import PBFT

/// An action that the user can perform on a ``World``; each case is one line of the scenario
/// language.
public indirect enum Command: Hashable, Sendable {
  // Time
  /// `step`: the next event happens.
  case step
  /// `run 500ms`: everything within this time happens.
  case run(Duration)
  /// `run until CONDITION [within 60s]`: until the moment at which the condition becomes true.
  case runUntil(Condition, within: Duration?)

  // One message on its way
  /// `deliver REF`: it arrives now.
  case deliver(MessageReference)
  /// `drop REF`
  case drop(MessageReference)
  /// `duplicate REF`: a second copy, with a latency of its own; of one that has arrived too.
  case duplicate(MessageReference)
  /// `hold REF`: it stays on its way until it is released.
  case hold(MessageReference)
  /// `release REF`: a held message goes on, with a new latency.
  case release(MessageReference)
  /// `alter REF view 3`: one copy on its way out of a faulty sender is changed, and signed again with its
  /// key.
  case alter(MessageReference, Alteration)
  /// `drop each NEW-VIEW R1>* v1`: acts on every copy in flight that matches; the pattern names a kind of message.
  ///
  /// Each delivery is a step of its own. The other actions take one step for all copies.
  case each(CopyAction, LinkPattern)
  /// `drop REF if any`: one of these commands on a message, or nothing where there is no such message.
  case ifAny(Command)
  /// `in vr,paxos crash R0`: only where the replicas go by one of these protocols.
  ///
  /// Worlds that are shown beside each other get the same commands, and some of them mean something in some only.
  case among([ReplicationProtocol], Command)

  // Clients
  /// `request alice append x a`: sent at once, or as soon as the client's earlier requests are answered.
  case request(ClientID, Operation)
  /// `load 300ms`: a request every so often, of each client in turn; `load off` (nil) ends it.
  case load(every: Duration?)

  // Replicas
  /// `crash R0`
  case crash(ReplicaID)
  /// `restart R0`: from its stable storage.
  case restart(ReplicaID)
  /// `restart R0 amnesia`: with an empty disk.
  ///
  /// It may contradict what it said before, so it counts as faulty for good.
  case restartEmpty(ReplicaID)
  /// `corrupt R0`: a value in the memory of its service changes by itself; it counts as faulty for good.
  case corruptState(ReplicaID)
  /// `fire R1 view-change`: the timer runs out now; where it is not set it fires all the same, as that of a clock gone
  /// wrong would (in a world of PBFT).
  case fire(Principal, TimerName)
  /// `timers spread 300ms`: the replicas' view-change timers that are set run out one after another, this long apart;
  /// `timers tie` (0): all at the same instant.
  case spreadTimers(by: Duration)

  // Links: all that is sent over them, or only some of it (`COMMIT *>R2 n1..3`)
  /// `delay R1>R2 500ms`: adds this to the latency of the link.
  case delay(LinkPattern, by: Duration)
  /// `jitter R1>R2 50ms`: adds a random delay up to this to each message.
  case jitter(LinkPattern, upTo: Duration)
  /// `hold R1>R2`, `hold every COMMIT R1>R2`: keeps what is sent until the link is healed.
  case holdLink(LinkPattern)
  /// `cut R1>R2`: loses what is sent.
  case cut(LinkPattern)
  /// `lose R1>R2 10%`: loses this share of what is sent.
  case lose(LinkPattern, percent: Int)
  /// `duplicate R1>R2 20%`: delivers this share of what is sent twice.
  case duplicateLink(LinkPattern, percent: Int)
  /// `heal R1>R2`: restores the link and delivers what was held; `heal`: all of them, and takes back every `timeout`.
  case heal(LinkPattern?)
  /// `partition R0 R1 alice | R2 R3`: cuts all links between the groups.
  ///
  /// A replica that is not named joins the first group; a client that is not named reaches all, and one that is
  /// in several groups reaches those.
  case partition([[Principal]])
  /// `timeout R2 500ms`: this replica's *T*, from the next time that it sets its view-change timer.
  case timeout(ReplicaID, Duration)

  // Rules
  /// `rule join off`, `rule join on`: takes a rule away from all, or gives it back.
  case rule(Rule, isOn: Bool)

  // Misbehaviour
  /// `silence R2`: sends nothing and still receives.
  case silence(ReplicaID)
  /// `equivocate R0 …`: tells one half this and the other that.
  case equivocate(ReplicaID, Equivocation)
  /// `misbehave R0 withhold COMMIT to R1,R2`: in addition to its other misbehaviours.
  case misbehave(ReplicaID, FaultSpecification)
  /// `honest R2`: misbehaves no longer; stays counted as faulty.
  case honest(ReplicaID)
  /// `twin R3 R1 alice | R0 R2`: it runs as two honest copies with one key, the first for the first group, the second
  /// for the second; everybody else talks to both, and so do all without groups (`twin R3`).
  ///
  /// Said again with other groups, both copies stay as they are and talk to others.
  case twin(ReplicaID, [[Principal]])
  /// `misbehave alice only-to R2`: a client that is faulty from now on.
  ///
  /// It does not count against f.
  case misbehaveClient(ClientID, ClientFault)
  /// `honest alice`
  case honestClient(ClientID)
  /// `forge R0>R1 COMMIT v0 n1 A`
  case forge(Forgery)
}

/// How a replica equivocates.
public struct Equivocation: Hashable, Sendable {
  /// One request and the backups to which it is proposed: `alice/1>R1,R2`.
  public struct Share: Hashable, Sendable {
    public let request: RequestName
    public let replicas: [ReplicaID]

    public init(_ request: RequestName, _ replicas: [ReplicaID]) {
      self.request = request
      self.replicas = replicas
    }
  }

  /// Which request it proposes to which backups: `alice/1>R1,R2 bob/1>R3`.
  ///
  /// Empty: the first two authentic requests it gets, the first for the lower half of the backups
  /// and the second for the rest.
  public let shares: [Share]
  /// `votes`: it then votes too, to each half for the proposal that this half received.
  ///
  /// Without: silent afterwards.
  public let votes: Bool
  /// `with R0`: the equivocating primary that this backup colludes with.
  ///
  /// Both then vote, to each replica for the request that it was sent.
  public let partner: ReplicaID?

  public init(shares: [Share] = [], votes: Bool = false) {
    self.shares = shares
    self.votes = votes
    partner = nil
  }

  /// The plan of a backup that colludes with an equivocating primary.
  public init(with partner: ReplicaID) {
    (shares, votes) = ([], false)
    self.partner = partner
  }
}

/// A single message made up by a faulty replica for one recipient, signed with the key it holds.
public struct Forgery: Hashable, Sendable {
  public enum Content: Hashable, Sendable {
    /// `REQUEST alice/1`: a request that the replica has seen, sent again.
    case request(RequestName)
    /// `PRE-PREPARE v0 n1 alice/1`, with the requests where they are known.
    case prePrepare(View, SequenceNumber, DigestName)
    case prepare(View, SequenceNumber, DigestName)
    case commit(View, SequenceNumber, DigestName)
    /// `CHECKPOINT n5 bogus`
    case checkpoint(SequenceNumber, DigestName)
    /// `REPLY v0 alice/1 LIE`
    case reply(View, RequestName, result: String)
    /// `VIEW-CHANGE v1`: with the replica's true C and an empty P; `stable n10 bogus` claims another C and
    /// `prepared n1 v0 A` a proof, signed with the only key it has. With MACs it is a claim in P and Q.
    case viewChange(View, stable: ClaimedCheckpoint? = nil, prepared: [ClaimedProof])
    /// `NEW-VIEW v1 from R1 R2 R3`: V is made of the VIEW-CHANGEs that it holds from these (all: empty), O
    /// is left empty with `empty`.
    case newView(View, from: [ReplicaID], emptyO: Bool)
    /// `STATUS v0`
    case status(View)
    /// `FETCH n1 A`
    case fetch(SequenceNumber, DigestName)
    /// `DATA n1 A`: with an empty batch in place of what was asked for.
    case data(SequenceNumber, DigestName)
    /// `DATA state n5`: in answer to what the recipient asks for, with a bogus state in place of it.
    case dataState(SequenceNumber)
    /// `EPOCH 1 R0 R1 R2 R4 from R0 R1 R2`: these are the members of epoch 1, and the others of its name have signed the
    /// state before it: those that are faulty with the keys that they still hold, the rest with the forger's.
    case epoch(Int, members: [ReplicaID], from: [ReplicaID])
    /// `DECIDED n1 A`: the replica says that it has executed these requests.
    case decided(SequenceNumber, DigestName)
    /// `DO-VIEW-CHANGE v1 of v9 bob/1`: what replicas say that trust one another.
    case told(Message.Kind, CrashTolerantFields)
  }

  /// The fields of a forged VR or Multi-Paxos message; each kind of message uses only some of them.
  public struct CrashTolerantFields: Hashable, Sendable {
    /// `v1`, or `v1.2` for a ballot.
    public let view: View
    /// The sequence number that it names, such as `n1`.
    public let sequence: SequenceNumber?
    /// `of v9`: how new the log is, or in which ballot the values were accepted.
    public let origin: View?
    /// `alice/1 bob/1`: one for each number.
    public let digests: [DigestName]

    public init(
      _ view: View, _ sequence: SequenceNumber? = nil, of origin: View? = nil,
      _ digests: [DigestName] = []
    ) {
      self.view = view
      self.sequence = sequence
      self.origin = origin
      self.digests = digests
    }
  }

  /// A stable checkpoint that a VIEW-CHANGE claims.
  public struct ClaimedCheckpoint: Hashable, Sendable {
    public let sequence: SequenceNumber
    /// `bogus` is the digest of the state that `misbehave R3 bogus-state` hands out.
    public let digest: DigestName
    /// `from R0 R1 R2`: in whose names its CHECKPOINTs are; empty: in everybody's.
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
  /// How many names there are to claim: those of the largest cluster.
  public static let nameCount = Cluster.sizes.max() ?? 0

  /// `as R2`: the replica it claims to come from, or a stranger such as R9; nil is the truth.
  public let claim: ReplicaID?
  public let content: Content

  public init(from: ReplicaID, to: Principal, claim: ReplicaID? = nil, content: Content) {
    self.from = from
    self.to = to
    self.claim = claim
    self.content = content
  }
}
