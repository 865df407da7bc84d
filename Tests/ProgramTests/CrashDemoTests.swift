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
    func `the replica panes match the simulation while stepping through the primary-crash demo`(
      columns: Int, rows: Int
    ) async throws {
      var runningProgram = try await MirroredTerminal.launch(
        demo: "2-primary-crash.pbft", columns: columns, rows: rows)

      // Each press of Space runs the simulation until the lesson next waits for the user.
      while !runningProgram.hasExecuted(3, at: 2, in: 1) {
        try runningProgram.press(.character(" "), "Space")
        if runningProgram.model.tab != .cluster { try runningProgram.type("C") }
        runningProgram.expectPanesMatchReplicas(try await runningProgram.waitUntilScreenMatches())
      }
      let lastStep = runningProgram.model.history.step
      #expect(lastStep > 100)
      try runningProgram.press(.home, "Home")
      try await runningProgram.waitUntilScreenMatches()
      #expect(runningProgram.model.history.step == 0)

      while runningProgram.model.history.step < lastStep {
        try runningProgram.press(.right, "Right")
        runningProgram.expectPanesMatchReplicas(try await runningProgram.waitUntilScreenMatches())
      }
      #expect(runningProgram.hasExecuted(3, at: 2, in: 1))
      while runningProgram.model.history.step > 0 {
        try runningProgram.press(.left, "Left")
        runningProgram.expectPanesMatchReplicas(try await runningProgram.waitUntilScreenMatches())
      }
    }
  }
}

extension MirroredTerminal {
  fileprivate func hasExecuted(_ sequence: Int, at replica: Int, in view: Int) -> Bool {
    let replica = model.world.replicas[replica]
    return replica.lastExecuted.number >= sequence && replica.view.number == view
  }

  /// Checks that each pane on the screen shows its replica's view, watermarks and phases.
  fileprivate func expectPanesMatchReplicas(_ screen: String) {
    let rows = screen.split(separator: "\n", omittingEmptySubsequences: false).dropFirst()
    let paneWidth = size.columns / 4
    for (index, replica) in model.world.replicas.enumerated() {
      let pane = rows.drop { !$0.hasPrefix("┌") && !$0.hasPrefix("┏") }.map {
        String($0.dropFirst(index * paneWidth).prefix(paneWidth))
      }
      .prefix { !$0.hasPrefix("└") && !$0.hasPrefix("┗") }.joined(separator: "\n")
      let context = "R\(index) at step \(model.history.step) of \(size.columns)x\(size.rows)"

      let viewMatch = pane.firstMatch(of: #/view (\d+)/#)
      #expect(viewMatch.flatMap { Int($0.output.1) } == replica.view.number, "view of \(context)")
      let log = rows.first { $0.hasPrefix(" R\(index) ") } ?? ""
      #expect(
        log.contains("h=\(replica.lowWatermark.number) H=\(replica.highWatermark.number)"),
        "\(context)")
      let slotRows = pane.matches(of: #/(\d+) +[A-Z] +(pre-prepared|prepared|committed|executed)/#)
      let expectsSlotRows =
        replica.lastExecuted > .zero || replica.log.slots.contains { $0.prePrepare != nil }
      #expect(log.contains(#/[A-Z] ?[▂◢▇✓]/#) == expectsSlotRows, "\(context): \(log)")
      #expect(!slotRows.isEmpty || pane.contains(#/no proposal|pre-prep\./#), "\(context): \(pane)")
      for match in slotRows {
        let n = SequenceNumber(Int(match.output.1) ?? 0)
        #expect(
          match.output.2 == (n <= replica.lastExecuted ? "executed" : replica.phase(of: n).name),
          "\(n) at \(context)")
      }
    }
  }
}
