/// A PBFT replica, as a deterministic state machine.
///
/// It takes an ``Event`` and returns every ``Effect`` that follows from it; it has no side effects.
/// It has no access to a timer, a network or randomness, and does not know which replicas are
/// faulty.
public struct Replica: Hashable, Sendable {
  public let id: ReplicaID
  /// What all agree on; the laboratory may take rules away at any moment.
  public internal(set) var settings: Settings
  /// Its private key.
  public internal(set) var signer: Signer
  /// What it reports about itself, beside its actions.
  public package(set) var tells: ReportingOptions

  /// The view, the log and all votes: replaced whole when an epoch begins.
  var epochState: EpochState
  /// The highest number executed, or taken over by state transfer.
  public internal(set) var lastExecuted = SequenceNumber.zero
  /// The service's state and the last-reply table after `lastExecuted`.
  public internal(set) var state = Snapshot()
  /// The requests received and not executed, in order of receipt, the newest of each client.
  public internal(set) var waiting: [Waiting] = []

  /// The proof of the last stable checkpoint.
  public internal(set) var stable = StableProof.start
  /// As long as nothing is discarded: the proof of the latest checkpoint that is stable.
  var undiscarded: StableProof?
  /// Its own checkpoints, from the last stable one on, in order.
  public internal(set) var ownCheckpoints: [OwnCheckpoint] = []

  /// Messages of views not yet entered, in order of arrival.
  public internal(set) var future: [Message] = []
  /// The last view in which it executed a new request; release 0.1 backs off from there.
  var lastExecutionView: View = View(0)

  /// The checkpoint that it is fetching from others.
  public internal(set) var transfer: Transfer?
  /// The view-change timer, while it runs.
  public internal(set) var viewChangeTimer: RunningTimer?
  /// The proofs of the epochs after that of the founders, up to its own.
  public internal(set) var epochProofs: [EpochProof] = []
  /// The last number that the members of now decide on, once others are to follow them.
  var epochEnd = SequenceNumber(.max)
  /// What its own clock shows, in milliseconds, where clocks are agreed on: its world moves it on.
  public var clock = 0
  var resendToken: Int?
  /// The timer of a primary that proposes nothing, while it runs.
  var idleToken: Int?
  var resendMark = ResendMark()
  var isBehind = false
  /// Whether it has ever asked others for what it missed, in a cluster that can be reconfigured.
  var hasAskedForHelp: Bool = false
  /// How many resend periods have passed without progress.
  var periodsInVain = 0
  var lastToken = 0
  var keys: Boxed<KeyRefreshState> = .empty
  var optimisationState: Boxed<OptimisationState> = .empty

  /// A request that waits for its execution.
  public struct Waiting: Hashable, Sendable {
    public let request: Request
    /// As primary: it has a number in this view.
    public internal(set) var isAssigned: Bool
  }

  /// A checkpoint that it has taken, or taken over.
  public struct OwnCheckpoint: Hashable, Sendable {
    public let message: Checkpoint
    public let snapshot: Snapshot
    public var sequence: SequenceNumber { message.sequence }
    public var digest: Digest { message.digest }
  }

  /// A state transfer under way.
  public struct Transfer: Hashable, Sendable {
    public let sequence: SequenceNumber
    public let digest: Digest
    /// The replicas that vouch for the digest.
    public private(set) var sources: [ReplicaID]
    /// Counted from zero.
    public internal(set) var attempt: Int
    public var source: ReplicaID { sources[attempt % sources.count] }

    init(sequence: SequenceNumber, digest: Digest, sources: [ReplicaID], attempt: Int) {
      (self.sequence, self.digest) = (sequence, digest)
      (self.sources, self.attempt) = (sources, attempt)
    }

    /// The replicas that it asks: one at first, and all once that has failed (added here).
    ///
    /// Waiting for one silent replica after another could outlast the view-change timeout of the others.
    package func asked(under settings: Settings) -> [ReplicaID] {
      attempt == 0 || settings.restores(.askingOneSourceAtATime)
        ? [source] : [source] + sources.filter { $0 != source }
    }

    /// Turns to the next one.
    ///
    /// Those who vouched may have left since: then the members of now hold the state.
    mutating func turnToNext(orOneOf members: [ReplicaID]) {
      attempt += 1
      for member in members where !sources.contains(member) { sources.append(member) }
    }
  }

  /// A view-change timer that runs, and on what.
  public struct RunningTimer: Hashable, Sendable {
    public enum Purpose: Hashable, Sendable {
      /// On the execution of this request.
      case request(Request)
      /// On the NEW-VIEW of the view that it is changing to.
      case newView
      /// On the execution of the next number, until the change of the members that is pending takes effect.
      case change
    }
    let token: Int
    public let purpose: Purpose
  }

