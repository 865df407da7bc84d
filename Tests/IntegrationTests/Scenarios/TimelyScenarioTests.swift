import Evidence
import Language
import PBFT
import Scenarios
import SeedSupport
import Simulation
import Testing

@Suite struct `Messages that arrive before the receiver can use them` {
  private static let folder = "Tests/IntegrationTests/ScenarioFiles/Timely"

  private func play(_ file: String, seed: UInt64 = 1, like release: Release? = nil) throws
    -> ScenarioPlayer
  {
    var scenario = try Scenario(parsing: RepositoryFiles.text(of: "\(Self.folder)/\(file)"))
    scenario.configuration.scheme = .ideal
    scenario.configuration.seed = seed
    scenario.configuration.settings.emulatedRelease = release
    var player = ScenarioPlayer(scenario)
    try player.play()
    return player
  }

  @Test(arguments: try RepositoryFiles.entryNames(in: folder))
  func `each scenario passes with several seeds, and fails as release 0.4`(file: String) throws {
    for seed in Seeds.sweep(1...20) {
      let player = try play(file, seed: seed)
      #expect(player.outcomes.compactMap(\.failure) == [], "seed \(seed)")
      #expect(player.history.world.violations.isEmpty, "seed \(seed)")
    }
    #expect(try play(file, like: .fourth).outcomes.contains { !$0.passed })
  }

  @Test func `the record of a proposal above the high watermark has both verdicts`() throws {
    let history = try play("proposal-above-the-window.pbft").history
    var rejectedIDs: [Int] = []
    history.visit(1...history.end - 300) { events in
      for case .receive(let id, .prePrepare, _, _, let result) in events.map(\.kind)
      where result.rule == .withinWatermarks && result.verdict == .refused {
        rejectedIDs.append(id)
      }
    }
    #expect(rejectedIDs.count > 5)
    for id in rejectedIDs {
      #expect(history.sentMessage(of: id)?.copy(id)?.deferredResult?.finding.verdict == .accepted)
    }
  }
}
