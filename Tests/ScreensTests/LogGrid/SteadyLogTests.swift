import Cells
import Evidence
import Language
import PBFT
import SeedSupport
import Simulation
import Testing

@testable import Screens

/// Plays runs with traffic and faults, and compares each frame with the one before.
@Suite struct `The picture of a running cluster` {
  /// The places of everything that must not move.
  private struct Places {
    var rows: [String: Int] = [:]
    let clients: [String]
    let columns: [LogAxis.Column]
    /// The sequence numbers that have a cell for another reason than their page.
    let hasConflict: Bool
    let screen: CellBuffer

    init(_ driver: ScreenDriver) {
      let grid = driver.logGrid
      screen = grid.screen
      columns = grid.columns.filter { !$0.isFolded }
      hasConflict = grid.heading.contains(#/≠|FORK|CONFLICT/#)
      for (index, row) in grid.rows.enumerated() { rows["log \(index)"] = row.y }
      var clients: [String] = []
      for part in parts(of: driver.model, driver.size) where !part.region.isEmpty {
        rows[part.name] = part.region.y
        guard part.name == "clients" else { continue }
        for (offset, line) in screen.lines(of: part.region).enumerated() {
          guard let name = line.split(separator: " ").first.map(String.init) else { continue }
          clients.append(name)
          rows["client " + name] = part.region.y + offset
        }
      }
      self.clients = clients
    }
  }

  @Test(
    arguments: [
      ("", 80, 24), ("", 120, 36), ("clients=4 batch=2", 100, 34), ("K=100 L=200", 80, 24),
      ("n=7", 120, 36), ("protocol=vr", 80, 24), ("protocol=paxos", 200, 55),
    ], Seeds.sweep(1...6).map(Int.init))
  func `no log, lane or column moves without a reason`(
    cluster: (settings: String, columns: Int, rows: Int), seed: Int
  ) throws {
    try compareFrames(cluster: cluster, seed: seed, count: Sweep.count(80, atLeast: 32))
  }

  private func compareFrames(
    cluster: (settings: String, columns: Int, rows: Int), seed: Int, count: Int
  ) throws {
    var run = try RandomRun(cluster.settings, seed: seed)
    run.driver.resize(cluster.columns, cluster.rows)
    var before = Places(run.driver)
    for frame in 0..<count {
      if frame % 8 == 7 { run.advance() }
      if !run.driver.model.isRunning { run.driver.type(".") }
      for _ in 0..<6 { _ = run.driver.model.update(.tick) }
      let after = Places(run.driver)
      var bothScreens: String { "\(before.screen.text)\n\(after.screen.text)" }
      for (name, y) in after.rows
      where !name.hasPrefix("client ") || after.clients == before.clients {
        try #require(before.rows[name] == y, "\(name)\n\(bothScreens)")
      }
      if !before.hasConflict, !after.hasConflict, !mustMove(before.columns, run.driver) {
        try #require(
          after.columns.map(\.x) == before.columns.map(\.x)
            && after.columns.map(\.sequences) == before.columns.map(\.sequences),
          "\n\(bothScreens)")
      }
      before = after
    }
    #expect(run.driver.model.world.lastSequence.number > 1)
  }

  /// In this run, H goes from 95 to 100 while the page stays.
  @Test func `no column moves when the high watermark gains a digit`() throws {
    try compareFrames(cluster: ("clients=4 batch=2", 100, 34), seed: 4, count: 80)
  }

  /// Whether the newest window or, if that is too long, the cluster's work has left the cells.
  private func mustMove(_ columns: [LogAxis.Column], _ driver: ScreenDriver) -> Bool {
    let page = columns[0].sequences.lowerBound...columns[columns.count - 1].sequences.upperBound
    let world = driver.model.world
    if let high = world.pbftReplicas.map(\.highWatermark).max(),
      world.settings.logSize <= columns.count
    {
      return !page.contains(high)
    }
    // The first cell of a later page is also the last one of the page before.
    let front = driver.scene.logGrid.front
    return !page.contains(front) || front == page.lowerBound && front.number > 1
  }
}
