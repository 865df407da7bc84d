import Evidence
import Language
import PBFT
import SeedSupport
import Simulation
import Testing

@Suite struct `Every choice of VIEW-CHANGEs` {
  private typealias Logs = `Every combination of phases for one request`
  private let primary = ReplicaID(1)

  private func history(_ settings: String, _ lines: [String]) throws -> History {
    let configuration = try Configuration(
      parsing: "scheme=ideal " + settings, base: Configuration())
    var history = History(configuration)
    for line in lines { try history.perform(Command(parsing: line, in: Vocabulary(configuration))) }
    return history
  }

  private func subsets(of ids: [ReplicaID], size: Int) -> [[ReplicaID]] {
    (0..<1 << ids.count).filter { $0.nonzeroBitCount == size }.map { mask in
      ids.indices.filter { mask >> $0 & 1 == 1 }.map { ids[$0] }
    }
  }

  /// Lets only some VIEW-CHANGEs reach the new primary, and returns its NEW-VIEW if it sends one.
  private func play(_ senders: [ReplicaID], from start: World) throws -> NewView? {
    var world = start
    for envelope in world.inFlight
    where envelope.to == .replica(primary) && envelope.message.kind == .viewChange {
      if !senders.map(Principal.replica).contains(envelope.from) {
        _ = try world.perform(.drop(.number(envelope.id)))
      }
    }
    for case .send(_, .newView(let message), _, _, _) in try world.perform(.run(.milliseconds(600)))
      .map(\.kind)
    { return message }
    return nil
  }

  private func evaluate(_ history: History) throws -> (
    ViewChangeRecord, RequestFates, ViewChangeChoices?
  ) {
    let trace = Array(history.traceEvents(in: 1...history.step).joined())
    let step = try #require(trace.first { $0.kind.messageWithID?.message.kind == .newView }).step
    let fates = try #require(RequestFates(newViewAt: step, upTo: history.step, in: history))
    let record = ViewChangeRecord(of: View(1), trace, in: history.world)
    return (record, fates, ViewChangeChoices(record, fates))
  }

  /// Ends the view, compares each request's tally with playing every choice, and returns the tallies.
  private func compare(_ logs: History, _ comment: Comment) throws -> [ViewChangeChoices.Tally] {
    var history = logs
    try history.perform(.endView)
    let start = history.world
    let played = try subsets(
      of: start.machines.filter { $0 != primary }, size: start.cluster.quorum - 1
    ).compactMap { try play($0, from: start) }
    try history.perform(.run(.milliseconds(600)))
    let (record, all, choices) = try evaluate(history)
    return try all.fates.map { fate in
      let tally = try #require(choices, comment).tally(of: fate)
      let keeping = played.filter { newView in
        newView.prePrepares.contains { $0.sequence == fate.sequence && $0.digest == fate.digest }
          || newView.viewChanges.contains { $0.lowWatermark >= fate.sequence }
      }
      #expect(tally.choiceCount == played.count && tally.keepingCount == keeping.count, comment)
      if !tally.decidingSenders.isEmpty {
        #expect(
          keeping
            == played.filter {
              $0.viewChanges.map(\.replica).contains(where: tally.decidingSenders.contains)
            }, comment)
      }
      // The paper's predicate `committed` holds once f + 1 correct replicas have prepared (§4.2).
      let preparedCount = start.machines.count {
        !start.isFaulty($0) && logs.world.hasReached(.prepared, fate.sequence, at: $0)
      }
      if fate.wasCommitted || preparedCount >= start.cluster.weakQuorum {
        #expect(keeping == played, comment)
      }
      #expect((tally.otherChoice != nil) == (1..<played.count).contains(keeping.count), comment)
      if let senders = tally.otherChoice {
        let plan = try ChoicePlan(choosing: senders, for: record, in: history)
        var other = history
        other.seek(plan.step)
        for command in plan.commands { try other.perform(command) }
        #expect(
          try evaluate(other).1.fates.first { $0.digest == fate.digest }?.survives == !fate
            .survives, comment)
      }
      return tally
    }
  }

  @Test(arguments: ["", "auth=macs"])
  func `all reachable logs of one request agree with playing each`(settings: String) throws {
    let tallies = try Logs.combinations.filter(Logs.isReachable).flatMap {
      try compare(Logs().setUp($0, settings), "\($0)")
    }
    #expect(tallies.count == 108 && Set(tallies.map(\.keepingCount)) == [0, 2, 3])
  }

  @Test(arguments: [4, 7]) func `so do random logs of three requests, with up to f faulty replicas`(
    size: Int
  ) throws {
    var mixedCount = 0
    for seed in Seeds.sweep(1...100) {
      var random = RandomSource(seed)
      var lines = (1...3).flatMap { n in
        let phase = random.randomElement(of: ["pre-prepared", "prepared", "prepared", "committed"])
        return (0...random.integer(in: 0...size / 3)).map { _ in
          "advance R\(random.integer(in: 0...size - 1)) \(phase) \(n)"
        }
      }
      for index in 0..<size / 3 where random.chance(percent: 50) {
        lines.append(
          random.randomElement(of: [
            "crash @", "silence @", "misbehave @ hide-proofs", "misbehave @ invent-proofs",
            "misbehave @ two-faced to R1",
          ]).replacing("@", with: "R\(2 + index)"))
      }
      let tallies = try compare(
        history("n=\(size) clients=3 seed=\(seed)", lines), "seed \(seed): \(lines)")
      mixedCount += tallies.count { $0.otherChoice != nil }
    }
    #expect(mixedCount > Sweep.threshold(10))
  }

  @Test func `a checkpoint carries a request too`() throws {
    let logs = try history(
      "K=1 L=4", ["cut CHECKPOINT *>R1", "request alice append x a", "run 600ms"])
    #expect(try compare(logs, "checkpoint").map(\.keepingCount) == [3])
  }

  @Test func `sixteen replicas have 3,003 choices`() throws {
    let (_, all, choices) = try evaluate(
      history("n=16", ["advance R5 prepared 1", "end-view", "run 110ms"]))
    let tally = try #require(choices).tally(of: all.fates[0])
    #expect(tally.choiceCount == 3_003 && tally.keepingCount == 2_002)
  }

  @Test func `a choice can be played although the timers expire one by one`() throws {
    let cuts = ["R0", "R1", "R3"].map { "cut PREPARE *>\($0) v0" }
    let history = try history("", cuts + ["request alice append x a", "run 5s"])
    let (record, all, choices) = try evaluate(history)
    let senders = try #require(choices?.tally(of: all.fates[0]).otherChoice)
    #expect(
      try ChoicePlan(choosing: senders, for: record, in: history).keeps(all.fates[0])
        != all.fates[0].survives)
  }
}
