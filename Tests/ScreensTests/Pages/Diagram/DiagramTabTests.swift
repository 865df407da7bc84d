import Cells
import Evidence
import PBFT
import Simulation
import Testing

@testable import Screens

@Suite struct `The Diagram tab` {
  @Test func `the normal case grows into the figure of the paper`() throws {
    var stage = try Stage("")
    stage.type("D")
    for _ in 0..<29 {
      #expect(stage.model.shownDiagram.arrows.count == stage.model.world.copiesSent)
      stage.press(.step)
    }
    let diagram = stage.model.shownDiagram
    #expect(
      diagram.columns.map { kind in diagram.arrows.count { $0.message.kind == kind } } == [
        1, 3, 9, 12, 4,
      ])
    #expect(stage.words(of: "page").hasPrefix("request pre-prepare prepare commit reply"))
  }

  @Test(arguments: [
    ("", "view-change new-view"), ("protocol=vr", "start-view-change do-view-change start-view"),
    ("protocol=paxos", "prepare promise"),
  ])
  func `a view change has its own diagram, to which the arrows lead back`(
    _ cluster: String, _ headings: String
  ) throws {
    var stage = try Stage(cluster, "crash R0", "run 3200ms")
    stage.type("D")
    #expect(stage.words(of: "page").hasPrefix(headings))
    stage.command("run until alice/1 accepted")
    #expect(stage.shows("Seq 1 in"))
    stage.press(.up)
    #expect(stage.words(of: "page").hasPrefix(headings))
    stage.press(.escape)
    #expect(stage.shows("Seq 1 in"))
  }

  @Test func `a checkpoint is one more column`() throws {
    var stage = try Stage("K=1 L=2", "run 1s")
    stage.type("D")
    #expect(
      stage.words(of: "page").hasPrefix("request pre-prepare prepare commit reply checkpoint"))
  }

  @Test func `in real time a slow link is a flat arrow`() throws {
    var stage = try Stage("", "delay R0>R3 500ms", "run 1s")
    stage.type("D/")
    let diagram = stage.model.shownDiagram
    let widths = diagram.arrows.filter { $0.message.kind == .prePrepare }.map {
      diagram.span(of: $0, on: .time)
    }.map { $0.upperBound - $0.lowerBound }
    #expect(widths[2] > 5 * widths[0] && stage.words(of: "page").hasPrefix("0.00 s"))
    try expectGolden(stage.picture(80, 24), "diagram-time-80x24")
  }

  @Test func `lost, rejected and conflicting messages differ`() throws {
    var stage = try Stage(
      "", "equivocate R0", "request bob append x b", "cut R1>R2", "run 200ms",
      "forge R0>R3 PREPARE v0 n1 A", "run 200ms")
    stage.type("D")
    let picture = stage.picture(120, 36)
    #expect(["conflict:", "⊘ = lost", "✗ = rejected"].allSatisfy { picture.text.contains($0) })
    let roles = picture.cells.filter { Braille.block.contains($0.glyph.value) }.map(\.style.role)
    #expect(Set(roles).isSuperset(of: [.digestA, .digestB, .fault]))
    stage.type("i")
    #expect(!stage.words(of: "page").contains("?"))
    try expectGolden(stage.picture(120, 36), "diagram-faults-120x36-ascii")
  }
}