  /// Where it was when the resend timer was set: only what is still missing then is asked for.
  struct ResendMark: Hashable, Sendable {
    var view = View(0)
    var isActive = true
    var lastExecuted = SequenceNumber.zero
    var low = SequenceNumber.zero
  }

  /// The token with which a timer fires that nobody set.
  public static let forcedToken = -1

  public init(
    _ id: ReplicaID, settings: Settings, signer: Signer,
    telling tells: ReportingOptions = .everything
  ) {
    precondition(
      id.index < settings.machineCount, "\(id) is not one of \(settings.machineCount) machines")
    precondition(settings.problem == nil, settings.problem ?? "")
    self.id = id
    self.settings = settings
    self.signer = settings.usesMACs ? signer.usingMACs(for: settings.machines) : signer
    self.tells = tells
    epochState = EpochState(settings.founders, low: .zero, window: settings.logWindow)
  }

  // What follows, and all else that only reads and is asked at every message, is inlined: to call it the whole replica
  // would be copied.

  public var cluster: Cluster { @inline(__always) get { settings.cluster } }
  var needs: Thresholds { @inline(__always) get { settings.needs } }
  /// The primary of its view.
  public var primary: ReplicaID { @inline(__always) get { settings.primary(of: view) } }
  public var isPrimary: Bool { @inline(__always) get { primary == id } }
  /// *h*.
  public var low: SequenceNumber { log.low }
  /// *H = h + L*.
  public var high: SequenceNumber { log.high }

  /// How far agreement on a number has come here in the current view.
  public func phase(of n: SequenceNumber) -> Phase { log[n]?.phase(in: settings) ?? .empty }

  /// Whether n may be spoken of: h < n <= H (§4.2), or any number where the window has been taken away.
  @inline(__always)
  func admits(_ n: SequenceNumber) -> Bool {
    log.contains(n)
      || (settings.isWindowOpen && n > (isOff(.withinWatermarks) ? .zero : low))
  }

  /// Signs with another key of the same owner from now on (the same world under another scheme).
  public mutating func use(_ signer: Signer) {
    self.signer = signer.grown(to: self.signer.epoch).continuing(self.signer)
  }

  /// Takes one event and adds everything that follows from it, in order.
  public mutating func step(_ event: Event, into effects: inout [Effect]) {
    switch event {
    case .receive(let message, let link):
      let place = effects.count
      effects.observe(.judged(.refused(.authentic)))
      effects[place] = .observed(.judged(receive(message, over: link, into: &effects)))
      return
    case .timer(.viewChange, let token): viewChangeTimerFired(token, &effects)
    case .timer(.resend, let token): resendTimerFired(token, &effects)
    case .timer(.idle, let token): idleTimerFired(token, &effects)
    case .timer(.keyRefresh, let token): keyTimerFired(token, &effects)
    case .timer(.retry, _): break
    case .restart: restart(&effects)
    case .reconnected(let other, let isWhole): handleReconnection(other, isWhole: isWhole, &effects)
    }
    finishEvent(&effects)
  }

  /// Does what any event may have made possible, and updates the timers.
  @inline(__always)
  mutating func finishEvent(_ effects: inout [Effect]) {
    if settings.hasOptimisations { continueOptimisations(&effects) }
    updateResendTimer(&effects)
    if settings.idleInterval != nil { updateIdleTimer(&effects) }
  }

  /// A message arrives over a link, by far the most frequent event: adds what follows from it to the
  /// effects, and returns what it made of the message instead of adding that too.
  public mutating func receive(
    _ message: Message, over link: Principal, into effects: inout [Effect]
  ) -> RuleResult {
    let finding = receive(message, link: link, &effects)
    finishEvent(&effects)
    return finding
  }

  /// Takes one event and returns everything that follows from it, in order.
  public mutating func step(_ event: Event) -> [Effect] {
    var effects: [Effect] = []
    step(event, into: &effects)
    return effects
  }

  /// The index of the handlers: one for each message of the paper.
  @inline(__always)
  private mutating func receive(
    _ message: Message, link: Principal, _ effects: inout [Effect]
  ) -> RuleResult {
    if !isPlainVote(message) || !isMember,
      let finding = interceptBeforeDispatch(message, link: link, &effects)
    {
      return finding
    }
    switch message {
    case .request(let request): return receive(request, link: link, &effects)
    case .prePrepare(let prePrepare, let batch): return receive(prePrepare, batch, &effects)
    case .prepare(let prepare): return receive(prepare, &effects)
    case .commit(let commit): return receive(commit, &effects)
    case .checkpoint(let checkpoint): return receive(checkpoint, &effects)
    case .viewChange(let viewChange): return receive(viewChange, &effects)
    case .newView(let newView): return receive(newView, &effects)
    case .status(let status): return receive(status, &effects)
    case .fetch(let fetch): return receive(fetch, &effects)
    case .data(let data): return receive(data, &effects)
    case .epoch(let epoch): return receive(epoch, &effects)
    case .read(let read): return receive(read, &effects)
    case .viewChangeAck(let ack): return receive(ack, &effects)
    case .newKey(let newKey): return receive(newKey, &effects)
    case .decided(let decided): return receive(decided, &effects)
    // Replies are for clients, and the rest for replicas of other protocols.
    case .reply, .benign: return .refused(.replyCurrent)
    }
  }

