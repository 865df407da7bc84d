import GoldenSupport
import Language
import PBFT
import SeedSupport
import Simulation
import Testing

@testable import Questions
@testable import Screens

/// `what-if` is a piped command, so what the last release has shown must keep its effect.
@Suite struct `The examples and titles of release 0.8` {
  static let path = "Tests/ScreensTests/Golden/what-if-readings.tsv"

  /// Returns what `what-if` does with a text on the first screen.
  static func reading(of text: String, in model: Model) -> String {
    let menu = WhatIfWindow(about: model.selection, in: model, searching: text)
    guard menu.listing.isExact, let item = menu.selectedItem, let plan = menu.plan,
      plan.problem == nil
    else { return "nothing" }
    if case .action = item.effect { return "the key for: \(item.tag)" }
    return plan.lines.isEmpty ? "nothing" : plan.lines.joined(separator: "; ")
  }

  @Test func `each text gives the recorded commands`() throws {
    let model = try ScreenDriver.withRuleDemos().model
    let rows = try Checkout.text(of: Self.path).split(separator: "\n").filter { !$0.hasPrefix("#") }
    #expect(rows.count > 250)
    // The examples come first, and are few.
    for row in rows.prefix(16) + Sweep.sample(rows.dropFirst(16)) {
      let columns = row.split(separator: "\t").map(String.init)
      #expect(Self.reading(of: columns[0], in: model) == columns[1], "\(columns[0])")
    }
  }
}
