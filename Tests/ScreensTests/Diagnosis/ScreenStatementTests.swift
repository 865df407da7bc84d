import Cells
import Evidence
import Explanations
import GoldenSupport
import Language
import PBFT
import Scenarios
import Simulation
import Testing

@testable import Screens

private let request = "request alice append x a"

@Suite struct `Statements about unusual states` {
  static let cases: [(script: String, keys: String, present: [String], absent: String)] = [
    (
      "world T=300ms; delay NEW-VIEW *>* 2s; crash R0; request alice put x 1; run 2500ms", "",
      ["3 of 3 VIEW-CHANGEs"], "2 of 3 VIEW-CHANGEs"
    ),
    (
      "world seed=2; request alice put x 1; run 1s; corrupt R1; cut R0>bob; hold every REPLY R3>bob; request bob get x; run 800ms",
      "Q", [#"✓ "1""#], #"✓ "1?""#
    ),
    (
      "world auth=macs tentative=on; misbehave R2 lie-to-clients; cut COMMIT *>*; cut R3>alice; request alice put x 1; run 700ms",
      "", ["cut to alice"], "link from all"
    ),
    (
      "silence R1; crash R0; request alice put x 1; run 8s; honest R1; hold every VIEW-CHANGE R3>*; run 100ms",
      "V", ["but withheld it"], "withholds"
    ),
    (
      "world K=2 L=4; load 300ms; run 2s; load off; run 1s; crash R0; restart R0 amnesia; request alice put q 1; run 250ms",
      "Q down", ["no messages stored"], "messages yet"
    ),
    (
      "misbehave R0 by-hand; request alice put x 1; run until R0 pre-prepared 1; alter PRE-PREPARE R0>R1 n 2; alter PRE-PREPARE R0>R2 corrupt; request bob put y 2; run 350ms",
      "", ["for seq 1"], "for seq 2"
    ),
    (
      "world protocol=vr n=5; crash R0; crash R4; restart R4 amnesia; cut R3>R1; request alice put x 1; run 3600ms",
      "V", ["but not yet its own"], "counting"
    ),
    (
      "world K=2 L=2 without=garbage-collection; misbehave R2 repeat-votes 3; cut R1>R3; request alice put x 1; request bob put y 1; run 1s; request alice put x 2; run 600ms",
      "", ["stable checkpoint"], "not stable"
    ),
    (
      "world protocol=vr; request alice put x 1; run 1s; crash R1; restart R1 amnesia; crash R0; request bob put y 1; run 4s",
      "V", ["recovering"], "to view 0"
    ),
    (
      "world protocol=paxos; crash R1; load 300ms; run 3s; load off; run 1s; restart R1; crash R0; hold every PROMISE *>*; request alice put q 1; run 7s",
      "V", ["nothing new"], "nothing │"
    ),
    (
      "world tentative=on; cut COMMIT *>*; request alice put x 1; run until alice/1 accepted; request bob put y 1; run 400ms; crash R1; heal; restart R1; crash R2; run 20ms",
      "", ["COMMITs for seq 1"], "for seq 2"
    ),
    (
      "world protocol=paxos; cut REPLY R0>alice; request alice put x 1; run 1500ms; crash R1; restart R1 amnesia; crash R2; request bob get x; run 250ms; run 10ms",
      "", ["of these, only R0 has B"], "(only"
    ),
    ("fire R3 view-change; \(request); run 20s", "", ["view 0 primary R0"], "► 1"),
    ("world protocol=paxos; crash R0; restart R0; step", "", ["former leader R0"], "next leader"),
    (
      "world protocol=vr; crash R0; restart R0 amnesia; step", "", ["former primary R0"],
      "next primary"
    ),
    (
      "twin R0 R1 alice | R2 R3 bob; delay COMMIT R3>* 700ms; \(request); request bob put y 1; run 400ms; step",
      "", ["R1 has another request", "a reply to bob"], "R3 have another"
    ),
    (
      "world auth=macs; cut VIEW-CHANGE-ACK *>*; fire R1 view-change; fire R2 view-change; run 500ms",
      "V",
      [
        "counted ┤ 1 of 3", "R1 has 1 of 3 required acknowledged",
        "If you do nothing, R3 times out",
      ], "held"
    ),
    (
      "cut R3<>*; fire R3 view-change; fire R1 view-change; fire R2 view-change; run 30s", "V",
      ["R3 waits for the NEW-VIEW, which was lost."], "times out"
    ),
    (
      "cut PREPARE *>R3; cut COMMIT *>R3", "",
      ["PREPARE+COMMIT cut to R3", "PREPAREs and COMMITs cut"],
      "cut link"
    ),
    (
      "world latency=60ms; delay COMMIT *>R1 n1 200ms; request alice put x 1; request bob put y 2; run until R1 executed 1",
      "",
      ["executes seq 1 and 2"], "executes seq 2"
    ),
    (
      "crash R3; " + (1...7).map { "request alice append x \($0); run 450ms; " }.joined()
        + "restart R3; request bob put y 1; request alice put y 2; run 170ms", "",
      ["F ✓ G ✓ H − I −", "for seq 8"], "for seq 1"
    ),
    (request, "e 1 e } } }", ["votes A to R2 B to R3"], "1 of 2 PREPAREs"),
    (request, "e 1 e } } } z", ["sent PREPARE for B", "sent COMMIT for A"], "no events"),
    (request, "e 1 e } } } Q", ["seq 1 view 0"], "seq 2 view"),
    (request, "c V ) down ^x )", ["v1 NEW-VIEWs cut"], "paused NEW-VIEWs"),
    (request, "c ) ] ] ] Q", ["now R0 has crashed"], "needs"),
    (request, "right down down down x ] ] ] ]", ["R1 has yet to execute seq 1"], "send a request"),
    (
      request, "3 c b b u enter } c } } }", ["R3 view 0 ────────↓▼┌", "installs the state"],
      "discarded"
    ),
    (
      request, "R down down down", ["Quorum quorum, section 4", "2 needed instead of 3"],
      "quorum, 4"
    ),
    (
      "\(request); rule committed off", "F",
      ["REQUESTs to R0 are lost, but A is already in flight"], "are lost."
    ),
    (
      request, "3 c 2 c } }",
      ["R0 times out", "(a primary's timer: not in the paper's section 4)"], "resent"
    ),
    (
      "world auth=macs; misbehave alice bad-mac to backups; \(request); run 500ms", "Q",
      ["R1 R2 R3 (not pre-prepared)"], "no PRE-PREPARE"
    ),
    (
      "world auth=macs; misbehave R1 bad-mac; crash R3; \(request); run 500ms", "",
      ["R1 sends invalid MACs"], "lost"
    ),
    (
      "world protocol=paxos; cut COMMIT *>R1; \(request); run 1s; crash R0; cut alice>R2; cut ACCEPT R1>R2; \(request); run 3700ms",
      "V",
      [
        "seq 1 gets A: a PROMISE reports that it is already chosen",
        "seq 2 gets B: no PROMISE reports a value",
      ], "re-proposed"
    ),
    (
      "world protocol=paxos n=5; crash R0; cut R1>*; timeout R1 300ms; \(request); run 1800ms", "",
      ["Waiting for a timeout"], "more PROMISEs"
    ),
    (
      "world n=7; fire R5 view-change; fire R6 view-change; run 3s", "",
      ["R5 and R6 alone have asked for view 1"], "Waiting"
    ),
    (
      "misbehave R0 skip-number; crash R3; \(request); run 1s", "", ["R0 skips a sequence number"],
      "R3 has crashed"
    ),
    (request, "c }", ["times out"], "section 4"),
    (
      request, "right down down down x ] ] ] right",
      ["resends PRE-PREPARE", "(retransmission: not in"], "resent"
    ),
    (
      "\(request); step; drop PRE-PREPARE R0>R1; run until R1 executed 1", "",
      ["executes seq 1", "(resent message: not in the paper's section 4)"], "retransmission"
    ),
  ]

  @Test(arguments: cases)
  func `the screen says what is true`(
    script: String, keys: String, present: [String], absent: String
  ) throws {
    let driver = try ScreenDriver(playing: script, keys: keys)
    let text = driver.textWithFacts + driver.wholeWindowText
    #expect(present.allSatisfy(text.containsWords) && !text.containsWords(absent), "\(text)")
  }

  @Test func `a timer does not call a request executed that its replica has not executed`() throws {
    let driver = try ScreenDriver(playing: "cut COMMIT *>R1 n1; load 300ms; run 1300ms")
    let text = driver.viewChangeDetails
    #expect(text.contains("its timer for alice/1") && !text.contains("already executed"), "\(text)")
  }

  @Test func `the header and "crash primary" follow the view that most replicas change to`() throws
  {
    var driver = try ScreenDriver(
      playing: [3, 3, 0, 1, 2].map { "fire R\($0) view-change" }.joined(separator: "; "))
    driver.expect("to view 1 next primary R1")
    driver.command("crash primary")
    #expect(driver.commands.last == "crash R1")
  }

  @Test(arguments: [
    "world protocol=vr", "world protocol=paxos", "world n=4",
    "world n=7; fire R6 view-change; fire R6 view-change",
  ])
  func `a jump stops once for each view`(start: String) throws {
    let history = try ScreenDriver(playing: "\(start); crash R0; \(request); run 8s").model.history
    #expect((1...history.end).count { history.eventFlags(of: $0).contains(.view) } == 1)
  }

  @Test(arguments: [
    "\(request); drop #1; run 2s", "cut alice>R1; crash R0; \(request); run 5s",
    "world protocol=vr; crash R0; \(request); run 5s",
  ])
  func `no arrow of a diagram leaves before its cause arrives`(script: String) throws {
    let history = try ScreenDriver(playing: script).model.history
    var (log, sameKindCount) = (MessageDiagramLog(), 0)
    log.update(from: history)
    let index = DiagramIndex(log, in: history.world)
    for diagram in index.diagramSubjects.map({ index.diagram(of: $0, in: history.world) }) {
      for events in history.traceEvents(in: 1...history.step) {
        guard case .receive(let id, _, _, _, _) = events.first?.kind,
          let cause = diagram.arrows.first(where: { $0.id == id })
        else { continue }
        for arrow in diagram.arrows
        where events.dropFirst().contains(where: { $0.kind.messageWithID?.id == arrow.id }) {
          #expect(
            diagram.span(of: cause, on: .phases).upperBound
              <= diagram.span(of: arrow, on: .phases).lowerBound)
          if arrow.message.kind == cause.message.kind { sameKindCount += 1 }
        }
      }
    }
    #expect(sameKindCount > 0)
  }

