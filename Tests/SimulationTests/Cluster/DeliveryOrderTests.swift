import PBFT
import Testing

/// Explores the possible orders of message delivery in a small cluster without timers.
///
/// Delivering the same messages in a different order should lead to the same state, apart from the
/// order of the logged votes. So the explorer continues only once from each set of delivered
/// messages. When it reaches a set again, it checks that each correct replica has made the same
/// progress as before.
private struct DeliveryOrderExplorer {
  let faultyReplicas: Set<ReplicaID>
  private(set) var deliveries: [(message: Message, to: ReplicaID)] = []
  private var deliveryIndices: [String: Int] = [:]
  private var summariesByDeliveredSet: [UInt64: [String]] = [:]
  private(set) var finalSummaries: Set<[String]> = []
  private(set) var problems: Set<String> = []
  var stateCount: Int { summariesByDeliveredSet.count }

  init(faultyReplicas: Set<ReplicaID> = []) { self.faultyReplicas = faultyReplicas }

  struct State {
    var replicas: [Replica]
    /// A mask whose bit i is 1 if `deliveries[i]` is in flight.
    var inFlightMask: UInt64 = 0
    /// A mask whose bit i is 1 if `deliveries[i]` has arrived.
    var deliveredMask: UInt64 = 0
  }

  /// Puts a PRE-PREPARE, PREPARE or COMMIT in flight, unless its recipient is faulty.
  ///
  /// Other kinds of message are ignored. Each pair of message and recipient gets a fixed index in
  /// `deliveries`, and is delivered only once.
  mutating func send(_ message: Message, to replica: ReplicaID, in state: inout State) {
    guard !faultyReplicas.contains(replica), message.isThreePhaseMessage else { return }
    let deliveryKey =
      "\(message.kind.rawValue) \(message.author) \(replica) \(String(describing: message.digest))"
    if deliveryIndices[deliveryKey] == nil {
      deliveryIndices[deliveryKey] = deliveries.count
      deliveries.append((message, replica))
    }
    guard let index = deliveryIndices[deliveryKey] else { return }
    let bit = UInt64(1) << UInt64(index)
    if state.deliveredMask & bit == 0 { state.inFlightMask |= bit }
  }

  mutating func apply(_ effects: [Effect], of replica: ReplicaID, in state: inout State) {
    guard !faultyReplicas.contains(replica) else { return }
    for effect in effects {
      switch effect {
      case .broadcast(let message):
        for other in state.replicas.map(\.id) where other != replica {
          send(message, to: other, in: &state)
        }
      case .send(let message, .replica(let other)): send(message, to: other, in: &state)
      default: break
      }
    }
  }

  /// Explores the delivery orders from `start`, and records any failed check in `problems`.
  mutating func explore(_ start: State) {
    var stack = [start]
    while let state = stack.popLast() {
      let summary = summary(of: state)
      if let previousSummary = summariesByDeliveredSet[state.deliveredMask] {
        if previousSummary != summary { problems.insert("\(previousSummary) or \(summary)") }
        continue
      }
      summariesByDeliveredSet[state.deliveredMask] = summary
      checkInvariants(state)
      if state.inFlightMask == 0 { finalSummaries.insert(summary) }
      for index in deliveries.indices where state.inFlightMask & (1 << UInt64(index)) != 0 {
        var nextState = state
        nextState.inFlightMask &= ~(1 << UInt64(index))
        nextState.deliveredMask |= 1 << UInt64(index)
        let (message, recipient) = deliveries[index]
        let effects = nextState.replicas[recipient.index].step(
          .receive(message, link: message.author))
        apply(effects, of: recipient, in: &nextState)
        stack.append(nextState)
      }
    }
  }

  private func summary(of state: State) -> [String] {
    state.replicas.filter { !faultyReplicas.contains($0.id) }.map {
      "\($0.id) \($0.phase(of: SequenceNumber(1)).name) x\($0.lastExecuted.number) "
        + "\($0.state.store["x"] ?? "-")"
    }
  }

  /// Checks three safety invariants at the correct replicas: `prepared-unique`,
  /// `committed-means-prepared` and `agreement`.
  private mutating func checkInvariants(_ state: State) {
    let correctReplicas = state.replicas.filter { !faultyReplicas.contains($0.id) }
    let cluster = state.replicas[0].cluster
    func digestsThatReached(_ phase: Phase) -> [Digest] {
      correctReplicas.filter { $0.phase(of: SequenceNumber(1)) >= phase }
        .compactMap { $0.log[SequenceNumber(1)]?.prePrepare?.digest }
    }
    let preparedDigests = digestsThatReached(.prepared)
    if Set(preparedDigests).count > 1 { problems.insert("prepared-unique") }
    for digest in digestsThatReached(.committed)
    where preparedDigests.count(where: { $0 == digest }) < cluster.weakQuorum {
      problems.insert("committed-means-prepared")
    }
    if Set(correctReplicas.compactMap { $0.state.store["x"] }).count > 1 {
      problems.insert("agreement")
    }
  }
}

