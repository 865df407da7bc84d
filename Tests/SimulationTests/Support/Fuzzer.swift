import PBFT
import Simulation

/// Generates random protocol messages, many of them invalid.
///
/// Like a Byzantine replica, the fuzzer signs only with its own key, but can replay other nodes'
/// messages.
struct Fuzzer {
  var randomSource: RandomSource
  let world: World
  /// Signs with the Byzantine replica's key, which is the only key that the fuzzer uses.
  let signer: Signer
  let sender: ReplicaID
  /// Genuine messages, taken from the network and the replicas' logs, that the fuzzer can replay.
  let observedMessages: [Message]
  private let digests: [Digest]

  init(_ world: World, as sender: ReplicaID, _ randomSource: RandomSource) {
    self.randomSource = randomSource
    self.world = world
    self.sender = sender
    signer = world.replicas[sender.index].signer
    var observedMessages = world.inFlight.map(\.message)
    var digests = [Batch.null.digest, Digest(of: [1, 2, 3])]
    for replica in world.replicas {
      for slot in replica.log.slots {
        if let prePrepare = slot.prePrepare {
          observedMessages.append(.prePrepare(prePrepare, slot.batch))
        }
        observedMessages += slot.prepares.map { .prepare($0) } + slot.commits.map { .commit($0) }
        digests += slot.batches.map(\.digest)
      }
      observedMessages += replica.checkpoints.map { .checkpoint($0) }
      observedMessages += replica.viewChanges.map { .viewChange($0) }
      if let newView = replica.newView { observedMessages.append(.newView(newView)) }
      digests += replica.ownCheckpoints.map(\.digest)
      digests.append(replica.state.digest)
    }
    self.observedMessages = observedMessages
    self.digests = digests
  }

  private mutating func chance(percent: Int) -> Bool { randomSource.chance(percent: percent) }

  private mutating func list<Value>(upTo maxCount: Int, _ make: (inout Self) -> Value) -> [Value] {
    var values: [Value] = []
    for _ in 0..<randomSource.integer(in: 0...maxCount) { values.append(make(&self)) }
    return values
  }

  // MARK: Fields

  private mutating func number(near base: Int) -> Int {
    if chance(percent: 70) { return base &+ randomSource.integer(in: -2...5) }
    return randomSource.randomElement(of: [
      .min, .min + 1, -1_000_000, -256, -10, -1, 0, 1, 255, 256, 65_536, 1_000_000_000,
      Int(UInt32.max), 1 << 62, .max - 1, .max,
    ])
  }

  private mutating func view() -> View {
    let baseView = randomSource.randomElement(of: Array(world.replicas)).view
    return View(number(near: baseView.number))
  }

  private mutating func sequence() -> SequenceNumber {
    let replica = randomSource.randomElement(of: Array(world.replicas))
    let baseSequence =
      chance(percent: 50)
      ? replica.lastExecuted : chance(percent: 50) ? replica.lowWatermark : replica.highWatermark
    return SequenceNumber(number(near: baseSequence.number))
  }

  private mutating func replica() -> ReplicaID {
    if chance(percent: 60) { return sender }
    return chance(percent: 70)
      ? randomSource.randomElement(of: world.cluster.replicas)
      : ReplicaID(randomSource.randomElement(of: [4, 13, 15, 16, 64, 255]))
  }

  private mutating func digest() -> Digest { randomSource.randomElement(of: digests) }

  /// Returns either an observed request or a forged one, which often has extreme values.
  private mutating func request() -> Request {
    let genuineRequests = observedMessages.compactMap { message -> Request? in
      switch message {
      case .request(let request): request
      case .prePrepare(_, let batch): batch?.requests.first
      default: nil
      }
    }
    if chance(percent: 50), !genuineRequests.isEmpty {
      return randomSource.randomElement(of: genuineRequests)
    }
    let client = ClientID(randomSource.randomElement(of: [0, 1, 7, 63, 64, 255]))
    let operation = randomSource.randomElement(of: [
      Operation.add(key: "x", amount: .max), .add(key: "x", amount: .min),
      .append(key: "", value: String(repeating: "é", count: 300)), .get(key: "x"),
      .delete(key: "\u{0}"),
    ])
    return Request(operation, timestamp: Timestamp(number(near: 1)), client: client, by: signer)
  }

