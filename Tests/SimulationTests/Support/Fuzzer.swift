import PBFT
import Search
import Simulation

/// Generates arbitrary messages of every kind, as a Byzantine replica could with its own key and
/// the messages that it has observed.
struct Fuzzer {
  var randomSource: RandomSource
  let world: World
  /// The Byzantine replica's key, which is the only key that the fuzzer signs with.
  let key: Signer
  let own: ReplicaID
  /// Genuine messages, taken from the network and the replicas' logs, that the fuzzer can replay.
  let heard: [Message]
  private let digests: [Digest]

  init(_ world: World, as own: ReplicaID, _ randomSource: RandomSource) {
    self.randomSource = randomSource
    self.world = world
    self.own = own
    key = world.replicas[own.index].signer
    var heard = world.inFlight.map(\.message)
    var digests = [Batch.null.digest, Digest(of: [1, 2, 3])]
    for replica in world.replicas {
      for slot in replica.log.slots {
        if let prePrepare = slot.prePrepare { heard.append(.prePrepare(prePrepare, slot.batch)) }
        heard += slot.prepares.map { .prepare($0) } + slot.commits.map { .commit($0) }
        digests += slot.batches.map(\.digest)
      }
      heard += replica.checkpoints.map { .checkpoint($0) }
      heard += replica.viewChanges.map { .viewChange($0) }
      if let newView = replica.newView { heard.append(.newView(newView)) }
      digests += replica.ownCheckpoints.map(\.digest)
      digests.append(replica.state.digest)
    }
    self.heard = heard
    self.digests = digests
  }

  private mutating func maybe(_ percent: Int) -> Bool { randomSource.chance(percent) }

  private mutating func some<Value>(_ most: Int, _ make: (inout Self) -> Value) -> [Value] {
    var values: [Value] = []
    for _ in 0..<randomSource.number(0...most) { values.append(make(&self)) }
    return values
  }

  // MARK: Fields

  private mutating func number(near here: Int) -> Int {
    if maybe(70) { return here &+ randomSource.number(-2...5) }
    return randomSource.one(of: [
      .min, .min + 1, -1_000_000, -256, -10, -1, 0, 1, 255, 256, 65_536, 1_000_000_000,
      Int(UInt32.max), 1 << 62, .max - 1, .max,
    ])
  }

  private mutating func view() -> View {
    let here = randomSource.one(of: Array(world.replicas)).view
    return View(number(near: here.number))
  }

  private mutating func sequence() -> SequenceNumber {
    let replica = randomSource.one(of: Array(world.replicas))
    let here = maybe(50) ? replica.lastExecuted : maybe(50) ? replica.low : replica.high
    return SequenceNumber(number(near: here.number))
  }

  private mutating func replica() -> ReplicaID {
    if maybe(60) { return own }
    return maybe(70)
      ? randomSource.one(of: world.cluster.replicas)
      : ReplicaID(randomSource.one(of: [4, 13, 15, 16, 64, 255]))
  }

  private mutating func digest() -> Digest { randomSource.one(of: digests) }

  private mutating func request() -> Request {
    let known = heard.compactMap { message -> Request? in
      switch message {
      case .request(let request): request
      case .prePrepare(_, let batch): batch?.requests.first
      default: nil
      }
    }
    if maybe(50), !known.isEmpty { return randomSource.one(of: known) }
    let client = ClientID(randomSource.one(of: [0, 1, 7, 63, 64, 255]))
    let operation = randomSource.one(of: [
      Operation.add(key: "x", amount: .max), .add(key: "x", amount: .min),
      .append(key: "", value: String(repeating: "é", count: 300)), .get(key: "x"),
      .delete(key: "\u{0}"),
    ])
    return Request(operation, timestamp: Timestamp(number(near: 1)), client: client, by: key)
  }

  private mutating func batch() -> Batch { Batch(some(3) { $0.request() }) }

  // MARK: Certificates

  private mutating func prepare() -> Prepare {
    let known = heard.compactMap { if case .prepare(let vote) = $0 { vote } else { nil } }
    if maybe(50), !known.isEmpty { return randomSource.one(of: known) }
    return Prepare(
      view: view(), sequence: sequence(), digest: digest(), replica: replica(), by: key)
  }

  private mutating func prePrepare() -> PrePrepare {
    let known = heard.compactMap { if case .prePrepare(let one, _) = $0 { one } else { nil } }
    if maybe(50), !known.isEmpty { return randomSource.one(of: known) }
    return PrePrepare(
      view: view(), sequence: sequence(), digest: digest(), replica: replica(), by: key)
  }

  private mutating func checkpoint() -> Checkpoint {
    let known = heard.compactMap { if case .checkpoint(let one) = $0 { one } else { nil } }
    if maybe(50), !known.isEmpty { return randomSource.one(of: known) }
    let interval = world.settings.checkpointInterval
    let n = sequence().number
    return Checkpoint(
      sequence: SequenceNumber(maybe(70) ? n / interval * interval : n), digest: digest(),
      replica: replica(), by: key)
  }

  private mutating func proof() -> PreparedProof {
    PreparedProof(prePrepare: prePrepare(), prepares: some(4) { $0.prepare() })
  }

