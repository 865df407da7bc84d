import Language
import PBFT
import Search
import Simulation

/// A seeded run of 4 to 9 replicas with one or two faults, with or without traffic, moments and repairs.
struct VariedRun: CustomStringConvertible {
  private(set) var history: History
  private(set) var lines: [String]
  private var random: RandomSource

  private static let settings = [
    "", "rotate=2s", "", "tentative=on", "", "auth=macs", "clients=3 batch=2",
  ]

  init(seed: UInt64) throws {
    random = RandomSource(seed)
    let size = seed % 3 == 0 ? 4 + Int(seed / 3) % 6 : 4
    let cluster = "scheme=ideal seed=\(seed) n=\(size) " + Self.settings[Int(seed) % 7]
    history = History(try Configuration(parsing: cluster, base: Configuration()))
    lines = ["world " + cluster]
    let isLoaded = seed % 2 == 0
    if isLoaded {
      give("load 300ms; run \(random.integer(in: 100...1_500))ms")
    } else {
      give("request alice append x a")
      give(random.randomElement(of: ["", "request alice append x b", "request bob append x b"]))
    }
    var repairs: [String] = []
    for _ in 0..<random.integer(in: 1...2) {
      if random.chance(percent: 50) { give(moment()) }
      let (fault, repair) = fault()
      give(fault)
      if random.chance(percent: 25) { repairs.append(repair) }
    }
    for repair in repairs {
      give("run \(random.randomElement(of: [500, 1_500, 5_000]))ms; \(repair)")
    }
    if !isLoaded, history.world.oldestOpenRequest == nil { give("request bob append x c") }
  }

  var description: String { lines.joined(separator: "; ") }

  private mutating func moment() -> String {
    let id = random.randomElement(of: history.world.machines)
    let n = history.world.lastExecuted(of: id).next.number
    let phase = random.randomElement(of: ["pre-prepared", "prepared", "committed", "executed"])
    return "run until \(id) \(phase) \(n) within 2s"
  }

  private mutating func fault() -> (String, String) {
    let machines = history.world.machines
    let id = random.chance(percent: 40) ? ReplicaID(0) : random.randomElement(of: machines)
    let other = random.randomElement(of: machines.filter { $0 != id })
    let kind = random.randomElement(of: ["PRE-PREPARE", "PREPARE", "COMMIT", "REPLY", "CHECKPOINT"])
    return random.randomElement(of: [
      ("crash \(id)", "restart \(id)"), ("crash \(id)", "restart \(id)"),
      ("crash \(id)", "restart \(id) amnesia"), ("silence \(id)", "honest \(id)"),
      ("equivocate \(id)", "honest \(id)"), ("equivocate R0 votes", "honest R0"),
      ("misbehave R0 censor alice", "honest R0"),
      ("misbehave \(id) lie-to-clients", "honest \(id)"),
      ("fire \(id) view-change", "heal"), ("end-view", "heal"), ("cut \(id)<>*", "heal"),
      ("cut \(id)<>\(other)", "heal"), ("cut \(kind) *>* v0", "heal"),
      ("cut \(kind) *>\(id)", "heal"),
      ("delay \(id)>* 500ms", "heal"), ("delay \(id)>* 3s", "heal"), ("lose *>* 15%", "heal"),
      ("partition R0 R1 alice | R2 R3 bob", "heal"),
    ])
  }

  /// Gives the commands that apply.
  private mutating func give(_ script: String) {
    for line in script.split(separator: "; ").map(String.init) {
      let vocabulary = Vocabulary(history.world.configuration)
      guard let command = try? Command(parsing: line, in: vocabulary),
        (try? history.perform(command)) != nil
      else { continue }
      lines.append(line)
    }
  }
}
