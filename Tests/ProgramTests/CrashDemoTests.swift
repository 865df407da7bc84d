import Cells
import PBFT
import Screens
import SeedSupport
import Simulation
import Testing
import TmuxSupport

extension ProgramInTerminal {
  @Suite struct `Stepping through the primary-crash demo` {
    @Test(arguments: Sweep.sample([(80, 24), (100, 28), (160, 45)]))
    func `the logs match the simulation while stepping through the primary-crash demo`(
      columns: Int, rows: Int
    ) async throws {
      var runningProgram = try await MirroredTerminal.launch(
        demo: "2-primary-crash.pbft", columns: columns, rows: rows)

      // Each press of Space runs the simulation until the lesson next waits for the user.
      while !runningProgram.hasExecuted(3, at: 2, in: 1) {
        try runningProgram.press(.character(" "), "Space")
        try await runningProgram.waitUntilScreenMatches()
      }
      if runningProgram.model.tab != .cluster { try runningProgram.type("C") }
      let lastStep = runningProgram.model.history.step
      #expect(lastStep > 100)
      try runningProgram.press(.home, "Home")
      try await runningProgram.waitUntilScreenMatches()
      #expect(runningProgram.model.history.step == 0)

      while runningProgram.model.history.step < lastStep {
        try runningProgram.press(.right, "Right")
        runningProgram.expectLogsMatchReplicas(try await runningProgram.waitUntilScreenMatches())
      }
      #expect(runningProgram.hasExecuted(3, at: 2, in: 1))
      while runningProgram.model.history.step > 0 {
        try runningProgram.press(.left, "Left")
        runningProgram.expectLogsMatchReplicas(try await runningProgram.waitUntilScreenMatches())
      }
    }
  }
}

extension MirroredTerminal {
  fileprivate func hasExecuted(_ sequence: Int, at replica: Int, in view: Int) -> Bool {
    let replica = model.world.replicas[replica]
    return replica.lastExecuted.number >= sequence && replica.view.number == view
  }

  /// Checks that each log on the screen shows its replica's view, watermarks and phases.
  fileprivate func expectLogsMatchReplicas(_ screen: String) {
    let rows = screen.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
      .drop { !$0.hasPrefix(" logs") }
    func column(of index: String.Index, in row: String) -> Int { row[..<index].count }
    let heading = rows.first ?? ""
    let columns = heading.matches(of: #/\d+/#).map {
      (n: SequenceNumber(Int($0.output) ?? 0), x: column(of: $0.range.lowerBound, in: heading))
    }
    let marks: [Phase: [Substring]] = [
      .prePrepared: ["−", "pre-prep"], .prepared: ["=", "prepared"],
      .committed: ["≡", "committed"],
    ]
    for replica in model.world.replicas {
      let context = "\(replica.id) at step \(model.history.step)\n\(screen)"
      let lines = rows.drop { !$0.hasPrefix(" \(replica.id) ") }.prefix(2)
      let log = lines.first ?? ""
      let view = log.firstMatch(of: #/v(?:iew )?(?:\d+►)?(\d+)/#)
      #expect(view.flatMap { Int($0.output.1) } == replica.view.number, "\(context)")
      let low = "h=\(replica.lowWatermark.number)"
      let high = "H=\(replica.highWatermark.number)"
      #expect(lines.contains { $0.contains(low) && $0.contains(high) }, "\(context)")
      let cells = log.matches(of: #/[A-G] {0,2}([−=≡✓]|pre-prep|prepared|committed|executed)/#)
      let hasEntries =
        replica.lastExecuted > .zero || replica.log.slots.contains { $0.prePrepare != nil }
      #expect(cells.isEmpty != hasEntries, "\(context)")
      for cell in cells {
        let x = column(of: cell.range.lowerBound, in: log) + cell.output.0.count / 2
        let n = columns.min { abs($0.x - x) < abs($1.x - x) }?.n ?? .zero
        let expected = n <= replica.lastExecuted ? ["✓", "executed"] : marks[replica.phase(of: n)]
        #expect(expected?.contains(cell.output.1) == true, "\(n) at \(context)")
      }
    }
  }
}