  private mutating func batch() -> Batch { Batch(list(upTo: 3) { $0.request() }) }

  // MARK: Certificates

  private mutating func prepare() -> Prepare {
    let genuinePrepares = observedMessages.compactMap {
      if case .prepare(let vote) = $0 { vote } else { nil }
    }
    if chance(percent: 50), !genuinePrepares.isEmpty {
      return randomSource.randomElement(of: genuinePrepares)
    }
    return Prepare(
      view: view(), sequence: sequence(), digest: digest(), replica: replica(), by: signer)
  }

  private mutating func prePrepare() -> PrePrepare {
    let genuinePrePrepares = observedMessages.compactMap {
      if case .prePrepare(let genuinePrePrepare, _) = $0 { genuinePrePrepare } else { nil }
    }
    if chance(percent: 50), !genuinePrePrepares.isEmpty {
      return randomSource.randomElement(of: genuinePrePrepares)
    }
    return PrePrepare(
      view: view(), sequence: sequence(), digest: digest(), replica: replica(), by: signer)
  }

  private mutating func checkpoint() -> Checkpoint {
    let genuineCheckpoints = observedMessages.compactMap {
      if case .checkpoint(let genuineCheckpoint) = $0 { genuineCheckpoint } else { nil }
    }
    if chance(percent: 50), !genuineCheckpoints.isEmpty {
      return randomSource.randomElement(of: genuineCheckpoints)
    }
    let interval = world.settings.checkpointInterval
    let n = sequence().number
    return Checkpoint(
      sequence: SequenceNumber(chance(percent: 70) ? n / interval * interval : n), digest: digest(),
      replica: replica(), by: signer)
  }

  private mutating func preparedCertificate() -> PreparedProof {
    PreparedProof(prePrepare: prePrepare(), prepares: list(upTo: 4) { $0.prepare() })
  }

  private mutating func checkpointCertificate() -> StableProof {
    switch randomSource.integerBelow(3) {
    case 0: .initial
    case 1: randomSource.randomElement(of: Array(world.replicas)).stableProof
    default:
      StableProof(
        sequence: sequence(), digest: chance(percent: 80) ? digest() : nil,
        checkpoints: list(upTo: 5) { $0.checkpoint() })
    }
  }

  private mutating func viewChange() -> ViewChange {
    let genuineViewChanges = observedMessages.compactMap {
      if case .viewChange(let genuineViewChange) = $0 { genuineViewChange } else { nil }
    }
    if chance(percent: 50), !genuineViewChanges.isEmpty {
      return randomSource.randomElement(of: genuineViewChanges)
    }
    return ViewChange(
      view: view(), stable: checkpointCertificate(),
      prepared: list(upTo: 4) { $0.preparedCertificate() },
      replica: replica(),
      by: signer)
  }

  private mutating func missingMessages() -> MissingMessages {
    MissingMessages(
      sequence: sequence(), hasPrePrepare: chance(percent: 50),
      prepares: UInt16(truncatingIfNeeded: number(near: 0)),
      commits: UInt16(truncatingIfNeeded: number(near: 0)))
  }

  private mutating func itemToFetch() -> FetchItem {
    chance(percent: 50) ? .batch(sequence(), digest()) : .state(sequence(), digest())
  }

  private mutating func dataContent() -> DataMessage.Content {
    if chance(percent: 50) { return .batch(batch()) }
    if chance(percent: 50) {
      return .state(randomSource.randomElement(of: Array(world.replicas)).state)
    }
    var snapshot = Snapshot()
    _ = snapshot.store.execute(.add(key: "x", amount: .max))
    snapshot.replies[ClientID(255)] =
      randomSource.randomElement(of: Array(world.replicas)).state.replies.entriesByClient.first?
      .entry
    return .state(snapshot)
  }

  // MARK: VR and Multi-Paxos messages

  mutating func vrOrPaxosMessage() -> CrashTolerantMessage {
    CrashTolerantMessage(vrOrPaxosContent(), in: view(), from: replica(), by: signer)
  }

