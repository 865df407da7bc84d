import PBFT
import Search
import Simulation
import Testing

@testable import Evidence

@Suite struct `The delivery status of a message` {
  @Test func `the sequence diagram, exports and message lookup report the same delivery status`()
    throws
  {
    var seenCategories: Set<DeliveryStatus.Category> = []
    var deferredVerdictCount = 0
    for seed: UInt64 in 1...12 {
      var walk = RandomWalk(seed: seed)
      walk.injectFaults(rounds: 80)
      var history = History(walk.world.configuration)
      for command in walk.trial.commands where history.step < 700 { try history.perform(command) }
      history.seek(min(history.step, 700))
      var (sequenceDiagram, exportLog) = (
        SequenceDiagramChunk(from: 1), MessageLog.keepingAllMessages
      )
      history.visit(1...history.step) {
        sequenceDiagram.append($0)
        exportLog.append($0, at: sequenceDiagram.lastStep, in: .pbft)
      }
      for row in sequenceDiagram.diagramRows {
        for copy in row.recipientCopies {
          var outcome = DeliveryOutcome()
          sequenceDiagram.applyEvents(for: copy, of: row, upTo: history.step, to: &outcome)
          // Skip messages that are still in transit, and those that a faulty sender never sent,
          // which exported diagrams do not show.
          guard outcome.category.isFinal, outcome.category != .withheld else { continue }
          #expect(
            exportLog.states(of: copy.id).last?.arrow.status == outcome.state.latestStatus,
            "seed \(seed), #\(copy.id)")
          // Looking up a message replays the history, so check only a sample of the ordinary
          // deliveries.
          guard
            seenCategories.insert(outcome.category).inserted || outcome.state.laterVerdict != nil
              || copy.id % 40 == 0
          else { continue }
          #expect(
            history.sentMessage(of: copy.id)?.copy(copy.id)?.state == outcome.state,
            "seed \(seed), #\(copy.id)")
          if outcome.state.laterVerdict != nil { deferredVerdictCount += 1 }
        }
      }
    }
    #expect(
      seenCategories == [.counted, .kept, .rejected, .lost, .late] && deferredVerdictCount > 0)
  }
}
