import PBFT
import Simulation

@testable import Screens

/// A seeded run under traffic: one or two faults, and repairs of some of them.
struct TrafficPlan: CustomStringConvertible {
  let settings: String
  /// Each command follows a pause in simulated time.
  private(set) var commands: [(pause: Int, line: String)] = []

  init(seed: UInt64) {
    var random = SplitMix64(seed)
    func pick<Element>(_ choices: [Element]) -> Element {
      choices[Int(random.next() % UInt64(choices.count))]
    }
    let clusters = [
      "", "clients=3 batch=2", "protocol=vr n=3", "", "rotate=2s", "", "protocol=paxos n=3", "",
      "auth=macs", "n=7", "tentative=on",
    ]
    let cluster = clusters[Int(seed) % clusters.count]
    settings = "seed=\(seed) " + cluster
    var repairs: [String] = []
    for id in pick([[0], [0], [2], [0, 1], [2, 0], [1, 2]]) {
      var faults = [
        ("crash R\(id)", "restart R\(id)"), ("crash R\(id)", "restart R\(id)"),
        ("cut R\(id)<>*", "heal"),
        ("delay R\(id)>* 700ms", "heal"), ("delay R\(id)>R\((id + 1) % 3) 1500ms", "heal"),
        ("lose *>R\(id) 30%", "heal"),
      ]
      if !cluster.hasPrefix("protocol") {
        faults += [
          ("silence R\(id)", "honest R\(id)"), ("equivocate R\(id)", "honest R\(id)"),
          ("cut CHECKPOINT *>*", "heal"), ("partition R0 R1 | R2 R3", "heal"),
          ("cut NEW-VIEW *>*", "heal"),
        ]
      }
      let (fault, repair) = pick(faults)
      commands.append((pick([350, 800, 1_370]), fault))
      if pick([true, false]), !repairs.contains(repair) { repairs.append(repair) }
    }
    commands += repairs.map { (pick([900, 2_200, 4_500]), $0) }
  }

  var description: String {
    "world \(settings); " + commands.map { "run \($0.pause)ms; \($0.line)" }.joined(separator: "; ")
  }
}
