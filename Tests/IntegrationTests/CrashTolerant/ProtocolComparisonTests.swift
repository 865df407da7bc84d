import Language
import PBFT
import Scenarios
import Simulation
import Testing

/// Compares how Viewstamped Replication, Multi-Paxos and PBFT handle the same faults.
///
/// Each scenario file runs under all the protocols that it names.
@Suite struct `VR and Multi-Paxos compared with PBFT` {
  static let folder = "Tests/IntegrationTests/ScenarioFiles/CrashTolerant"

  static func scenarioFiles() throws -> [String] {
    try RepositoryFiles.entryNames(in: folder).filter { $0.hasSuffix(".pbft") }.map {
      "\(folder)/\($0)"
    }
  }

  @Test(arguments: try scenarioFiles())
  func `the assertions in the scenario files that compare the protocols all pass`(path: String)
    throws
  {
    var scenario = try Scenario(parsing: RepositoryFiles.text(of: path))
    scenario.configuration.scheme = .ideal
    var player = ScenarioPlayer(scenario)
    try player.play()
    for outcome in player.outcomes where !outcome.passed {
      Issue.record("\(path): line \(outcome.line): \(outcome.text): \(outcome.failure ?? "")")
    }
    #expect(player.outcomes.count >= 2)
    // The scenario player must run a separate simulation for each additional protocol that the
    // scenario names.
    #expect(player.comparedSimulations.count == scenario.otherProtocols.count)
  }

  /// Counts the messages of one request in a run without faults.
  ///
  /// The client has its reply after 2n messages. The other n - 1 are the leader's COMMITs to the
  /// followers.
  @Test(arguments: [
    (ReplicationProtocol.vr, 3), (.vr, 5), (.vr, 7), (.paxos, 3), (.paxos, 5), (.paxos, 7),
  ])
  func `a VR or Multi-Paxos request takes 3n - 1 messages in a cluster of n replicas`(
    replicationProtocol: ReplicationProtocol, n: Int
  ) throws {
    var world = try Self.world(of: replicationProtocol, n)
    _ = try world.perform(.runUntil(.accepted(Self.firstRequest, result: nil), within: nil))
    #expect(world.copiesSent == 2 * n)
    _ = try world.perform(.run(.seconds(5)))
    #expect(world.copiesSent == 3 * n - 1)
    #expect(world.holds(.executed(SequenceNumber(1), nil, .allCorrect)))
  }

  @Test(arguments: [4, 7])
  func `a PBFT request takes 2n² - n + 1 messages`(n: Int) throws {
    var world = try Self.world(of: .pbft, n)
    _ = try world.perform(.run(.seconds(5)))
    #expect(world.copiesSent == 2 * n * n - n + 1)
  }

  /// Counts the messages needed to replace the crashed leader R0, when all links have the same
  /// latency.
  @Test func `a leader change takes 7 messages in VR, 3 in Multi-Paxos and 12 in PBFT`() throws {
    func messageCount(_ replicationProtocol: ReplicationProtocol, _ kinds: [Message.Kind]) throws
      -> Int
    {
      var configuration = Configuration(settings: Settings(of: replicationProtocol), scheme: .ideal)
      configuration.leastLatency = configuration.mostLatency
      var world = World(configuration)
      _ = try world.perform(.crash(ReplicaID(0)))
      for replica in world.machines.dropFirst()
      where replicationProtocol == .pbft || replica.index == 1 {
        _ = try world.perform(.fire(.replica(replica), .viewChange))
      }
      _ = try world.perform(.run(.milliseconds(900)))
      return kinds.reduce(0) { sum, kind in
        sum
          + world.copiesSent(like: LinkPattern(from: nil, to: nil, only: MessageFilter(kind)))
      }
    }
    #expect(try messageCount(.vr, [.startViewChange, .doViewChange, .startView]) == 7)
    #expect(try messageCount(.paxos, [.prepare, .promise, .nack]) == 3)
    #expect(try messageCount(.pbft, [.viewChange, .newView]) == 12)
  }

  private static let firstRequest = RequestName(ClientID(0), Timestamp(1))

  private static func world(of replicationProtocol: ReplicationProtocol, _ n: Int) throws -> World {
    let cluster = try #require(Cluster(replicaCount: n, of: replicationProtocol))
    var world = World(
      Configuration(settings: Settings(of: replicationProtocol, cluster: cluster), scheme: .ideal))
    _ = try world.perform(.request(ClientID(0), .append(key: "x", value: "a")))
    return world
  }
}
