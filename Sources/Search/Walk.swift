package import PBFT
package import Simulation

/// A random walk: everything that may go wrong does, then nothing any more.
///
/// The seed draws the world, at most f adversaries, and all that happens; the same seed walks the same way in
/// every process.
package struct Walk: Sendable {
  package let seed: UInt64
  package private(set) var trial: Trial
  /// Its choices.
  package var dice: Dice
  /// The adversaries, faulty from the start.
  package let faulty: [ReplicaID]

  /// The client that is faulty from the start, if there is one; it does not count against f.
  package let faultyClient: ClientID?

  /// Whether other members take over again and again.
  let changesMembers: Bool

  /// A walk that has not begun, in a cluster that does without some rules.
  package init(
    seed: UInt64, rulesOff: RuleSet = [], changingMembers changesMembers: Bool = false,
    mixed isMixed: Bool = false, keepingHappenings keepsHappenings: Bool = false
  ) {
    self.seed = seed
    self.changesMembers = changesMembers
    var dice = Dice(seed)
    var configuration = Self.configuration(seed, rulesOff, &dice)
    if changesMembers { configuration.settings.spare = dice.number(1...4) }
    if isMixed { Self.mixFeatures(into: &configuration, &dice) }
    trial = Trial(configuration, mixed: isMixed, keepingHappenings: keepsHappenings)
    let cluster = configuration.settings.cluster
    let faultCount = dice.one(of: [0, 1, 1, 1]) * dice.number(1...cluster.faultsTolerated)
    var others = cluster.replicas
    var faulty: [ReplicaID] = []
    for _ in 0..<faultCount {
      // The first primary is the most interesting one.
      let first = configuration.settings.primary(of: View(0))
      let place = others.firstIndex(of: first).flatMap { dice.chance(40) ? $0 : nil }
      faulty.append(others.remove(at: place ?? dice.below(others.count)))
    }
    self.faulty = faulty
    let count = configuration.clientCount
    faultyClient = count > 1 && dice.chance(30) ? ClientID(dice.below(count)) : nil
    self.dice = dice
    for replica in faulty {
      // Guilty from the start: what it says before it first lies is no fact about correct replicas.
      attempt(.misbehave(replica, Misconduct(.byHand)))
      behave(replica)
    }
    if let faultyClient { attempt(.misbehaveClient(faultyClient, clientMisconduct())) }
  }

  private static func configuration(
    _ seed: UInt64, _ rulesOff: RuleSet, _ dice: inout Dice
  ) -> Configuration {
    let cluster = dice.chance(12) ? Cluster(replicaCount: 7) ?? .four : .four
    let interval = dice.one(of: [2, 2, 3, 5])
    let logSize = interval * dice.one(of: [1, 2, 2, 2, 3])
    let settings = Settings(
      cluster: cluster, checkpointInterval: interval, logSize: logSize,
      assignAhead: min(logSize, dice.number(1...5)), batchSize: dice.one(of: [1, 1, 3]),
      viewChangeTimeout: .milliseconds(dice.one(of: [500, 2_000, 2_000, 5_000])),
      clientTimeout: .milliseconds(dice.one(of: [300, 1_000, 1_000, 3_000])),
      rulesOff: rulesOff, primaries: dice.chance(20) ? .permuted(seed: seed) : .inTurn,
      idleInterval: dice.chance(12) ? .milliseconds(dice.number(300...3_000)) : nil)
    return Configuration(
      settings: settings, seed: seed, clientCount: dice.number(1...3),
      leastLatency: .milliseconds(dice.one(of: [1, 20, 50])),
      mostLatency: .milliseconds(dice.one(of: [60, 100, 100, 250])), scheme: .ideal)
  }

  /// How many rounds a storm has by default.
  package static let roundCount = 150

  /// Walks to the end, or until the caller stops it, and says how it went.
  package static func outcome(
    of seed: UInt64, rulesOff: RuleSet = [], changingMembers: Bool = false, mixed: Bool = false,
    until isOver: () -> Bool = { false }
  ) -> Outcome {
    var walk = Walk(seed: seed, rulesOff: rulesOff, changingMembers: changingMembers, mixed: mixed)
    walk.finish(until: isOver)
    return walk.outcome
  }

  /// The storm, the calm after it, and all that still waits.
  ///
  /// A walk that violates an invariant ends there.
  package mutating func finish(until isOver: () -> Bool = { false }) {
    if trial.isMixed { injectAimedFaults() } else { rage() }
    guard world.violations.isEmpty else { return }
    trial.recover(until: isOver)
  }

  /// In every fifth world some faults concern only some messages, parts of them or one replica's patience.
  ///
  /// The others keep the stories that they had before there were such faults.
  var isSubtle: Bool { seed % 5 == 4 }

  package var outcome: Outcome { Outcome(trial, seed: seed) }

  package var world: World { trial.world }
  var replicas: [ReplicaID] { world.machines }
  var clients: [ClientID] { world.clients.map(\.id) }
  var everybody: [Principal] {
    replicas.map { Principal.replica($0) } + clients.map { Principal.client($0) }
  }

  /// Carries out a command if it makes sense now.
  mutating func attempt(_ command: Command) { trial.attempt(command) }
}
