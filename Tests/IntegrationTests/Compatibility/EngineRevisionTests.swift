import GoldenSupport
import Language
import Scenarios
import Simulation
import Testing

@Suite struct `The version number of the simulation engine` {
  /// It is safe to update the recorded hashes after editing a lesson.
  ///
  /// If the hashes changed because the simulation behaves differently, raise `engineRevision`
  /// first.
  @Test func `every lesson produces the event hash recorded for this version of the simulator`()
    throws
  {
    var text =
      "# If these change because the engine did, raise engineRevision.\nrevision \(engineRevision)\n"
    for demo in try RepositoryFiles.demos() {
      var player = ScenarioPlayer(try Scenario(parsing: RepositoryFiles.text(of: demo)))
      try player.play()
      text += "\(StateHash(bits: player.history.eventHash(at: player.history.moment))) \(demo)\n"
    }
    try expectGolden(text, at: "Tests/IntegrationTests/Compatibility/engine-revision.txt")
  }
}
