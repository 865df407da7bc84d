import Cells
import Evidence
import PBFT
import SeedSupport
import Simulation
import Testing

@testable import Screens

@Suite struct `The Ladder tab, which shows a sequence diagram` {
  /// Selects every row of the Ladder tab from the newest to the oldest, and returns the rows in
  /// that order.
  private func selectEveryRow(_ driver: inout ScreenDriver) -> [SequenceDiagramRow] {
    var selectedRows: [SequenceDiagramRow] = []
    while true {
      driver.press(.up)
      guard driver.model.notice == nil, let position = driver.model.ladderTabRows.selectedPosition,
        let diagramRow = driver.model.visibleDiagramRows(9).first(where: {
          $0.diagramRow.position == position
        }
        )?.diagramRow
      else { return selectedRows }
      if selectedRows.contains(where: { $0.position == position }) {
        Issue.record("Up selects \(position) again")
        return selectedRows
      }
      selectedRows.append(diagramRow)
    }
  }

  private func driver(_ history: History) throws -> ScreenDriver {
    var driver = try ScreenDriver()
    driver.model = Model(history: history)
    driver.press(.character("L"), .character(";"))
    return driver
  }

  /// Checks the visible rows of the Ladder tab against the message outcomes found by scanning the
  /// whole trace.
  private func expectVisibleRowsMatch(
    _ model: Model, _ expectedDeliveries: [Int: SequenceDiagramFuzzer.ExpectedDelivery],
    rows: Int = 40, _ seed: UInt64
  ) {
    for (diagramRow, outcomes) in model.visibleDiagramRows(rows) {
      for (copy, outcome) in zip(diagramRow.recipientCopies, outcomes) {
        let expectedDelivery = expectedDeliveries[copy.id]
        #expect(
          outcome.category == expectedDelivery?.status && copy.to == expectedDelivery?.to
            && diagramRow.from == expectedDelivery?.from
            && diagramRow.message == expectedDelivery?.message,
          "seed \(seed): #\(copy.id) \(outcome.category), really \(expectedDelivery?.description ?? "unknown")"
        )
        #expect(
          outcome.isOvertaken == expectedDelivery?.arrivedOutOfOrder, "seed \(seed): #\(copy.id)")
        if outcome.category.isFinal {
          #expect(outcome.time == expectedDelivery?.time, "seed \(seed): #\(copy.id)")
        }
        if case .duplicate(_, let originalID) = diagramRow.content {
          #expect(expectedDelivery?.originalID == originalID)
        }
      }
    }
  }

  @Test(arguments: Seeds.sweep(1...3))
  func
    `the Ladder tab shows each message on exactly one row, with its delivery status`(
      seed: UInt64
    ) throws
  {
    // The tab loads the history in blocks of steps. The run for seed 1 is long enough to need more
    // than one block.
    let fuzzer = try SequenceDiagramFuzzer(seed: seed, steps: seed == 1 ? 1_100 : 250)
    var driver = try driver(fuzzer.history)
    let expectedDeliveries = SequenceDiagramFuzzer.expectedDeliveries(of: fuzzer.history)
    let diagramRows = selectEveryRow(&driver)
    let messageIDs = diagramRows.flatMap { $0.recipientCopies.map(\.id) }
    #expect(
      messageIDs.count == expectedDeliveries.count
        && Set(messageIDs) == Set(expectedDeliveries.keys),
      "seed \(seed)")
    #expect(zip(diagramRows, diagramRows.dropFirst()).allSatisfy { $0.position > $1.position })
    // Check the rows one screenful at a time, from the top.
    var shownIDs: Set<Int> = []
    while driver.model.ladderTabRows.selectedPosition != nil {
      expectVisibleRowsMatch(driver.model, expectedDeliveries, seed)
      shownIDs.formUnion(
        driver.model.visibleDiagramRows(40).flatMap { $0.diagramRow.recipientCopies.map(\.id) })
      for _ in 0..<20 where driver.model.ladderTabRows.selectedPosition != nil {
        driver.press(.down)
      }
    }
    #expect(shownIDs == Set(expectedDeliveries.keys), "seed \(seed)")
    guard seed == 1 else { return }
    // Check that the run is varied enough: it must have messages that were accepted, lost, late,
    // delivered out of order and duplicated.
    let statuses = Set(expectedDeliveries.values.map(\.status))
    #expect(statuses.isSuperset(of: [.counted, .lost, .notNeeded]), "seed \(seed): \(statuses)")
    #expect(
      expectedDeliveries.values.contains { $0.arrivedOutOfOrder }
        && expectedDeliveries.values.contains { $0.originalID != nil })
  }

  @Test
  func `the Ladder tab's messages match the trace after stepping, rewinding or jumping`() throws {
    for seed in Seeds.sweep(4...5) {
      var fuzzer = try SequenceDiagramFuzzer(seed: seed, steps: 250)
      var driver = try driver(fuzzer.history)
      for _ in 0..<20 {
        switch fuzzer.randomInt(below: 6) {
        case 0: driver.command("goto \(fuzzer.randomInt(below: driver.model.history.end))")
        case 1: driver.press(.stepBack, times: 3)
        case 2: driver.press(.up, times: 7)
        case 3: driver.press(.character("n"))
        case 4: driver.press(.character("o"))
        default: driver.press(.step, times: 4)
        }
        expectVisibleRowsMatch(
          driver.model, SequenceDiagramFuzzer.expectedDeliveries(of: driver.model.history), seed)
        #expect(
          driver.model.visibleDiagramRows(40).allSatisfy {
            $0.diagramRow.position.step <= driver.model.world.step
          })
      }
    }
  }

  @Test
  func `the Ladder tab loads a long history incrementally`()
    throws
  {
    let fuzzer = try SequenceDiagramFuzzer(seed: 9, steps: 8_000)
    var driver = try driver(fuzzer.history)
    driver.press(.character("C"))
    driver.command("goto 3000")
    driver.press(.character("L"))
    #expect(driver.model.ladderTabRows.cache.chunks.count <= LadderRowLoader.maxChunkLoadsPerUpdate)
    driver.command("goto 7000")
    #expect(
      driver.model.ladderTabRows.cache.chunks.count <= 2 * LadderRowLoader.maxChunkLoadsPerUpdate)
    expectVisibleRowsMatch(
      driver.model, SequenceDiagramFuzzer.expectedDeliveries(of: driver.model.history), 9)
    driver.press(.character("/"), .down, .right, .escape)
    var previousChunkCount = driver.model.ladderTabRows.cache.chunks.count
    var tickCount = 0
    while driver.model.ladderTabRows.isScanningHistory {
      #expect(driver.model.tickInterval != nil)
      _ = driver.model.update(.tick)
      let chunkCount = driver.model.ladderTabRows.cache.chunks.count
      #expect(chunkCount <= previousChunkCount + LadderRowLoader.maxChunkLoadsPerUpdate)
      (previousChunkCount, tickCount) = (chunkCount, tickCount + 1)
      if tickCount > 10 { break }
    }
    // The model stops requesting timer ticks once its background search for matching rows has
    // finished.
    #expect(!driver.model.ladderTabRows.isScanningHistory && driver.model.tickInterval == nil)
    var expectedDiagram = SequenceDiagramChunk(from: 1)
    driver.model.history.visit(1...7_000) { expectedDiagram.append($0) }
    let filter = driver.model.ladderTabRows.filter
    #expect(
      driver.model.ladderTabRows.matchCount
        == expectedDiagram.diagramRows.count { filter.matches($0) })
    #expect(driver.model.ladderTabRows.matchCount ?? 0 > 0)
  }

  @Test
  func `the Ladder tab can be filtered by message type, replica, sequence number and view`() throws
  {
    let fuzzer = try SequenceDiagramFuzzer(seed: 7, steps: 1_050)
    var driver = try driver(fuzzer.history)
    let allRows = selectEveryRow(&driver)
    driver.press(.escape)
    func expectOnly(_ matches: (SequenceDiagramRow) -> Bool) {
      let expectedRows = allRows.filter(matches)
      for _ in 0..<20 where driver.model.ladderTabRows.isScanningHistory {
        _ = driver.model.update(.tick)
      }
      #expect(driver.model.ladderTabRows.matchCount == expectedRows.count && !expectedRows.isEmpty)
      #expect(selectEveryRow(&driver).map(\.position) == expectedRows.map(\.position))
      driver.press(.escape)
    }
    func chooseFilterOption(_ option: LadderFilterOption, _ key: Key = .enter) throws {
      let position = try #require(driver.model.ladderTabFilterOptions.firstIndex(of: option))
      driver.press(.character("/"), .home)
      driver.press(.down, times: position)
      driver.press(key, .escape)
    }
    try chooseFilterOption(.kind(.message(.prepare)))
    expectOnly { $0.message?.kind == .prepare }
    try chooseFilterOption(.kind(.message(.commit)))
    expectOnly { $0.message?.kind == .prepare || $0.message?.kind == .commit }
    let replica3 = Principal.replica(ReplicaID(3))
    try chooseFilterOption(.node(replica3))
    try chooseFilterOption(.sequence, .right)
    try chooseFilterOption(.sequence, .right)
    #expect(driver.model.ladderTabRows.filter.text(in: .pbft) == "PREPARE, COMMIT for seq 2 at R3")
    expectOnly { diagramRow in
      (diagramRow.message?.kind == .prepare || diagramRow.message?.kind == .commit)
        && diagramRow.message?.sequence?.number == 2
        && (diagramRow.from == replica3
          || diagramRow.recipientCopies.contains { $0.to == replica3 })
    }
    #expect(driver.shows("only PREPARE, COMMIT for seq 2 at R3: "))
    try chooseFilterOption(.everything)
    try chooseFilterOption(.view, .right)
    try chooseFilterOption(.kind(.message(.prepare)), .right)
    expectOnly { $0.message?.kind == .prepare && $0.message?.view == View(0) }
    // While a filter is active, Esc clears it instead of leaving the tab.
    driver.press(.escape)
    #expect(driver.model.tab == .ladder && !driver.model.ladderTabRows.filter.isActive)
    try chooseFilterOption(.kind(.events))
    expectOnly { $0.message == nil }
  }

  @Test func `the Ladder tab's filter rejects a sequence number that has not been assigned`() throws
  {
    var driver = try ScreenshotState.changed.driver()
    driver.press(.character("L"), .character("/"), .down)
    driver.press(.left)
    #expect(
      driver.model.notice?.isError == true && driver.model.ladderTabRows.filter.sequence == nil)
    driver.press(.right, times: 3)
    #expect(driver.model.ladderTabRows.filter.sequence?.number == 2)
    #expect(driver.model.notice?.text == "no sequence number has been assigned above seq 2")
    driver.press(.enter)
    #expect(driver.model.ladderTabRows.filter.sequence == nil)
  }

  @Test
  func `the selected row of the Ladder tab stays selected while stepping`()
    throws
  {
    var driver = try ScreenshotState.request.driver()
    driver.press(.character("L"))
    driver.press(.up, times: 3)
    let position = try #require(driver.model.ladderTabRows.selectedPosition)
    for key: Key in [.right, .right, .left, .right, .character("]")] {
      driver.press(key)
      #expect(driver.model.ladderTabRows.selectedPosition == position)
      let diagram = driver.model.ladderTabDrawing.visibleSequenceDiagram(9)
      #expect(
        diagram.selectedPosition == position
          && diagram.diagramRows.contains { $0.position == position })
    }
    driver.press(.down, times: 40)
    #expect(driver.model.ladderTabRows.selectedPosition == nil)
    driver.press(.step, times: 5)
    let newestVisibleRow = driver.model.visibleDiagramRows(5).last?.diagramRow
    let lastDiagramRow = driver.model.ladderTabDrawing.fullSequenceDiagram.diagramRows.last
    #expect(newestVisibleRow?.position == lastDiagramRow?.position && newestVisibleRow != nil)
  }

  @Test
  func `pressing M on the Ladder tab opens the selected message in the Message tab`() throws {
    var driver = try ScreenshotState.request.driver()
    _ = driver.model.update(.resize(Size(columns: 100, rows: 28)))
    driver.press(.character("L"))
    let inFlightIDs = driver.model.world.inFlight.map(\.id)
    let row = driver.model.visibleDiagramRows(9).last {
      $0.diagramRow.recipientCopies.contains { inFlightIDs.contains($0.id) }
    }
    let diagramRow = try #require(row?.diagramRow)
    driver.model.tabs[LadderTab.self].rowLoader.selectedPosition = diagramRow.position
    driver.press(.character("t"), .character("M"))
    #expect(driver.model.tab == .message)
    #expect(
      driver.model.messageTab.messageID
        == inFlightIDs.first(where: diagramRow.recipientCopies.map(\.id).contains))
    driver.press(.escape)
    #expect(driver.model.tab == .ladder)
    // Click every "►" and "○" on the screen.
    let screen = driver.render(100, 28)
    var selectedMessageCount = 0
    for y in 0..<28 {
      for x in 0..<100 where screen[x, y].glyph == "►" || screen[x, y].glyph == "○" {
        var driverCopy = driver
        _ = driverCopy.model.update(.mouse(MouseEvent(.left, at: Position(x: x, y: y))))
        guard case .messageCopy(let selectedMessage) = driverCopy.model.selection,
          let id = selectedMessage.id
        else {
          continue
        }
        selectedMessageCount += 1
        let visibleRow = driver.model.visibleDiagramRows(20).first {
          $0.diagramRow.recipientCopies.contains { $0.id == id }
        }
        #expect(visibleRow != nil)
      }
    }
    #expect(selectedMessageCount > 0)
  }

  @Test
  func `each delivery status has a distinct glyph, in Unicode and in ASCII`() throws {
    for glyphs in [Glyphs.unicode, .ascii] {
      var model = try ScreenDriver().model
      model.preferences.glyphs = glyphs
      let scene = Scene(model)
      for pointsRight in [true, false] {
        let arrowheads = DeliveryStatus.Category.allCases.map {
          scene.glyph(of: $0, isRight: pointsRight)
        }
        #expect(Set(arrowheads).count == arrowheads.count)
      }
      let deliverySymbols = LadderDrawing(scene: scene, tab: LadderTab()).deliverySymbols
      #expect(Set(deliverySymbols.map(\.right)).count == deliverySymbols.count)
      for case let glyph as Unicode.Scalar in Mirror(reflecting: glyphs.delivery).children.map(
        \.value)
      {
        #expect(
          glyph.isASCII || !glyphs.isASCII && glyph.isOneColumnWide && !glyph.properties.isEmoji)
      }
    }
  }

  @Test
  func `the Ladder tab's vertical lines do not overlap, for a range of widths and cluster sizes`()
    throws
  {
    for replicaCount in [4, 7, 13] {
      let fuzzer = try SequenceDiagramFuzzer(seed: 8, replicas: replicaCount, steps: 120)
      var driver = try driver(fuzzer.history)
      for columns in [60, 64, 72, 80, 100, 160, 300] {
        let layout = LadderTabLayout(
          Region(x: 0, y: 0, columns: columns, rows: 20), hasHeading: false)
        let lanes = driver.model.ladderTabDrawing.laneLayout(
          layout.rowsRegion, driver.model.ladderTabDrawing.visibleSequenceDiagram(20).diagramRows)
        let verticalLinePositions = lanes.nodes.indices.map { lanes.screenColumn(ofLane: $0) }
        #expect(
          zip(verticalLinePositions, verticalLinePositions.dropFirst()).allSatisfy { $1 - $0 >= 2 })
        #expect(
          verticalLinePositions[0] >= 7 && (verticalLinePositions.last ?? 0) < lanes.labelsRegion.x)
        #expect(lanes.labelsRegion.columns >= 8, "\(replicaCount) at \(columns)")
        // The heading row names every replica.
        let screen = driver.render(columns, 24)
        let headingRow = screen.lines(of: screen.region)[2]
        for replica in 0..<replicaCount {
          #expect(headingRow.contains("\(replica)"), "\(headingRow)")
        }
        driver.press(.character("i"))
        let asciiText = driver.render(columns, 24).text
        #expect(asciiText.unicodeScalars.allSatisfy { $0.isASCII })
        driver.press(.character("i"))
      }
    }
  }
}
