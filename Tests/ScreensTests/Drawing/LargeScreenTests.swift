import Cells
import Evidence
import PBFT
import SeedSupport
import Simulation
import Testing

@testable import Screens

/// Large screens are too big to review as golden files, so these tests check properties that every
/// screen must have.
@Suite struct `Large screens` {
  static let sizes = [Size(columns: 160, rows: 45), Size(columns: 300, rows: 100)]

  /// The simulation states to test, chosen so that each has interesting content on at least one
  /// tab.
  enum Fixture: String, CaseIterable {
    case start, request, duringViewChange, afterViewChange, equivocation, rejectedVotes, leftView,
      sevenReplicas, thirteenReplicas, thirteenReplicasEarlier
    case withFaults, conflictingMessages, newView, forged, demos, crash, uncheckedNewView,
      sevenInViewOne

    func driver() throws -> ScreenDriver {
      switch self {
      case .start: try ScreenshotState.start.driver()
      case .request: try ScreenshotState.request.driver()
      case .duringViewChange: try ScreenshotState.changing.driver()
      case .afterViewChange: try ScreenshotState.changed.driver()
      case .equivocation: try QuorumsTabTests.Fixture.equivocation.driver()
      case .rejectedVotes: try QuorumsTabTests.Fixture.refused.driver()
      case .leftView: try QuorumsTabTests.Fixture.left.driver()
      case .sevenReplicas: try largeClusterDriver(7, steps: 60)
      case .thirteenReplicas: try largeClusterDriver(13, steps: 60)
      case .thirteenReplicasEarlier: try largeClusterDriver(13, steps: 40)
      case .withFaults: try SequenceDiagramRenderingTests.driverWithFaults()
      case .conflictingMessages: try MessageTabTests.driverShowingEquivocation()
      case .newView: try MessageTabTests.driverShowingNewView()
      case .forged: try MessageTabTests.driverShowingForgedCommit()
      case .demos: try ScreenDriver.onStartTab()
      case .crash: try ViewChangeTabTests.crashLessonDriver(stop: 6)
      case .uncheckedNewView:
        try ViewChangeTabTests.lessonDriver("rules/new-view-computed", stop: 4)
      case .sevenInViewOne: try ViewChangeTabTests.sevenReplicaDriver(until: "R1 view 1")
      }
    }

    private func largeClusterDriver(_ replicas: Int, steps: Int) throws -> ScreenDriver {
      var driver = try ScreenDriver(replicas: replicas)
      driver.press(.step, times: steps)
      driver.press(.character("5"))
      return driver
    }
  }

  @Test(arguments: Fixture.allCases)
  func `on a large screen, every tab shows its expected content and no panes overlap`(
    _ fixture: Fixture
  ) throws {
    let initialDriver = try fixture.driver()
    let legendSymbols = LegendTests.legendSymbols(initialDriver.model)
    let layoutToggleKeys: [Key?] = [nil, .character("z"), .character("+")]
    let fixtureIndex = try #require(Fixture.allCases.firstIndex(of: fixture))
    for (tabIndex, tab) in Sweep.sample(Tab.allCases.enumerated(), offset: fixtureIndex) {
      let offset = fixtureIndex + tabIndex
      for layoutToggleKey in Sweep.sample(layoutToggleKeys, offset: offset) {
        var driver = initialDriver
        // On the Start tab, M begins a search.
        if driver.model.tab == .start, tab == .message { driver.press(.character("C")) }
        if driver.model.tab != tab { driver.press(.character(tab.shortcutKey)) }
        if let layoutToggleKey { driver.press(layoutToggleKey) }
        // Pressing F12 clears any status message that the previous key press left on screen.
        driver.dismissNotice()
        for size in Sweep.sample(Self.sizes, offset: offset / layoutToggleKeys.count) {
          driver.resize(size.columns, size.rows)
          driver.model.finishHistoryScans()
          let context = "\(fixture), \(tab), \(layoutToggleKey.map { "\($0)" } ?? "")"
          expectValidLayout(driver.model, size, context)
          let screen = draw(driver.model, size)
          let failureContext = "\(context) at \(size.columns)x\(size.rows)"
          let unexplainedSymbols = Set(screen.text.unicodeScalars).filter {
            LegendTests.needsLegendEntry($0) && !legendSymbols.contains($0)
          }
          #expect(unexplainedSymbols.isEmpty, "\(failureContext): not in the legend")
          for row in screen.withPortableWidths.text.split(separator: "\n")
          where String(row).columns > size.columns {
            Issue.record("\(failureContext): a row is too wide: \(row)")
          }
          // Allow truncation on the Start tab of the 160-column screen, which is too narrow for the
          // tab's two panes.
          let truncatedRows =
            tab == .start && size.columns < 300 ? [] : needlesslyTruncatedRows(screen)
          #expect(truncatedRows.isEmpty, "\(failureContext): there is room for more")
          guard layoutToggleKey == nil else { continue }
          let missingItemNames = missingItems(driver.model, size, screen)
          #expect(missingItemNames.isEmpty, "\(failureContext):\n\(screen.text)")
        }
      }
    }
  }

