import Cells
import Explanations
import PBFT
import SeedSupport
import Simulation
import Testing

@testable import Screens

/// Every link fault and every per-replica timeout must be visible for as long as it applies.
@Suite struct `Display of link faults and per-replica timeouts` {
  /// The terminal sizes to test, as (columns, rows).
  static let sizes = [(80, 24), (100, 28), (120, 36), (160, 45)]

  /// Returns a random command that breaks or heals links, sets a timeout, or adds or removes R1's
  /// twin (a second copy of R1).
  private static func line(_ randomSource: inout SeededRandom, _ replicas: Int) -> String {
    func end() -> String {
      let place = randomSource.below(replicas + 4)
      return place < replicas
        ? "R\(place)" : ["*", "alice", "bob", "R1'"][place - replicas]
    }
    var (from, to) = (end(), end())
    while from == to, from != "*" { to = end() }
    let link = from + (randomSource.below(3) == 0 ? "<>" : ">") + to
    switch randomSource.below(14) {
    case 0: return "cut \(link)"
    case 1: return "hold \(link)"
    case 2: return "delay \(link) 300ms"
    case 3: return "lose \(link) 40%"
    case 4: return "heal \(link)"
    case 5: return "lose COMMIT \(link) 50%"
    case 6: return "delay PREPARE \(link) v0 n1..3 200ms"
    case 7: return "partition R0 R1 | R2 R3 bob"
    case 8: return "timeout R\(randomSource.below(replicas)) \(1 + randomSource.below(4))s"
    case 9: return "twin R1"
    case 10: return "honest R1"
    case 11: return "cut R1'>R0"
    case 12: return "delay R0<>R1' 250ms"
    default: return "heal"
    }
  }

