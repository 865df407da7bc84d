internal import Explanations
internal import Evidence
internal import Language
package import PBFT
package import Simulation

/// The commands that make a replica equivocate, as requested by a key press or from the What if menu.
///
/// An equivocating primary proposes two real client requests, so the commands may also make clients
/// send requests. A backup colludes with an equivocating primary if possible, and otherwise sends
/// conflicting votes.
package struct EquivocationPlan {
  package private(set) var commands: [Command] = []
  package private(set) var explanation: String?

  /// Plans the equivocation of replica `id`.
  ///
  /// Set `countsCommands` in an exercise that counts the user's commands. The plan then has just
  /// one command, and sends no client requests. `requestHint` is the text that tells the user how
  /// to send the requests.
  package init(for id: ReplicaID, in world: World, countsCommands: Bool, _ requestHint: String) {
    let equivocators: [ReplicaID] = world.machines.filter {
      !world.isCrashed($0) && world.equivocation(of: $0) != nil
    }
    let allowsCollusion: Bool = world.supports(.certificates) && !countsCommands
    guard !world.isLeading(id) else {
      planForPrimary(
        id, with: allowsCollusion ? equivocators.filter { $0 != id } : [], in: world,
        countsCommands: countsCommands,
        requestHint)
      return
    }
    guard allowsCollusion, let primary = equivocators.first(where: world.isLeading) else {
      planConflictingVotes(by: id, in: world)
      return
    }
    let accomplices: [ReplicaID] = equivocators.filter { $0 != primary && $0 != id } + [id]
    // Each of the primary's two conflicting proposals should reach a correct backup, but `id` is
    // about to become faulty. If the proposals are still unsent, choose new recipients.
    if world.conflictingProposals(of: primary) == nil,
      let oldEquivocation = world.equivocation(of: primary),
      oldEquivocation.shares.count == 2
    {
      commands = [
        .equivocate(
          primary,
          Self.makeEquivocation(
            oldEquivocation.shares.map(\.request), by: primary, with: accomplices, in: world))
      ]
    }
    commands.append(.equivocate(id, Equivocation(with: primary)))
    explanation = "both vote for whichever request a replica was sent"
  }

  /// Names a replica to deceive if the bare command would reach none, as with R3 among four.
  private mutating func planConflictingVotes(by id: ReplicaID, in world: World) {
    commands = [.equivocate(id, Equivocation())]
    guard let replica = world.pbftReplica(id) else { return }
    let others = world.members.replicas.filter { $0 != id && !world.isCrashed($0) }
    var deceived = others.filter { replica.shouldDeceive(.replica($0)) }
    if deceived.isEmpty {
      guard let last = others.last else { return }
      deceived = [last]
      commands = [.equivocate(id, Equivocation(against: last))]
    }
    explanation =
      "\(id) sends false votes to \(deceived.joinedAsList()), and true ones to the others"
  }

  private mutating func planForPrimary(
    _ id: ReplicaID, with accomplices: [ReplicaID], in world: World, countsCommands: Bool,
    _ requestHint: String
  ) {
    let clients: [Client] = Array(world.clients.filter { !$0.id.isAdministrator }.prefix(2))
    let unproposedRequests: [Request?] = clients.map {
      $0.unansweredRequests.first { world.proposedDigest(of: $0) == nil }
    }
    guard clients.count == 2, !countsCommands else {
      commands = [.equivocate(id, Equivocation())]
      let hasTwoRequests = unproposedRequests.compactMap(\.self).count == 2
      if hasTwoRequests { return }
      explanation =
        "\(id) needs requests from two clients; "
        + (clients.count == 2 ? requestHint : "`world clients=2` starts a cluster with two")
      return
    }
    let requestIDs: [RequestName] = zip(clients, unproposedRequests).map {
      RequestName($0.id, $1?.timestamp ?? $0.lastTimestamp.next)
    }
    // By default, `equivocate` picks the first two waiting requests, even if one has already been
    // proposed. So name the requests explicitly if the log holds an unexecuted proposal.
    let hasUnexecutedProposal: Bool =
      world.summary(of: id).lastLoggedSequence > world.lastExecuted(of: id)
    commands = [
      .equivocate(
        id,
        hasUnexecutedProposal
          ? Self.makeEquivocation(requestIDs, by: id, with: accomplices, in: world) : Equivocation()
      )
    ]
    commands += accomplices.map { .equivocate($0, Equivocation(with: id)) }
    commands += world.newRequests(
      of: zip(clients, unproposedRequests).filter { $1 == nil && $0.queue.isEmpty }.map(\.0.id))
  }

  /// Returns an equivocation that sends a different request to each half of the non-colluding
  /// backups.
  ///
  /// Colluding backups receive `requests[0]`. If there are fewer than two non-colluding backups,
  /// the simulation chooses the requests and recipients.
  private static func makeEquivocation(
    _ requests: [RequestName], by primary: ReplicaID, with accomplices: [ReplicaID], in world: World
  )
    -> Equivocation
  {
    let backups: [ReplicaID] = world.members.replicas.filter {
      $0 != primary && !accomplices.contains($0)
    }
    guard backups.count > 1 else { return Equivocation() }
    let firstHalfCount: Int = (backups.count + 1) / 2
    return Equivocation(
      shares: zip(
        requests, [backups[..<firstHalfCount] + accomplices, Array(backups[firstHalfCount...])]
      ).map(
        Equivocation.GroupProposal.init))
  }
}

extension EquivocationPlan {
  /// Returns proposals of one request to a backup, and of another to the other backups.
  ///
  /// They are the outstanding or next requests of the first two clients, or of the only one.
  static func shares(of primary: ReplicaID, against deceived: ReplicaID, in world: World)
    -> [Equivocation.GroupProposal]
  {
    let others = world.members.replicas.filter { $0 != primary && $0 != deceived }
    var requests: [RequestName] = world.clients.prefix(2).map {
      RequestName($0.id, $0.outstandingRequest?.timestamp ?? $0.lastTimestamp.next)
    }
    requests.append(RequestName(requests[0].client, requests[0].timestamp.next))
    return [.init(requests[0], others), .init(requests[1], [deceived])]
  }
}

extension World {
  /// A request from each of the first two clients that has none outstanding.
  var requestsForEquivocation: [Command] {
    newRequests(
      of: clients.prefix(2).filter { $0.outstandingRequest == nil && !$0.id.isAdministrator }.map(
        \.id))
  }
}
