import Cells
import Evidence
import Explanations
import Language
import PBFT
import SeedSupport
import Simulation
import Testing

@testable import Screens

/// Checks that a step moves no fixed heading and no replica's row.
struct StillScreenTests {
  @Test(arguments: [
    ("clients=3", 80, 24, ""), ("", 80, 24, "+"), ("", 80, 24, "z"), ("", 60, 18, ""),
    ("batch=3 W=2 clients=4", 120, 36, ""),
    ("auth=macs tentative=on", 190, 50, ""), ("n=7", 80, 24, ""), ("n=13", 80, 24, ""),
    ("protocol=vr", 80, 24, ""),
    ("protocol=paxos", 100, 34, ""),
  ])
  func nothingFixedMoves(settings: String, columns: Int, rows: Int, keys: String) throws {
    var run = try RandomRun(settings, seed: columns + settings.count + keys.count)
    run.driver.resize(columns, rows)
    run.driver.type(keys)
    var places: [String: (place: String, screen: String)] = [:]
    var movedTabs: Set<Tab> = []
    let usualRoundCount = Sweep.count(40, atLeast: 6)
    for round in 0..<(settings == "n=13" ? usualRoundCount / 2 : usualRoundCount) {
      if round.isMultiple(of: 2) { run.driver.press(.right) } else { run.advance() }
      // Without quorums, violations appear below the tab.
      if round == usualRoundCount / 2 { run.driver.command("rule quorum off") }
      run.driver.model.returnToTab()
      for tab in Tab.allCases where !movedTabs.contains(tab) && (tab != .compare || round < 12) {
        var driver = run.driver
        driver.model.cursor.tab = tab
        driver.resize(columns, rows)
        driver.model.finishHistoryScans()
        let screen = draw(driver.model, driver.size)
        for (name, place) in landmarks(driver, screen) {
          let before = places.updateValue((place, screen.text), forKey: "\(tab) \(name)")
          if let before, before.place != place, movedTabs.insert(tab).inserted {
            Issue.record(
              "\(name) moved from \(before.place) to \(place)\n\(before.screen)\n\(screen.text)")
          }
        }
      }
    }
    for tab in [Tab.network, .diagram, .ladder, .viewChange] {
      #expect(places["\(tab) page R1"] != nil, "\(tab)")
    }
  }

  /// Returns the row of each part of the screen, and of the headings and replicas in it.
  private func landmarks(_ driver: ScreenDriver, _ screen: CellBuffer) -> [(String, String)] {
    let patterns: [Tab: String] = [
      .cluster: #"(?:^ ?|[┌┏] )(R\d+) |(events) ─|(watermarks)$|^┃(seq) +phase"#,
      .network: #"(?:[┌┏]| |[⠀-⣿]) (R\d+)(?: [★✗◆a-z]|  )"#, .diagram: #"^ (R\d+) "#,
      .ladder: #"^ {7,}\S.*0\D+(R?1)\D+2"#,
      .quorums: #"^ (▲▼|now|cost) |^ +(R\d+) .*(?:primary|backup|leader|follower)"#,
      .viewChange: #"^[ █a-z]*(R\d+|from \(V\)) .*│|(1 time out)"#,
      .compare: #"^.(R\d+) .*[─╌]{2}"#,
      .timeline: #"^ +(branch) "#, .rules: #"^ +(rule) "#,
    ]
    let pattern = patterns[driver.model.tab].flatMap { try? Regex($0) }
    return parts(of: driver.model, driver.size).filter { !$0.region.isEmpty }.flatMap { part in
      var found = [(part.name, "\(part.region.y)+\(part.region.rows)")]
      guard let pattern, !["header", "commentary", "in flight"].contains(part.name) else {
        return found
      }
      for (y, line) in screen.lines(of: part.region).enumerated() {
        for word in line.matches(of: pattern).compactMap({
          $0.output.dropFirst().compactMap(\.substring).first
        }) {
          let name = "\(part.name) \(word == "1" ? "R1" : word)"
          let x = driver.model.tab == .ladder ? line[..<word.startIndex].count / 3 : 0
          if !found.contains(where: { $0.0 == name }) { found.append((name, "\(x),\(y)")) }
        }
      }
      return found
    }
  }

  @Test func theListOfMessagesStaysWhenTheLastOneArrives() throws {
    var driver = try ScreenDriver("")
    driver.press(.down)
    driver.command("run 1s")
    #expect(driver.words(of: "in flight") == "in flight 0")
    driver.press(.escape)
    #expect(driver.lines(of: "in flight").isEmpty)
  }

  @Test func aScenarioWithoutTextHasNoCaption() throws {
    var driver = try ScreenDriver(
      lesson: Lesson(try Scenario(parsing: "request alice get x\nrun 100ms")))
    driver.expect("press space to play the file's commands")
    for key in ["space", "left"] {
      driver.pressKeys(key)
      #expect(driver.lines(of: "lesson").isEmpty)
    }
  }
}
