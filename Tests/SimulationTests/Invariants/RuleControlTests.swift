import PBFT
import Simulation
import Testing

/// Runs each short scenario twice, once with one rule disabled and once with that rule enabled.
@Suite struct `The effect of disabling one rule` {
  private func world(_ settings: Settings) -> World {
    World(Configuration(settings: settings, clientCount: 2, scheme: .ideal))
  }

  @Test(arguments: [true, false])
  func `a client accepts a forged result if it does not wait for f + 1 matching replies`(
    isRuleOff: Bool
  ) throws {
    var world = world(Settings(rulesOff: isRuleOff ? [.replyQuorum] : []))
    _ = try world.perform(.request(ClientID(0), .append(key: "x", value: "a")))
    let name = RequestName(ClientID(0), Timestamp(1))
    _ = try world.perform(
      .forge(
        Forgery(
          from: ReplicaID(3), to: .client(ClientID(0)),
          content: .reply(View(0), name, result: "LIE"))))
    _ = try world.perform(.run(.seconds(5)))
    #expect(world.holds(.accepted(name, result: "LIE")) == isRuleOff)
    #expect(world.holds(.accepted(name, result: "a")) == !isRuleOff)
  }

  @Test(arguments: [true, false])
  func `one faulty replica can force a view change if others do not await f + 1 VIEW-CHANGEs`(
    isRuleOff: Bool
  )
    throws
  {
    var world = world(Settings(rulesOff: isRuleOff ? [.joinWeak] : []))
    for replica in 0..<3 {
      _ = try world.perform(
        .forge(
          Forgery(
            from: ReplicaID(3), to: .replica(ReplicaID(replica)),
            content: .viewChange(View(1), prepared: []))))
    }
    _ = try world.perform(.run(.seconds(1)))
    #expect(world.replicas[0].view.number == (isRuleOff ? 1 : 0))
    #expect(world.coverage[.join] == (isRuleOff ? (4, 0) : (0, 3)))
  }

  @Test(arguments: [true, false])
  func `requiring 2f + 1 PREPAREs lets one silent backup halt the cluster`(isRuleOff: Bool) throws {
    var world = world(Settings(rulesOff: isRuleOff ? [.primaryVotes] : []))
    _ = try world.perform(.silence(ReplicaID(3)))
    _ = try world.perform(.request(ClientID(0), .append(key: "x", value: "a")))
    _ = try world.perform(.run(.seconds(30)))
    #expect(world.replicas[1].lastExecuted.number == (isRuleOff ? 0 : 1))
  }

  @Test(arguments: [false, true])
  func `without the PREPARE round, no PREPARE is sent, even after a restart or a view change`(
    usesMACs: Bool
  ) throws {
    var settings = Settings(rulesOff: [.prepareRound])
    settings.usesMACs = usesMACs
    var world = world(settings)
    let commands: [Command] = [
      .request(ClientID(0), .append(key: "x", value: "a")), .run(.seconds(1)),
      .crash(ReplicaID(2)), .restart(ReplicaID(2)), .crash(ReplicaID(0)),
      .request(ClientID(0), .append(key: "x", value: "b")), .run(.seconds(10)),
    ]
    let events = try commands.flatMap { try world.perform($0) }
    let sentKinds = events.compactMap { event -> Message.Kind? in
      if case .send(_, let message, _, _, _) = event.kind { message.kind } else { nil }
    }
    #expect(sentKinds.contains(.newView) && !sentKinds.contains(.prepare))
    #expect(world.replicas[2].lastExecuted.number == 2 && world.violations.isEmpty)
  }

  @Test func `a request from a time without the PREPARE round survives a later view change`() throws
  {
    var world = world(Settings(rulesOff: [.prepareRound]))
    let commands: [Command] = [
      .request(ClientID(0), .append(key: "x", value: "a")), .run(.seconds(1)),
      .rule(.prepareRound, isOn: true), .run(.seconds(1)), .crash(ReplicaID(0)),
      .request(ClientID(1), .append(key: "x", value: "b")), .run(.seconds(10)),
    ]
    for command in commands { _ = try world.perform(command) }
    #expect(world.replicas[1].lastExecuted.number == 2 && world.violations.isEmpty)
  }

  @Test(arguments: [true, false])
  func `a silent primary is never replaced if backups start no timer on receiving a request`(
    isRuleOff: Bool
  ) throws {
    var world = world(Settings(rulesOff: isRuleOff ? [.timerOnRequest] : []))
    _ = try world.perform(.silence(ReplicaID(0)))
    _ = try world.perform(.request(ClientID(0), .append(key: "x", value: "a")))
    _ = try world.perform(.run(.seconds(30)))
    #expect(world.replicas[1].view.number == (isRuleOff ? 0 : 1))
    #expect(world.replicas[1].lastExecuted.number == (isRuleOff ? 0 : 1))
  }

  @Test(arguments: [true, false])
  func `one silent replica halts a cluster of three`(isRuleOff: Bool) throws {
    var world = world(
      Settings(cluster: isRuleOff ? .three : .four, rulesOff: isRuleOff ? [.clusterSize] : []))
    _ = try world.perform(.silence(ReplicaID(2)))
    _ = try world.perform(.request(ClientID(0), .append(key: "x", value: "a")))
    _ = try world.perform(.run(.seconds(30)))
    #expect(world.replicas[1].lastExecuted.number == (isRuleOff ? 0 : 1))
  }
}
