import Evidence
import Explanations
import PBFT
import SeedSupport
import Simulation
import Testing

@Suite struct `Rounds of random runs` {
  @Test func `rounds only group steps, and their sentences and arrows agree with the trace`() throws
  {
    var counts: [String: Int] = [:]
    // In run 329, views fail although replicas execute tentatively.
    for seed in Seeds.sweep(1...66, keeping: [329]) {
      let run = try FaultyRun(seed: seed, faultCount: 1 + Int(seed % 3))
      var (history, stops, log, sentence) = (run.history, [0], MessageDiagramLog(), "")
      func check(_ subject: String, _ holds: Bool) {
        counts[subject, default: 0] += 1
        if !holds {
          fail(
            "\(subject) at step \(stops.last ?? 0): \(sentence)\n\(run.lines.joined(separator: "; "))",
            seed)
        }
      }
      history.seek(0)
      while stops.count < 30, history.step < 1_500, let round = history.round(after: history.step) {
        let first = history.step + 1
        try history.perform(.next(.round))
        stops.append(history.step)
        sentence = RoundFormatter(round, in: history).sentences[0]
        let judge = RoundJudge(history, since: first, check: check)
        judge.checkSentence(sentence)
        judge.checkViewChanges(in: round)
        log.update(from: history)
        let request = log.focus(in: history.world, chosen: round.sequence).request
        guard let diagram = request.flatMap({ log.wholeDiagram(of: $0, in: history.world) }) else {
          continue
        }
        judge.checkArrows(of: diagram)
        judge.checkArrows(of: diagram.folded(toFit: 54) { $0.kind == nil ? 3 : 9 })
      }
      var stepped = run.history
      while stepped.step < history.step { try stepped.advance() }
      check(
        "same trace",
        stepped.traceEvents(in: 0...history.step) == history.traceEvents(in: 0...history.step))
      for stop in stops.dropLast().reversed() {
        try history.perform(.previous(.round))
        check("same stops", history.step == stop)
      }
    }
    if Sweep.isExtended { print(counts.sorted { $0.key < $1.key }) }
    guard Seeds.fromEnvironment == nil else { return }
    for subject in [
      "prepares", "executes", "times out", "starts", "lost", "has not", "arrow", "wait", "votes",
      "formula",
    ] {
      #expect(counts[subject, default: 0] > Sweep.threshold(5), "\(subject)")
    }
  }

  @Test func `every vote that a quorum counts has appeared in a sentence`() throws {
    var count = 0
    for seed in Seeds.sweep(1...132) {
      let run = try FaultyRun(seed: seed, faultCount: 1 + Int(seed % 2))
      var history = run.history
      try history.perform(.run(.seconds(6)))
      var clauses: [Substring] = []
      for round in history.rounds(since: 0).prefix(while: { $0.kind != .failedViews }) {
        clauses += RoundFormatter(round, in: history).sentences[0].split(separator: "; ")
        for vote in round.events.flatMap(\.trace).flatMap({ countedVotes(in: $0, history.world) }) {
          let request = vote.digest.map(history.world.formatter.name) ?? ""
          let hasAppeared = clauses.contains { clause in
            guard let verb = clause.firstRange(of: #/sends? |forges /#) else { return false }
            let hasSender =
              clause[..<verb.lowerBound].contains("\(vote.author)") || clause.contains("4 replicas")
            let hasRequest = clause.split { !$0.isLetter }.contains {
              [request, "requests"].contains(String($0))
            }
            return hasSender && hasRequest
              && clause[verb.upperBound...].contains(vote.kind.rawValue)
          }
          count += 1
          if !hasAppeared {
            fail(
              "\(vote.kind) \(request) of \(vote.author): \(run.lines.joined(separator: "; "))",
              seed)
          }
        }
      }
    }
    #expect(count > Sweep.threshold(1_000) || Seeds.fromEnvironment != nil)
  }

  private func countedVotes(in event: TraceEvent, _ world: World) -> [Message] {
    guard case .write(let id, let record) = event.kind, !world.isFaulty(id) else { return [] }
    return switch record {
    case .prepared(let proof, _): proof.prepares.map(Message.prepare)
    case .committed(_, let commits, _): commits.map(Message.commit)
    default: []
    }
  }

  @Test(arguments: [
    "R1 and R2 execute A and reply.", "R0 accepts A.", "R1 accepts B.", "R3 holds B.",
    "R1 times out.", "R1 holds 3 COMMITs.", "R1 holds 1 PREPARE (2f).",
    "2 PREPAREs are lost.", "R1 accepts A and sends its COMMIT.", "R3 has no proposal for seq 1.",
  ])
  func `the judge notices a false sentence`(sentence: String) throws {
    var history = History(Configuration(scheme: .ideal))
    try history.perform(.request(ClientID(0), .append(key: "x", value: "a")))
    for _ in 0..<2 { try history.perform(.next(.round)) }
    var isTrue = true
    RoundJudge(history, since: 3) { isTrue = isTrue && $1 }.checkSentence(sentence)
    #expect(!isTrue)
  }

  @Test func `a sentence counts the rounds that were folded into it`() throws {
    var history = History(Configuration(scheme: .ideal))
    try history.perform(.request(ClientID(0), .append(key: "x", value: "a")))
    let rounds: [Round] = try (0..<2).map { _ in
      let round = try #require(history.round(after: history.step))
      try history.perform(.next(.round))
      return round
    }
    let single: String = RoundFormatter(rounds[1], in: history).sentences[0]
    let folded: String = RoundFormatter(rounds[1].folding(rounds[0]), in: history).sentences[0]
    #expect(!single.contains("rounds later") && folded.hasPrefix("2 rounds later, "))
  }

  @Test func `the stops are the same in both directions across a block of a long run`() throws {
    var history = History(Configuration(scheme: .ideal))
    try history.perform(.load(every: .milliseconds(300)))
    try history.perform(.forward(8_170))
    let stops = try (0..<10).map { _ in
      try history.perform(.next(.round))
      return history.step
    }
    #expect(stops[0] < 8_192 && stops[9] > 8_192)
    for stop in stops.dropLast().reversed() {
      try history.perform(.previous(.round))
      #expect(history.step == stop)
    }
  }
}
