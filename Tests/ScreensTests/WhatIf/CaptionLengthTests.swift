import Cells
import PBFT
import SeedSupport
import Simulation
import Testing

@testable import Screens

@Suite struct `The captions of the menu's entries` {
  @Test func `they are short, and have no syntax, invariant names or letters for sets`() throws {
    var lengths: [Int] = []
    var fittingCount = 0
    try ScreenDriver.forEachOutcomeOfMenu { name, driver in
      let caption = try #require(driver.model.shownOutcome).sentences.joined(separator: " ")
      lengths.append(caption.split(separator: " ").count)
      if driver.outcomeWords == caption { fittingCount += 1 }

      #expect(!caption.contains(#/`|\b[OV]\b|[>*#]/#), "\(name): \(caption)")
      #expect(!Invariant.allCases.contains { caption.contains($0.name) }, "\(name): \(caption)")
    }
    let median = lengths.sorted()[lengths.count / 2]
    if Sweep.isExtended {
      print("\(lengths.count) captions, median \(median), \(fittingCount) fit")
    }
    #expect(median <= 35 && fittingCount * 100 >= lengths.count * 95, "\(lengths.sorted())")
  }
}
