internal import PBFT
internal import Simulation

/// The random actions of Byzantine replicas.
///
/// To add a Byzantine fault to random walks, add a weighted row to one of the tables below.
extension RandomWalk {
  /// One randomly chosen action of a Byzantine replica.
  typealias ByzantineAction = @Sendable (_ walk: inout RandomWalk, _ replica: ReplicaID) -> Void

  /// The actions that a Byzantine replica can take in one round, with their weights.
  private static let byzantineActions: [RandomSource.WeightedChoice<ByzantineAction>] = [
    .init(5) { $0.behave($1) },
    .init(16) { $0.attempt(.misbehave($1, $0.randomSource.faultSpecification(in: $0.world))) },
    .init(6) {
      let kinds: [FaultKind] = FaultKind.all(under: $0.world.settings)
      $0.attempt($0.randomSource.one(of: kinds).suggestion(for: $1, in: $0.world))
    },
    .init(5) { $0.attempt(.honest($1)) },
    .init(16) { $0.alter(messagesOf: .replica($1)) },
    .init(4) { $0.attempt(.twin($1, $0.twoGroups(without: .replica($1)))) },
    .init(2) { $0.attempt(.corruptState($1)) },
    .init(3) {
      $0.attempt(.crash($1))
      $0.attempt(.restartEmpty($1))
    },
    .init(43) { $0.forge($1) },
  ]

  /// The lasting behaviours that a Byzantine replica can adopt, with their weights.
  private static let manners: [RandomSource.WeightedChoice<ByzantineAction>] = [
    .init(1) { $0.attempt(.silence($1)) },
    .init(2) { $0.attempt(.equivocate($1, Equivocation())) },
    .init(2) { $0.attempt(.equivocate($1, Equivocation(votes: true))) },
    // The replica follows the protocol, apart from its one-off Byzantine actions.
    .init(3) {
      $0.attempt(.silence($1))
      $0.attempt(.honest($1))
    },
    .init(3) { $0.attempt(.twin($1, $0.twoGroups(without: .replica($1)))) },
    .init(5) { $0.attempt(.misbehave($1, $0.randomSource.faultSpecification(in: $0.world))) },
  ]

  mutating func behave(_ replica: ReplicaID) {
    randomSource.draw(from: Self.manners)(&self, replica)
  }

  mutating func lie(_ replica: ReplicaID) {
    // REPLYs are seldom in flight, so take the opportunity to falsify one.
    if isSubtle, randomSource.chance(40),
      let reply = world.inFlight.first(where: {
        $0.from == .replica(replica) && $0.message.kind == .reply
      })
    {
      return attempt(.alter(.number(reply.id), .result("LIE")))
    }
    randomSource.draw(from: Self.byzantineActions)(&self, replica)
  }

  /// Alters a random in-flight message of a faulty sender.
  mutating func alter(messagesOf sender: Principal) {
    let messages = world.inFlight.filter { $0.from == sender }
    guard !messages.isEmpty else { return }
    if isSubtle, alterPart(ofOne: messages) { return }
    attempt(.alter(.number(randomSource.one(of: messages).id), alteration()))
  }

  /// Alters one entry of a VIEW-CHANGE or NEW-VIEW among `messages`; returns false if there is no
  /// such entry.
  private mutating func alterPart(ofOne messages: [Envelope]) -> Bool {
    let choices = messages.flatMap { one in
      ViewChangeSet.allCases.map { (one.id, $0, one.message.entries(of: $0)) }
    }.filter { !$0.2.isEmpty }
    guard !choices.isEmpty else { return false }
    let (id, set, entries) = randomSource.one(of: choices)
    attempt(.alter(.number(id), .entry(set, randomSource.one(of: entries), changeOfPart())))
    return true
  }

  private mutating func changeOfPart() -> Alteration {
    switch randomSource.below(4) {
    case 0: .view(View(randomSource.below(5)))
    case 1: .sequence(SequenceNumber(randomSource.below(12)))
    case 2: .digest(digest())
    default: .withheld
    }
  }

  private mutating func alteration() -> Alteration {
    switch randomSource.below(12) {
    case 0..<2: .view(View(randomSource.below(5)))
    case 2..<4: .sequence(SequenceNumber(randomSource.below(12)))
    case 4..<7: .digest(digest())
    case 7: .sender(randomSource.one(of: replicas))
    case 8: .result("LIE")
    case 9: .withheld
    case 10: .repeated(after: .milliseconds(randomSource.below(2_000)))
    default: randomSource.chance(70) ? .stale : .corrupt
    }
  }

  /// Randomly chooses the peers of each of a twinned replica's two copies; a peer in neither group
  /// talks to both.
  private mutating func twoGroups(without replica: Principal) -> [[Principal]] {
    guard randomSource.chance(85) else { return [] }
    var groups: [[Principal]] = [[], []]
    for other in everybody where other != replica {
      let place = randomSource.below(5)
      if place < 4 { groups[place / 2].append(other) }
    }
    return groups.contains([]) ? [] : groups
  }
}
