internal import PBFT
internal import Search
internal import Simulation

/// Random network faults, crashes and restarts.
extension RandomWalk {
  /// An action that a randomised run can take, such as injecting a fault.
  typealias RandomAction = @Sendable (_ walk: inout RandomWalk) -> Void

  /// The faults that can affect a single message, with their weights.
  private static let messageFaults:
    [RandomSource.WeightedChoice<@Sendable (inout RandomWalk, MessageReference) -> Void>] = [
      .init(2) { $0.attempt(.drop($1)) },
      .init(2) { $0.attempt(.hold($1)) },
      .init(1) { $0.attempt(.release($1)) },
      .init(2) { $0.attempt(.duplicate($1)) },
      .init(1) { $0.attempt(.alter($1, .corrupt)) },
      .init(5) { $0.attempt(.deliver($1)) },
    ]

  mutating func injectMessageFault() {
    let messages = world.inFlight
    guard !messages.isEmpty else { return }
    let id = randomSource.randomElement(of: messages).id
    if randomSource.chance(percent: 10) {
      // The network can also duplicate an earlier message, which may already have been delivered.
      attempt(.duplicate(.number(max(1, id - randomSource.integerBelow(80)))))
    } else {
      randomSource.weightedElement(from: Self.messageFaults)(&self, .number(id))
    }
  }

  mutating func injectLinkFault() {
    let from = randomSource.randomElement(of: allPrincipals)
    let to: Principal? =
      randomSource.chance(percent: 50) ? nil : .replica(randomSource.randomElement(of: replicas))
    let pattern = LinkPattern(from: from, to: to, bothWays: randomSource.chance(percent: 40))
    if usesFineGrainedFaults, randomSource.chance(percent: 50) {
      return injectFineGrainedFault(pattern)
    }
    switch randomSource.integerBelow(10) {
    case 0..<2: attempt(.cut(pattern))
    case 2..<4: attempt(.holdLink(pattern))
    case 4..<6: attempt(.delay(pattern, by: .milliseconds(randomSource.integer(in: 50...3_000))))
    case 6..<9: attempt(.lose(pattern, percent: randomSource.integer(in: 5...60)))
    default: attempt(randomSource.partition(of: allPrincipals))
    }
  }

  /// Injects one of the less common faults, chosen at random.
  ///
  /// The choices are to lose, hold or delay one kind of message on a link, to add jitter or
  /// duplication to the link, or to change one replica's timeout.
  private mutating func injectFineGrainedFault(_ pattern: LinkPattern) {
    let filteredPattern = LinkPattern(
      from: pattern.from, to: pattern.to, bothWays: pattern.bothWays,
      only: MessageFilter(randomSource.randomElement(of: RandomSource.droppableKinds)))
    switch randomSource.integerBelow(8) {
    case 0..<2: attempt(.lose(filteredPattern, percent: randomSource.integer(in: 20...100)))
    case 2: attempt(.holdLink(filteredPattern))
    case 3:
      attempt(.delay(filteredPattern, by: .milliseconds(randomSource.integer(in: 50...3_000))))
    case 4..<6: attempt(.jitter(pattern, upTo: .milliseconds(randomSource.integer(in: 50...1_000))))
    case 6: attempt(.duplicateLink(pattern, percent: randomSource.integer(in: 5...60)))
    default:
      attempt(
        .timeout(
          randomSource.randomElement(of: replicas),
          .milliseconds(randomSource.integer(in: 500...5_000))))
    }
  }

  /// Crashes a random replica, or restarts it if it is down; occasionally crashes and restarts all
  /// replicas at once.
  mutating func crashOrRestart() {
    if randomSource.chance(percent: 4) {
      for replica in replicas { attempt(.crash(replica)) }
      for replica in replicas { attempt(.restart(replica)) }
      return
    }
    let replica = randomSource.randomElement(of: replicas)
    attempt(world.isCrashed(replica) ? .restart(replica) : .crash(replica))
  }
}
