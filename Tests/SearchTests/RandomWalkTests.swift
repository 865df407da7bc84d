import PBFT
import Search
import Simulation
import Testing

@Suite struct `A random walk` {
  @Test func `random runs cover the fault kinds and are reproducible from their seed`() {
    var misconducts: Set<FaultKind> = []
    var ofClients: Set<String> = []
    var alterations: Set<String> = []
    var others: Set<String> = []
    // Only every fifth seed alters entries inside messages, and a NEW-VIEW's set O is rarely
    // available, so try extra seeds until O has been altered.
    for seed in Array(UInt64(1)...400) + stride(from: 404, to: 30_000, by: 5)
    where seed <= 400 || !alterations.contains("O") {
      var walk = RandomWalk(seed: seed)
      walk.injectFaults()
      if seed < 4 {
        var again = RandomWalk(seed: seed)
        again.injectFaults()
        #expect(again.trial.commands == walk.trial.commands, "PBFT_SEED=\(seed)")
      }
      #expect(walk.faulty.count <= walk.world.cluster.faultsTolerated, "PBFT_SEED=\(seed)")
      for command in walk.trial.commands {
        switch command {
        case .misbehave(_, let misconduct): misconducts.insert(misconduct.kind)
        case .misbehaveClient(_, let misconduct): ofClients.insert(misconduct.word)
        case .alter(_, let alteration): alterations.insert(Self.word(alteration))
        case .twin: others.insert("twin")
        case .corruptState: others.insert("corrupt")
        case .restartEmpty: others.insert("amnesia")
        case .restart: others.insert("restart")
        case .jitter: others.insert("jitter")
        case .duplicateLink: others.insert("duplicate")
        case .timeout: others.insert("timeout")
        case .lose(let pattern, _) where pattern.only != .everything: others.insert("lose some")
        case .honestClient: others.insert("honest client")
        case .forge(let forgery):
          if case .dataState = forgery.content { others.insert("state") }
          if case .reply = forgery.content { others.insert("reply") }
        default: break
        }
      }
    }
    #expect(misconducts.count == FaultKind.all(in: .pbft).count)
    #expect(ofClients == Set(ClientFault.words).subtracting(["bad-mac", "write-as-read"]))
    #expect(alterations == Set(Alteration.words))
    #expect(others.count == 11, "\(others.sorted())")
  }

  private static func word(_ alteration: Alteration) -> String {
    switch alteration {
    case .withheld: "drop"
    case .repeated: "repeat"
    case .stale: "stale"
    case .corrupt: "corrupt"
    case .entry(let set, _, _): set.rawValue
    case .view, .sequence, .digest, .sender, .result: alteration.field?.rawValue ?? ""
    }
  }
}
