import Cells
import PBFT
import Screens
import Simulation
import Testing
import TmuxSupport

extension ProgramInTerminal {
  @Suite struct `Stepping through the primary-crash demo` {
    @Test(arguments: [(80, 24), (100, 28), (160, 45)])
    func `the replica panes match the simulation at every step of the primary-crash demo`(
      columns: Int, rows: Int
    ) async throws {
      var mirroredTerminal = try await MirroredTerminal.launch(
        demo: "2-primary-crash.pbft", columns: columns, rows: rows)

      // Each press of Space runs the simulation to the next lesson stop, where it waits for the
      // user.
      while !mirroredTerminal.hasExecuted(3, at: 2, in: 1) {
        try mirroredTerminal.press(.character(" "), "Space")
        if mirroredTerminal.model.tab != .cluster { try mirroredTerminal.type("C") }
        mirroredTerminal.expectPanes(try await mirroredTerminal.waitUntilScreenMatches())
      }
      let lastStep = mirroredTerminal.model.history.step
      #expect(lastStep > 100)
      try mirroredTerminal.press(.home, "Home")
      try await mirroredTerminal.waitUntilScreenMatches()
      #expect(mirroredTerminal.model.history.step == 0)

      while mirroredTerminal.model.history.step < lastStep {
        try mirroredTerminal.press(.right, "Right")
        mirroredTerminal.expectPanes(try await mirroredTerminal.waitUntilScreenMatches())
      }
      #expect(mirroredTerminal.hasExecuted(3, at: 2, in: 1))
      while mirroredTerminal.model.history.step > 0 {
        try mirroredTerminal.press(.left, "Left")
        mirroredTerminal.expectPanes(try await mirroredTerminal.waitUntilScreenMatches())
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
  fileprivate func expectPanes(_ screen: String) {
    let rows = screen.split(separator: "\n", omittingEmptySubsequences: false).dropFirst()
    let paneWidth = size.columns / 4
    for (index, replica) in model.world.replicas.enumerated() {
      let pane = rows.map { String($0.dropFirst(index * paneWidth).prefix(paneWidth)) }
        .prefix { !$0.hasPrefix("└") && !$0.hasPrefix("┗") }.joined(separator: "\n")
      let context = "R\(index) at step \(model.history.step) of \(size.columns)x\(size.rows)"

      let viewMatch = pane.firstMatch(of: #/view (\d+)/#)
      #expect(viewMatch.flatMap { Int($0.output.1) } == replica.view.number, "view of \(context)")
      #expect(
        pane.contains("watermarks \(replica.lowWatermark.number)-\(replica.highWatermark.number)"),
        "\(context)")
      let slotRows = pane.matches(of: #/(\d+) +[A-Z] +(pre-prepared|prepared|committed|executed)/#)
      let expectsSlotRows =
        replica.lastExecuted > .zero || replica.log.slots.contains { $0.prePrepare != nil }
      #expect(slotRows.isEmpty != expectsSlotRows, "\(context): \(pane)")
      for match in slotRows {
        let n = SequenceNumber(Int(match.output.1) ?? 0)
        #expect(
          match.output.2 == (n <= replica.lastExecuted ? "executed" : replica.phase(of: n).name),
          "\(n) at \(context)")
      }
    }
  }
}