  private mutating func stable() -> StableProof {
    switch randomSource.below(3) {
    case 0: .start
    case 1: randomSource.one(of: Array(world.replicas)).stable
    default:
      StableProof(
        sequence: sequence(), digest: maybe(80) ? digest() : nil,
        checkpoints: some(5) { $0.checkpoint() })
    }
  }

  private mutating func viewChange() -> ViewChange {
    let known = heard.compactMap { if case .viewChange(let one) = $0 { one } else { nil } }
    if maybe(50), !known.isEmpty { return randomSource.one(of: known) }
    return ViewChange(
      view: view(), stable: stable(), prepared: some(4) { $0.proof() }, replica: replica(), by: key)
  }

  private mutating func lack() -> MissingMessages {
    MissingMessages(
      sequence: sequence(), hasPrePrepare: maybe(50),
      prepares: UInt16(truncatingIfNeeded: number(near: 0)),
      commits: UInt16(truncatingIfNeeded: number(near: 0)))
  }

  private mutating func item() -> FetchItem {
    maybe(50) ? .batch(sequence(), digest()) : .state(sequence(), digest())
  }

  private mutating func content() -> DataMessage.Content {
    if maybe(50) { return .batch(batch()) }
    if maybe(50) { return .state(randomSource.one(of: Array(world.replicas)).state) }
    var snapshot = Snapshot()
    _ = snapshot.store.execute(.add(key: "x", amount: .max))
    snapshot.replies[ClientID(255)] =
      randomSource.one(of: Array(world.replicas)).state.replies.all.first?.entry
    return .state(snapshot)
  }

  // MARK: VR and Multi-Paxos messages

  mutating func benign() -> CrashTolerantMessage {
    CrashTolerantMessage(benignContent(), in: view(), from: replica(), by: key)
  }

  private mutating func benignContent() -> CrashTolerantMessage.Content {
    switch number(near: 8) % 17 {
    case 0: .prepare(batch(), sequence(), committed: sequence())
    case 1: .prepareOk(sequence())
    case 2: .startViewChange
    case 3: .doViewChange(viewLog(), lastNormal: view())
    case 4: .startView(viewLog())
    case 5: .getState(after: sequence())
    case 6: .newState(viewLog())
    case 7: .recovery(nonce: number(near: 1))
    case 8: .recoveryResponse(nonce: number(near: 1), maybe(50) ? viewLog() : nil)
    case 9: .ask(from: sequence())
    case 10: .promise(accepted())
    case 11: .accept(batch(), sequence(), committed: sequence())
    case 12: .accepted(sequence())
    case 13: .nack
    case 14: .catchUp(from: sequence())
    case 15: .learn(accepted())
    default: .commit(sequence())
    }
  }

  private mutating func viewLog() -> ViewLog {
    ViewLog(after: sequence(), some(4) { $0.batch() }, committed: sequence())
  }

  private mutating func accepted() -> [AcceptedEntry] {
    some(4) { AcceptedEntry($0.sequence(), $0.view(), $0.batch(), isChosen: $0.maybe(30)) }
  }

  // MARK: Messages

  mutating func message() -> Message {
    if maybe(10), !heard.isEmpty { return randomSource.one(of: heard) }
    return message(of: randomSource.one(of: Message.Kind.allCases))
  }

  mutating func message(of kind: Message.Kind) -> Message {
    switch kind {
    case .request: .request(request())
    case .prePrepare: .prePrepare(prePrepare(), maybe(70) ? batch() : nil)
    case .prepare: .prepare(prepare())
    case .commit:
      .commit(
        Commit(view: view(), sequence: sequence(), digest: digest(), replica: replica(), by: key))
    case .reply: .reply(reply(to: ClientID(number(near: 1) & 255)))
    case .checkpoint: .checkpoint(checkpoint())
    case .viewChange: .viewChange(viewChange())
    case .newView:
      .newView(
        NewView(
          view: view(), viewChanges: some(5) { $0.viewChange() },
          prePrepares: some(5) { $0.prePrepare() }, replica: replica(), by: key))
    case .status:
      .status(
        Status(
          view: view(), isActive: maybe(50), lowWatermark: sequence(), lastExecuted: sequence(),
          lacks: some(5) { $0.lack() }, periods: number(near: 1), replica: replica(), by: key))
    case .fetch: .fetch(Fetch(item(), replica: replica(), by: key))
    case .data: .data(DataMessage(item(), content(), replica: replica(), by: key))
    case .epoch:
      .epoch(
        Epoch(
          number(near: 1), proofs: some(3) { $0.epochProof() }, sender: .replica(replica()), by: key
        ))
    default: .benign(benign())
    }
  }

  /// Returns a random proof for epoch 1, 2 or 3, whose members have valid replica IDs.
  private mutating func epochProof() -> EpochProof {
    let members = Array(Set(some(6) { ReplicaID($0.randomSource.below(16)) } + [ReplicaID(0)]))
      .sorted()
    return EpochProof(
      members: Membership(epoch: 1 + randomSource.below(3), since: sequence(), leading: members),
      service: digest(), checkpoints: some(5) { $0.checkpoint() })
  }

  mutating func reply(to client: ClientID) -> Reply {
    let last =
      client.index < world.clients.count ? world.clients[client.index].lastTimestamp : .init(1)
    return Reply(
      view: view(), timestamp: Timestamp(number(near: last.number)), client: client,
      replica: replica(), result: maybe(50) ? "LIE" : "", by: key)
  }
}