  /// Returns the rows that are truncated with an ellipsis although free space follows.
  private func needlesslyTruncatedRows(_ screen: CellBuffer) -> [String] {
    let ellipsisAndSpaces = "…" + String(repeating: " ", count: 9)
    // Check for the ellipsis alone first, which is faster and rules out most rows.
    return screen.lines(of: screen.region).filter {
      $0.contains("…") && $0.replacing("more…", with: "").contains(ellipsisAndSpaces)
    }
  }

  /// Returns the items that the current tab should show on a large screen but does not.
  private func missingItems(_ model: Model, _ size: Size, _ screen: CellBuffer) -> [String] {
    let (world, text) = (model.world, screen.text)
    let rows = screen.lines(of: screen.region)
    let replicaNames = world.replicas.map { "\($0.id)" }
    func missingWords(_ words: [String]) -> [String] { words.filter { !text.contains($0) } }
    switch model.tab {
    case .cluster: return world.replicas.flatMap { missingItems($0, model, size, screen) }
    case .ladder, .quorums:
      // One heading row must name all replicas.
      let replicaNamesByRow = rows.map { row in
        Set(row.matches(of: #/R\d+/#).map { String($0.output) })
      }
      return replicaNamesByRow.contains { $0.isSuperset(of: replicaNames) } ? [] : replicaNames
    case .viewChange:
      let firstWords = Set(
        rows.map { row in String(row.dropFirst().split { $0 == " " }.first ?? "") })
      return replicaNames.filter { !firstWords.contains($0) }
    case .message:
      return missingWords(model.messageTab.sentMessage?.copies.map { "#\($0.id) " } ?? [])
    case .rules:
      // The list scrolls, so the rules that do not fit on the screen may be hidden.
      let hiddenRuleNames = missingWords(Rule.allCases.map { "  \($0.name)" })
      return hiddenRuleNames.count <= max(Rule.allCases.count - (size.rows - 22), 0)
        ? [] : hiddenRuleNames
    case .timeline: return missingWords(model.history.branches.map(\.name))
    case .start:
      // While a lesson is open, a 45-row screen has no room for the "Start the new cluster" row.
      // Look for the "digest-replies" row instead, which is higher up.
      let lastVisibleRowText =
        size.rows > 45 || model.lesson == nil ? "Start the new cluster" : "digest-replies"
      return missingWords(
        model.scenarioLibrary.demos.filter { $0.kind != .rule }.map(\.name) + [
          lastVisibleRowText, "latency", "seed",
        ])
    default: return []
    }
  }

  /// Returns the status symbols and log sequence numbers that are missing for a replica.
  private func missingItems(
    _ replica: Replica, _ model: Model, _ size: Size, _ screen: CellBuffer
  ) -> [String] {
    let id = replica.id
    guard let pane = parts(of: model, size).first(where: { $0.name == "\(id)" }) else {
      return ["\(id)"]
    }
    let lines = screen.lines(of: pane.region)
    let isCrashed = model.world.isCrashed(id)
    var expectedSymbols: [String] = []
    if isCrashed { expectedSymbols.append("✗") }
    if model.world.isLeading(id) { expectedSymbols.append("★") }
    if !isCrashed, !model.world.activeFaults(of: id).isEmpty {
      expectedSymbols.append(model.world.isLeading(id) ? "★" : "◆")
    }
    let missingSymbols = expectedSymbols.filter { !lines[0].contains($0) }
    let row = ParsedLogGrid(model, size).rows[id.index]
    let missingNumbers = model.world.slotsInUse(at: replica).map(\.sequence.number).filter {
      row[$0]?.sequences != $0...$0
    }
    return (missingSymbols + missingNumbers.map(String.init)).map {
      "\(id) \($0)"
    }
  }
}
