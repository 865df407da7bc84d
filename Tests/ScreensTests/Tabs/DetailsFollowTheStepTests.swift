import Cells
import PBFT
import Simulation
import Testing

@testable import Screens

@Suite struct `Details follow the step` {
  @Test func `the Message tab shows the message that the bold line describes`() throws {
    var driver = try ScreenDriver(pressing: "c M")
    var kinds: Set<Message.Kind> = []
    for _ in 0..<30 {
      driver.press(.right)
      let copy = try #require(driver.model.selection.copies.first)
      let line = driver.words(of: "commentary")
      guard let match = line.firstMatch(of: #/^(\w+) receives ([A-Z-]+) .*?from (\w+)/#) else {
        continue
      }
      #expect(
        ["\(copy.to)", copy.kind.rawValue, "\(copy.from)"]
          == [match.1, match.2, match.3].map(String.init),
        "\(driver.text)")
      kinds.insert(copy.kind)
    }
    #expect(kinds.isSuperset(of: [.viewChange, .prepare]), "\(kinds)")
  }

  @Test func `a message that the user has selected stays`() throws {
    var driver = try ScreenDriver(pressing: "right M down")
    let selection = driver.model.selection
    driver.press(.right, times: 10)
    #expect(driver.model.selection == selection)
  }

  @Test func `the predicates are about a running replica, until the user chooses one`() throws {
    var driver = try ScreenDriver(pressing: "c O esc Q")
    driver.expect(
      "✓ prepared ✓ committed-local ✓ committed for m=A, v=1, n=1, i=R1", "c restart R0")
    driver.type("0")
    driver.expect("i=R0")
    #expect(driver.model.notice?.isError != true)
    driver.pressKeys("C Q")
    driver.expect("i=R1")
  }

  @Test func `a vote from another view than its column's names its view`() throws {
    try ScreenDriver(pressing: "c O esc Q").expect("[R0] ✗ in v0", "R2 ⊘ A v1 lost ✓ A ✓ A own")
  }
}