  /// Whether a message is a vote that a member has signed, in a cluster whose members have never changed.
  ///
  /// Nearly all messages are, and ``refusal(of:)`` has nothing against them.
  @inline(__always)
  private func isPlainVote(_ message: Message) -> Bool {
    let (sender, signature): (ReplicaID, Signature)
    switch message {
    case .prePrepare(let vote, _): (sender, signature) = (vote.replica, vote.signature)
    case .prepare(let vote): (sender, signature) = (vote.replica, vote.signature)
    case .commit(let vote): (sender, signature) = (vote.replica, vote.signature)
    default: return false
    }
    return signature.isSignedBy(sender) && settings.members.contains(sender) && hasOnlyFounders
      && !settings.usesMACs
  }

  /// Handles a message that must not reach a handler, because of its sender or because this replica
  /// is not a member.
  ///
  /// Returns nil for any other message.
  @inline(never)
  private mutating func interceptBeforeDispatch(
    _ message: Message, link: Principal, _ effects: inout [Effect]
  ) -> RuleResult? {
    let refusal: RuleResult? =
      rejection(of: message)
      ?? (settings.usesMACs ? checkMACs(of: message, link: link, &effects) : nil)
    if refusal.isNil, isMember { return nil }
    askIfOfLaterEpoch(message, &effects)
    return refusal ?? receiveOutside(message, &effects)
  }

  /// What keeps a message from being looked at, whatever it says, or nil.
  private func rejection(of message: Message) -> RuleResult? {
    if case .replica(let sender) = message.author, !mayBeSent(message, by: sender) {
      return stranger(sender)
    }
    // A message counts only if the one it names has signed it (§4).
    return message.isAuthentic(for: id) || isOff(.authentic) ? nil : .refused(.authentic)
  }

  /// Whether a replica may send such a message.
  private func mayBeSent(_ message: Message, by sender: ReplicaID) -> Bool {
    // Who decides on a number has a say about it.
    switch message {
    case .prePrepare(let vote, _): return members(at: vote.sequence).contains(sender)
    case .prepare(let vote): return members(at: vote.sequence).contains(sender)
    case .commit(let vote): return members(at: vote.sequence).contains(sender)
    case .checkpoint(let vote): return members(at: vote.sequence).contains(sender)
    default:
      if settings.members.contains(sender) { return true }
      // Who stands outside may ask, and help others to catch up.
      let isHelp: Bool = [.status, .fetch, .data, .epoch, .newKey].contains(message.kind)
      return isHelp && sender.index < settings.machineCount
    }
  }

  private func stranger(_ sender: ReplicaID) -> RuleResult {
    sender.index < settings.machineCount
      ? .refused(.sameEpoch, Values(.replica, sender.index))
      : .refused(.knownSender, Values(.replica, sender.index))
  }

  /// Processes a message that was buffered for the view just entered.
  mutating func receiveBuffered(_ message: Message, _ effects: inout [Effect]) {
    processLater(message, &effects) { replica, effects in
      replica.receive(message, link: message.author, &effects)
    }
  }

  /// Handles a message that was held back, and reports the verdict before the effects that follow.
  mutating func processLater(
    _ message: Message, _ effects: inout [Effect],
    by handle: (inout Replica, inout [Effect]) -> RuleResult
  ) {
    let place: Int = effects.count
    effects.observe(.judgedLater(message, .refused(.authentic)))
    let result: RuleResult = handle(&self, &effects)
    effects[place] = .observed(.judgedLater(message, result))
  }

  /// Whether the laboratory has switched this rule off.
  @inline(__always)
  func isOff(_ rule: Rule) -> Bool { settings.rulesOff.contains(rule) }

  /// Adds an observation to the effects, if the reporting options ask for its kind.
  @inline(__always)
  func report(
    _ kind: ReportingOptions, _ observation: @autoclosure () -> Observation,
    _ effects: inout [Effect]
  ) {
    if tells.contains(kind) { effects.observe(observation()) }
  }

  mutating func nextToken() -> Int {
    lastToken += 1
    return lastToken
  }
}
