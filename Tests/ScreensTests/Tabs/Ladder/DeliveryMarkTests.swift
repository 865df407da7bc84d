import Cells
import Evidence
import PBFT
import Simulation
import Testing

@testable import Screens

@Suite struct `A message's delivery status has the same symbol on every tab` {
  /// Scenarios that produce the different delivery outcomes of a vote.
  static let scenarios: [[String]] = [
    ["run 400ms"],
    ["misbehave R3 wrong-votes", "run 400ms"],
    ["delay R0>R3 150ms", "run 600ms"],
    ["crash R0", "request bob append x b", "run 4s"],
    ["equivocate R0 alice/1>R1,R2 bob/1>R3", "request bob append y b", "run 400ms"],
    ["run 190ms", "duplicate PREPARE R1>R2", "run 300ms"],
    ["delay R1>R3 200ms", "crash R0", "request bob append x b", "run 4s"],
  ]

  @Test(arguments: scenarios.indices)
  func
    `a vote has the same status symbol in the sequence diagram and the quorum table`(
      _ index: Int
    ) throws
  {
    var driver = try ScreenDriver()
    for line in Self.scenarios[index] { driver.command(line) }
    // Expand the STATUS messages, so that each message has its own row.
    driver.press(.character(";"))
    var symbolsSeen: Set<String> = []
    for step in 1...driver.model.history.end {
      driver.model.goTo(step: step)
      for case .receive(let id, let message, _, .replica(let to), let result) in driver.model
        .history.recentEvents.last?.map(\.kind) ?? []
      {
        let scene = Scene(driver.model)
        let symbol = scene.resultSymbol(result).text
        symbolsSeen.insert(symbol)
        // The Ladder tab draws the status symbol at the head of the message's arrow.
        let diagram = driver.model.ladderTabDrawing.fullSequenceDiagram
        let inFlight = Dictionary(driver.model.world.inFlight.map { ($0.id, $0) }) { first, _ in
          first
        }
        for diagramRow in diagram.diagramRows {
          for copy in diagramRow.recipientCopies where copy.id == id {
            let outcome = diagram.cachedChunks.outcome(
              of: copy, diagramRow, upTo: step, inFlight: inFlight)
            #expect(
              text(scene.glyph(of: outcome.category)) == symbol, "#\(id) at step \(step)")
          }
        }
        let voteKinds: [VoteKind] = [.prepare, .commit]
        guard let kind = voteKinds.first(where: { $0.messageKind == message.kind }),
          let n = message.sequence,
          case .replica(let sender) = message.author, result.verdict != .nothingNew
        else { continue }
        if result.verdict == .accepted {
          let worldBefore = driver.model.history.world(at: step - 1)
          let slot = worldBefore.replicas[to.index].log[n]
          let hadQuorum =
            kind == .prepare
            ? slot?.matchingPrepareCount(in: worldBefore.settings) ?? 0
              >= worldBefore.settings.voteThresholds.prepares
            : slot?.matchingCommitCount() ?? 0 >= worldBefore.settings.voteThresholds.quorum
          #expect(symbol == (hadQuorum ? "+" : "✓"), "#\(id) at step \(step)")
        }
        let events = driver.model.history.traceEvents(in: 1...step).joined()
        let table = QuorumTable(n, in: driver.model.world, strays: Array(events))
        guard let voteStatus = table.voteStatus(.vote(kind, sender), at: to),
          voteStatus.digest == message.digest, voteStatus.view == message.view
        else { continue }
        #expect(
          text(driver.model.quorumsTabDrawing.glyph(voteStatus)) == symbol,
          "#\(id) at step \(step): \(voteStatus.state)")
      }
    }
    #expect(symbolsSeen.contains("✓"))
    if index == 0 { #expect(symbolsSeen.contains("+")) }
  }

  @Test
  func `no two delivery status symbols look alike`() {
    let lookalikeGroups = ["►▶▸▹▻‣>", "◄◀◂◃◅<", "○◦◯o", "●•∙", "✗✘×xX", "✓✔√", "■▪◼", "◇◊"]
    for glyphs in [Glyphs.unicode, .ascii] {
      let deliverySymbols = glyphs.delivery
      let statusSymbols = [
        deliverySymbols.accepted, deliverySymbols.stored, deliverySymbols.notNeeded,
        deliverySymbols.rejected, deliverySymbols.lost, deliverySymbols.withheld,
        deliverySymbols.held,
        deliverySymbols.rightArrowhead, deliverySymbols.leftArrowhead, deliverySymbols.unknown,
      ].map { Character($0) }
      #expect(Set(statusSymbols).count == statusSymbols.count)
      for group in lookalikeGroups {
        #expect(statusSymbols.count { group.contains($0) } <= 1, "\(group)")
      }
    }
  }

  @Test
  func `the status symbol of a buffered message is updated once the replica processes it`()
    throws
  {
    var driver = try ScreenDriver()
    // R3 receives votes for view 1 before its delayed NEW-VIEW.
    for line in [
      "run 400ms", "crash R0", "request bob append x b", "delay R1>R3 90ms", "run 5s",
    ] { driver.command(line) }
    var bufferedMessageCount = 0
    for step in 1...driver.model.history.end {
      for case .observed(.replica(let replica), .judgedLater(let message, let result)) in driver
        .model.history
        .traceEvents(in: step...step).joined().map(\.kind)
      {
        bufferedMessageCount += 1
        for shownStep in [step - 1, step, driver.model.history.end] {
          var driverAtStep = driver
          driverAtStep.model.goTo(step: shownStep)
          driverAtStep.press(.character("L"))
          let outcomes = driverAtStep.model.visibleDiagramRows(200).flatMap {
            diagramRow, outcomes in
            zip(diagramRow.recipientCopies, outcomes).filter {
              diagramRow.message == message && $0.0.to == .replica(replica)
            }.map(\.1.category)
          }
          #expect(
            outcomes.contains(shownStep < step ? .kept : result.deliveryCategory),
            "\(shownStep): \(outcomes)")
        }
      }
    }
    #expect(bufferedMessageCount > 0)
  }
}
