import Language
import Scenarios
import Testing

@Suite struct `Errors for terms that belong to another protocol` {
  @Test(arguments: [
    ("world protocol=vr K=5", "VR has no K"),
    ("world protocol=paxos L=10", "Multi-Paxos has no L"),
    ("world protocol=vr n=2", "n = 2 is not a valid cluster size for VR (expected 3 to 16)"),
    ("world protocol=paxos f=8", "f = 8"),
    ("world protocol=pbft n=3", "n = 3: PBFT needs 4 to 16 replicas to tolerate a fault"),
    ("world protocol=raft", "\"raft\" is not a protocol (expected pbft, vr or paxos)"),
    ("world protocol=vr\nrule committed off", "VR has no such rule"),
    ("world\nrule majority off", "PBFT has no such rule"),
    ("world protocol=paxos\nexpect stable 5", "use a condition such as `executed 5`"),
    ("world protocol=paxos\nexpect R1 prepared 1", "its phases are accepted, chosen and executed"),
    ("world protocol=vr\nexpect R1 chosen 1", "its phases are logged, committed and executed"),
    ("world\nexpect R1 chosen 1", "its phases are pre-prepared, prepared, committed and executed"),
    (
      "world protocol=vr\nforge R2>R1 VIEW-CHANGE v1",
      "VR has no VIEW-CHANGE message; its messages are"
    ),
    ("world\nforge R2>R1 ACCEPT v1 n1", "PBFT has no ACCEPT message; its messages are"),
    ("world protocol=vr\nmisbehave R2 wrong-digest", "choose from invent-request, withhold"),
    ("world protocol=vr\ncrash R3", "there is no replica R3; the replicas are R0, R1, R2"),
    ("world protocol=vr\nsession 1 \"0.1\"", "world protocol=pbft"),
    ("world\nsession 1 \"0.1\" vr", "world protocol=vr"),
    ("beside pbft", "another protocol"),
    ("beside pbft vr pbft", "pbft is named twice"),
    ("beside pbft vr\nin raft crash R0", "\"raft\" is not a protocol"),
  ])
  func `a setting, rule or message that the chosen protocol lacks gives a one-line error`(
    source: String, expectedText: String
  ) throws {
    let message = try errorMessage(for: source)
    #expect(message.contains(expectedText), "\(message)")
    #expect(!message.contains("\n"))
  }

  private func errorMessage(for source: String) throws -> String {
    do throws(LanguageError) {
      var player = ScenarioPlayer(try Scenario(parsing: source))
      try player.play()
      return player.outcomes.last { !$0.passed }?.failure ?? "it is taken as it stands"
    } catch {
      return error.message
    }
  }
}
