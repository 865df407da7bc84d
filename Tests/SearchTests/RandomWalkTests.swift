import PBFT
import Simulation
import SoakTest
import Testing

@Suite struct `Fault injection in random runs` {
  @Test
  func `random runs cover every replica fault and message alteration that works without MACs`() {
    var replicaFaults: Set<FaultKind> = []
    var clientFaults: Set<String> = []
    var alterations: Set<String> = []
    var otherFaults: Set<String> = []
    // Alterations of a NEW-VIEW's sets V and O are rare. If 400 seeds do not produce them, keep
    // going until they occur. Only every fifth seed can produce them.
    for seed in Array(UInt64(1)...400) + stride(from: 404, to: 30_000, by: 5)
    where seed <= 400 || !alterations.isSuperset(of: ["V", "O"]) {
      var randomRun = RandomWalk(seed: seed)
      randomRun.injectFaults()
      // The same seed must produce the same commands.
      if seed < 4 {
        var repeatedRun = RandomWalk(seed: seed)
        repeatedRun.injectFaults()
        #expect(repeatedRun.soakRun.commands == randomRun.soakRun.commands, "PBFT_SEED=\(seed)")
      }
      #expect(
        randomRun.byzantineReplicas.count <= randomRun.world.cluster.faultsTolerated,
        "PBFT_SEED=\(seed)")
      for command in randomRun.soakRun.commands {
        switch command {
        case .misbehave(_, let fault): replicaFaults.insert(fault.kind)
        case .misbehaveClient(_, let fault): clientFaults.insert(fault.keyword)
        case .alter(_, let alteration): alterations.insert(Self.keyword(alteration))
        case .twin: otherFaults.insert("twin")
        case .corruptState: otherFaults.insert("corrupt")
        case .restartEmpty: otherFaults.insert("amnesia")
        case .restart: otherFaults.insert("restart")
        case .jitter: otherFaults.insert("jitter")
        case .duplicateLink: otherFaults.insert("duplicate")
        case .timeout: otherFaults.insert("timeout")
        case .lose(let pattern, _) where pattern.filter != .everything:
          otherFaults.insert("lose some")
        case .honestClient: otherFaults.insert("honest client")
        case .forge(let forgery):
          if case .dataState = forgery.content { otherFaults.insert("state") }
          if case .reply = forgery.content { otherFaults.insert("reply") }
        default: break
        }
      }
    }
    #expect(replicaFaults.count == FaultKind.all(in: .pbft).count)
    #expect(clientFaults == Set(ClientFault.keywords).subtracting(["bad-mac", "write-as-read"]))
    #expect(alterations == Set(Alteration.keywords))
    #expect(otherFaults.count == 11, "\(otherFaults.sorted())")
  }

  private static func keyword(_ alteration: Alteration) -> String {
    switch alteration {
    case .repeatedSigner: "repeat-signer"
    case .withheld: "drop"
    case .repeated: "repeat"
    case .stale: "stale"
    case .corrupt: "corrupt"
    case .entry(let messageSet, _, _): messageSet.rawValue
    case .view, .sequence, .digest, .sender, .result: alteration.field?.rawValue ?? ""
    }
  }
}
