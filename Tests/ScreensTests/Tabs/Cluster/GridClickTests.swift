import Cells
import Evidence
import PBFT
@testable import Screens
import Simulation
import Testing

@Suite struct `Clicks on replica panes, the Why window and the Quorums tab` {
  @Test(arguments: [(80, 24), (100, 28), (160, 45)])
  func `replicas, votes and vote counts on the Quorums tab respond to clicks`(
    _ columns: Int, _ rows: Int
  ) throws {
    var driver = try QuorumsTabTests.Fixture.equivocation.driver()
    driver.resize(columns, rows)
    for index in [3, 1, 2] {
      driver.press(.character("0"))
      driver.click(try #require(driver.firstPosition(of: " R\(index)", below: "▲▼")))
      #expect(driver.model.replica == ReplicaID(index))
    }
    // Select R3. It is still waiting for PREPAREs, so the tab lists the individual PREPARE votes.
    driver.press(.character("3"))
    let x = try #require(driver.firstPosition(of: " R1", below: "▲▼")).x
    let y = try #require(driver.firstPosition(of: "  R3", below: "PREPARE 2f")).y
    driver.click(Position(x: x, y: y))
    #expect(driver.model.replica == ReplicaID(1))
    #expect(driver.model.tabs[QuorumsTab.self].selectedVoteRow == .vote(.prepare, ReplicaID(3)))
    #expect(driver.render(columns, rows).text.contains("vote  R1 stores R3's PREPARE v0 seq 1 B"))
    driver.press(.character("3"))
    let selectedColumnX = try #require(driver.firstPosition(of: "[R3]", below: "▲▼")).x
    driver.click(
      Position(x: selectedColumnX, y: try #require(driver.firstPosition(of: "PREPARE 2f")).y))
    #expect(driver.render(columns, rows).text.contains("Why R3 has not prepared seq 1"))
  }

  @Test func `every cell of the Why window can be selected with a click`() throws {
    var driver = try ScreenshotState.request.driver()
    driver.resize(100, 28)
    driver.press(.character("1"), .character("y"))
    for milestone in Milestone.all(in: .pbft).reversed() {
      let x =
        try #require(driver.firstPosition(of: " \(milestone.name) ", below: " R1 seq ")).x + 2
      for n in [2, 1] {
        let y = try #require(driver.firstPosition(of: "┃    \(n) ", below: " R1 seq ")).y
        driver.click(Position(x: x, y: y))
        guard let cell = driver.model.shownWindow(WhyWindow.self)?.cell else {
          Issue.record("the window is gone")
          return
        }
        #expect(cell.sequence == SequenceNumber(n) && cell.milestone == milestone)
      }
    }
    let step = driver.model.history.step
    driver.click(Position(x: 50, y: 18))
    #expect(driver.model.history.step == step)
  }
}

extension ScreenDriver {
  fileprivate mutating func click(_ position: Position) {
    _ = model.update(.mouse(MouseEvent(.left, at: position)))
  }

  /// Returns the first position of `text` on the screen.
  ///
  /// If the `below` argument is given, the search starts at the first row that contains that
  /// string.
  fileprivate func firstPosition(of text: String, below: String = "") -> Position? {
    let buffer = draw(model, model.display.size)
    let rows = buffer.lines(of: buffer.region)
    let firstRowIndex = below.isEmpty ? 0 : rows.firstIndex { $0.contains(below) } ?? rows.count
    for y in firstRowIndex..<rows.count {
      let row = Array(rows[y])
      let characters = Array(text)
      if let x = row.indices.first(where: { row[$0...].starts(with: characters) }) {
        return Position(x: x, y: y)
      }
    }
    return nil
  }
}
