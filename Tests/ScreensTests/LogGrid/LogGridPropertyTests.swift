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
            grid.rows[replica.id.index][slot.sequence.number]?.text
              .contains(#/[−=≡◇?]/#) == true,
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
    let headings = grid.heading.matches(of: #/\d+/#).map { Int($0.output) }
    for (id, row) in zip(world.machines, grid.rows) {
      try #require(row.label.hasPrefix("\(id)"), "\(screen)")
      try #require(row.label.hasSuffix(world.summary(of: id).view.name), "\(id)\n\(screen)")
      for entry in row.entries where !entry.isFolded {
        let n = SequenceNumber(entry.sequences.lowerBound)
        try #require(headings.contains(n.number) || grid.heading.contains("FORK"), "\(screen)")
        // The watermarks and a note are written where the replica has no cells.
        let replica = world.pbftReplica(id)
        if let replica, n > replica.highWatermark, replica.log[n]?.prePrepare == nil { continue }
        if let replica, n < replica.lowWatermark, entry.text.contains(#/[a-z\d]|^$/#) { continue }
        let text = entry.text.replacing(#/≠(null|[A-Z]+)/#, with: "")
        try #require(allowedTexts(n, id, driver.scene).contains(text), "\(id) \(n)\n\(screen)")
        try #require(entry.marks == marks(n, replica), "\(id) \(n)\n\(screen)")
      }
      for entry in row.entries where entry.isFolded {
        try expectNoInventedMarks(in: entry, of: id, driver.scene, screen)
      }
      guard let replica = world.pbftReplica(id), driver.size.columns >= 60 else { continue }
      let (low, high) = (replica.lowWatermark.number, replica.highWatermark.number)
      let hasBoth = row.words.contains("h=\(low)") && row.words.contains("H=\(high)")
      #expect(hasBoth || row.words.contains(" \(low)-\(high)"), "\(id)\n\(screen)")
    }
  }

  /// A fold may leave entries out, but has no more marks of a phase than the log has such entries.
  private func expectNoInventedMarks(
    in fold: ParsedLogGrid.Entry, of id: ReplicaID, _ scene: Scene, _ screen: String
  ) throws {
    let low = scene.world.pbftReplica(id)?.lowWatermark.number ?? 0
    let texts = fold.sequences.filter { $0 > low }.map {
      allowedTexts(SequenceNumber($0), id, scene).joined()
    }
    let strip = fold.text.replacing(#/[hH]=/#, with: "")
    for mark in "−=≡✓" {
      let possibleCount = texts.count { $0.contains(mark) }
      try #require(strip.count { $0 == mark } <= possibleCount, "\(id) \(mark)\n\(screen)")
    }
  }

  private func marks(_ n: SequenceNumber, _ replica: Replica?) -> String {
    guard let replica else { return "" }
    if n == replica.lowWatermark { return "▼[" }
    let isUnstable =
      n > replica.lowWatermark && replica.ownCheckpoints.contains { $0.sequence == n }
    return (isUnstable ? "▽" : "") + (n == replica.highWatermark ? "]" : "")
  }

  private func allowedTexts(_ n: SequenceNumber, _ id: ReplicaID, _ scene: Scene) -> [String] {
    let world = scene.world
    let replica = world.pbftReplica(id)
    let slot = replica?.log[n]
    func cell(_ digest: Digest?, _ symbols: String...) -> [String] {
      let size = slot?.batches.first { $0.digest == digest }?.requests.count ?? 1
      let name = (digest.map(scene.requestLabel) ?? "") + (size > 1 ? "×\(size)" : "")
      return symbols.map { name + $0 }
    }
    if n <= world.lastExecuted(of: id) {
      let executed = world.executedDigest(at: n, by: id)
      if replica != nil, executed == nil { return ["↓"] }
      let isFork = world.violations.contains { $0.invariant == .agreement && $0.sequence == n }
      guard n <= replica?.lowWatermark ?? .zero else {
        return cell(executed, "✓") + (isFork ? cell(executed, "!✓") : [])
      }
      return ["─"] + (isFork ? cell(executed, "!✓") : [])
    }
    let unsent = world.isFaulty(id) ? ["◇"] : []
    guard let replica else {
      guard let row = world.logRow(at: n, of: id) else { return ["·", "□"] }
      return unsent
        + (row.cells[1] == .reached ? cell(row.digest, "≡") : cell(row.digest, "−", "−*"))
    }
    if let tentative = replica.tentativeExecution, tentative.sequence == n {
      return cell(tentative.batch.digest, "≈")
    }
    if let undone = replica.rolledBackExecution(at: n) { return cell(undone.batch.digest, "←") }
    if let proposal = slot?.prePrepare {
      let old = proposal.view < replica.view ? "*" : ""
      let symbols: [Phase: String] = [
        .prePrepared: "−" + old, .prepared: "=" + old, .committed: "≡",
      ]
      return unsent + cell(proposal.digest, symbols[replica.phase(of: n)] ?? "?")
    }
    if let certificate = slot?.certificate { return cell(certificate.digest, "=*") }
    if n > replica.highWatermark { return [""] }
    if replica.log.slots.contains(where: { $0.sequence > n && $0.prePrepare != nil }) {
      return ["□"]
    }
    return n > world.lastSequence ? ["·"] : ["·", "□"]
  }
}
