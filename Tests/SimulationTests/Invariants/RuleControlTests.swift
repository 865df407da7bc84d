import PBFT
import Simulation
import Testing

/// Runs each short scenario twice, once with one rule disabled and once with that rule enabled.
@Suite struct `The effect of disabling one rule` {
  private func world(_ settings: Settings) -> World {
    World(Configuration(settings: settings, clientCount: 2, scheme: .ideal))
  }

  @Test(arguments: [true, false])
  func `without the reply quorum, a client accepts a single forged reply`(isOff: Bool) throws {
    var world = world(Settings(rulesOff: isOff ? [.replyQuorum] : []))
    _ = try world.perform(.request(ClientID(0), .append(key: "x", value: "a")))
    let name = RequestName(ClientID(0), Timestamp(1))
    _ = try world.perform(
      .forge(
        Forgery(
          from: ReplicaID(3), to: .client(ClientID(0)),
          content: .reply(View(0), name, result: "LIE"))))
    _ = try world.perform(.run(.seconds(5)))
    #expect(world.holds(.accepted(name, result: "LIE")) == isOff)
    #expect(world.holds(.accepted(name, result: "a")) == !isOff)
  }

  @Test(arguments: [true, false])
  func `without the f + 1 join threshold, one faulty replica forces a view change`(isOff: Bool)
    throws
  {
    var world = world(Settings(rulesOff: isOff ? [.joinWeak] : []))
    for replica in 0..<3 {
      _ = try world.perform(
        .forge(
          Forgery(
            from: ReplicaID(3), to: .replica(ReplicaID(replica)),
            content: .viewChange(View(1), prepared: []))))
    }
    _ = try world.perform(.run(.seconds(1)))
    #expect(world.replicas[0].view.number == (isOff ? 1 : 0))
    #expect(world.coverage[.join] == (isOff ? (4, 0) : (0, 3)))
  }

  @Test(arguments: [true, false])
  func `requiring 2f + 1 PREPAREs lets one silent backup halt the cluster`(isOff: Bool) throws {
    var world = world(Settings(rulesOff: isOff ? [.primaryVotes] : []))
    _ = try world.perform(.silence(ReplicaID(3)))
    _ = try world.perform(.request(ClientID(0), .append(key: "x", value: "a")))
    _ = try world.perform(.run(.seconds(30)))
    #expect(world.replicas[1].lastExecuted.number == (isOff ? 0 : 1))
  }

  @Test(arguments: [true, false])
  func `without the request timer, a silent primary is never replaced`(isOff: Bool) throws {
    var world = world(Settings(rulesOff: isOff ? [.timerOnRequest] : []))
    _ = try world.perform(.silence(ReplicaID(0)))
    _ = try world.perform(.request(ClientID(0), .append(key: "x", value: "a")))
    _ = try world.perform(.run(.seconds(30)))
    #expect(world.replicas[1].view.number == (isOff ? 0 : 1))
    #expect(world.replicas[1].lastExecuted.number == (isOff ? 0 : 1))
  }

  @Test(arguments: [true, false])
  func `one silent replica halts a cluster of three`(isOff: Bool) throws {
    var world = world(
      Settings(cluster: isOff ? .three : .four, rulesOff: isOff ? [.clusterSize] : []))
    _ = try world.perform(.silence(ReplicaID(2)))
    _ = try world.perform(.request(ClientID(0), .append(key: "x", value: "a")))
    _ = try world.perform(.run(.seconds(30)))
    #expect(world.replicas[1].lastExecuted.number == (isOff ? 0 : 1))
  }
}
