internal import PBFT
internal import Simulation

/// Random settings, requests and faults that exercise MACs and the optimisations of §5, for the
/// `soak --mixed` command.
extension RandomWalk {
  /// Enables a random combination of MACs and optimisations in about two out of three
  /// configurations.
  ///
  /// These choices use a separate generator, so that they do not change the other settings drawn
  /// from the same seed.
  static func enableRandomOptimisations(into configuration: inout Configuration) {
    var randomSource: RandomSource = RandomSource(~configuration.seed)
    guard randomSource.chance(percent: 70) else { return }
    var settings: Settings = configuration.settings
    settings.usesMACs = randomSource.chance(percent: 60)
    if settings.usesMACs {
      settings.signsRequests = randomSource.chance(percent: 30)
      settings.keyRefresh = randomSource.randomElement(of: [
        nil, .seconds(2), .seconds(4), .seconds(10),
      ])
    }
    settings.executesTentatively = randomSource.chance(percent: 55)
    settings.hasFastReads = settings.maxOutstanding == 1 && randomSource.chance(percent: 65)
    settings.waitsForReplyQuorum = settings.hasFastReads || randomSource.chance(percent: 30)
    settings.usesDigestReplies = randomSource.chance(percent: 35)
    configuration.settings = settings
  }

  /// Returns a client's next operation.
  ///
  /// Without optimisations it is an append. With them, it can also be a `get`, or a `put` of one of
  /// two fixed values.
  mutating func randomOperation(of client: ClientID) -> Operation {
    let appendOperation: Operation = .append(key: "x", value: "\(client.index)")
    guard world.settings.hasOptimisations else { return appendOperation }
    return switch randomSource.integerBelow(10) {
    case 0..<4: .get(key: "x")
    case 4..<6: .put(key: "x", value: randomSource.randomElement(of: ["a", "b"]))
    default: appendOperation
    }
  }

  /// Performs a random action that tests MACs or an optimisation: a key refresh, message loss or a
  /// read request.
  mutating func stressOptimisations(at target: ReplicaID) {
    switch randomSource.integerBelow(6) {
    case 0: attempt(.fire(.replica(randomSource.randomElement(of: replicas)), .keyRefresh))
    case 1: loseCommits()
    case 2:
      let kind: Message.Kind = randomSource.randomElement(
        of: Message.Kind.optionalPBFTKinds + [.viewChange])
      attempt(
        .lose(LinkPattern(from: nil, to: .replica(target), only: MessageFilter(kind)), percent: 100)
      )
    default:
      let client: ClientID = randomSource.randomElement(of: clients)
      if world.clients[client.index].queue.isEmpty { attempt(.request(client, .get(key: "x"))) }
    }
  }

  /// Tries to make replicas roll back a tentative execution, by dropping all COMMITs for a while
  /// and then firing view-change timers.
  private mutating func loseCommits() {
    submitRandomRequest()
    attempt(.lose(LinkPattern(from: nil, to: nil, only: MessageFilter(.commit)), percent: 100))
    attempt(.run(Duration(microseconds: 4 * world.configuration.mostLatency.microseconds)))
    for replica in world.members.replicas where randomSource.chance(percent: 85) {
      attempt(.fire(.replica(replica), .viewChange))
    }
    attempt(.heal(nil))
  }
}
