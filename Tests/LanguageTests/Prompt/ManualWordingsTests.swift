import Foundation
import Simulation
import Testing

@Suite struct `The manual's table of alternative command wordings` {
  @Test func `each informal command in the manual translates to the standard command next to it`()
    throws
  {
    var root = URL(fileURLWithPath: #filePath)
    for _ in 0..<4 { root.deleteLastPathComponent() }
    let manualPageURL = root.appendingPathComponent(
      "Sources/Manual/Scenario-language.md")
    let section = try #require(
      String(contentsOf: manualPageURL, encoding: .utf8).split(separator: "## Other wordings").last)
    let rows = section.split(separator: "\n").filter { $0.hasPrefix("| `") }
    #expect(rows.count > 15)
    let world = try clusterHistory("scheme=ed25519").world
    for row in rows {
      let equivalentCommands = row.matches(of: #/`([^`]+)`/#).map {
        String($0.1).replacing("\\|", with: "|")
      }
      for line in equivalentCommands.dropLast() {
        #expect(try canonicalCommands(line, in: world) == equivalentCommands.last, "\(line)")
      }
    }
  }
}
