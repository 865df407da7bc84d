import Cells
import Explanations
import PBFT
import SeedSupport
import Simulation
import Testing

@testable import Questions
@testable import Screens

/// Every link fault and every per-replica timeout must be visible for as long as it applies.
@Suite struct `Display of link faults and per-replica timeouts` {
  /// The terminal sizes to test, as (columns, rows).
  static let sizes = [(80, 24), (100, 28), (120, 36), (160, 45)]

  /// Returns a random command that breaks or heals links, sets a timeout, or adds or removes R1's
  /// twin (a second copy of R1).
  private static func randomFaultCommand(_ randomSource: inout SeededRandom, _ replicaCount: Int)
    -> String
  {
    func randomEndpoint() -> String {
      let index = randomSource.integer(below: replicaCount + 4)
      return index < replicaCount
        ? "R\(index)" : ["*", "alice", "bob", "R1'"][index - replicaCount]
    }
    var (from, to) = (randomEndpoint(), randomEndpoint())
    while from == to, from != "*" { to = randomEndpoint() }
    let link = from + (randomSource.integer(below: 3) == 0 ? "<>" : ">") + to
    switch randomSource.integer(below: 14) {
    case 0: return "cut \(link)"
    case 1: return "hold \(link)"
    case 2: return "delay \(link) 300ms"
    case 3: return "lose \(link) 40%"
    case 4: return "heal \(link)"
    case 5: return "lose COMMIT \(link) 50%"
    case 6: return "delay PREPARE \(link) v0 n1..3 200ms"
    case 7: return "partition R0 R1 | R2 R3 bob"
    case 8:
      return
        "timeout R\(randomSource.integer(below: replicaCount)) \(1 + randomSource.integer(below: 4))s"
    case 9: return "twin R1"
    case 10: return "honest R1"
    case 11: return "cut R1'>R0"
    case 12: return "delay R0<>R1' 250ms"
    default: return "heal"
    }
  }