  @Test func `an exercise says that a goal was reached too late, and suggests no command`() throws {
    var driver = try ScreenDriver(
      lesson: Lesson(Scenario(parsing: Checkout.text(of: "demos/exercises/16-held-messages.pbft"))))
    driver.pressKeys("space")
    driver.command("release COMMIT R2>R1")
    #expect(!driver.scene.overview.findsRemedies)
    driver.command("run 400s")
    #expect(
      driver.text.replacing("▌", with: "").containsWords("too late: the limit is 60 s"),
      "\(driver.text)")
  }

  @Test(
    arguments: [
      ("n=4", "not R1 tentative 1", "needs tentative=on"),
      ("protocol=vr", "not R1 view 1.0", "VR has no view 1.0"),
      ("protocol=vr", "not R1 sent PREPARE v1.0", "VR has no view 1.0"),
      ("n=4", "not R1 view 1.0", "needs spare=1"),
    ], ["expect", "control"])
  func `every player refuses an impossible condition`(
    test: (settings: String, condition: String, reason: String), keyword: String
  ) throws {
    let line = "\(keyword) \(test.condition)"
    let scenario = try Scenario(parsing: "world \(test.settings)\n\(line)\nstop \"Done.\"")
    var (player, lesson, prompt) = (
      ScenarioPlayer(scenario), try ScreenDriver(lesson: Lesson(scenario)),
      try ScreenDriver(test.settings)
    )
    try player.play()
    prompt.command(line)
    for problem in [
      player.outcomes.first?.failure, lesson.model.playLesson(), prompt.model.notice?.text,
    ] {
      #expect(problem?.contains(test.reason) == true)
    }
  }
}
