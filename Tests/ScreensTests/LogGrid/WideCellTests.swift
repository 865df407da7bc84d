import Cells
import Language
import PBFT
import Simulation
import Testing

@testable import Screens

@Suite struct `Cells take the room that there is` {
  private func widths(_ driver: ScreenDriver) -> [Int] { driver.logGrid.columns.map(\.width) }

  @Test(arguments: [(44, 16), (60, 18), (80, 24), (120, 36)], ["", "K=100 L=200"])
  func `the first request's cell spells its phase, inside a visible window`(
    size: (Int, Int), world: String
  ) throws {
    var driver = try ScreenDriver(world)
    driver.resize(size.0, size.1)
    let first = driver.logGrid
    #expect(
      first.columns[0].width >= 11
        && first.columns.dropFirst().allSatisfy { $0.isFolded || $0.width <= 3 })
    driver.command("run until prepared 1 at all correct")
    let grid = driver.logGrid
    #expect(grid.columns.map(\.x) == first.columns.map(\.x))
    for row in grid.rows {
      #expect(row.words.contains(" prepared") && row.opensAtStart, "\(grid.screen.text)")
      #expect(row.entries.last?.marks == "]", "\(grid.screen.text)")
    }
  }

  @Test func `three requests have words at 80x24, and a fourth brings the narrow cells`() throws {
    var driver = try ScreenDriver("", "request alice get x", "request alice get x", "run 2s")
    #expect(driver.logGrid.rows[0].words.contains("A executed B executed C executed"))
    driver.command("request alice get x")
    driver.command("run 1s")
    #expect(Set(widths(driver)) == [3])
  }

  @Test func `traffic has equal cells from its first request`() throws {
    let driver = try ScreenDriver("", "load 100ms", "step 3")
    #expect(widths(driver) == Array(repeating: 3, count: 15))
  }

  @Test func `selecting a free slot moves no column`() throws {
    var driver = try ScreenDriver("", "run 1s")
    let before = widths(driver)
    for _ in 1...10 {
      driver.type("\\")
      #expect(widths(driver) == before)
    }
    #expect(driver.model.cursor.sequence == SequenceNumber(10))
  }

  @Test func `a lesson's first cell is as wide as its last stop allows`() throws {
    let request = "request alice get x; run 1s"
    var driver = try ScreenDriver(
      lesson: "\(request); stop \"One.\"; \(request); \(request); \(request); stop \"Four.\"")
    driver.type(" ")
    let first = driver.logGrid.columns
    driver.type(" ")
    let last = driver.logGrid.columns
    #expect(first.count == 1 && last.count == 4)
    #expect((first[0].x, first[0].width) == (last[0].x, last[0].width))
  }

  @Test func `a lesson with a very long run is not played in advance`() throws {
    let requests = String(repeating: "request alice get x\n", count: 300)
    let preview = LessonPreview(try Scenario(parsing: requests + "run 3600s\nstop \"Done.\""))
    #expect((20..<300).contains(preview.lastSequence.number) && preview.unusedPhases.isEmpty)
    #expect(LessonPreview(try Scenario(parsing: "load 10ms\nrun 3600s")).hasTraffic)
  }
}