  @Test(arguments: Sweep.sample([4, 7, 13]))
  func
    `the screen shows a link fault or custom timeout if and only if it is in effect`(
      _ replicaCount: Int
    ) throws
  {
    var randomSource = SeededRandom(seed: UInt64(replicaCount))
    var driver = try ScreenDriver(replicas: replicaCount)
    var faultCombinationsSeen: Set<[Bool]> = []
    for round in 0..<Sweep.count(60, atLeast: 16) {
      driver.command(Self.randomFaultCommand(&randomSource, replicaCount))
      // A rejected command leaves the prompt open, so close it.
      if !driver.model.tabTakesKeys { driver.press(.escape) }
      let faultyLinks = driver.model.world.networkFaults.flatMap(\.links)
      let customTimeoutReplicas = driver.model.world.replicas.filter {
        $0.settings.viewChangeTimeout != driver.model.world.settings.viewChangeTimeout
      }.map(\.id)
      faultCombinationsSeen.insert([faultyLinks.isEmpty, customTimeoutReplicas.isEmpty])
      for (index, tab) in Tab.allCases.enumerated() {
        var tabDriver = driver
        tabDriver.press(.character(tab.shortcutKey))
        if round % 2 == 1 { tabDriver.press(.character("i")) }
        // Each tab is drawn at every size in turn, in both Unicode and ASCII.
        let (columns, rows) = Self.sizes[(round / 2 + index) % Self.sizes.count]
        let screen = tabDriver.render(columns, rows)
        let header = screen.lines(of: Region(x: 0, y: 0, columns: columns, rows: 1))[0]
        #expect(
          header.contains(#/link|partition|split|faults|slow|loss|lost|cut|held|duplicated/#)
            == !faultyLinks.isEmpty,
          "round \(round): \(header)")
        #expect(
          header.contains(#/\b(T|timeout)\b/#) == !customTimeoutReplicas.isEmpty,
          "round \(round): \(header)")
      }
      let scene = Scene(driver.model)
      for replica in driver.model.world.replicas {
        let principal = Principal.replica(replica.id)
        let hasFaultyLink = faultyLinks.contains { $0.from == principal || $0.to == principal }
        #expect(
          driver.model.ladderTabDrawing.laneCell(principal, atStep: 0).glyph
            == (hasFaultyLink ? "┆" : "│"),
          "round \(round)")
        for availableWidth in [10, 18, 28, 40] {
          let label = scene.linkLabel(replica.id, width: availableWidth)
          let needsLabel = hasFaultyLink || customTimeoutReplicas.contains(replica.id)
          #expect(label.isEmpty != needsLabel && label.columns <= availableWidth, "\(label.text)")
          #expect(
            label.text.contains(#/\bT\b/#) == customTimeoutReplicas.contains(replica.id),
            "\(label.text)")
        }
      }
    }
    #expect(faultCombinationsSeen.count > max(Sweep.threshold(2), 1))
  }

  @Test(arguments: [4, 7])
  func `the network summary lists all faulty links and no healthy links`(_ replicaCount: Int) throws
  {
    var randomSource = SeededRandom(seed: UInt64(90 + replicaCount))
    var driver = try ScreenDriver(replicas: replicaCount)
    var partitionCount = 0
    for round in 0..<Sweep.count(400) {
      driver.command(Self.randomFaultCommand(&randomSource, replicaCount))
      // A rejected command leaves the prompt open, so close it.
      if !driver.model.tabTakesKeys { driver.press(.escape) }
      let network = NetworkSummary(driver.model.world)
      if !network.partitionSides.isEmpty { partitionCount += 1 }
      var linksInSummary: Set<[String]> = []
      for (index, group) in network.partitionSides.enumerated() {
        for other in network.partitionSides[(index + 1)...].joined() {
          for member in group where member.principal != other.principal {
            linksInSummary.formUnion([["\(member)", "\(other)"], ["\(other)", "\(member)"]])
          }
        }
      }
      let world = driver.model.world
      let nodeNames =
        world.cluster.replicas.map(\.description) + world.clients.map(\.id.description)
        + world.cluster.replicas.filter { world.twin(of: $0) != nil }.map { "\($0)'" }
      func isSameNode(_ first: String, _ second: String) -> Bool {
        first.replacing("'", with: "") == second.replacing("'", with: "")
      }
      for sentence in network.faultDescriptions where sentence.hasPrefix("link ") {
        let linkText = String(sentence.split(separator: " ")[1])
        let endpoints = linkText.replacing("<>", with: ">").split(separator: ">").map(String.init)
        for from in nodeNames where endpoints[0] == "*" || endpoints[0] == from {
          for to in nodeNames
          where !isSameNode(from, to) && (endpoints[1] == "*" || endpoints[1] == to) {
            linksInSummary.insert([from, to])
            if linkText.contains("<>") { linksInSummary.insert([to, from]) }
          }
        }
      }
      let faultyLinks = Set(
        world.networkFaults.flatMap(\.links).map { link in
          ["\(link.from)\(link.fromTwin ? "'" : "")", "\(link.to)\(link.toTwin ? "'" : "")"]
        })
      // Nothing is ever sent from client to client.
      func involvesReplica(_ link: [String]) -> Bool { link.contains { $0.hasPrefix("R") } }
      #expect(
        linksInSummary.filter(involvesReplica) == faultyLinks.filter(involvesReplica),
        "round \(round): \(network.faultDescriptions)")
    }
    #expect(partitionCount > Sweep.threshold(10))
  }

  @Test(arguments: [4, 7, 13])
  func `the fault menu can partition and heal the cluster, whichever replica is selected`(
    _ replicaCount: Int
  ) throws {
    var partitionLabels: Set<String> = []
    let replicaIndices = 0..<min(replicaCount, 10)
    for replicaIndex in replicaCount == 4
      ? Array(replicaIndices) : Sweep.sample(replicaIndices, offset: 5)
    {
      for word in ["two halves", "two other halves"] {
        var driver = try ScreenDriver(replicas: replicaCount)
        driver.press(.character(Character("\(replicaIndex)")), .character("b"))
        try driver.ask("the network splits into \(word)\n")
        let network = NetworkSummary(driver.model.world)
        #expect(
          network.partitionSides.count == 2 && network.otherFaults.isEmpty,
          "\(word) of R\(replicaIndex)")
        partitionLabels.insert(network.partitionLabel)
        // Neither side has a quorum.
        let largestSideSize =
          network.partitionSides.map { $0.count(where: \.isReplica) }.max() ?? replicaCount
        #expect(largestSideSize < driver.model.world.settings.voteThresholds.quorum)
        driver.press(.character("b"))
        #expect(driver.shows("● the network splits into"))
        try driver.ask("heal\n")
        #expect(driver.model.world.linkFaults.isEmpty)
      }
    }
    guard replicaCount == 4 else { return }
    // The menu must be able to produce all three ways of splitting four replicas into two pairs.
    for pair in ["R0 R1", "R0 R2", "R0 R3"] {
      #expect(partitionLabels.contains { $0.contains(pair) }, "\(pair): \(partitionLabels)")
    }
  }

  @Test(arguments: ["] ]", "] ] +"])
  func `with 16 replicas, each replica's row shows which side of a partition it is on`(
    _ keys: String
  ) throws {
    var driver = try ScreenDriver(
      "n=16", "partition R0 R1 R2 R3 R4 R5 R6 R7 | R8 R9 R10 R11 R12 R13 R14 R15")
    driver.pressKeys(keys)
    for (index, row) in driver.logGrid.rows.enumerated() {
      #expect(row.words.contains(index < 8 ? "side 1" : "side 2"), "\(driver.text)")
    }
  }

  @Test func `the header describes a network partition in the syntax of the partition command`()
    throws
  {
    var driver = try ScreenDriver()
    driver.command("partition R0 R1 alice bob | R2 R3")
    #expect(driver.render(100, 28).text.contains("R0 R1 split from R2 R3  faulty 0/1"))
    driver.command("heal")
    driver.command("delay R2>* 500ms")
    #expect(
      driver.shows("R2 slow  faulty 0/1") && driver.facts(ofReplica: 2).contains("+500ms to all"))
    driver.command("heal R2>R0")
    #expect(driver.render(160, 45).text.contains("links from R2 to R1 R3 alice bob slow"))
  }
}