  private mutating func vrOrPaxosContent() -> CrashTolerantMessage.Content {
    switch number(near: 8) % 17 {
    case 0: .prepare(batch(), sequence(), committed: sequence())
    case 1: .prepareOk(sequence())
    case 2: .startViewChange
    case 3: .doViewChange(logSuffix(), lastNormal: view())
    case 4: .startView(logSuffix())
    case 5: .getState(after: sequence())
    case 6: .newState(logSuffix())
    case 7: .recovery(nonce: number(near: 1))
    case 8: .recoveryResponse(nonce: number(near: 1), chance(percent: 50) ? logSuffix() : nil)
    case 9: .ask(from: sequence())
    case 10: .promise(acceptedEntries())
    case 11: .accept(batch(), sequence(), committed: sequence())
    case 12: .accepted(sequence())
    case 13: .nack
    case 14: .catchUp(from: sequence())
    case 15: .learn(acceptedEntries())
    default: .commit(sequence())
    }
  }

  private mutating func logSuffix() -> ViewLog {
    ViewLog(after: sequence(), list(upTo: 4) { $0.batch() }, committed: sequence())
  }

  private mutating func acceptedEntries() -> [AcceptedEntry] {
    list(upTo: 4) {
      AcceptedEntry($0.sequence(), $0.view(), $0.batch(), isChosen: $0.chance(percent: 30))
    }
  }

  // MARK: Messages

  mutating func message() -> Message {
    if chance(percent: 10), !observedMessages.isEmpty {
      return randomSource.randomElement(of: observedMessages)
    }
    return message(of: randomSource.randomElement(of: Message.Kind.allCases))
  }

  mutating func message(of kind: Message.Kind) -> Message {
    switch kind {
    case .request: .request(request())
    case .prePrepare: .prePrepare(prePrepare(), chance(percent: 70) ? batch() : nil)
    case .prepare: .prepare(prepare())
    case .commit:
      .commit(
        Commit(view: view(), sequence: sequence(), digest: digest(), replica: replica(), by: signer)
      )
    case .reply: .reply(reply(to: ClientID(number(near: 1) & 255)))
    case .checkpoint: .checkpoint(checkpoint())
    case .viewChange: .viewChange(viewChange())
    case .newView:
      .newView(
        NewView(
          view: view(), viewChanges: list(upTo: 5) { $0.viewChange() },
          prePrepares: list(upTo: 5) { $0.prePrepare() }, replica: replica(), by: signer))
    case .status:
      .status(
        Status(
          view: view(), isActive: chance(percent: 50), lowWatermark: sequence(),
          lastExecuted: sequence(),
          lacks: list(upTo: 5) { $0.missingMessages() }, periods: number(near: 1),
          replica: replica(), by: signer))
    case .fetch: .fetch(Fetch(itemToFetch(), replica: replica(), by: signer))
    case .data: .data(DataMessage(itemToFetch(), dataContent(), replica: replica(), by: signer))
    case .epoch:
      .epoch(
        Epoch(
          number(near: 1), proofs: list(upTo: 3) { $0.reconfigurationCertificate() },
          sender: .replica(replica()),
          by: signer
        ))
    default: .benign(vrOrPaxosMessage())
    }
  }

  /// Returns a random proof of a membership change, with an epoch number from 1 to 3 and member IDs
  /// from 0 to 15.
  private mutating func reconfigurationCertificate() -> EpochProof {
    let members = Array(
      Set(list(upTo: 6) { ReplicaID($0.randomSource.integerBelow(16)) } + [ReplicaID(0)])
    )
    .sorted()
    return EpochProof(
      members: Membership(
        epoch: 1 + randomSource.integerBelow(3), since: sequence(), leading: members),
      service: digest(), checkpoints: list(upTo: 5) { $0.checkpoint() })
  }

  mutating func reply(to client: ClientID) -> Reply {
    let lastTimestamp =
      client.index < world.clients.count ? world.clients[client.index].lastTimestamp : .init(1)
    return Reply(
      view: view(), timestamp: Timestamp(number(near: lastTimestamp.number)), client: client,
      replica: replica(), result: chance(percent: 50) ? "LIE" : "", by: signer)
  }
}
