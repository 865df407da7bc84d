import Cells
import Language
import PBFT
import Scenarios
import Simulation
import Testing

@testable import Screens

@Suite struct `Filtering a list by typing` {
  @Test func `a search matches word prefixes and ranks name matches above description matches`() {
    let items = [
      ("censor", "ignores a client"), ("wrong", "it lies"), ("to-lie", ""), ("lie-to-clients", ""),
    ]
    let rankedNames = SearchFilter("LIE").rankedMatches(items, name: \.0, description: \.1).map(\.0)
    #expect(rankedNames == ["lie-to-clients", "to-lie", "wrong"])
    #expect(
      SearchFilter("cli lie").rankedMatches(items, name: \.0, description: \.1).map(\.0) == [
        "lie-to-clients"
      ])
  }

  @Test(arguments: ["b", "?", "R", "S"])
  func `while a searchable list is open, letter keys type search text and trigger no shortcuts`(
    _ key: String
  )
    throws
  {
    var driver = try ScreenDriver("")
    driver.pressKeys(key)
    for letter in "abcdefghijklmnopqrstuvwxyz" {
      #expect(driver.press(.character(letter)) == .none)
    }
    driver.expect("Nothing matches", "abcdefghijklmnopqrstuvwxyz")
    driver.pressKeys("down up tab enter")
    #expect(driver.model.history.end == 1)
    driver.pressKeys("esc")
    #expect(driver.model.tabTakesKeys && driver.model.activeFilter?.isEmpty != false)
  }

  @Test func `a search finds keys in the help, and notation among the symbols`()
    throws
  {
    var driver = try ScreenDriver("")
    driver.type("?resent")
    driver.expect("Ctrl-X")
    #expect(!driver.shows("run or pause"))
    driver.pressKeys("esc")
    driver.type("Kwatermark")
    driver.expect("h H")
  }

  @Test func `on the Rules tab, the user can search for a protocol rule and disable it with Enter`()
    throws
  {
    var driver = try ScreenDriver("")
    driver.type("Rjoin")
    driver.pressKeys("enter esc")
    #expect(
      driver.commands == ["rule join off"]
        && driver.model.tabs[RulesTab.self].selectedRule(in: driver.scene) == .join
        && driver.model.tab == .rules)
  }

  @Test func `a search on the Start tab finds lessons and cluster settings`() throws {
    var driver = try ScreenDriver("")
    driver.model.scenarioLibrary.demos = [
      DemoFile(
        name: "1-normal-case", path: "one", title: "One request", lessonStopCount: 3, kind: .lesson),
      DemoFile(
        name: "9-checkpoints", path: "nine", title: "Garbage collection", lessonStopCount: 3,
        kind: .lesson),
    ]
    driver.type("Sgarb")
    #expect(driver.press(.enter) == .open("nine"))
    driver.pressKeys("esc")
    driver.type("latency")
    driver.expect("latency 50ms..100ms", "Start the new cluster")
    var output: [String] = []
    for line in ["find-demo garbage", "fault-menu lie-to-clients"] {
      _ = driver.model.handleLine(line) { output.append($0) }
    }
    #expect(
      output.prefix(2) == [
        "open 9-checkpoints  # Garbage collection",
        "lie-to-clients, the primary R0 lies to clients: misbehave R0 lie-to-clients",
      ])
    output = []
    _ = driver.model.handleLine("rules join") { output.append($0) }
    #expect(output.first?.hasPrefix("join ") == true && output.count < 18, "\(output)")
  }

  @Test func `the user can block COMMITs to chosen replicas from the fault menu`()
    throws
  {
    // Start with COMMITs already in flight, because they must be blocked too.
    var driver = try ScreenDriver("", "run until R2 prepared 1")
    try driver.ask("blose commit to r0\nblose commit to r2\n")
    driver.command("run 1500ms")
    let commitRecipients = driver.traceEvents.compactMap { event -> Principal? in
      if case .receive(_, .commit(let commit), _, let to, _) = event.kind, commit.view == View(0) {
        to
      } else {
        nil
      }
    }
    #expect(Set(commitRecipients) == [.replica(ReplicaID(1)), .replica(ReplicaID(3))])
  }

  @Test(arguments: ["", "K=3 L=6", "K=20 L=40 batch=4"], [0, 3, 200])
  func `the "burst" menu item sends just enough requests to reach the next checkpoint`(
    _ settings: String, _ steps: Int
  )
    throws
  {
    var driver = try ScreenDriver(settings)
    driver.press(.step, times: steps)
    driver.pressKeys("b b u enter")
    driver.command("run 30s")
    let interval = driver.model.world.settings.checkpointInterval
    #expect(
      driver.model.world.replicas.allSatisfy {
        $0.lowWatermark.number == interval && $0.lastExecuted.number == interval
      })
  }

  @Test(arguments: ["", "T=500ms", "T=10s", "protocol=vr", "protocol=paxos"])
  func `slowing the primary's links from the fault menu causes a view change`(_ settings: String)
    throws
  {
    var driver = try ScreenDriver(settings)
    driver.pressKeys("b s l enter )")
    #expect(
      driver.model.world.highestViews.entered.map { $0 > View(0) } == true
        && driver.shows("faulty 0/1"))
  }
}

@Suite struct `The Rules tab in a lesson` {
  @Test
  func `keyboard shortcuts still work after a lesson opens the Rules tab`()
    throws
  {
    let scenario = try Scenario(parsing: "world n=4\nshow rules join\nstop \"The rule.\"")
    var driver = try ScreenDriver(lesson: Lesson(scenario))
    driver.pressKeys("space")
    var driverCopy = driver
    #expect(driver.model.tab == .rules && driverCopy.press(.character("q")) == .quit)
    driver.pressKeys("R q")
    driver.expect("Search: q")
  }
}
