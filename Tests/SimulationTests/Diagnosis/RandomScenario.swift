import Language
import PBFT
import Search
import Simulation

/// A short run with a few random faults, of the kind that a lecturer sets up.
struct RandomScenario {
  let configuration: Configuration
  private(set) var commands: [Command] = []
  private var world: World
  private var random: RandomSource

  private static let settings = [
    "n=4", "protocol=vr", "protocol=paxos", "K=2 L=2 W=2", "n=4", "protocol=vr n=5",
    "protocol=paxos n=5",
    "auth=macs", "K=2 L=4 W=2", "tentative=on digest-replies=on", "n=7",
  ]

  init(seed: UInt64, disablesRule: Bool = false) throws {
    random = RandomSource(seed)
    configuration = try Configuration(
      parsing: "scheme=ideal seed=\(seed) " + Self.settings[Int(seed) % Self.settings.count],
      base: Configuration())
    world = World(configuration)
    if disablesRule {
      attempt(
        .rule(
          random.randomElement(
            of: Rule.allCases.filter { $0.applies(to: world.settings.protocol) }), isOn: false))
    }
    for round in 0..<random.integer(in: 1...4) {
      for _ in 0..<random.integer(in: 1...2) {
        attempt(random.chance(percent: 50) ? try lastingFault() : try otherCommand())
      }
      attempt(.request(ClientID(round % 2), .append(key: "x", value: "\(round)")))
      attempt(
        .run(.milliseconds(random.integer(in: 0...random.randomElement(of: [300, 600, 5_000])))))
    }
  }

  var text: String { ([configuration.text] + commands.map(\.text)).joined(separator: "; ") }

  /// Plays the scenario after some other commands; nil if a command is rejected.
  func play(after prefix: [Command] = []) -> (world: World, trace: [TraceEvent])? {
    var world = World(configuration)
    let trace = try? (prefix + commands).flatMap { try world.perform($0) }
    return trace.map { (world, $0) }
  }

  /// Returns a link fault or a Byzantine fault.
  mutating func lastingFault() throws -> Command {
    let (id, other) = (
      random.randomElement(of: world.machines), random.randomElement(of: world.machines)
    )
    if random.chance(percent: 35) { return .misbehave(id, random.faultSpecification(in: world)) }
    let kind = random.randomElement(of: Message.Kind.all(under: world.settings)).rawValue
    let links = random.randomElement(of: [
      "*>*", "\(id)>*", "*>\(id)", id == other ? "\(id)<>*" : "\(id)>\(other)",
    ])
    return try command(from: [
      "cut \(kind) \(links)", "cut \(kind) \(links)", "hold every \(kind) \(links)", "cut \(links)",
      "delay \(links) 900ms",
      "lose \(kind) \(links) 50%",
    ])
  }

  private mutating func otherCommand() throws -> Command {
    let id = random.chance(percent: 30) ? ReplicaID(0) : random.randomElement(of: world.machines)
    if !world.inFlight.isEmpty, random.chance(percent: 35) {
      let kind = random.randomElement(of: world.inFlight).message.kind.rawValue
      return try command(from: [
        "drop each \(kind) *>*", "hold each \(kind) *>*", "alter \(kind) *>* corrupt",
      ])
    }
    if let crashed = world.machines.last(where: world.isCrashed),
      crashed == id || random.chance(percent: 40)
    {
      return try command(from: ["restart \(crashed)", "restart \(crashed) amnesia"])
    }
    if world.isFaulty(id) { return try command(from: ["honest \(id)", "crash \(id)"]) }
    return try command(from: [
      "crash \(id)", "crash \(id)", "crash \(id)", "fire \(id) view-change",
      "fire \(id) view-change", "silence \(id)",
      "equivocate \(id)", "partition R0 | R1 R2", "heal", "rule resend off",
    ])
  }

  private mutating func command(from lines: [String]) throws -> Command {
    try Command(parsing: random.randomElement(of: lines), in: Vocabulary(configuration))
  }

  private mutating func attempt(_ command: Command) {
    if (try? world.perform(command)) != nil { commands.append(command) }
  }
}