  @Test(arguments: [4, 7, 13])
  func
    `the header, cards and lanes show a link fault or timeout exactly while it applies`(
      _ count: Int
    ) throws
  {
    var randomSource = SeededRandom(seed: UInt64(count))
    var driver = try ScreenDriver(replicas: count)
    var seen: Set<[Bool]> = []
    for round in 0..<60 {
      driver.command(Self.line(&randomSource, count))
      // A rejected command leaves the prompt open, so close it.
      if driver.model.overlay != nil { driver.press(.escape) }
      let faults = driver.model.world.networkFaults.flatMap(\.links)
      let patient = driver.model.world.replicas.filter {
        $0.settings.viewChangeTimeout != driver.model.world.settings.viewChangeTimeout
      }.map(\.id)
      seen.insert([faults.isEmpty, patient.isEmpty])
      for (place, page) in Tab.allCases.enumerated() {
        var shown = driver
        shown.press(.character(page.letter))
        if round % 2 == 1 { shown.press(.character("i")) }
        // Each tab is drawn at every size in turn, in both Unicode and ASCII.
        let (columns, rows) = Self.sizes[(round / 2 + place) % Self.sizes.count]
        let picture = shown.picture(columns, rows)
        let header = picture.lines(of: Region(x: 0, y: 0, columns: columns, rows: 1))[0]
        #expect(
          header.contains(#/link|partition|COMMITs|PREPAREs/#) == !faults.isEmpty,
          "round \(round): \(header)")
        #expect(header.contains(#/\bT\b/#) == !patient.isEmpty, "round \(round): \(header)")
      }
      let scene = Scene(driver.model)
      for replica in driver.model.world.replicas {
        let own = Principal.replica(replica.id)
        let isConcerned = faults.contains { $0.from == own || $0.to == own }
        #expect(
          driver.model.ladderDrawing.laneCell(own, atStep: 0).glyph == (isConcerned ? "┆" : "│"),
          "round \(round)")
        for room in [10, 18, 28, 40] {
          let foot = scene.linkLabel(replica.id, width: room)
          let isToBeTold = isConcerned || patient.contains(replica.id)
          #expect(foot.isEmpty != isToBeTold && foot.columns <= room, "\(foot.text)")
          #expect(foot.text.contains(#/\bT\b/#) == patient.contains(replica.id), "\(foot.text)")
        }
      }
    }
    #expect(seen.count >= 3)
  }

  @Test(arguments: [4, 7])
  func `the network summary names every faulty link and no other`(_ count: Int) throws {
    var randomSource = SeededRandom(seed: UInt64(90 + count))
    var driver = try ScreenDriver(replicas: count)
    var partitions = 0
    for round in 0..<400 {
      driver.command(Self.line(&randomSource, count))
      // A rejected command leaves the prompt open, so close it.
      if driver.model.overlay != nil { driver.press(.escape) }
      let net = NetworkSummary(driver.model.world)
      if !net.groups.isEmpty { partitions += 1 }
      var named: Set<[String]> = []
      for (place, group) in net.groups.enumerated() {
        for other in net.groups[(place + 1)...].joined() {
          for one in group where one.name != other.name {
            named.formUnion([["\(one)", "\(other)"], ["\(other)", "\(one)"]])
          }
        }
      }
      let world = driver.model.world
      let names =
        world.cluster.replicas.map(\.description) + world.clients.map(\.id.description)
        + world.cluster.replicas.filter { world.twin(of: $0) != nil }.map { "\($0)'" }
      func isSame(_ one: String, _ other: String) -> Bool {
        one.replacing("'", with: "") == other.replacing("'", with: "")
      }
      for sentence in net.sentences where sentence.hasPrefix("link ") {
        let way = String(sentence.split(separator: " ")[1])
        let parts = way.replacing("<>", with: ">").split(separator: ">").map(String.init)
        for from in names where parts[0] == "*" || parts[0] == from {
          for to in names where !isSame(from, to) && (parts[1] == "*" || parts[1] == to) {
            named.insert([from, to])
            if way.contains("<>") { named.insert([to, from]) }
          }
        }
      }
      let faulty = Set(
        world.networkFaults.flatMap(\.links).map { link in
          ["\(link.from)\(link.fromTwin ? "'" : "")", "\(link.to)\(link.toTwin ? "'" : "")"]
        })
      // Nothing is ever sent from client to client.
      func isUsed(_ link: [String]) -> Bool { link.contains { $0.hasPrefix("R") } }
      #expect(named.filter(isUsed) == faulty.filter(isUsed), "round \(round): \(net.sentences)")
    }
    #expect(partitions > 10)
  }

  @Test(arguments: [4, 7, 13])
  func `keys alone partition and heal the cluster, whichever replica has the focus`(
    _ count: Int
  ) throws {
    var splits: Set<String> = []
    for number in 0..<min(count, 10) {
      for word in ["partition", "partition 2"] {
        var driver = try ScreenDriver(replicas: count)
        driver.press(.character(Character("\(number)")), .character("b"))
        let place = try #require(driver.model.faultItems().firstIndex { $0.word == word })
        driver.press(.down, times: place)
        driver.press(.enter)
        let net = NetworkSummary(driver.model.world)
        #expect(net.groups.count == 2 && net.rest.isEmpty, "\(word) of R\(number)")
        splits.insert(net.labels[1])
        // Neither side has a quorum.
        let most = net.groups.map { $0.count(where: \.isReplica) }.max() ?? count
        #expect(most < driver.model.world.settings.needs.quorum)
        driver.press(.character("b"))
        #expect(driver.model.faultItems()[place].isOn)
        let heal = try #require(driver.model.faultItems().lastIndex { $0.word == "heal" })
        driver.press(.down, times: heal)
        driver.press(.enter)
        #expect(driver.model.world.linkFaults.isEmpty)
      }
    }
    // Every split of four replicas into two pairs can be reached.
    guard count == 4 else { return }
    for pair in ["R0 R1", "R0 R2", "R0 R3"] {
      #expect(splits.contains { $0.contains(pair) }, "\(pair): \(splits)")
    }
  }

  @Test(arguments: ["] ]", "] ] +"])
  func `with 16 replicas, each row shows the replica's side of the partition`(_ keys: String) throws {
    var driver = try ScreenDriver(
      "n=16", "partition R0 R1 R2 R3 R4 R5 R6 R7 | R8 R9 R10 R11 R12 R13 R14 R15")
    driver.keys(keys)
    driver.expect("side")
    for index in 0..<16 {
      #expect(driver.words(of: "R\(index)").hasSuffix(index < 8 ? " 1" : " 2"), "\(driver.text)")
    }
  }

  @Test func `the header shows a partition as it was typed`() throws {
    var driver = try ScreenDriver()
    driver.command("partition R0 R1 alice bob | R2 R3")
    #expect(driver.picture(100, 28).text.contains("partition R0 R1 alice bob | R2 R3  faulty 0/1"))
    driver.command("heal")
    driver.command("delay R2>* 500ms")
    #expect(driver.shows("link R2>* +500ms  faulty 0/1") && driver.shows("+500ms to all"))
    driver.command("heal R2>R0")
    #expect(driver.picture(160, 45).text.contains("link R2>R1 +500ms, R2>R3 +500ms"))
  }
}
