import Cells
import Evidence
import Explanations
import Language
import PBFT
import SeedSupport
import Simulation
import Testing

@testable import Screens

/// Compares the characters of the log grid with the replicas' own state.
struct LogGridPropertyTests {
  @Test(
    arguments: [
      "clients=5", "K=2 L=4 W=4", "K=100 L=200 W=100 clients=8", "batch=3 W=2 clients=6",
      "tentative=on",
      "auth=macs", "n=7", "n=16", "spare=2", "protocol=vr", "protocol=paxos clients=4",
    ], Seeds.sweep(1...2).map(Int.init))
  func everyCellAndWatermarkAgreesWithItsReplica(settings: String, seed: Int) throws {
    var run = try RandomRun(settings, seed: seed)
    for _ in 0..<(settings == "n=16" ? Sweep.count(6, atLeast: 2) : Sweep.count(25, atLeast: 8)) {
      run.advance()
      var driver = run.driver
      driver.resize(run.number(in: 44...200), run.number(in: 16...56))
      if run.number(in: 0...3) == 0 { driver.type("+") }
      try expectAgreement(driver)
    }
  }

  @Test(arguments: Seeds.sweep(1...12).map(Int.init))
  func nothingInProgressIsHiddenAt80x24(seed: Int) throws {
    var run = try RandomRun(seed.isMultiple(of: 2) ? "" : "clients=5", seed: seed)
    var checkedCount = 0
    for _ in 0..<40 {
      run.advance()
      let (grid, world) = (run.driver.logGrid, run.driver.model.world)
      for replica in world.pbftReplicas where !world.isCrashed(replica.id) {
        for slot in replica.log.slots
        where slot.sequence > replica.lastExecuted && slot.prePrepare != nil {
          try #require(
            grid.rows[replica.id.index][slot.sequence.number] != nil,
            "\(slot.sequence)\n\(run.driver.text)")
          checkedCount += 1
        }
      }
    }
    #expect(checkedCount > 40)
  }

  private func expectAgreement(_ driver: ScreenDriver) throws {
    let (grid, world) = (driver.logGrid, driver.model.world)
    let screen = draw(driver.model, driver.size).text
    try #require(grid.rows.count == world.machines.count, "\(screen)")
    for (id, row) in zip(world.machines, grid.rows) {
      for (left, right) in zip(row.entries, row.entries.dropFirst()) {
        try #require(
          left.sequences.upperBound + 1 == right.sequences.lowerBound
            || grid.heading.contains("…\(right.sequences.lowerBound)"), "\(screen)")
      }
      for entry in row.entries {
        let text = String(entry.text.prefix { $0 != "≠" }).replacing("-", with: "null")
        for n in entry.sequences.map(SequenceNumber.init) {
          let allowed = allowedTexts(n, id, driver.scene, isFolded: entry.sequences.count > 1)
          try #require(allowed.contains(text), "\(id) \(n)\n\(screen)")
          let shownMarks = n.number == entry.sequences.upperBound ? entry.marks : ""
          try #require(shownMarks == marks(n, world.pbftReplica(id)), "\(id) \(n)\n\(screen)")
        }
      }
      guard let replica = world.pbftReplica(id) else { continue }
      let (low, high) = (replica.lowWatermark.number, replica.highWatermark.number)
      #expect(row.opensAtStart == (low == row.entries[0].sequences.lowerBound - 1), "\(screen)")
      if grid.heading.hasSuffix("watermarks") { #expect(row.line.hasSuffix(" h=\(low) H=\(high)")) }
      if grid.heading.hasSuffix("h-H") { #expect(row.line.hasSuffix(" \(low)-\(high)")) }
    }
  }

  private func marks(_ n: SequenceNumber, _ replica: Replica?) -> String {
    guard let replica else { return "" }
    if n == replica.lowWatermark { return "▼[" }
    let isUnstable =
      n > replica.lowWatermark && replica.ownCheckpoints.contains { $0.sequence == n }
    return (isUnstable ? "▽" : "") + (n == replica.highWatermark ? "]" : "")
  }

  private func allowedTexts(_ n: SequenceNumber, _ id: ReplicaID, _ scene: Scene, isFolded: Bool)
    -> [String]
  {
    let world = scene.world
    let replica = world.pbftReplica(id)
    let slot = replica?.log[n]
    func cell(_ digest: Digest?, _ symbols: String...) -> [String] {
      let size = slot?.batches.first { $0.digest == digest }?.requests.count ?? 1
      let name = (digest.map(scene.requestLabel) ?? "") + (size > 1 ? "×\(size)" : "")
      return symbols.map { (isFolded ? "" : name) + $0 }
    }
    if n <= world.lastExecuted(of: id) {
      let executed = world.executedDigest(at: n, by: id)
      if replica != nil, executed == nil, !isFolded { return ["↓"] }
      let isFork = world.violations.contains { $0.invariant == .agreement && $0.sequence == n }
      guard n <= replica?.lowWatermark ?? .zero else { return cell(executed, isFork ? "!" : "✓") }
      return isFolded
        ? ["░", "↓"] : ["░"] + (isFork ? cell(executed, "!") : [])
    }
    let unsent = world.isFaulty(id) ? ["◇"] : []
    guard let replica else {
      guard let row = world.logRow(at: n, of: id) else { return ["·", "□"] }
      return unsent
        + (row.cells[1] == .reached ? cell(row.digest, "▇") : cell(row.digest, "▂", "▂*"))
    }
    if let tentative = replica.tentativeExecution, tentative.sequence == n {
      return cell(tentative.batch.digest, "≈")
    }
    if let undone = replica.rolledBackExecution(at: n) { return cell(undone.batch.digest, "←") }
    if let proposal = slot?.prePrepare {
      let old = proposal.view < replica.view ? "*" : ""
      let symbols: [Phase: String] = [
        .prePrepared: "▂" + old, .prepared: "◢" + old, .committed: "▇",
      ]
      return unsent + cell(proposal.digest, symbols[replica.phase(of: n)] ?? "?")
    }
    if let certificate = slot?.certificate { return cell(certificate.digest, "◢*") }
    if n > replica.highWatermark { return [""] }
    if replica.log.slots.contains(where: { $0.sequence > n && $0.prePrepare != nil }) {
      return ["□"]
    }
    return n > world.lastSequence ? ["·"] : ["·", "□"]
  }
}
