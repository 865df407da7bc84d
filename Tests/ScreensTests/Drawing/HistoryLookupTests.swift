import Cells
import Evidence
import PBFT
import Simulation
import Testing

@testable import Screens

@Suite
struct
  `Incremental search of a long history`
{
  private func driver() throws -> ScreenDriver {
    var driver = try ScreenDriver()
    driver.resize(100, 28)
    driver.command("lose R0>R2 30%")
    driver.command("load 300ms")
    driver.command("run 60s")
    driver.command("crash R0")
    driver.command("run 9s")
    #expect(
      driver.model.history.step > 3 * HistoryLookupCache.historyChunksPerUpdate
        * History.snapshotInterval)
    return driver
  }

  /// Returns all trace events of one category, such as view changes, collected from the history in
  /// a single pass.
  private func allEvents(_ subject: EventArchive.Subject, _ history: History) -> [TraceEvent] {
    var archive = EventArchive(of: subject)
    archive.follow(history)
    return archive.traceEvents
  }

  @Test(arguments: ["Q", "V"] as [Character])
  func
    `scanning a long history shows progress and does not block key presses`(
      _ letter: Character
    ) throws
  {
    var driver = try driver()
    driver.press(.character(letter))
    var (previousScannedStep, tickCount) = (0, 0)
    while let lastScannedStep = driver.model.historyCache.scannedUpToStep {
      #expect(
        lastScannedStep - previousScannedStep <= HistoryLookupCache.historyChunksPerUpdate
          * History.snapshotInterval
          && lastScannedStep > previousScannedStep)
      #expect(
        driver.shows("step \(lastScannedStep) of \(driver.model.history.step)"), "\(driver.text)")
      #expect(driver.model.tickInterval != nil)
      // A key pressed during the search still takes effect.
      if tickCount == 1 {
        driver.press(.character("2"))
        #expect(driver.model.replica == ReplicaID(2))
      } else {
        _ = driver.model.update(.tick)
      }
      (previousScannedStep, tickCount) = (lastScannedStep, tickCount + 1)
    }
    #expect(tickCount >= 3 && driver.model.tickInterval == nil)
    let (archive, subject): (EventArchive, EventArchive.Subject) =
      letter == "Q"
      ? (driver.model.tabs[QuorumsTab.self].voteAndReplyEvents, .strayVotes)
      : (driver.model.tabs[ViewChangeTab.self].viewChangeEvents, .viewChanges)
    let expectedEvents = allEvents(subject, driver.model.history)
    #expect(archive.traceEvents == expectedEvents && !expectedEvents.isEmpty)
  }

  @Test
  func `the Quorums tab's cache stays correct when the user rewinds and starts a new branch`()
    throws
  {
    var driver = try driver()
    driver.press(.character("Q"))
    for line in ["goto 3000", "crash R3", "run 20s", "goto 100"] {
      driver.command(line)
      driver.model.finishHistoryScans()
      let pastEvents = Array(
        driver.model.tabs[QuorumsTab.self].voteAndReplyEvents.pastEvents(of: driver.model.history))
      var archive = EventArchive(of: .strayVotes)
      archive.follow(driver.model.history)
      #expect(pastEvents == Array(archive.pastEvents(of: driver.model.history)), "\(line)")
    }
    for line in ["goto end", "goto 3020"] {
      driver.command(line)
      driver.model.finishHistoryScans()
      let (world, uncountedVotes) = (
        driver.model.world, driver.model.tabs[QuorumsTab.self].voteAndReplyEvents
      )
      for n in QuorumTable.sequenceNumbers(in: world) {
        let tablesAreEqual =
          QuorumTable(n, in: world, using: uncountedVotes)
          == QuorumTable(n, in: world, strays: uncountedVotes.pastEvents(of: driver.model.history))
        #expect(tablesAreEqual, "\(line), \(n)")
      }
    }
    var costTracker = MessageCostTracker()
    driver.command("goto 2900")
    driver.model.finishHistoryScans()
    costTracker.follow(driver.model.history)
    let requestName = RequestName(ClientID(0), PBFT.Timestamp(3))
    let cost = driver.model.historyCache.messageCosts.cost(of: requestName, upTo: 2_900)
    #expect(cost == costTracker.cost(of: requestName, upTo: 2_900) && cost.total > 20)
  }
}
