import Cells
import Evidence
import Explanations
import PBFT
import Simulation
import Testing

@testable import Screens

/// The View change tab must keep explaining each re-proposal in the NEW-VIEW's set O, whatever
/// happens after the view has started.
@Suite struct `Reasons for re-proposals on the View change tab` {
  @Test
  func `a re-proposal's explanation names the view and senders of its prepared certificate`()
    throws
  {
    var driver = try ScreenDriver()
    // R1, the next primary, misses the PRE-PREPARE for the request that R2 and R3 prepare.
    for line in [
      "run until R0 pre-prepared 1", "drop PRE-PREPARE R0>R1 v0 n1", "run until R3 prepared 1",
      "cut REQUEST *>R1", "crash R0", "run 6s", "heal", "restart R0", "request bob append x b",
      "run 2s",
    ] { driver.command(line) }
    var checkedStepCount = 0
    for step in 1...driver.model.history.end {
      driver.model.goTo(step: step)
      driver.press(.character("V"))
      let table = driver.model.viewChangeTable
      guard !table.record.newViews.isEmpty else { continue }
      checkedStepCount += 1
      let row = try #require(table.derivations[0].rows.first)
      let certificateSenders = row.certificates[0].reportingReplicas.map(\.description).joined(
        separator: " ")
      let captions = ViewChangeDrawing(scene: driver.scene, tab: ViewChangeTab()).captions(
        of: table)
      let reason = try #require(captions.lines.first { $0.hasPrefix("O has A at seq 1") })
      let allowedPhrases: [String] = [
        "reported by \(certificateSenders))", "one certificate (from \(certificateSenders))",
      ]
      #expect(
        allowedPhrases.contains { reason.contains($0) } && reason.contains("view 0"),
        "\(step): \(reason)")
      #expect(reason.contains(#/R1 ha[sd] only the digest of A/#), "\(step): \(reason)")
      #expect(driver.shows("A keeps seq 1"), "\(step): \(driver.text)")
    }
    #expect(checkedStepCount > 40)
  }

  @Test
  func `disabling the rule that fills sequence gaps does not change how a past NEW-VIEW is shown`()
    throws
  {
    var driver = try ScreenDriver()
    for line in ["request bob append x b", "run until R0 pre-prepared 2"]
      + (1...3).map({ "drop PRE-PREPARE R0>R\($0) v0 n1" })
      + ["run until R3 prepared 2", "crash R0", "run 6s"]
    { driver.command(line) }
    driver.press(.character("V"))
    let rows = driver.model.viewChangeTable.derivations.map(\.rows)
    #expect(rows.first?.first?.proposedDigest == Batch.null.digest, "\(driver.text)")
    driver.command("rule null-request off")
    #expect(driver.model.viewChangeTable.derivations.map(\.rows) == rows)
  }
}
