import PBFT
import SeedSupport
import Simulation
import SoakTest
import Testing

@testable import Evidence

@Suite struct `The delivery status of a message` {
  @Test func `a message has the same delivery status in the sequence diagram, exports and history`()
    throws
  {
    var seenCategories: Set<DeliveryStatus.Category> = []
    var bufferedThenProcessedCount = 0
    for seed in Seeds.sweep(1...12, atLeast: 3) {
      var randomWalk = RandomWalk(seed: seed)
      randomWalk.injectFaults(rounds: 80)
      var history = History(randomWalk.world.configuration)
      for command in randomWalk.soakRun.commands where history.step < 700 {
        try history.perform(command)
      }
      history.seek(min(history.step, 700))
      var (sequenceDiagram, exportLog) = (
        SequenceDiagramChunk(from: 1), MessageDiagramLog.emptyUnboundedLog
      )
      history.visit(1...history.step) {
        sequenceDiagram.append($0)
        exportLog.append($0, at: sequenceDiagram.lastStep, in: .pbft)
      }
      for row in sequenceDiagram.diagramRows {
        for copy in row.recipientCopies {
          var outcome = DeliveryOutcome()
          sequenceDiagram.applyEvents(for: copy, of: row, upTo: history.step, to: &outcome)
          // Skip messages that are still in transit. Also skip messages withheld by a faulty
          // sender, because exported diagrams do not show them.
          guard outcome.category.isFinal, outcome.category != .withheld else { continue }
          #expect(
            exportLog.states(of: copy.id).last?.arrow.status == outcome.state.latestStatus,
            "seed \(seed), #\(copy.id)")
          // `sentMessage(of:)` replays the history, which is slow, so check only a sample of the
          // messages.
          guard
            seenCategories.insert(outcome.category).inserted
              || outcome.state.resultAfterBuffering != nil
              || copy.id % 40 == 0
          else { continue }
          #expect(
            history.sentMessage(of: copy.id)?.copy(copy.id)?.state == outcome.state,
            "seed \(seed), #\(copy.id)")
          if outcome.state.resultAfterBuffering != nil { bufferedThenProcessedCount += 1 }
        }
      }
    }
    guard Seeds.fromEnvironment == nil else { return }
    #expect(
      seenCategories == [.counted, .kept, .rejected, .lost, .notNeeded]
        && bufferedThenProcessedCount > 0)
  }
}
