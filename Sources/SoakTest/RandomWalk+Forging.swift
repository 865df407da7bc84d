internal import PBFT
internal import Simulation

/// Forges individual messages from Byzantine replicas.
extension RandomWalk {
  mutating func forgeMessage(from replica: ReplicaID) {
    if randomSource.chance(percent: 4) { return forgeReply(from: replica) }
    if let laggingReplica = replicaFetchingState(otherThan: replica),
      randomSource.chance(percent: 40)
    {
      let sequence = laggingReplica.transfer.sequence
      return attempt(
        .forge(
          Forgery(from: replica, to: .replica(laggingReplica.id), content: .dataState(sequence))))
    }
    let forgery = Forgery(
      from: replica, to: .replica(randomSource.randomElement(of: replicas)),
      claim: randomSource.chance(percent: 5) ? randomSource.randomElement(of: replicas) : nil,
      content: randomForgeryContent(of: replica))
    guard forgery.to != .replica(replica) else { return }
    attempt(.forge(forgery))
    guard randomSource.chance(percent: 40) else { return }
    for other in replicas where other != replica {
      attempt(
        .forge(
          Forgery(
            from: replica, to: .replica(other), claim: forgery.claim, content: forgery.content)))
    }
  }

  /// Finds another replica that has a state transfer in progress, and returns its ID and the
  /// transfer.
  private func replicaFetchingState(
    otherThan replica: ReplicaID
  ) -> (id: ReplicaID, transfer: Replica.Transfer)? {
    for other in world.pbftReplicas where other.id != replica {
      if let transfer = other.transfer { return (other.id, transfer) }
    }
    return nil
  }

  /// Forges a wrong REPLY to a random client, if that client is waiting for one.
  private mutating func forgeReply(from replica: ReplicaID) {
    guard let request = world.clients[randomSource.integerBelow(clients.count)].outstandingRequest
    else { return }
    let name = RequestName(request)
    attempt(
      .forge(
        Forgery(
          from: replica, to: .client(name.client),
          content: .reply(world.summary(of: replica).view, name, result: "LIE"))))
  }

  /// Returns a random view that is at most three views ahead of `current`.
  ///
  /// If the membership has changed, the view may belong to an earlier membership (epoch).
  private mutating func randomView(near current: View) -> View {
    let viewsPerEpoch: Int = current.numberInEpoch + 4
    let index: Int = randomSource.integer(in: 0...(current.epoch + 1) * viewsPerEpoch - 1)
    return View(index % viewsPerEpoch, in: index / viewsPerEpoch)
  }

  private mutating func randomForgeryContent(of replica: ReplicaID) -> Forgery.Content {
    let summary = world.summary(of: replica)
    let highWatermark: Int = summary.watermarks?.upperBound.number ?? 0
    let view: View =
      randomSource.chance(percent: 80) ? summary.view : randomView(near: summary.view)
    let n = SequenceNumber(
      randomSource.chance(percent: 85)
        ? summary.lastExecuted.number + randomSource.integer(in: 0...2)
        : randomSource.integer(in: -1...highWatermark + 9))
    if world.settings.forwardsDecisions, randomSource.chance(percent: 10) {
      return .decided(n, randomDigest())
    }
    switch randomSource.integerBelow(16) {
    case 0..<4: return .prePrepare(view, n, randomDigest())
    case 4..<7: return .prepare(view, n, randomDigest())
    case 7..<10: return .commit(view, n, randomDigest())
    case 10:
      return .checkpoint(
        SequenceNumber(randomSource.integer(in: 0...8) * world.settings.checkpointInterval),
        randomDigest())
    case 11:
      let client = randomSource.randomElement(of: clients)
      return .request(RequestName(client, Timestamp(randomSource.integer(in: 1...4))))
    case 12: return .status(view)
    case 13:
      let claimedProofs =
        randomSource.chance(percent: 50)
        ? [] : [Forgery.ClaimedProof(n, View(randomSource.integer(in: 0...2)), randomDigest())]
      let interval = world.settings.checkpointInterval
      let claimedCheckpoint =
        randomSource.chance(percent: 75)
        ? nil
        : Forgery.ClaimedCheckpoint(
          SequenceNumber(randomSource.integer(in: 0...8) * interval), .bogus)
      return .viewChange(
        View(randomSource.integer(in: 0...summary.view.number + 4)), stable: claimedCheckpoint,
        prepared: claimedProofs)
    case 14:
      let viewChangeSenders = replicas.filter { _ in randomSource.chance(percent: 70) }
      return .newView(view, from: viewChangeSenders, emptyO: randomSource.chance(percent: 50))
    default:
      return randomSource.chance(percent: 50) ? .fetch(n, randomDigest()) : .data(n, randomDigest())
    }
  }

  mutating func randomDigest() -> DigestName {
    switch randomSource.integerBelow(10) {
    case 0: return .null
    case 1: return .bogus
    case 2..<5: return .letter(randomSource.integerBelow(6))
    default:
      let client = world.clients[randomSource.integerBelow(clients.count)]
      return .requests([
        RequestName(
          client.id, Timestamp(max(1, client.lastTimestamp.number - randomSource.integerBelow(2))))
      ])
    }
  }
}
