import Evidence
import Explanations
import Language
import PBFT
import SeedSupport
import Simulation
import Testing

@Suite struct `Diagnoses of random faulty states` {
  private static let stateCount: UInt64 = 220

  /// The overview, and the answers about its waits and about one replica's next sequence number.
  private func diagnoses(of world: World, _ seed: UInt64) -> [Diagnosis] {
    let overview = Diagnosis(of: world)
    let id = world.machines[Int(seed) % world.machines.count]
    let goals =
      overview.waits.prefix(1).map(\.goal) + [
        .phase(.executed, world.lastExecuted(of: id).next, at: id)
      ]
    return [overview, Diagnosis(.goals(goals.uniqued()), of: world)]
  }

  private func judge(
    _ world: World, _ context: String, _ seed: UInt64,
    _ totals: inout [String: Int]
  ) throws {
    let diagnoses = diagnoses(of: world, seed).map(\.completed)
    totals["states", default: 0] += 1
    totals["states with a wait", default: 0] += diagnoses[0].waits.isEmpty ? 0 : 1
    if let forecast = diagnoses[0].waits.first?.forecast, forecast != diagnoses[1].waits[0].forecast
    {
      fail("the waiting line and `why` disagree: \(context)", seed)
    }
    for timeout in diagnoses[0].timeoutsInViewChanges {
      var future = world
      let events = try future.perform(
        .run(Duration(microseconds: timeout.time.microseconds - world.now.microseconds)))
      if !DiagnosisJudge.shows(timeout, in: events) {
        fail("\(timeout) does not come: \(context)", seed)
      }
    }
    for wait in diagnoses[1].waits {
      let judge = DiagnosisJudge(world: world, wait: wait)
      var problems = try judge.falsePredictions()
      problems += try wait.suppliers.filter { try !judge.canVote($0) }.map {
        "\($0.replica) cannot vote"
      }

      if !problems.isEmpty {
        let words = DiagnosisFormatter(diagnoses[1], in: world, world.formatter)
        fail("\(problems) \(words.subject(of: wait)): \(words.answer(for: wait)) \(context)", seed)
      }
      let outcome =
        switch wait.forecast {
        case nil: "undecided"
        case .ends(let ending): ending.timeout == nil ? "endings" : "timeouts"
        case .stalls(_, let remedy): remedy.isEmpty ? "stalls without a remedy" : "remedies"
        }
      for key in ["waits", outcome] { totals[key, default: 0] += 1 }
      totals["voters", default: 0] += wait.suppliers.count
    }
  }

  private func checkCoverage(_ totals: [String: Int]) {
    if Sweep.isExtended { print("totals:", totals.sorted(by: <).map { "\($1) \($0)" }) }
    guard Seeds.fromEnvironment == nil else { return }
    for key in ["endings", "timeouts", "remedies", "voters"] {
      #expect(totals[key] ?? 0 > 0, "\(key)")
    }
    #expect(20 * totals["undecided", default: 0] < totals["waits", default: 0])
  }

  @Test func `remedies work, promised events happen and named voters can vote`() throws {
    var totals: [String: Int] = [:]
    for seed in Seeds.sweep(1...Self.stateCount) {
      let scenario = try RandomScenario(seed: seed)
      try judge(try #require(scenario.play()).world, scenario.text, seed, &totals)
    }
    checkCoverage(totals)
  }

  @Test func `the same holds after the many faults of a random walk`() throws {
    var totals: [String: Int] = [:]
    for seed in Seeds.sweep(1...Self.stateCount / 5, atLeast: 9) {
      let world = FaultyClusterKind.allCases[Int(seed % 3)].world(seed: seed)
      try judge(world, "", seed, &totals)
    }
    checkCoverage(totals)
  }

  @Test func `every present fact agrees with the trace`() throws {
    var waitCount = 0
    for seed in Seeds.sweep(1...2 * Self.stateCount) {
      let scenario = try RandomScenario(seed: seed, disablesRule: seed.isMultiple(of: 2))
      let (world, trace) = try #require(scenario.play())
      let judge = PresentFactJudge(
        trace: trace.map(\.kind), faulty: world.machines.filter(world.isFaulty))
      let goals = world.machines.flatMap { id in
        (1...2).map { WaitGoal.phase(.executed, world.lastExecuted(of: id) + $0, at: id) }
      }
      let waits = Diagnosis(of: world).waits + Diagnosis(.goals(goals), of: world).waits
      waitCount += waits.count
      if let wait = waits.first(where: { !judge.falseFacts(in: $0.reason).isEmpty }) {
        let texts = judge.falseFacts(in: wait.reason).map(world.formatter.briefDescription)
        fail("false: \(texts.uniqued()) for \(wait.goal): \(scenario.text)", seed)
      }
    }
    if Sweep.isExtended { print("totals: \(waitCount) chains of present facts") }
    #expect(waitCount > 0)
  }

  @Test func `a fault that changes no message changes no blame`() throws {
    var comparedCount = 0
    for seed in Seeds.sweep(1...Self.stateCount) {
      var scenario = try RandomScenario(seed: seed)
      for _ in 0..<3 {
        let fault = try scenario.lastingFault()
        // A diagnosis follows the correct replicas, so the same ones must be correct in both runs.
        let prefix: [Command] =
          if case .misbehave(let id, _) = fault {
            [.misbehave(id, FaultSpecification(.byHand))]
          } else { [] }
        guard let without = scenario.play(after: prefix),
          let with = scenario.play(after: prefix + [fault]),
          without.trace.filter({ $0.kind.messageWithID != nil }).map(\.kind)
            == with.trace.filter({ $0.kind.messageWithID != nil }).map(\.kind)
        else { continue }
        let blames = [without, with].map { run in
          Set(
            diagnoses(of: run.world, seed)[1].waits.flatMap(\.causes).map { cause -> Reason.Fact in
              // A wider cut that loses just the same messages is the same cause.
              guard case .message(let kind, let from, let to, .cut) = cause.fact else {
                return cause.fact
              }
              return .message(kind, from: from, to: to, .cut(ofSome: false))
            })
        }
        if !blames[0].isEmpty { comparedCount += 1 }
        if blames[0] != blames[1] {
          fail(
            "`\(fault.text)` changes \(blames[0].symmetricDifference(blames[1])): \(scenario.text)",
            seed)
        }
      }
    }
    if Sweep.isExtended { print("totals: \(comparedCount) comparisons of a blame") }
    #expect(comparedCount > Sweep.threshold(44) || Seeds.fromEnvironment != nil)
  }

  @Test func `dividing the work between frames changes no answer`() throws {
    for seed in Seeds.sweep(1...44) {
      for var diagnosis in diagnoses(
        of: try #require(RandomScenario(seed: seed).play()).world, seed)
      {
        let atOnce = diagnosis.completed
        while !diagnosis.isComplete {
          #expect(diagnosis.waits.allSatisfy { $0.forecast == nil && $0.suppliers.isEmpty })
          diagnosis.lookAhead(events: 97)
        }
        #expect(
          diagnosis.waits == atOnce.waits
            && diagnosis.timeoutsInViewChanges == atOnce.timeoutsInViewChanges)
      }
    }
  }
}
