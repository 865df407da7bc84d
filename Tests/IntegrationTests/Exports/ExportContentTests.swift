import Cells
import Evidence
import FileFormats
import Foundation
import GoldenSupport
import Language
import PBFT
import RunExport
import SeedSupport
import Simulation
import SoakTest
import Testing

@testable import Screens

/// Checks the contents of exported files.
///
/// Separately, `make check-exports` validates exports with third-party tools for each format.
@Suite struct `Exported runs` {
  @Test(arguments: Seeds.sweep(1...12, atLeast: 2))
  func `the export of a random run draws an arrow to each recipient of each message`(seed: UInt64)
    throws
  {
    let randomRun = RandomWalk.outcome(of: seed, mixed: true)
    let replicationProtocol = ReplicationProtocol.allCases[
      seed % 4 == 0 ? 1 : seed % 4 == 1 ? 2 : 0]
    var history = History(randomRun.configuration.adapted(to: replicationProtocol))
    for command in randomRun.commands where history.step < 300 { _ = try? history.perform(command) }
    let end = min(history.end, 300)
    var kindsByMessageID: [Int: Message.Kind] = [:]
    for event in history.traceEvents(in: 1...end).joined() {
      switch event.kind.unwrappingTwin {
      case .send(let id, let message, _, _, _), .duplicate(let id, _, let message, _, _, _):
        kindsByMessageID[id] = message.kind
      default: break
      }
    }
    let run = ExportedRun(history)
    let html = try run.text(.html, "--to \(end) --housekeeping")
    #expect(
      Set(ExportedRun.drawnMessageIDs(in: html)) == Set(kindsByMessageID.keys), "seed \(seed)")
    #expect(try ExportedRun.webPageContent(in: html).steps == Array(0...end), "seed \(seed)")
    let idsDrawnByDefault = try run.drawnMessageIDs(.html, "--to \(end)")
    #expect(
      !idsDrawnByDefault.isEmpty && !idsDrawnByDefault.contains { kindsByMessageID[$0] == .status },
      "seed \(seed)")
    for format in [ExportFormat.svg, .mermaid, .plantuml] {
      #expect(
        try run.textWithinSizeLimit(format, "--to \(end)").contains(exportMarker), "seed \(seed)"
      )
    }
  }

  @Test(
    arguments: Sweep.sample([
      "2-primary-crash", "13-falling-behind", "26-adding-a-replica", "35-why-macs",
    ]))
  func `the SVG, Mermaid, PlantUML and HTML exports show the same messages`(demo: String) throws {
    let run = try ExportedRun(demo: demo)
    for options in ["--to 150", "--to 150 --housekeeping", "--seq 2", "--view 0 --from 20 --to 90"]
    {
      let drawnMessageIDs = try run.drawnMessageIDs(.svg, options)
      #expect(Set(drawnMessageIDs).count == drawnMessageIDs.count && !drawnMessageIDs.isEmpty)
      #expect(
        try run.text(.mermaid, options).matches(of: #/\n  \w+--?(>>|x|\))\w+: /#).count
          == drawnMessageIDs.count)
      #expect(
        try run.text(.plantuml, options).matches(of: #/\w+ o--?>/#).count == drawnMessageIDs.count)
      #expect(Set(try run.drawnMessageIDs(.html, options)).isSuperset(of: drawnMessageIDs))
    }
  }

  @Test func `an export can be limited to a sequence number, a view or a range of steps`() throws {
    let run = try ExportedRun(demo: "4-equivocation")
    #expect(try run.titles("--seq 1 --view 0") == ["Seq 1 in view 0"])
    #expect(
      try run.titles("--seq 1") == [
        "Seq 1 in view 0", "Change to view 1", "Seq 1 in view 1",
      ])
    #expect(try ExportedRun(demo: "6-why-3f-1").titles("--seq 2").contains("Catching up"))
    #expect(
      try run.titles("--view 0") == [
        "Seq 1 in view 0", "Request 1 of alice again", "Request 1 of bob again",
      ])
    #expect(
      try run.titles("--from 131").contains("Seq 3 in view 1")
        && !run.titles("--from 131").contains("Seq 1 in view 0"))
    #expect(
      try !run.titles().contains("Housekeeping")
        && run.titles("--housekeeping").contains("Housekeeping"))
    #expect(
      try !run.text(.mermaid).contains("STATUS")
        && run.text(.mermaid, "--housekeeping").contains("STATUS"))
    #expect(
      try Set(
        ExportedRun(demo: "26-adding-a-replica").titles("--view 1.0").compactMap {
          $0.firstMatch(of: #/view (\S+)/#)?.1
        }) == ["1.0"])
  }

  @Test func `every diagram format marks crashes and lost, rejected or conflicting messages`()
    throws
  {
    let run = try ExportedRun(
      scenario: """
        title "Faults"
        world clients=2 latency=50ms
        equivocate R0 alice/1>R1,R2 bob/1>R3
        request alice "put x 1"
        request bob "put x 2"
        run 120ms
        crash R2
        note "R2 is down"
        forge R0>R1 PREPARE v0 n1 alice/1
        hold R1>*
        alter PREPARE R0>R1 n 5
        run 60ms
        """)
    for format in [ExportFormat.svg, .mermaid, .plantuml] {
      try expectGolden(
        run.text(format), at: "Tests/IntegrationTests/Exports/Golden/faults.\(format.extensions[0])"
      )
    }
    #expect(try run.text(.markdown) == "```mermaid\n" + run.text(.mermaid) + "```\n")
  }

  @Test(
    arguments: Sweep.sample([
      "5-what-if", "15-back-off", "27-removing-the-primary", "33-vr-and-paxos-diverge",
      "37-a-stale-read",
    ]))
  func `an exported lesson stops at the same simulation steps as the original lesson`(
    demo: String
  ) throws {
    let run = try ExportedRun(demo: demo)
    let (page, lessonStopPositions) = (
      try run.webPageContent(), try #require(run.model.lesson?.stopPositionsToSave)
    )
    #expect(
      page.lessonStopIndices == Array(lessonStopPositions.indices) && Set(page.branches).count > 1)
    for frame in page.frames {
      guard let lessonStopIndex = frame[3] as? Int, let eventTextIndex = frame[4] as? Int else {
        continue
      }
      var model = run.model
      model.seek(lessonStopPositions[lessonStopIndex])
      model.useDisplaySettings(ofStop: lessonStopIndex, isAtStop: true)
      #expect(
        frame[1] as? Int == lessonStopPositions[lessonStopIndex].step
          && page.stringTable[eventTextIndex] == StepSummary(model).lastEventText)
    }
    #expect(
      try run.text(.cast).components(separatedBy: ",\"m\",\"Stop ").count == lessonStopPositions
        .count + 1
    )
    #expect(try run.webPageContent("--branch main").branches == ["main"])
  }

  @Test(
    arguments: Sweep.sample([
      "2-primary-crash", "1-normal-case", "3-delayed-link", "4-equivocation", "9-checkpoints",
    ]))
  func `an exported lesson's diagrams have the same titles as those on screen`(
    demo: String
  )
    throws
  {
    // Without `point` lines, which choose a diagram themselves.
    let run = try ExportedRun(
      scenario: RepositoryFiles.text(of: "demos/\(demo).pbft").replacing("\npoint ", with: "\n# "))
    let titles = try run.text(.html).components(separatedBy: "<template id=\"diagram-0-0-")
      .dropFirst().map {
        $0.components(separatedBy: "data-title=\"")[1].prefix { $0 != "\"" }
      }
    var comparisonCount = 0
    for frame in try run.webPageContent().frames where frame[3] is Int {
      var model = run.model
      model.goTo(step: try #require(frame[1] as? Int))
      model.presentation.leaveScript()
      model.show(.diagram, at: Size(columns: 100, rows: 36))
      // The page of a lesson shows the current part of a request's way.
      let part = DiagramDrawing(scene: Scene(model)).shownPart.depictedPart
      model.tabs[DiagramTab.self].selectedSubject = part
      let title = titles[try #require((frame[7] as? [[Any]])?[0][0] as? Int)]
      let screen = draw(model, Size(columns: 100, rows: 36)).text
      // The screen and the export differ for retransmissions, state transfers and requests that
      // have no sequence number yet, so skip those diagrams.
      guard title.hasPrefix("Seq") || title.hasPrefix("Change"), !screen.contains("\n Request")
      else { continue }
      #expect(screen.contains("\n \(title)"), "step \(frame[1]): \(title)")
      comparisonCount += 1
    }
    #expect(comparisonCount > 4)
  }

  @Test func `the export of a protocol comparison includes every protocol`() throws {
    let run = try ExportedRun(demo: "32-byzantine-fault-compared")
    for format in [ExportFormat.svg, .mermaid, .plantuml] {
      let text = try run.textWithinSizeLimit(format, "--branch main --to 31")
      #expect(
        ["PBFT", "VR", "Multi-Paxos", "agreement is violated"].allSatisfy(text.contains),
        "\(format)")
    }
    #expect(try run.webPageContent().frames.allSatisfy { ($0[7] as? [Any])?.count == 3 })
  }

  @Test func `an export shows whether a buffered message was later accepted or rejected`()
    throws
  {
    let run = try ExportedRun(demo: "4-equivocation")
    #expect(
      try run.webPageContent().stringTable.contains {
        $0.contains("buffers the message under rule higher-view-kept")
      })
    var diagramSource = DiagramSource(History(run.model.world.configuration), at: 0)
    diagramSource.recordNewEvents(run.model.history, at: 1)
    let bufferedMessageStates = (1...run.model.world.copiesSent).map(diagramSource.log.states)
      .filter {
        $0.dropLast().last?.arrow.status.category == .kept
      }
    #expect(!bufferedMessageStates.isEmpty)
    for states in bufferedMessageStates {
      let id = states[0].arrow.id
      let deferredResult = try #require(
        run.model.history.sentMessage(of: id)?.copy(id)?.deferredResult)
      #expect(states.last?.arrow.status == .judged(deferredResult.finding))
    }
    #expect(try !run.text(.html).contains("Have the class predict"))
  }

  @Test
  func `an export that is too large is rejected, and a smaller range is suggested`()
    throws
  {
    let run = try ExportedRun(
      scenario: "world clients=2 scheme=ideal\nload 300ms\nstep 300\ncrash R0\nstep 2500")
    #expect(try run.textWithinSizeLimit(.animation, "--view 1").contains(exportMarker))
    for format in Sweep.sample([ExportFormat.svg, .mermaid, .plantuml, .animation]) {
      let error = #expect(throws: ExportError.self) { try run.text(format) }
      #expect(
        error?.description.contains(
          "narrow it with --seq N, --view V or a range of steps, such as --from 0 --to ") == true)
      #expect(try run.textWithinSizeLimit(format).contains(exportMarker))
    }
    #expect(try run.titles("--seq 40").allSatisfy { $0.hasPrefix("Seq 40 in view") })
  }

  @Test func `an export omits the part of a lesson that lies on a deleted history branch`()
    throws
  {
    let run = try ExportedRun(
      scenario: """
        title ""
        world scheme=ideal
        load 300ms
        stop "one"
        step 20
        goto 5
        crash R1
        name other
        stop "two"
        goto main
        forget other
        step 200
        note "on the way"
        step 200
        note "at the stop"
        stop "three"
        """)
    #expect(try run.webPageContent().lessonStopIndices == [0, 2])
    let recording = try run.text(.cast)
    #expect(
      recording.contains(#""m","on the way""#)
        && recording.contains("Stop 3: three Note: at the stop")
        && !recording.contains("space to begin"))
    #expect(try run.text(.mermaid, "--to 9").contains("title run\n"))
  }

  @Test func `an export that starts mid-run includes earlier messages that the network held back`()
    throws
  {
    let run = try ExportedRun(
      scenario: """
        world scheme=ideal clients=2
        crash R0
        request alice get x
        run until alice/1 accepted
        restart R0
        run 2s
        hold every COMMIT R1>R2
        load 300ms
        step 900
        load off
        run 2s
        heal
        run 1s
        """)
    let end = run.model.history.end
    let healStep = try #require(
      (1...end).last { run.model.history.eventFlags(of: $0).contains(.fault) })
    func releasedMessageCount(_ options: String) throws -> Int {
      try run.text(.mermaid, options).components(separatedBy: "held, then released").count - 1
    }
    let heldMessageCount = run.model.history.world(at: healStep - 1).inFlight.count(where: \.isHeld)
    #expect(healStep > 1_000 && heldMessageCount > 20)
    #expect(
      try releasedMessageCount("--from \(healStep)") == heldMessageCount
        && releasedMessageCount("--from \(healStep) --view 1") == heldMessageCount)
    #expect(throws: ExportError.self) { try run.text(.svg, "--from \(healStep) --view 0") }
  }

  @Test func `the --seq and --view options also work for VR and Multi-Paxos`() throws {
    for (name, expectedTitle) in [("vr", "Change to view 1"), ("paxos", "Change to ballot 1.")] {
      let run = try ExportedRun(
        scenario:
          "world protocol=\(name)\ncut R1>R0\ncut R2>R0\nrequest alice get x\nrun 500ms\ncrash R0\nrun until alice/1 accepted"
      )
      for options in ["--seq 1", "--view 1"] {
        #expect(
          try run.titles(options).contains { $0.hasPrefix(expectedTitle) }, "\(name) \(options)")
      }
      #expect(try !run.titles("--view 1").contains { $0.hasSuffix(" 0") })
    }
  }

  @Test
  func
    `a Mermaid export draws a forged PRE-PREPARE as a dashed arrow`()
    throws
  {
    let runWithForgery = try ExportedRun(
      scenario:
        "world clients=2\nhold bob>*\nrequest bob get y\nforge R2>R1 PRE-PREPARE v0 n1 bob/1\nrun 200ms\nrequest alice get x\nrun 600ms"
    )
    let dashedArrows = try runWithForgery.text(.mermaid).split(separator: "\n").filter {
      $0.contains("-->>")
    }
    #expect(dashedArrows.count == 1 && dashedArrows[0].hasSuffix("(rejected)"))
    #expect(
      try ExportedRun(demo: "exercises/03-reorder-requests").text(.html).contains(#""solution":[]"#)
    )
  }

  @Test(arguments: Sweep.sample(["n=7", "n=4", "protocol=vr", "protocol=paxos"]))
  func `the web page exported from a 1,000-step run is smaller than 1 MB`(settings: String) throws {
    let run = try ExportedRun(scenario: "world \(settings) scheme=ideal\nload 300ms\nstep 999")
    #expect(try run.text(.html).utf8.count < 1_000_000)
  }

  @Test func `special characters are escaped in Mermaid, in PlantUML and in JSON embedded in HTML`()
  {
    #expect("a; #1 <b> end: 值\n".escapedForMermaid == "a#59; #35;1 #60;b#62; end#58; 值#92;n")
    #expect("-- a//b %x 值".escapedForPlantUML == "<U+002D><U+002D> a/<U+002F>b <U+0025>x <U+503C>")
    #expect(JSON.string("</script><!--").textForScriptElement == #""\u003c/script>\u003c!--""#)
  }
}
