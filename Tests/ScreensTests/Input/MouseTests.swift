import Cells
import PBFT
import SeedSupport
@testable import Screens
import Simulation
import Testing

@Suite struct `The mouse` {
  @Test(arguments: ScreenRenderingTests.sizes)
  func `clicking a replica's pane focuses that replica`(_ columns: Int, _ rows: Int) throws {
    var driver = try ScreenshotState.changing.driver()
    driver.resize(columns, rows)
    for index in [2, 0, 3, 1] {
      let position = try #require(driver.firstPosition(of: "R\(index)"))
      driver.click(position)
      #expect(driver.model.replica == ReplicaID(index) && driver.model.cursor.focus == .replicas)
    }
  }

  @Test(arguments: ScreenRenderingTests.sizes)
  func `a click selects a message in flight`(_ columns: Int, _ rows: Int) throws {
    var driver = try ScreenshotState.request.driver()
    driver.resize(columns, rows)
    driver.type("#")
    for envelope in driver.model.world.inFlight.prefix(3).reversed() {
      guard let position = driver.firstPosition(of: "#\(envelope.id) ") else { continue }
      driver.click(position)
      #expect(
        driver.model.cursor.focus == .messages
          && driver.model.cursor.selectedMessageID == envelope.id)
    }
    #expect(driver.model.cursor.focus == .messages)
  }

  @Test func `clicking a key hint in the footer has the same effect as pressing the key`() throws {
    var driver = try ScreenDriver()
    driver.resize(140, 24)
    let step = driver.model.history.step
    driver.click(try #require(driver.firstPosition(of: "step", row: 23)))
    #expect(driver.model.history.step == step + 1)
    driver.click(try #require(driver.firstPosition(of: "back", row: 23)))
    #expect(driver.model.history.step == step)
    let helpPosition = try #require(driver.firstPosition(of: "help", row: 23))
    driver.click(helpPosition)
    #expect(driver.model.window is HelpWindow)
    #expect(driver.click(try #require(driver.firstPosition(of: "close", row: 23))) == .none)
    let quitPosition = try #require(driver.firstPosition(of: "quit", row: 23))
    #expect(driver.click(quitPosition) == .quit)
  }

  @Test func `clicking above the timeline does not move the simulation to another step`()
    throws
  {
    for (columns, rows) in ScreenRenderingTests.sizes + [(10, 5), (59, 30), (60, 18)] {
      let keySequences: [[Key]] = [
        [], [.character("L")], [.character("?")], [.character(":")], [.character("k")],
      ]
      for (keysIndex, keys) in keySequences.enumerated() {
        var driver = try ScreenshotState.request.driver()
        driver.resize(columns, rows)
        for key in keys { driver.press(key) }
        let step = driver.model.history.step
        for y in Sweep.sample(
          stride(from: -1, through: rows - 3, by: 3), offset: columns + keysIndex)
        {
          for x in stride(from: -1, through: columns + 1, by: 9) {
            var driverCopy = driver
            let clickEffect = driverCopy.click(Position(x: x, y: y))
            #expect(
              clickEffect == .none && driverCopy.model.history.step == step,
              "\(x),\(y) at \(columns)x\(rows) after \(keys): \(driverCopy.model.tab)")
          }
        }
        _ = driver.render(columns, rows)
      }
    }
  }
}

extension ScreenDriver {
  @discardableResult
  fileprivate mutating func click(_ position: Position) -> UpdateEffect {
    model.update(.mouse(MouseEvent(.left, at: position)))
  }

  /// Returns the position of the first occurrence of `text` below the header, optionally within one
  /// row.
  fileprivate func firstPosition(of text: String, row: Int? = nil) -> Position? {
    let rows = draw(model, size).text.split(separator: "\n", omittingEmptySubsequences: false)
    for (y, line) in rows.enumerated() where y > 0 && (row ?? y) == y {
      let start = line.indices.first { line[$0...].hasPrefix(text) }
      if let start { return Position(x: line.distance(from: line.startIndex, to: start), y: y) }
    }
    return nil
  }
}
