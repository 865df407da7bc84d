import Language
import PBFT
import Scenarios
import Simulation
import Testing

/// Tests that the JSON trace records the votes that make up each quorum, even in runs with
/// Byzantine faults or crashes.
@Suite struct `The trace of VR and Multi-Paxos` {
  @Test(
    arguments: try `VR and Multi-Paxos compared with PBFT`.scenarioFiles().filter {
      try !RepositoryFiles.text(of: $0).contains("without=")
    })
  func `whenever a replica reaches a quorum, the trace shows that it received enough votes`(
    path: String
  ) throws {
    var player = ScenarioPlayer(try Scenario(parsing: RepositoryFiles.text(of: path)))
    try player.play()
    var checkedQuorumCount = 0
    for history in [player.history] + player.comparedSimulations.map(\.history)
    where history.world.settings.protocol.toleratesOnlyCrashes {
      let (header, lines) = try `JSON traces`.trace(of: history)
      var tracedVotes = try TracedVotes(header)
      for line in lines {
        if let quorumCounts = tracedVotes.read(line) {
          #expect(quorumCounts.votes >= quorumCounts.need, "\(path): \(line)")
          checkedQuorumCount += 1
        }
      }
    }
    #expect(checkedQuorumCount >= 1)
  }
}

/// The votes that have reached each replica, according to the trace.
private struct TracedVotes {
  private let quorum: Int
  private var receivedMessages: [`JSON traces`.Line] = []

  init(_ header: `JSON traces`.Line) throws { quorum = try #require(header["q"] as? Int) }

  /// Processes the next line of the trace.
  ///
  /// If the line reports a quorum or a commit, this method returns how many votes the replica
  /// received and how many it needed. A quorum of q needs q - 1, because a replica does not send
  /// its vote to itself. A commit announced by another replica needs just that one message.
  mutating func read(_ line: `JSON traces`.Line) -> (votes: Int, need: Int)? {
    if line["kind"] as? String == "receive" { receivedMessages.append(line) }
    let values = line["values"] as? `JSON traces`.Line ?? [:]
    guard line["kind"] as? String == "phase" || line["kind"] as? String == "rule",
      line["verdict"] as? String == "accepted",
      let replica = (line["replica"] ?? line["at"]) as? String
    else { return nil }
    let view = "\(line["view"] ?? values["view"] ?? "")"
    let n = line["sequence"] as? Int ?? 0

    func votes(_ type: String, where matchesSequence: (Int) -> Bool = { _ in true }) -> (Int, Int) {
      let voteMessages = receivedMessages.filter {
        $0["to"] as? String == replica && $0["type"] as? String == type
          && "\($0["view"] ?? "")" == view && matchesSequence($0["sequence"] as? Int ?? 0)
      }
      return (Set(voteMessages.compactMap { $0["author"] as? String }).count, quorum - 1)
    }

    switch line["rule"] as? String {
    // A PREPARE-OK for one sequence number also acknowledges all lower ones.
    case "committed-by-majority": return votes("PREPARE-OK") { $0 >= n }
    case "accepted-by-majority": return votes("ACCEPTED") { $0 == n }
    case "do-view-change-quorum": return votes("DO-VIEW-CHANGE")
    case "majority-promises": return votes("PROMISE")
    case "commit-told", "commit-own-ballot":
      let wasNotified = receivedMessages.contains {
        $0["to"] as? String == replica && Self.announcesCommit($0, of: n)
      }
      return (wasNotified ? 1 : 0, 1)
    default: return nil
    }
  }

  /// Returns whether a message announces that sequence number `n` is committed.
  private static func announcesCommit(_ message: `JSON traces`.Line, of n: Int) -> Bool {
    let entries = message["accepted"] as? [`JSON traces`.Line] ?? []
    return message["committed"] as? Int ?? 0 >= n
      || entries.contains { $0["sequence"] as? Int == n && $0["chosen"] as? Bool == true }
  }
}
