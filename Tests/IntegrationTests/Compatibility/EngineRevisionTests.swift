import GoldenSupport
import Language
import Scenarios
import Simulation
import Testing

@Suite struct `The version number of the simulation engine` {
  /// Compares a hash of each demo scenario's events with the hash stored in `engine-revision.txt`.
  ///
  /// After editing a scenario, just update that file. If the simulator's behaviour has changed,
  /// raise `engineRevision` first.
  @Test
  func `the demo scenarios produce the same events as long as the engine version is unchanged`()
    throws
  {
    var text =
      "# If these change because the engine did, raise engineRevision.\nrevision \(engineRevision)\n"
    for demo in try RepositoryFiles.demos() {
      let player = try DemoCache.finishedPlayer(demo)
      text += "\(StateHash(bits: player.history.eventHash(at: player.history.moment))) \(demo)\n"
    }
    try expectGolden(text, at: "Tests/IntegrationTests/Compatibility/engine-revision.txt")
  }
}
