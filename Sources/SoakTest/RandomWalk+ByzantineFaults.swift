internal import PBFT
internal import Search
internal import Simulation

/// The random actions of Byzantine replicas.
///
/// To add a Byzantine fault to the randomised runs, add a weighted row to one of the tables below.
extension RandomWalk {
  /// One randomly chosen action of a Byzantine replica.
  typealias ByzantineAction = @Sendable (_ walk: inout RandomWalk, _ replica: ReplicaID) -> Void

  /// The actions that a Byzantine replica can take in one round of fault injection, with their
  /// weights.
  private static let byzantineActions: [RandomSource.WeightedChoice<ByzantineAction>] = [
    .init(5) { $0.startRandomMisbehaviour(for: $1) },
    .init(16) { $0.attempt(.misbehave($1, $0.randomSource.faultSpecification(in: $0.world))) },
    .init(6) {
      let kinds: [FaultKind] = FaultKind.all(under: $0.world.settings)
      $0.attempt($0.randomSource.randomElement(of: kinds).suggestion(for: $1, in: $0.world))
    },
    .init(5) { $0.attempt(.honest($1)) },
    .init(16) { $0.alterRandomMessage(from: .replica($1)) },
    .init(4) { $0.attempt(.twin($1, $0.randomPeerGroups(without: .replica($1)))) },
    .init(2) { $0.attempt(.corruptState($1)) },
    .init(3) {
      $0.attempt(.crash($1))
      $0.attempt(.restartEmpty($1))
    },
    .init(43) { $0.forgeMessage(from: $1) },
  ]

  /// The ways in which a Byzantine replica can misbehave continuously, such as staying silent, with
  /// their weights.
  private static let byzantineBehaviours: [RandomSource.WeightedChoice<ByzantineAction>] = [
    .init(1) { $0.attempt(.silence($1)) },
    .init(2) { $0.attempt(.equivocate($1, Equivocation())) },
    .init(2) { $0.attempt(.equivocate($1, Equivocation(votes: true))) },
    // Produce a replica that counts as faulty but follows the protocol: silence it, and then undo
    // the silence.
    .init(3) {
      $0.attempt(.silence($1))
      $0.attempt(.honest($1))
    },
    .init(3) { $0.attempt(.twin($1, $0.randomPeerGroups(without: .replica($1)))) },
    .init(5) { $0.attempt(.misbehave($1, $0.randomSource.faultSpecification(in: $0.world))) },
  ]

  mutating func startRandomMisbehaviour(for replica: ReplicaID) {
    randomSource.weightedElement(from: Self.byzantineBehaviours)(&self, replica)
  }

  mutating func performByzantineAction(by replica: ReplicaID) {
    // Give REPLY messages an extra chance of being falsified, because they are seldom in flight.
    if usesFineGrainedFaults, randomSource.chance(percent: 40),
      let reply = world.inFlight.first(where: {
        $0.from == .replica(replica) && $0.message.kind == .reply
      })
    {
      return attempt(.alter(.number(reply.id), .result("LIE")))
    }
    randomSource.weightedElement(from: Self.byzantineActions)(&self, replica)
  }

  /// Picks a random in-flight message sent by the faulty `sender`, and tries to alter it.
  mutating func alterRandomMessage(from sender: Principal) {
    let messages = world.inFlight.filter { $0.from == sender }
    guard !messages.isEmpty else { return }
    if usesFineGrainedFaults, alterViewChangeEntry(inOneOf: messages) { return }
    attempt(.alter(.number(randomSource.randomElement(of: messages).id), randomAlteration()))
  }

  /// Tries to alter one random element of the sets in a VIEW-CHANGE (C, P) or NEW-VIEW (V, O).
  ///
  /// Returns false if `messages` contains no element to alter.
  private mutating func alterViewChangeEntry(inOneOf messages: [Envelope]) -> Bool {
    let alterableEntries = messages.flatMap { envelope in
      ViewChangeSet.allCases.map { (envelope.id, $0, envelope.message.entries(of: $0)) }
    }.filter { !$0.2.isEmpty }
    guard !alterableEntries.isEmpty else { return false }
    let (id, set, entries) = randomSource.randomElement(of: alterableEntries)
    attempt(
      .alter(
        .number(id), .entry(set, randomSource.randomElement(of: entries), randomEntryAlteration())))
    return true
  }

  private mutating func randomEntryAlteration() -> Alteration {
    switch randomSource.integerBelow(4) {
    case 0: .view(View(randomSource.integerBelow(5)))
    case 1: .sequence(SequenceNumber(randomSource.integerBelow(12)))
    case 2: .digest(randomDigest())
    default: .withheld
    }
  }

  private mutating func randomAlteration() -> Alteration {
    switch randomSource.integerBelow(12) {
    case 0..<2: .view(View(randomSource.integerBelow(5)))
    case 2..<4: .sequence(SequenceNumber(randomSource.integerBelow(12)))
    case 4..<7: .digest(randomDigest())
    case 7: .sender(randomSource.randomElement(of: replicas))
    case 8: .result("LIE")
    case 9: .withheld
    case 10: .repeated(after: .milliseconds(randomSource.integerBelow(2_000)))
    default: randomSource.chance(percent: 70) ? .stale : .corrupt
    }
  }

  /// Picks two random groups of peers for a Byzantine replica that runs as two copies.
  ///
  /// Each group talks to one copy, and the remaining peers talk to both. An empty result means that
  /// all peers talk to both.
  private mutating func randomPeerGroups(without replica: Principal) -> [[Principal]] {
    guard randomSource.chance(percent: 85) else { return [] }
    var groups: [[Principal]] = [[], []]
    for other in allPrincipals where other != replica {
      let randomDraw = randomSource.integerBelow(5)
      if randomDraw < 4 { groups[randomDraw / 2].append(other) }
    }
    return groups.contains([]) ? [] : groups
  }
}
