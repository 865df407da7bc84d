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
    var (statuses, answers) = (0, 0)
    for step in 1...history.step {
      let traceEvents = history.traceEvents(of: step)
      let isAnswer = traceEvents.contains {
        if case .receive(_, .status, _, _, _) = $0.kind { true } else { false }
      }
      var seen: [Message] = []
      for case .send(_, let message, _, _, _) in traceEvents.map(\.kind)
      where !seen.contains(message) {
        seen.append(message)
        if message.kind == .status { statuses += 1 } else if isAnswer { answers += 1 }
      }
    }
    return (statuses, answers)
  }

  @Test func `the Ladder tab collapses consecutive STATUS rows, and the ; key expands them`()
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
    func count(_ pattern: Regex<(Substring, Substring)>) -> Int {
      rows().reduce(0) { sum, row in
        sum + (row.firstMatch(of: pattern).flatMap { Int($0.output.1) } ?? 0)
      }
    }
    let (statuses, answers) = statusTrafficCounts(driver.model.history)
    try #require(statuses > 3 && answers > 1)
    let folded = rows()
    // A single STATUS message is not collapsed.
    let uncollapsedCount = folded.count { $0.contains(" STATUS v") }
    #expect(count(#/ (\d+) STATUS(?: |,)/#) + uncollapsedCount == statuses, "\(folded)")
    #expect(folded.contains { $0.contains("response") })
    driver.press(.character(";"))
    let expanded = rows()
    #expect(expanded.count { $0.contains(" STATUS v") } == statuses, "\(expanded)")
    #expect(!expanded.contains { $0.contains("response") })
    driver.press(.character(";"))
    #expect(rows() == folded)
  }

  @Test func `Enter expands a collapsed row on the Ladder tab and keeps it selected`() throws {
    var driver = try driver()
    driver.press(.character("L"))
    for _ in 0..<100 {
      driver.press(.up)
      let position = try #require(driver.model.ladder.selected)
      let diagramRow = driver.model.visibleLadderRows(200).first {
        $0.diagramRow.position == position
      }?
      .diagramRow
      guard case .folded? = diagramRow?.content else { continue }
      driver.press(.enter, .enter)
      #expect(!driver.model.display.foldsStatus && driver.model.tab == .ladder)
      #expect(driver.model.ladder.selected == position)
      return
    }
    Issue.record("no line was folded")
  }

  @Test func `a log collapses STATUS traffic, but lists responses that changed the state`() throws {
    var driver = try driver()
    driver.press(.character("3"), .character("z"))
    let text = driver.render(120, 120).text
    #expect(text.contains(#/\d+ STATUS/#), "\(text)")
    #expect(!text.contains("resend timer\n"))
    // R3 accepted the resent messages, so they get lines of their own.
    #expect(text.contains("PRE-PREPARE"), "\(text)")
    driver.press(.character(";"))
    let expanded = driver.render(120, 120).text
    #expect(expanded.split(separator: "\n").count { $0.contains("STATUS") } > 2, "\(expanded)")
  }
}
