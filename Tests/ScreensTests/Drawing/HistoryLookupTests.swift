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
    #expect(driver.model.history.step > 3 * Lookups.partsAtOnce * History.stride)
    return driver
  }

  /// Returns all trace events of the given subject, collected from the history in a single pass.
  private func all(_ subject: EventArchive.Subject, _ history: History) -> [TraceEvent] {
    var memory = EventArchive(of: subject)
    memory.follow(history)
    return memory.traceEvents
  }

  @Test(arguments: ["Q", "V"] as [Character])
  func
    `a long history is searched in slices, with progress shown and keys still working`(
      _ letter: Character
    ) throws
  {
    var driver = try driver()
    driver.press(.character(letter))
    var (known, ticks) = (0, 0)
    while let now = driver.model.lookups.lookedUp {
      #expect(now - known <= Lookups.partsAtOnce * History.stride && now > known)
      #expect(driver.shows("step \(now) of \(driver.model.history.step)"), "\(driver.text)")
      #expect(driver.model.tickInterval != nil)
      // A key pressed during the search still takes effect.
      if ticks == 1 {
        driver.press(.character("2"))
        #expect(driver.model.replica == ReplicaID(2))
      } else {
        _ = driver.model.update(.tick)
      }
      (known, ticks) = (now, ticks + 1)
    }
    #expect(ticks >= 3 && driver.model.tickInterval == nil)
    let (memory, subject): (EventArchive, EventArchive.Subject) =
      letter == "Q"
      ? (driver.model.tabs[QuorumsTab.self].strays, .strayVotes)
      : (driver.model.tabs[ViewChangeTab.self].memory, .viewChanges)
    let whole = all(subject, driver.model.history)
    #expect(memory.traceEvents == whole && !whole.isEmpty)
  }

  @Test
  func `cached lookups match fresh ones after going back in time and branching`()
    throws
  {
    var driver = try driver()
    driver.press(.character("Q"))
    for line in ["goto 3000", "crash R3", "run 20s", "goto 100"] {
      driver.command(line)
      driver.model.lookUpAll()
      let past = Array(driver.model.tabs[QuorumsTab.self].strays.past(of: driver.model.history))
      var memory = EventArchive(of: .strayVotes)
      memory.follow(driver.model.history)
      #expect(past == Array(memory.past(of: driver.model.history)), "\(line)")
    }
    for line in ["goto end", "goto 3020"] {
      driver.command(line)
      driver.model.lookUpAll()
      let (world, strays) = (driver.model.world, driver.model.tabs[QuorumsTab.self].strays)
      for n in QuorumTable.numbers(in: world) {
        let isSame =
          QuorumTable(n, in: world, recalling: strays)
          == QuorumTable(n, in: world, strays: strays.past(of: driver.model.history))
        #expect(isSame, "\(line), \(n)")
      }
    }
    var spending = MessageCostTracker()
    driver.command("goto 2900")
    driver.model.lookUpAll()
    spending.follow(driver.model.history)
    let name = RequestName(ClientID(0), PBFT.Timestamp(3))
    let cost = driver.model.lookups.costs.cost(of: name, upTo: 2_900)
    #expect(cost == spending.cost(of: name, upTo: 2_900) && cost.total > 20)
  }
}