extension Message {
  fileprivate var isThreePhaseMessage: Bool {
    switch self {
    case .prePrepare, .prepare, .commit: true
    default: false
    }
  }
}

@Suite struct `Every order of delivery (§4.2)` {
  private let settings = Settings(checkpointInterval: 2, logSize: 4, assignAhead: 4)

  private func makeSigner(for principal: Principal) -> Signer {
    Signer(owner: principal, seed: 1, scheme: .ideal)
  }

  private func request(_ client: ClientID, _ text: String) -> Request {
    Request(
      .append(key: "x", value: text), timestamp: Timestamp(1), client: client,
      by: makeSigner(for: .client(client)))
  }

  private var initialState: DeliveryOrderExplorer.State {
    DeliveryOrderExplorer.State(
      replicas: settings.cluster.replicas.map {
        Replica($0, settings: settings, signer: makeSigner(for: .replica($0)))
      })
  }

  @Test func `with one replica silent, the other three execute a request in every delivery order`()
  {
    // R3 is silent, so every remaining vote is needed.
    var explorer = DeliveryOrderExplorer(faultyReplicas: [r3])
    var state = initialState
    let effects = state.replicas[0].step(
      .receive(.request(request(alice, "a")), link: .client(alice)))
    explorer.apply(effects, of: r0, in: &state)
    explorer.explore(state)

    #expect(explorer.problems.isEmpty)
    #expect(
      explorer.finalSummaries == [["R0 committed x1 a", "R1 committed x1 a", "R2 committed x1 a"]])
    #expect(explorer.deliveries.count == 12)
    #expect(explorer.stateCount > 150)
  }

  @Test func `a backup executes a request in whatever order the PRE-PREPARE and the votes arrive`()
  {
    var explorer = DeliveryOrderExplorer(faultyReplicas: [r0, r1, r2])
    var state = initialState
    let batch = Batch([request(alice, "a")])
    let (view, n) = (View(0), SequenceNumber(1))
    explorer.send(
      .prePrepare(
        PrePrepare(
          view: view, sequence: n, digest: batch.digest, replica: r0,
          by: makeSigner(for: .replica(r0))),
        batch), to: r3, in: &state)
    for other in [r1, r2] {
      let prepare = Prepare(
        view: view, sequence: n, digest: batch.digest, replica: other,
        by: makeSigner(for: .replica(other)))
      explorer.send(.prepare(prepare), to: r3, in: &state)
    }
    for other in [r0, r1, r2] {
      let commit = Commit(
        view: view, sequence: n, digest: batch.digest, replica: other,
        by: makeSigner(for: .replica(other)))
      explorer.send(.commit(commit), to: r3, in: &state)
    }
    explorer.explore(state)

    // Only R3 is simulated, so ignore the invariant that a committed request is prepared at f + 1
    // correct replicas.
    #expect(explorer.problems.subtracting(["committed-means-prepared"]).isEmpty)
    #expect(explorer.finalSummaries == [["R3 committed x1 a"]])
    #expect(explorer.stateCount == 64)
  }

  @Test func `an equivocating primary cannot break agreement in any delivery order`() {
    var explorer = DeliveryOrderExplorer(faultyReplicas: [r0])
    var state = initialState
    for (batch, backups) in [
      (Batch([request(alice, "a")]), [r1, r2]), (Batch([request(bob, "b")]), [r3]),
    ] {
      let prePrepare = PrePrepare(
        view: View(0), sequence: SequenceNumber(1), digest: batch.digest, replica: r0,
        by: makeSigner(for: .replica(r0)))
      let commit = Commit(
        view: View(0), sequence: SequenceNumber(1), digest: batch.digest, replica: r0,
        by: makeSigner(for: .replica(r0)))
      for backup in backups {
        explorer.send(.prePrepare(prePrepare, batch), to: backup, in: &state)
        explorer.send(.commit(commit), to: backup, in: &state)
      }
    }
    explorer.explore(state)

    #expect(explorer.problems.isEmpty)
    #expect(
      explorer.finalSummaries == [
        ["R1 committed x1 a", "R2 committed x1 a", "R3 pre-prepared x0 -"]
      ])
    #expect(explorer.stateCount > 1_000)
  }
}
