import Cells
import Evidence
import GoldenSupport
import Language
import PBFT
import SeedSupport
import Simulation
import Testing

@testable import Screens

@Suite struct `The View change tab with MACs` {
  private func driver(_ scenarioName: String) throws -> ScreenDriver {
    var driver = try ScreenDriver(waitScenario: scenarioName)
    driver.press(.character("V"))
    return driver
  }

  @Test(arguments: [(80, 24), (120, 36)])
  func `the tab shows the VIEW-CHANGEs while the new primary cannot yet choose what to propose`(
    _ columns: Int, _ rows: Int
  )
    throws
  {
    let screen = try driver("undecided").render(columns, rows)
    try expectGolden(screen, "viewchange-claims-\(columns)x\(rows)")
  }

  @Test(arguments: [
    ("unacknowledged", "R1 has 2 of 3 required acknowledged VIEW-CHANGEs"),
    ("unacknowledged", "R3 timed out nothing needs ACK"),
    ("no-checkpoint", "Cannot use checkpoint 0: held by 2 (need 2), not yet passed by 2 (need 3)"),
    ("missing-body", "R1 must fetch A before it can re-propose it at seq 1"),
    ("unconfirmed", "R2 cannot verify R3's VIEW-CHANGE in the NEW-VIEW"),
    ("rolled-back", "R0, R1, R2 and R3 rolled back the tentative execution of A at seq 1"),
  ])
  func `the View change tab says what a replica is waiting for`(
    _ scenarioName: String, _ expectedText: String
  )
    throws
  {
    let driver = try driver(scenarioName)
    let text = scenarioName == "rolled-back" ? driver.viewChangeDetails : driver.text
    #expect(text.containsWords(expectedText), "\(text)")
  }

  @Test func `a NEW-VIEW is shown as verified once the backup gets the missing VIEW-CHANGE-ACKs`()
    throws
  {
    var driver = try driver("unconfirmed")
    driver.command("heal")
    driver.command("run until R2 view 1")
    let lines = try #require(driver.model.viewChangeLines(for: []))
    #expect(
      lines.contains { $0.hasPrefix("R2 verified X against V and entered view 1") }, "\(lines)")
    #expect(lines.count { $0.hasPrefix("NEW-VIEW from R1") } == 1)
    #expect(lines.contains("VIEW-CHANGE from R3!: acknowledged to R1 by R0 (1 needed)"), "\(lines)")
  }

  @Test(arguments: [
    ("own-words", "R0 (2) forged"),
    ("checkpoint-choice", "Starts from checkpoint 5, as checkpoint-choice is disabled"),
    ("vouched-prepared", "seq 1 gets d6c3: vouched-prepared is disabled"),
  ])
  func `the tab shows the faulty view change that results when a safety check is disabled`(
    _ rule: String, _ expectedText: String
  )
    throws
  {
    let driver = try ViewChangeTabTests.lessonDriver("rules/\(rule)", stop: 20)
    let text = driver.render(120, 36).text + driver.viewChangeDetails
    #expect(text.containsWords(expectedText), "\(text)")
  }

  @Test func `a VIEW-CHANGE that falsely reports a prepared request is marked as forged`()
    throws
  {
    let scenario = try Scenario(parsing: Checkout.text(of: "demos/35-why-macs.pbft"))
    var driver = try ScreenDriver(lesson: Lesson(scenario))
    let problem = driver.model.playLesson(to: 11)
    try #require(problem == nil)
    let text = driver.render(80, 24).text
    #expect(text.containsWords("R3 ◆ forged D v0 A ✓") && !text.containsWords("R3 ◆ ("), "\(text)")
    #expect(
      text.containsWords("NEW-VIEW (X) A B null D"), "\(text)")
  }

  @Test func `if two requests are reported as prepared, the tab explains which one is re-proposed`()
    throws
  {
    var driver = try ScreenDriver(
      "n=7 auth=macs latency=60ms", "run 500ms", "misbehave R2 invent-prepared", "crash R0",
      "request bob append x b", "run until R3 view 1")
    driver.press(.character("V"))
    let text = driver.render(120, 36).text
    #expect(
      text.containsWords("seq 1 gets A: 3 or more pre-prepared A, and 5 or more claim nothing")
        && text.containsWords("R2's claim of B fails: only R2"), "\(text)")
  }

  @Test func `the tab shows a null request at a sequence number that no replica prepared`()
    throws
  {
    var driver = try ScreenDriver(
      "n=7 auth=macs latency=60ms", "cut PREPARE *>* n1 v0", "request bob append x b", "run 500ms",
      "crash R0", "run until R3 view 1")
    driver.press(.character("V"))
    for (columns, rows) in [(80, 24), (120, 36)] {
      let text = driver.render(columns, rows).text
      #expect(
        text.containsWords("NEW-VIEW (X) null request B") && text.containsWords("A loses seq 1"),
        "\(text)")
      #expect(text.containsWords("R2 timed out A pre-prepared B in view 0"), "\(text)")
    }
  }

  @Test(arguments: [4, 7])
  func `with MACs, the tab lists the same VIEW-CHANGEs that the new primary uses`(
    _ replicaCount: Int
  )
    throws
  {
    var comparisonCount = 0
    for seed in Seeds.sweep(1...6, atLeast: 2) {
      var fuzzer = try ViewChangeFuzzer(seed, replicas: replicaCount, usesMACs: true)
      for _ in 0..<5 {
        for _ in 0..<12 { try fuzzer.performRandomCommand() }
        for replica in fuzzer.world.replicas
        where !fuzzer.world.isFaulty(replica.id) && replica.view > View(0) {
          let viewChangeRecord = fuzzer.record(of: replica.view)
          // A VIEW-CHANGE that is resent with new MACs still counts as the same message.
          #expect(
            viewChangeRecord.viewChanges.count { $0.sender == replica.id } <= 1, "seed \(seed)")
          guard replica.isPrimary, !fuzzer.world.isCrashed(replica.id) else { continue }
          comparisonCount += 1
          let newViewComputation = try #require(
            viewChangeRecord.derivations(in: fuzzer.world).first)
          let usedViewChanges =
            replica.isActive ? replica.newView?.viewChanges : replica.acknowledgedViewChanges
          #expect(
            newViewComputation.viewChanges == usedViewChanges && newViewComputation.isCorrect,
            "seed \(seed)")
        }
        let text = Model(history: fuzzer.history).viewChangeLines(for: [])?.joined(separator: "\n")
        #expect(text?.contains(#/proof|certificate|signed|signature/#) == false, "\(text ?? "")")
      }
    }
    guard Seeds.fromEnvironment == nil else { return }
    #expect(comparisonCount > 0)
  }
}
