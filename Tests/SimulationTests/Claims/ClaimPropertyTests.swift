import Evidence
import Explanations
import PBFT
import SeedSupport
import Simulation
import Testing

@Suite struct `Every claim is a fact of its run` {
  private func name(of claim: Any) -> String {
    Mirror(reflecting: claim).children.first?.label ?? "\(claim)"
  }

  @Test func `in an outcome, which has one subject and fits into four rows`() throws {
    var counts: [String: Int] = [:]
    for seed in Seeds.sweep(1...420, atLeast: 42) {
      let run = try VariedRun(seed: seed)
      var history = run.history
      let (outcome, causes) = try history.runToOutcome(inSlicesOf: 5_000)
      let sentences = OutcomeFormatter(outcome, causes).sentences
      let caption = sentences.joined(separator: " ")
      let judge = OutcomeClaimJudge(outcome, in: history)
      let summary = causes.summary
      var problems: [String] = []
      for claim in summary.result + summary.faults + summary.step + summary.further.joined() {
        counts[name(of: claim), default: 0] += 1
        if !judge.holds(claim) { problems.append(name(of: claim)) }
      }
      if causes.overlap.map(judge.isAboutSubject) == false { problems.append("picture") }
      if !judge.omittedCrashes(from: summary.faults).isEmpty { problems.append("omitted crash") }
      // A caption has 77 of 80 columns.
      if caption.matches(of: #/\S.{0,76}(?= |$)/#).count > 4 { problems.append("rows") }
      if sentences.count > 3 || sentences.contains(where: { $0.contains(". ") }) {
        problems.append("sentences")
      }
      if caption.contains(#/\bwill\b/#) { problems.append("forecast") }
      if !problems.isEmpty { fail("\(problems): \(run)\n\(caption)", seed) }
    }
    expectTested(
      ["result", "leftWaiting", "faults", "obstacle", "defence", "timeouts", "takeover"], counts)
  }

  @Test func `in the text of a running cluster, whose news never returns`() throws {
    var counts: [String: Int] = [:]
    for seed in Seeds.sweep(1...70, atLeast: 7) {
      let run = try VariedRun(seed: 2 * seed)
      var history = run.history
      var events = TraceFacts(history).events
      var log = MessageDiagramLog()
      var position = RunStatus.NewsPosition(after: history.step - 1)
      let end = history.world.now + .seconds(6)
      while history.world.now < end {
        for _ in 0..<history.world.cluster.replicaCount * 2 {
          try history.perform(.step)
          events += history.traceEvents(of: history.step)
        }
        log.update(from: history)
        let world = history.world
        let diagnosis = Diagnosis(
          world.oldestOpenRequest.map { .request($0.name) } ?? .overview, of: world)
        let status = RunStatus(
          of: world, log, diagnosis, focus: log.focus(in: world), after: position)
        let next = status.newsPosition
        if next.isShown,
          next.step < position.step || next.step == position.step && !position.isShown
        {
          fail("old news at step \(history.step): \(run)", seed)
        }
        position = next
        let judge = RunClaimJudge(facts: TraceFacts(events, world.settings), world: world)
        for claim in [status.headline] + status.details {
          counts[name(of: claim), default: 0] += 1
          if !judge.holds(claim) {
            fail("\(claim) at step \(history.step): \(run)".prefix(400) + " … \(run)", seed)
          }
        }
      }
    }
    expectTested(["inView", "noneOverdue", "checkpoint", "waits", "resent", "viewChange"], counts)
  }

  private func expectTested(_ names: [String], _ counts: [String: Int]) {
    if Seeds.fromEnvironment != nil { return }
    if Sweep.isExtended {
      print(counts.sorted(by: <).map { "\($0.key) \($0.value)" }.joined(separator: ", "))
    }
    for name in names { #expect(counts[name, default: 0] > 0, "no run has tested: \(name)") }
  }
}
