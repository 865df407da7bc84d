import Cells
import PBFT
import Simulation
import Testing

@testable import Screens

@Suite struct `The Network tab` {
  @Test(arguments: ["", "n=7", "protocol=vr"])
  func `a message is selected by click or key, and inspected, held, delivered or dropped`(
    _ cluster: String
  ) throws {
    var stage = try Stage(cluster, "step 1")
    stage.type("N")
    let label = try #require(stage.network.labels.last)
    let id = label.messages[0].id
    stage.mouse(.press, label.region.x, label.region.y)
    #expect(stage.shows("#\(id) ") && stage.shows("g deliver"))
    stage.press(.enter)
    #expect(stage.model.inspected.id == id)
    stage.press(.escape, .character("w"))
    #expect(stage.words(of: "page").contains("held PRE"))
    stage.type("x")
    stage.press(.up, .character("g"))
    #expect(stage.shows("deliver #") && stage.scene.lastEvent[0].contains("receives"))
    #expect(
      stage.model.history.deed(after: 3) == .command(.drop(.number(id))))
  }

  @Test func `a link is selected by click or key, and delayed, cut or healed`() throws {
    var stage = try Stage("")
    stage.type("N//\\d")
    #expect(stage.shows("delay R0<>R1 500ms") && stage.shows("slow +500ms"))
    let cell = try #require(
      stage.network.layout.links.first { $0.pair.first == .replica(ReplicaID(2)) }
    ).segment.cell(at: 0.5)
    stage.mouse(.press, cell.x, cell.y)
    stage.type("x")
    #expect(
      stage.shows("cut R2<>R3") && stage.shows("✗ cut") && stage.model.world.linkFaults.count == 4)
    stage.type("r")
    #expect(stage.model.world.linkFaults.count == 2)
    stage.type("3d")
    #expect(stage.shows("delay R3>* 500ms"))
  }

  @Test(arguments: ["N", "Ni"])
  func `each kind of fault has its own line and its word`(_ keys: String) throws {
    let faults = [
      ("run 1ms", ""), ("delay R0<>R1 1s", "slow"), ("lose R0<>R1 30%", "loses 30%"),
      ("cut R0<>R1", "cut"),
      ("partition R0 | R1", "partition"),
    ]
    let lines = try faults.map { command, word in
      var stage = try Stage("", command)
      stage.type(keys)
      stage.resize(140, 36)
      let link = stage.network.layout.links[0].segment
      let row = stage.picture(140, 36).lines(
        of: Region(origin: link.start, size: Size(columns: link.end.x - link.start.x, rows: 1)))[0]
      #expect(word.isEmpty || row.contains(word))
      return row.prefix(24)
    }
    #expect(Set(lines).count == faults.count)
  }

  @Test func `with many replicas it shows the traffic of the selected one`() throws {
    var stage = try Stage("n=16", "step 40")
    stage.type("N5")
    let shown = stage.network.labels.flatMap(\.messages)
    #expect(stage.shows("Traffic of R5") && !shown.isEmpty)
    #expect(shown.allSatisfy { [$0.from, $0.to].contains(.replica(ReplicaID(5))) })
  }

  @Test func `plain mode has words for the network, the diagram, phases and skipping`() throws {
    var model = try Stage("", "cut R0>R3", "crash R2", "step 1").model
    var said = ""
    for line in ["network", "forward", "diagram", "replicas", "backward"] {
      _ = model.hear(line) { said += $0 + "\n" }
    }
    for words in [
      "link R0>R3 cut", "#2 PRE-PREPARE for A from R0 to R1 arrives at",
      "(1 routine event skipped)",
      "PRE-PREPARE from R0: to R1 arrived, to R2 lost, to R3 lost",
      "at R1: seq 1 A pre-prepared (1 of 2 PREPAREs)",
    ] { #expect(said.contains(words)) }
    #expect(model.history.step == 4)
  }
}
