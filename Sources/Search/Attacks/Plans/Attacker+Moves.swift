internal import PBFT
internal import Simulation

/// The moves that need no Byzantine replica: requests, link faults, restarts and view changes.
extension Attacker {
  // MARK: Requests

  /// Makes an idle client send a request, or else a waiting client repeat its own.
  ///
  /// The default operation appends a new letter, so the stored value shows the order of execution.
  @discardableResult
  mutating func sendRequest(_ operation: Operation? = nil, toAll: Bool = false) -> AttackPlan.Move?
  {
    defer { wait(.atTick(0)) }
    let clients: [Client] = run.world.clients.filter { !$0.id.isAdministrator }
    let turn: Int = operation == StartingState.fillerOperation ? 0 : requests.count % clients.count
    let client: Client =
      (clients[turn...] + clients).first { $0.outstandingRequest == nil }
      ?? clients[clients.count - 1]
    let broadcast: Command = .fire(.client(client.id), .retry)
    if let request = client.outstandingRequest {
      requests.append(RequestName(request))
      return add([broadcast], isFault: false)
    }

    let letter: String = String(UnicodeScalar(UInt8(ascii: "a") + UInt8(requests.count % 26)))
    let isRead: Bool = settings.hasFastReads && operation?.isReadOnly == true
    requests.append(RequestName(client.id, Timestamp(client.lastTimestamp.number + 1)))
    return add(
      [.request(client.id, operation ?? .append(key: "x", value: letter))]
        + (!isRead && (toAll || client.view != view && chance(percent: 40)) ? [broadcast] : []),
      isFault: false)
  }

  /// Sends a request for this view, unless one is pending, and another for the next primary.
  mutating func sendCompetingRequests() {
    if let pending = run.world.clients.lazy.compactMap(\.outstandingRequest).first {
      requests.append(RequestName(pending))
    } else {
      sendRequest(toAll: run.world.clients[0].view != view)
    }
    add(links(MessageFilter(.request), to: [primary]).map(Command.cut), isFault: false)
    let request: AttackPlan.Move? = sendRequest(toAll: true)
    let client: Principal = .client(requests[requests.count - 1].client)
    extend(
      request,
      with: [
        .deliver(
          .described(.request, from: client, to: .replica(nextPrimary), view: nil, sequence: nil))
      ])
  }

  /// Makes the administrator replace some members with spare machines, and returns those members.
  ///
  /// The candidates leave in the given order.
  @discardableResult
  mutating func replaceMembers(from candidates: [ReplicaID]) -> [ReplicaID] {
    var random: RandomSource = nextRandom()
    let spares: [ReplicaID] = run.world.spareMachines
    let count: Int = random.chance(percent: 60) ? spares.count : 1
    let leaving: [ReplicaID] = Array(candidates.prefix(min(count, spares.count)))
    add(
      run.world.membershipCommands(joining: Array(spares.prefix(leaving.count)), leaving: leaving))
    return leaving
  }

  // MARK: Link faults

  /// Returns the patterns for the matching messages to some of the members.
  func links(_ filter: MessageFilter, to receivers: [ReplicaID]) -> [LinkPattern] {
    receivers == members
      ? [LinkPattern(from: nil, to: nil, only: filter)]
      : receivers.map { LinkPattern(from: nil, to: .replica($0), only: filter) }
  }

  /// Cuts the replicas off from all other nodes, or from all but the Byzantine replicas.
  mutating func isolate(_ replicas: [ReplicaID]) -> AttackPlan.Move? {
    let peers: [Principal?] =
      !byzantine.isEmpty && chance(percent: 50)
      ? correct.filter { !replicas.contains($0) }.map { .replica($0) } : [nil]
    return add(
      replicas.flatMap { replica in
        peers.map { .cut(LinkPattern(from: .replica(replica), to: $0, bothWays: true)) }
      })
  }

  /// Loses the proposals, the votes or all messages of the current view for some members.
  mutating func loseProposalsOrVotes() {
    var random: RandomSource = nextRandom()
    let kind: Message.Kind? = random.randomElement(of: settings.protocol.orderingKinds + [nil])
    let n: SequenceNumber = run.world.nextFreeSequence
    let filter: MessageFilter = MessageFilter(
      kind, views: view...view, numbers: random.chance(percent: 40) ? n...n : nil)
    let count: Int = kind == nil ? faultsTolerated : random.integer(in: 1...members.count)
    let receivers: [ReplicaID] = random.sample(count, of: kind == nil ? correctBackups : members)
    add(links(filter, to: receivers).map(Command.cut))
  }

  /// Loses the messages with which the replicas would catch up.
  mutating func preventCatchingUp(of replicas: [ReplicaID]) {
    let kinds: [Message.Kind] =
      [settings.protocol.stateTransferKinds.response]
      + (settings.forwardsDecisions ? [.decided] : [])
      + (settings.isReconfigurable ? [.checkpoint, .epoch] : [])
    add(kinds.flatMap { links(MessageFilter($0), to: replicas) }.map(Command.cut))
  }

  /// Holds back the votes of this view so that only one member can prepare, and returns that member.
  mutating func letOnlyOnePrepare() -> (replica: ReplicaID, hold: AttackPlan.Move?) {
    var random: RandomSource = nextRandom()
    let replica: ReplicaID = random.randomElement(of: members)
    let votes: [LinkPattern] =
      links(MessageFilter(.prepare, views: view...view), to: members.filter { $0 != replica })
      + links(MessageFilter(.commit, views: view...view), to: members)
    return (replica, add(votes.map(Command.holdLink)))
  }

  /// Loses a message of the next view on one link.
  mutating func loseInNextView(_ kind: Message.Kind, from sender: ReplicaID, to receiver: ReplicaID)
  {
    let filter: MessageFilter = MessageFilter(kind, views: nextView...nextView)
    add([.cut(LinkPattern(from: .replica(sender), to: .replica(receiver), only: filter))])
  }

  // MARK: Restarts and view changes

  /// Crashes and restarts a replica; it loses its disk if the protocol can recover from that.
  mutating func restart(_ replica: ReplicaID) {
    add([
      .crash(replica), settings.protocol.hasRecovery ? .restartEmpty(replica) : .restart(replica),
    ])
  }

  /// Makes the members time out until they ask for a view whose primary is not excluded.
  ///
  /// The excluded replicas are cut off from that view.
  mutating func changeView(excluding excluded: [ReplicaID] = []) {
    let count: Int =
      (1...members.count).first {
        !excluded.contains(settings.primary(of: run.world.view(afterViewChanges: $0)))
      } ?? 1
    let views: [View] = (1...count).map(run.world.view(afterViewChanges:))
    let newPrimary: ReplicaID = settings.primary(of: views[count - 1])
    let filter: MessageFilter = MessageFilter(views: views[0]...views[count - 1])
    add(
      excluded.map { .cut(LinkPattern(from: .replica($0), to: nil, bothWays: true, only: filter)) })
    // A Multi-Paxos replica that times out starts a ballot of its own.
    let hasBallots: Bool = settings.protocol.hasBallots
    let replicas: [ReplicaID] =
      hasBallots ? [newPrimary] : members.filter { !excluded.contains($0) }
    for view in views.suffix(hasBallots ? 1 : count) {
      add(replicas.map { .fire(.replica($0), .viewChange) }, targetView: view)
    }
  }
}

extension ReplicationProtocol {
  /// The kinds of message that replicas exchange to order a request.
  var orderingKinds: [Message.Kind] {
    [proposalKind, hasCertificates ? .prepare : commitVoteKind, .commit]
  }
}
