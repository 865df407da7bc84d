import Cells
import PBFT
import Simulation
import Testing

@testable import Screens

@Suite struct `Zooming in on one pane` {
  @Test
  func `pressing z shows the selected replica in full detail, and Esc returns to the overview`()
    throws
  {
    var driver = try ScreenshotState.changed.driver()
    driver.press(.character("z"))
    driver.dismissNotice()
    #expect(driver.model.display.isZoomed)
    for (columns, rows) in ScreenRenderingTests.sizes + [(60, 18), (300, 100)] {
      let text = driver.render(columns, rows).text
      for other in [0, 2, 3] { #expect(driver.pane(of: ReplicaID(other), columns, rows) == nil) }
      #expect(text.contains("━ R1 ★") && text.contains("timers") && text.contains(#/x +(= )?ab/#))
      #expect(text.contains("accepts the result"))
    }
    let text = driver.render(160, 45).text
    let replica = driver.model.world.replicas[1]
    for slot in replica.log.slots where slot.prePrepare != nil {
      let prepareCount = slot.matchingPrepareCount(in: driver.model.world.settings)
      let voters = slot.prepares.map(\.replica).sorted().map(\.description).joined(separator: " ")
      #expect(text.contains("\(prepareCount) of 2 ") && text.contains(voters), "\(text)")
    }
    try expectGolden(driver.render(80, 24), "zoom-replica-80x24")
    driver.press(.tab)
    #expect(driver.model.replica == ReplicaID(2) && driver.text.contains("━ R2 "))
    driver.press(.escape)
    #expect(!driver.model.display.isZoomed && driver.pane(of: ReplicaID(3), 80, 24) != nil)
  }

  @Test
  func `zooming on the message list shows every message in flight`() throws {
    var driver = try ScreenshotState.changing.driver()
    driver.press(.down, .character("w"), .character("z"))
    driver.dismissNotice()
    let inFlight = driver.model.world.inFlight
    for (columns, rows) in ScreenRenderingTests.sizes + [(60, 18)] {
      var listedIDs: Set<Int> = []
      driver.press(.up, times: inFlight.count)
      for _ in inFlight {
        let lines = driver.render(columns, rows).text.split(separator: "\n")
        for envelope in inFlight {
          let row = lines.first {
            $0.contains("#\(envelope.id) ") && $0.hasPrefix("┃")
          }
          guard let row else { continue }
          listedIDs.insert(envelope.id)
          #expect(row.contains("\(envelope.from)►\(envelope.to)"))
          #expect(row.contains(envelope.message.kind.rawValue))
          #expect(!envelope.isHeld || row.contains("held"))
        }
        driver.press(.down)
      }
      #expect(listedIDs == Set(inFlight.map(\.id)), "\(columns)x\(rows)")
    }
    try expectGolden(driver.render(80, 24), "zoom-messages-80x24")
    _ = driver.model.update(.resize(Size(columns: 80, rows: 24)))
    let lines = driver.render(80, 24).text.split(separator: "\n")
    let firstVisibleEnvelope = try #require(
      inFlight.first { envelope in lines.contains { $0.contains("#\(envelope.id) ") } })
    let y = try #require(lines.firstIndex { $0.contains("#\(firstVisibleEnvelope.id) ") })
    _ = driver.model.update(.mouse(MouseEvent(.left, at: Position(x: 8, y: y))))
    #expect(
      driver.model.cursor.selectedMessageID == firstVisibleEnvelope.id
        && driver.model.display.isZoomed)
  }

  @Test func `z closes a window and zooms, but is text in a search`() throws {
    var driver = try ScreenDriver()
    driver.press(.character("?"), .escape, .character("p"), .character("z"))
    #expect(driver.model.display.isZoomed && driver.model.window == nil)
    driver.press(.escape, .character("S"), .character("z"))
    #expect(!driver.model.display.isZoomed && driver.model.activeFilter?.text == "z")
  }

  @Test func `pressing z enlarges the timeline or sequence diagram and shows how to go back`()
    throws
  {
    for tabKey: Key in [.character("T"), .character("L")] {
      var driver = try ScreenshotState.changing.driver()
      driver.press(tabKey)
      let normalRegion = try #require(driver.region(of: "page", 80, 24))
      driver.press(.character("z"))
      #expect(driver.text.containsWords("press z or Esc to go back"))
      let zoomedRegion = try #require(driver.region(of: "page", 80, 24))
      #expect(zoomedRegion.rows > normalRegion.rows)
    }
  }
}

extension ScreenDriver {
  fileprivate func region(of part: String, _ columns: Int, _ rows: Int) -> Region? {
    parts(of: model, Size(columns: columns, rows: rows)).first { $0.name == part }?.region
  }
}
