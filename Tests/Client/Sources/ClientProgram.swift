import PBFT
import Simulation

#if canImport(Evidence)
  import Evidence
#endif

/// Uses the API of release 4009fe6; built against that release, it printed `expected.txt`.
@main enum ClientProgram {
  static let (r0, r1, alice, first) = (ReplicaID(0), ReplicaID(1), ClientID(0), SequenceNumber(1))

  static func main() throws {
    var settings = Settings(logSize: 20, window: 3)
    settings.window += 1
    print("settings", settings.window, settings.windowSize)
    let recorded: World.Observation = [.happenings, .invariants]
    print("records", recorded.rawValue, World(Configuration(), observing: recorded).step)

    var history = History(Configuration(settings: settings))
    try history.perform(.crash(r0))
    try history.perform(.request(alice, .put(key: "x", value: "1")))
    print("waiting", history.world.progress().map { $0.reason.fact.topic.rawValue })
    let events = try history.performAgain(.run(.seconds(8)))
    printEngine(history, events)
    printEvidence(history)
  }

  static func printEngine(_ history: History, _ events: [Happening]) {
    let world = history.world
    let replica = world.replicas[1]
    print("view", replica.view, replica.progressView, world.disk(of: r1).progressView)
    for slot in replica.log.used {
      guard let proposal = slot.prePrepare, let request = slot.batch?.requests.first else {
        continue
      }
      print("slot", slot.sequence, world.letterIndex(of: proposal.digest) ?? -1)
      print(
        "authentic", proposal.isAuthentic, request.isAuthentic, Message.request(request).isAuthentic
      )
      print("executed", events.count { $0.kind == .executedBatch(r1, first, proposal.digest) })
      print("requested", history.happenings(of: 2).count { $0.kind == .request(request) })
    }
    print("messages", events.compactMap(\.kind.copy).count)
    print("timers", (1...history.step).count { history.marks(of: $0).contains(.timer) })
    print("hashes", history.hashes(of: 0, at: [0, history.step]).map { $0 == world.stateHash })
    print("coverage", world.coverage[.committed].accepted, world.coverage[.committed].refused)
    print("rules", Rule.prepared.entry.section, Rule.allCases.filter(\.isCourtesy).map(\.name))
    print("faults", MisconductKind.wrongDigest.rows)
    let link = LinkPattern(from: .replica(r0), to: nil)
    print(
      "links", link.matches(.replica(r0), .replica(r1)), link.matches(.replica(r1), .replica(r0)))
    var list = ChunkedList<Int>()
    list.append(7)
    print("list", list.array)
  }

  static func printEvidence(_ history: History) {
    let guarantee = history.world.guarantee
    print("guarantee", guarantee.tolerated, guarantee.faults.map(\.replica), guarantee.isVoid)
    var strays = Recollection(of: .strayVotes)
    strays.follow(history)
    let table = QuorumTable(first, in: history.world, strays: strays.past(of: history))
    let block = table.block(Message.Kind.commit)
    print("votes", block.kind.rawValue, block.rows.map { $0.lamps.count(where: \.state.isCounted) })
    var spending = Spending()
    spending.follow(history)
    print("cost", spending.cost(of: RequestName(alice, Timestamp(1)), upTo: history.step).total)
    for copy in history.sending(of: 1)?.copies ?? [] {
      if case .lost(let loss, let time) = copy.fate {
        print("lost", loss, time.microseconds, copy.isOnItsWay)
      }
    }
  }
}
