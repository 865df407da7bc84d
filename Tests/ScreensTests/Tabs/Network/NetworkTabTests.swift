import Cells
import PBFT
import Simulation
import Testing

@testable import Screens

@Suite struct `The Network tab` {
  @Test(arguments: ["", "n=7", "protocol=vr"])
  func `the user can select a message, and then inspect, hold, deliver or drop it`(
    _ cluster: String
  ) throws {
    var driver = try ScreenDriver(cluster, "step 1")
    driver.type("N")
    let label = try #require(driver.network.labels.last)
    let id = try #require(label.message).id
    driver.sendMouseEvent(.press, label.region.x, label.region.y)
    #expect(driver.shows("#\(id) ") && driver.shows("g deliver"))
    driver.type("M")
    #expect(driver.model.messageTab.messageID == id)
    driver.press(.escape, .character("w"))
    #expect(driver.words(of: "page").contains(#/held|■/#))
    driver.type("x")
    driver.press(.up, .character("g"))
    #expect(driver.words(of: "commentary").contains("receives"))
    #expect(
      driver.model.history.recordedAction(after: 3) == .command(.drop(.number(id))))
  }

  @Test func `the user can select a link, and then delay, cut or heal it`() throws {
    var driver = try ScreenDriver("")
    driver.type("N//\\d")
    #expect(driver.shows("link R0-R1 slow") && driver.shows("slow +500ms"))
    let cell = try #require(
      driver.network.layout.links.first { $0.pair.first == .replica(ReplicaID(2)) }
    ).segment.cell(at: 0.5)
    driver.sendMouseEvent(.press, cell.x, cell.y)
    driver.type("x")
    #expect(
      driver.commands.last == "cut R2<>R3" && driver.shows("✗ cut")
        && driver.model.world.linkFaults.count == 4)
    driver.type("r")
    #expect(driver.model.world.linkFaults.count == 2)
    driver.type("3d")
    #expect(driver.commands.last == "delay R3>* 500ms")
  }

  @Test(arguments: ["N", "Ni"])
  func `each kind of link fault has its own line style and label`(_ keys: String) throws {
    let faults = [
      ("run 1ms", ""), ("delay R0<>R1 1s", "slow"), ("lose R0<>R1 30%", "loses 30%"),
      ("cut R0<>R1", "cut"),
      ("partition R0 | R1", "partition"),
    ]
    let linkDrawings = try faults.map { command, word in
      var driver = try ScreenDriver("", command)
      driver.type(keys)
      driver.resize(140, 36)
      let link = driver.network.layout.links[0].segment
      let row = driver.render(140, 36).lines(
        of: Region(origin: link.start, size: Size(columns: link.end.x - link.start.x, rows: 1)))[0]
      #expect(word.isEmpty || row.contains(word))
      return row.prefix(24)
    }
    #expect(Set(linkDrawings).count == faults.count)
  }

  @Test func `with many replicas, the Network tab shows only the selected replica's traffic`()
    throws
  {
    var driver = try ScreenDriver("n=16", "step 40")
    driver.type("N5")
    let shownMessages = driver.network.labels.compactMap(\.message)
    #expect(driver.shows("Traffic of R5") && !shownMessages.isEmpty)
    #expect(shownMessages.allSatisfy { [$0.from, $0.to].contains(.replica(ReplicaID(5))) })
  }

  @Test
  func `the --plain mode describes link faults and messages in words instead of drawing them`()
    throws
  {
    var model = try ScreenDriver("", "cut R0>R3", "crash R2", "step 1").model
    var output = ""
    for line in ["network", "forward", "diagram", "replicas", "backward"] {
      _ = model.handleLine(line) { output += $0 + "\n" }
    }
    for words in [
      "link R0>R3 cut", "#2 PRE-PREPARE for A from R0 to R1 arrives at",
      "(1 routine event skipped)",
      "PRE-PREPARE from R0: to R1 arrived, to R2 lost, to R3 lost",
      "at R1: seq 1 A pre-prepared (1 of 2 PREPAREs)",
    ] { #expect(output.contains(words)) }
    #expect(model.history.step == 4)
  }
}

@Suite struct `Labels on the Network tab` {
  @Test(arguments: ["", "n=5", "n=7", "protocol=vr"], [(80, 24), (120, 36)])
  func `marks are drawn on their links and do not touch each other`(
    _ settings: String, _ size: (Int, Int)
  ) throws {
    var driver = try ScreenDriver(settings, "request bob append x b", "delay R1>R2 100ms")
    driver.resize(size.0, size.1)
    driver.type("N")
    var labelCount = 0
    for _ in 0..<50 {
      driver.press(.step)
      let network = driver.network
      for label in network.labels {
        let link = try #require(network.layout.links.first { $0.pair == label.pair })
        #expect(
          (label.region.x..<label.region.endX).contains {
            link.segment.passesNear(Position(x: $0, y: label.region.y))
          })
        if let message = label.message {
          #expect(label.spans.text.contains(message.message.kind.abbreviation.lowercased()))
        }
        for other in network.labels
        where other.region.y == label.region.y && other.region.x > label.region.x {
          #expect(other.region.x - label.region.endX >= 1, "\(driver.text)")
        }
        labelCount += 1
      }
    }
    #expect(labelCount > 30)
  }
}
