import Cells
import Evidence
import PBFT
import Simulation
import Testing

@testable import Screens

/// Large screens are too big to review as golden files, so these tests check properties that every
/// screen must have.
@Suite struct `Large screens` {
  static let sizes = [Size(columns: 160, rows: 45), Size(columns: 300, rows: 100)]

  /// Simulation states that each give at least one tab something to show.
  enum World: String, CaseIterable {
    case start, request, changing, changed, equivocation, refused, left, seven, thirteen, earlier
    case troubled, stories, newView, forged, demos, crash, believed, sevenInViewOne

    func driver() throws -> ScreenDriver {
      switch self {
      case .start: try GoldenState.start.driver()
      case .request: try GoldenState.request.driver()
      case .changing: try GoldenState.changing.driver()
      case .changed: try GoldenState.changed.driver()
      case .equivocation: try QuorumsTabTests.Fixture.equivocation.driver()
      case .refused: try QuorumsTabTests.Fixture.refused.driver()
      case .left: try QuorumsTabTests.Fixture.left.driver()
      case .seven: try large(7, steps: 60)
      case .thirteen: try large(13, steps: 60)
      case .earlier: try large(13, steps: 40)
      case .troubled: try LadderPictureTests.troubled()
      case .stories: try MessageTabTests.twoStories()
      case .newView: try MessageTabTests.newView()
      case .forged: try MessageTabTests.forged()
      case .demos: try ScreenDriver.starting()
      case .crash: try ViewChangeTabTests.crash(stop: 6)
      case .believed: try ViewChangeTabTests.demo("rules/new-view-computed", stop: 4)
      case .sevenInViewOne: try ViewChangeTabTests.seven(until: "R1 view 1")
      }
    }

    private func large(_ replicas: Int, steps: Int) throws -> ScreenDriver {
      var driver = try ScreenDriver(replicas: replicas)
      driver.press(.step, times: steps)
      driver.press(.character("5"))
      return driver
    }
  }

  @Test(arguments: World.allCases)
  func `every tab has a valid layout, omits nothing and uses only symbols in the legend`(_ world: World) throws {
    let start = try world.driver()
    let known = LegendTests.known(start.model)
    for page in Tab.allCases {
      for look: Key? in [nil, .character("z"), .character("+")] {
        var driver = start
        if driver.model.tab != page { driver.press(.character(page.letter)) }
        if let look { driver.press(look) }
        // F12 clears the notice left by the previous key.
        driver.press(.function(12))
        for size in Self.sizes {
          driver.resize(size.columns, size.rows)
          driver.model.lookUpAll()
          let context = "\(world), \(page), \(look.map { "\($0)" } ?? "")"
          expectValidLayout(driver.model, size, context)
          let picture = draw(driver.model, size)
          let name = "\(context) at \(size.columns)x\(size.rows)"
          let unknown = Set(picture.text.unicodeScalars).filter {
            LegendTests.isMark($0) && !known.contains($0)
          }
          #expect(unknown.isEmpty, "\(name): not in the legend")
          for row in picture.portable.text.split(separator: "\n")
          where String(row).columns > size.columns {
            Issue.record("\(name): a row is too wide: \(row)")
          }
          // The Start tab has two panes side by side, and 160 columns are not enough for both.
          let cut = page == .start && size.columns < 300 ? [] : cutShort(picture)
          #expect(cut.isEmpty, "\(name): there is room for more")
          guard look == nil else { continue }
          let missing = missing(driver.model, size, picture)
          #expect(missing.isEmpty, "\(name):\n\(picture.text)")
        }
      }
    }
  }

  /// Returns the rows that are truncated with an ellipsis although free space follows.
  private func cutShort(_ picture: CellBuffer) -> [String] {
    let cut = "…" + String(repeating: " ", count: 9)
    // The search for one character is faster, and rules out most rows.
    return picture.lines(of: picture.region).filter { $0.contains("…") && $0.contains(cut) }
  }

  /// Returns the items that the current tab should show on a large screen but does not.
  private func missing(_ model: Model, _ size: Size, _ picture: CellBuffer) -> [String] {
    let (world, text) = (model.world, picture.text)
    let rows = picture.lines(of: picture.region)
    let replicas = world.replicas.map { "\($0.id)" }
    func absent(_ words: [String]) -> [String] { words.filter { !text.contains($0) } }
    switch model.tab {
    case .cluster: return world.replicas.flatMap { missing($0, model, size, picture) }
    case .ladder, .quorums:
      // One heading row must name all replicas.
      let headings = rows.map { row in Set(row.matches(of: #/R\d+/#).map { String($0.output) }) }
      return headings.contains { $0.isSuperset(of: replicas) } ? [] : replicas
    case .viewChange:
      let first = Set(rows.map { row in String(row.dropFirst().split { $0 == " " }.first ?? "") })
      return replicas.filter { !first.contains($0) }
    case .message: return absent(model.messageTab.sending?.copies.map { "#\($0.id) " } ?? [])
    case .rules:
      // On the shorter screen the list scrolls, so some rules may be hidden.
      let hidden = absent(Rule.allCases.map { " \($0.name) " })
      return hidden.count <= max(Rule.allCases.count - (size.rows - 22), 0) ? [] : hidden
    case .timeline: return absent(model.history.branches.map(\.name))
    case .start:
      // Above a lesson's text, 45 rows have room for the settings but not for the row after them.
      let last = size.rows > 45 || model.lesson == nil ? "Start the new cluster" : "digest-replies"
      return absent(model.library.demos.map(\.name) + [last, "latency", "seed"])
    default: return []
    }
  }

  /// Returns the status symbols and log sequence numbers that are missing from the replica's pane.
  private func missing(
    _ replica: Replica, _ model: Model, _ size: Size, _ picture: CellBuffer
  ) -> [String] {
    let id = replica.id
    guard let pane = parts(of: model, size).first(where: { $0.name == "\(id)" }) else {
      return ["\(id)"]
    }
    let lines = picture.lines(of: pane.region)
    let isCrashed = model.world.isCrashed(id)
    var wanted: [String] = []
    if isCrashed { wanted.append("✗") }
    if model.world.leads(id) { wanted.append("★") }
    if !isCrashed, !model.world.activeFaults(of: id).isEmpty {
      wanted.append(model.world.leads(id) ? "★" : "◆")
    }
    let marks = wanted.filter { !lines[0].contains($0) }
    // The first word of each row, after the pane's border.
    let shown = lines.map { line in String(line.dropFirst().split { $0 == " " }.first ?? "") }
    let numbers = model.world.slotsInUse(at: replica).filter {
      model.world.progress(of: $0.sequence, at: id).remark != .withheld
        && $0.sequence > min(model.world.latestStableCheckpoint, replica.lastExecuted)
    }.map { "\($0.sequence.number)" }
    return (marks + numbers.filter { !shown.contains($0) }).map { "\(id) \($0)" }
  }
}
