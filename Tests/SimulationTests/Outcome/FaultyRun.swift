import Language
import PBFT
import Search
import Simulation

/// A run with a given number of random faults, some of which are repaired.
struct FaultyRun {
  let configuration: Configuration
  /// Each command with the step that it begins with.
  private(set) var commands: [(step: Int, command: Command)] = []
  private(set) var history: History
  private var random: RandomSource

  private static let settings = [
    "n=4", "protocol=vr", "n=4", "protocol=paxos", "K=2 L=2 W=2", "n=4", "auth=macs",
    "protocol=vr n=5", "n=4", "protocol=paxos n=5", "tentative=on",
  ]

  init(seed: UInt64, faultCount: Int) throws {
    random = RandomSource(seed)
    configuration = try Configuration(
      parsing: "scheme=ideal seed=\(seed) " + Self.settings[Int(seed) % Self.settings.count],
      base: Configuration())
    history = History(configuration)
    attempt("request alice append x a")
    if random.chance(percent: 50) {
      attempt("run 1s")
      attempt("request alice append x b")
    }
    if random.chance(percent: 60) { attempt("request bob append x c") }
    var repairs: [String] = []
    for _ in 0..<faultCount {
      if random.chance(percent: 40) { attempt("run \(random.integer(in: 10...140))ms") }
      var choice = nextFault()
      while !attempt(choice.fault) { choice = nextFault() }
      if random.chance(percent: 20) { repairs.append(choice.repair) }
    }
    for repair in repairs where !repair.isEmpty {
      attempt("run \(random.randomElement(of: [100, 500, 1_500, 5_000]))ms")
      attempt(repair)
    }
    if random.chance(percent: 25)
      || history.world.clients.allSatisfy({ $0.outstandingRequest == nil })
    {
      attempt("request bob get x")
    }
  }

  var lines: [String] { ["world " + configuration.text] + commands.map(\.command.text) }

  private mutating func nextFault() -> (fault: String, repair: String) {
    let world = history.world
    let id = random.chance(percent: 25) ? ReplicaID(0) : random.randomElement(of: world.machines)
    let other = random.randomElement(of: world.machines)
    let links = random.randomElement(of: [
      "*>*", "\(id)>*", "*>\(id)", "\(id)<>*", "\(id)<>\(other)",
    ])
    let kind = random.randomElement(
      of: Message.Kind.all(under: world.settings).filter {
        $0.role(in: world.settings.protocol) != .move
      }
    ).rawValue
    let inFlight = world.inFlight.first?.message.kind.rawValue ?? "REQUEST"
    let rule = random.randomElement(of: [
      .quorum, .majority, .resend, .rebroadcast, .replyQuorum, .join, .prepared,
      random.randomElement(of: Rule.allCases),
    ])
    let misbehaviour = Command.misbehave(id, random.faultSpecification(in: world)).text
    let clientFault = random.randomElement(of: [
      "only-to \(id)", "two-operations", "bad-mac to backups", "impatient", "old-timestamps",
    ])
    return random.randomElement(of: [
      ("crash \(id)", "restart \(id)"), ("crash \(id)", "restart \(id)"),
      ("crash \(id)", "restart \(id) amnesia"),
      ("fire \(id) view-change", ""), ("timeout \(id) 150ms", "heal"),
      ("silence \(id)", "honest \(id)"),
      ("equivocate \(id)", "honest \(id)"), ("equivocate R0 votes", ""),
      ("equivocate \(id) with R0", ""),
      (misbehaviour, "honest \(id)"), (misbehaviour, ""), ("misbehave \(id) lie-to-clients", ""),
      ("misbehave \(id) wrong-votes", ""),
      ("misbehave bob \(clientFault)", "honest bob"), ("corrupt \(id)", ""),
      ("forge \(id)>\(other) COMMIT v0 n1 bogus", ""),
      ("cut \(links)", "heal"), ("cut \(kind) \(links)", "heal"), ("cut \(kind) *>* v0", "heal"),
      ("hold every \(kind) \(links)", "heal"),
      ("delay \(links) 500ms", "heal"), ("delay \(kind) \(links) 3s", "heal"),
      ("lose \(links) 33%", "heal"), ("duplicate \(links) 50%", "heal"),
      ("partition R0 R1 alice | R2 R3 bob", "heal"), ("partition R1 R2 | R0", "heal"),
      ("drop each \(inFlight) *>*", ""), ("alter \(inFlight) *>* corrupt", ""),
      ("rule \(rule.name) off", ""),
    ])
  }

  @discardableResult private mutating func attempt(_ line: String) -> Bool {
    let step = history.step + 1
    guard let command = try? Command(parsing: line, in: Vocabulary(configuration)),
      !command.isFault || !commands.contains(where: { $0.command == command }),
      (try? history.perform(command)) != nil
    else { return false }
    commands.append((step, command))
    return true
  }
}
