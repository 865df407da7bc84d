import Cells
import Evidence
import PBFT
import SeedSupport
import Simulation
import Testing

@testable import Screens

@Suite struct `Late messages in the diagram` {
  private static let sizes = [(80, 24), (120, 36)]
  private static let replicas = ["R0", "R1", "R2", "R3"]
  private static let links = (replicas + ["alice"]).flatMap { from in
    (replicas + ["alice"]).filter { $0 != from }.map { "\(from)>\($0)" }
  }
  private static let otherFaults =
    replicas.flatMap {
      [
        "crash \($0)", "silence \($0)", "delay \($0)>* 500ms", "delay *>\($0) 300ms",
        "cut \($0)<>*",
      ]
    } + ["delay R0>* 3s", "cut R0<>R1", "cut R1<>R2", "cut R0>R3", "equivocate R0"]

  /// Checks the Cluster and Diagram tabs at both sizes, and returns the number of pairs of arrows.
  private func check(_ driver: ScreenDriver, hasOneFault: Bool, _ context: String) -> Int {
    var pairCount = 0
    for (columns, rows) in Self.sizes {
      for tab in [Tab.cluster, .diagram] {
        var copy = driver
        copy.model.cursor.tab = tab
        copy.resize(columns, rows)
        let drawn = DrawnDiagram(copy)
        let pairs = drawn.overtakenMessages
        let untrue = pairs.filter { drawn.end(of: $0.message) <= drawn.start(of: $0.vote) }
        let faults =
          untrue.map { "#\($0.message.id) ends before #\($0.vote.id) starts" }
          + (hasOneFault ? drawn.missingFromQuorum : [])
        #expect(faults.isEmpty, "\(context)\n\(copy.render(columns, rows).text)")
        pairCount += pairs.count
      }
    }
    return pairCount
  }

  private func driver(_ faults: [String], seed: UInt64 = 1) throws -> ScreenDriver {
    let request = faults.contains("equivocate R0") ? ["request bob append x b"] : []
    let lines =
      ["world scheme=ideal seed=\(seed)"] + faults + ["request alice append x a"] + request
    return try ScreenDriver(playing: lines.joined(separator: "; "))
  }

  @Test(arguments: ["60ms", "150ms", "500ms", "1500ms"])
  func `with any one slow link, arrows end in the true order and the quorum is drawn`(delay: String)
    throws
  {
    var pairCount = 0
    for link in Self.links {
      var driver = try driver(["delay \(link) \(delay)"])
      try driver.ask("O␛")
      pairCount += check(driver, hasOneFault: true, "delay \(link) \(delay)")
    }
    #expect(pairCount > 500)
  }

  @Test(arguments: otherFaults)
  func `with any other single fault, the same holds`(fault: String) throws {
    var driver = try driver([fault])
    try driver.ask("O␛")
    _ = check(driver, hasOneFault: true, fault)
  }

  @Test func `with two faults, arrows end in the true order during the run and after it`() throws {
    var pairCount = 0
    for seed in Seeds.sweep(1...300) {
      var random = SplitMix64(seed)
      func pick<Item>(_ items: [Item]) -> Item { items[Int(random.next() % UInt64(items.count))] }
      let slowLink = "delay \(pick(Self.links)) \(pick([80, 150, 250, 500, 1200, 3000]))ms"
      let other = pick(Self.otherFaults + Self.links.map { "delay \($0) 400ms" })
      var driver = try driver([slowLink, other], seed: seed)
      for duration in [pick([200, 300, 400]), pick([300, 700, 3000]), 6000] {
        driver.command("run \(duration)ms")
        pairCount += check(driver, hasOneFault: false, "PBFT_SEED=\(seed): \(slowLink); \(other)")
      }
    }
    #expect(pairCount > Sweep.threshold(20_000))
  }

  @Test func `one slow link leaves the quorum and the late PRE-PREPARE`() throws {
    var driver = try ScreenDriver("")
    try driver.ask("N/dCO␛")
    let drawn = DrawnDiagram(driver)
    let late = try #require(drawn.arrows(.prePrepare).first { $0.to == .replica(ReplicaID(1)) })
    #expect(drawn.missingFromQuorum.isEmpty)
    #expect(Set(drawn.arrows(.commit).map(\.from.description)) == ["R0", "R2", "R3"])
    #expect(drawn.arrows(.reply).allSatisfy { drawn.end(of: $0) < drawn.end(of: late) })
    driver.expect("reply 0.3s late", "late: messages from R0 to R1")
  }

  @Test func `in the lesson on a slow link, the PRE-PREPARE for R3 arrives after the replies`()
    throws
  {
    var driver = try ScreenDriver.demo("demos/3-delayed-link.pbft")
    driver.type("    ")
    let drawn = DrawnDiagram(driver)
    let late = try #require(drawn.arrows(.prePrepare).first { $0.to == .replica(ReplicaID(3)) })
    let replies = drawn.arrows(.reply).filter(\.status.hasArrived)
    #expect(replies.count == 3 && replies.allSatisfy { drawn.end(of: $0) < drawn.end(of: late) })
    driver.type("L")
    #expect(driver.lines(of: "page").contains { $0.contains("late") && $0.contains("PRE-PREPARE") })
  }

  @Test func `only the VIEW-CHANGEs that the new primary uses stand out`() throws {
    var driver = try ScreenDriver.demo("demos/2-primary-crash.pbft")
    driver.type("      ")
    let drawn = DrawnDiagram(driver)
    let used = drawn.arrows(.viewChange).filter { !drawn.diagram.isFaint($0) }
    #expect(used.map { "\($0.from)>\($0.to)" }.sorted() == ["R2>R1", "R3>R1"])
    #expect(!drawn.arrows(.newView).contains(where: drawn.diagram.isFaint))
    #expect(driver.lines(of: "commentary").isEmpty)
    let strokes = driver.render(80, 24).cells.filter { Braille.codePoints.contains($0.glyph.value) }
    #expect(Set(strokes.map(\.style.role)) == [.viewChange, .muted])
  }

  @Test func `a state transfer is drawn beside the quorum`() throws {
    var driver = try ScreenDriver("")
    try driver.ask("bfalls behind\nO␛")
    let drawn = DrawnDiagram(driver)
    #expect(drawn.arrows(.fetch).map(\.from) == [.replica(ReplicaID(3))])
    #expect(drawn.arrows(.data).map(\.to) == [.replica(ReplicaID(3))])
    driver.expect("prepare commit reply", "fetch data", "state transfer to R3")
  }

  @Test(arguments: ["protocol=vr", "protocol=paxos"])
  func `the other protocols draw a late message late too`(cluster: String) throws {
    var driver = try ScreenDriver(cluster, "delay R0>R2 500ms", "run 1s")
    driver.type("D")
    driver.expect("reply", "late")
  }
}
