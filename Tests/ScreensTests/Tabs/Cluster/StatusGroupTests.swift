import Evidence
import Cells
import PBFT
import Simulation
import Testing

@testable import Screens

@Suite struct `Collapsing STATUS messages and their responses into one line` {
  /// Returns a driver for a run in which R3 misses a request during a partition and catches up, and
  /// the primary then crashes.
  private func driver() throws -> ScreenDriver {
    var driver = try ScreenDriver()
    driver.command("run until alice/1 accepted")
    driver.command("partition R0 R1 R2 alice bob | R3")
    driver.command("request alice append x b")
    driver.command("run 4s")
    driver.command("heal")
    driver.command("run 4s")
    driver.command("request alice append x c")
    driver.command("run 2s")
    driver.command("crash R0")
    driver.command("request alice append x d")
    driver.command("run 8s")
    return driver
  }

  /// Counts the STATUS messages sent and the responses to them.
  ///
  /// A broadcast counts once.
  private func statusTrafficCounts(_ history: History) -> (statuses: Int, answers: Int) {
    var (statusCount, responseCount) = (0, 0)
    for step in 1...history.step {
      let traceEvents = history.traceEvents(of: step)
      let isResponseToStatus = traceEvents.contains {
        if case .receive(_, .status, _, _, _) = $0.kind { true } else { false }
      }
      var countedMessages: [Message] = []
      for case .send(_, let message, _, _, _) in traceEvents.map(\.kind)
      where !countedMessages.contains(message) {
        countedMessages.append(message)
        if message.kind == .status {
          statusCount += 1
        } else if isResponseToStatus {
          responseCount += 1
        }
      }
    }
    return (statusCount, responseCount)
  }

  @Test func `the sequence diagram merges consecutive STATUS rows until the user expands them`()
    throws
  {
    var driver = try driver()
    driver.press(.character("L"))
    // Keep only the rows of the sequence diagram, without the timeline below it.
    func rows() -> [String] {
      driver.render(120, 150).text.split(separator: "\n").map(String.init).filter {
        $0.contains("│") && !$0.contains("├")
      }
    }
    /// Returns the sum of the numbers that `pattern` captures in the rows of the sequence diagram.
    func sumOfCaptures(_ pattern: Regex<(Substring, Substring)>) -> Int {
      rows().reduce(0) { sum, row in
        sum + (row.firstMatch(of: pattern).flatMap { Int($0.output.1) } ?? 0)
      }
    }
    let (statusCount, responseCount) = statusTrafficCounts(driver.model.history)
    try #require(statusCount > 3 && responseCount > 1)
    let collapsedRows = rows()
    // A single STATUS message is not collapsed.
    let uncollapsedCount = collapsedRows.count { $0.contains(" STATUS v") }
    #expect(
      sumOfCaptures(#/ (\d+) STATUS(?: |,)/#) + uncollapsedCount == statusCount, "\(collapsedRows)")
    #expect(collapsedRows.contains { $0.contains("response") })
    driver.press(.character(";"))
    let expandedRows = rows()
    #expect(expandedRows.count { $0.contains(" STATUS v") } == statusCount, "\(expandedRows)")
    #expect(!expandedRows.contains { $0.contains("response") })
    driver.press(.character(";"))
    #expect(rows() == collapsedRows)
  }

  @Test func `pressing Enter on a collapsed diagram row expands it and keeps it selected`() throws {
    var driver = try driver()
    driver.press(.character("L"))
    for _ in 0..<100 {
      driver.press(.up)
      let position = try #require(driver.model.ladderTabRows.selectedPosition)
      let diagramRow = driver.model.visibleDiagramRows(200).first {
        $0.diagramRow.position == position
      }?
      .diagramRow
      guard case .collapsedStatusExchange? = diagramRow?.content else { continue }
      driver.press(.enter, .enter)
      #expect(!driver.model.display.collapsesStatusMessages && driver.model.tab == .ladder)
      #expect(driver.model.ladderTabRows.selectedPosition == position)
      return
    }
    Issue.record("no line was folded")
  }

  @Test func `a replica's recent events leave out STATUS messages until the user expands them`()
    throws
  {
    var driver = try ScreenDriver(
      "", "partition R0 R1 R2 alice | R3", "run 4s", "heal", "run until R3 executed 1", "run 1s")
    // A response to a STATUS stays if the replica accepted it, as R3 did with the PRE-PREPARE.
    let events = try #require(driver.state(ofReplica: 3).split(separator: "Recent events").last)
    #expect(events.contains("got PRE-PREPARE") && !events.contains("STATUS"), "\(events)")
    driver.type(";")
    #expect(driver.state(ofReplica: 3).contains("sent STATUS"))
  }
}
