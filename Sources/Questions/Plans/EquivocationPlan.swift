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
  /// The replicas that get the first request or the true votes, and those that get the others.
  ///
  /// This is nil if the replica has no such choice.
  private(set) var audiences: [[ReplicaID]]?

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
      let groups = Self.halves(of: primary, with: accomplices, in: world) ?? []
      let shares = zip(oldEquivocation.shares.map(\.request), groups).map(
        Equivocation.GroupProposal.init)
      commands = [.equivocate(primary, Equivocation(shares: shares))]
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
    sendFalseVotes(by: id, to: deceived, in: world)
  }

  private mutating func sendFalseVotes(by id: ReplicaID, to deceived: [ReplicaID], in world: World)
  {
    audiences = [world.members.replicas.filter { $0 != id && !deceived.contains($0) }, deceived]
    explanation =
      "\(id) sends false votes to \(deceived.joinedAsList()), and true ones to the others"
  }

  /// Replaces the usual groups; a backup can deceive only one replica, and only in PBFT.
  mutating func choose(
    _ groups: [[ReplicaID]], for id: ReplicaID, in world: World, countsCommands: Bool
  ) {
    guard audiences != nil else { return }
    guard world.isLeading(id) else {
      guard groups[1] != audiences?[1] else { return }
      commands = [.equivocate(id, Equivocation(against: groups[1][0]))]
      return sendFalseVotes(by: id, to: [groups[1][0]], in: world)
    }
    audiences = groups
    commands[0] = .equivocate(id, Equivocation(shares: world.proposals(to: groups)))
  }

  private mutating func planForPrimary(
    _ id: ReplicaID, with accomplices: [ReplicaID], in world: World, countsCommands: Bool,
    _ requestHint: String
  ) {
    audiences = Self.halves(of: id, with: accomplices, in: world)
    let clients: [Client] = world.clientsForEquivocation
    let unproposedRequests: [Request?] = clients.map(world.unproposedRequest)
    guard clients.count == 2, !countsCommands else {
      commands = [.equivocate(id, Equivocation())]
      let hasTwoRequests = unproposedRequests.compactMap(\.self).count == 2
      if hasTwoRequests { return }
      explanation =
        "\(id) needs requests from two clients; "
        + (clients.count == 2 ? requestHint : "`world clients=2` starts a cluster with two")
      return
    }
    // By default, `equivocate` picks the first two waiting requests, even if one has already been
    // proposed. So name the requests explicitly if the log holds an unexecuted proposal.
    let hasUnexecutedProposal: Bool =
      world.summary(of: id).lastLoggedSequence > world.lastExecuted(of: id)
    commands = [
      .equivocate(
        id,
        hasUnexecutedProposal
          ? Equivocation(shares: world.proposals(to: audiences ?? [])) : Equivocation()
      )
    ]
    commands += accomplices.map { .equivocate($0, Equivocation(with: id)) }
    commands += world.newRequests(
      of: zip(clients, unproposedRequests).filter { $1 == nil && $0.queue.isEmpty }.map(\.0.id))
  }

  /// Returns the halves of the backups that do not collude; those that do are in the first.
  ///
  /// If fewer than two do not collude, the result is nil, and the simulation chooses.
  private static func halves(of primary: ReplicaID, with accomplices: [ReplicaID], in world: World)
    -> [[ReplicaID]]?
  {
    let backups: [ReplicaID] = world.members.replicas.filter {
      $0 != primary && !accomplices.contains($0)
    }
    guard backups.count > 1 else { return nil }
    let firstHalfCount: Int = (backups.count + 1) / 2
    return [backups[..<firstHalfCount] + accomplices, Array(backups[firstHalfCount...])]
  }
}

extension World {
  /// Returns a typed command with `against R1` for a primary as the groups that deceive R1.
  ///
  /// The simulation applies `against` only to a backup's votes, and stored sessions rely on that.
  package func withExplicitGroups(_ command: Command) -> Command {
    if case .among(let protocols, let inner) = command {
      return .among(protocols, withExplicitGroups(inner))
    }
    guard case .equivocate(let id, let equivocation) = command, machines.contains(id),
      isLeading(id),
      let deceived = equivocation.deceivedReplica, members.replicas.contains(deceived)
    else { return command }
    return .equivocate(
      id, Equivocation(shares: proposals(to: audiences(of: id, against: deceived))))
  }

  /// Returns the two groups in which one replica is alone.
  func audiences(of sender: ReplicaID, against deceived: ReplicaID) -> [[ReplicaID]] {
    [members.replicas.filter { $0 != sender && $0 != deceived }, [deceived]]
  }

  /// Gives each group a request that is yet to be proposed, of the first two clients or the only one.
  func proposals(to groups: [[ReplicaID]]) -> [Equivocation.GroupProposal] {
    var requests: [RequestName] = clientsForEquivocation.map {
      RequestName($0.id, unproposedRequest(of: $0)?.timestamp ?? $0.lastTimestamp.next)
    }
    requests.append(RequestName(requests[0].client, requests[0].timestamp.next))
    return zip(requests, groups).map(Equivocation.GroupProposal.init)
  }

  fileprivate var clientsForEquivocation: [Client] {
    Array(clients.filter { !$0.id.isAdministrator }.prefix(2))
  }

  fileprivate func unproposedRequest(of client: Client) -> Request? {
    client.unansweredRequests.first { proposedDigest(of: $0) == nil }
  }

  /// A request from each of the first two clients that has none outstanding.
  var requestsForEquivocation: [Command] {
    newRequests(
      of: clients.prefix(2).filter { $0.outstandingRequest == nil && !$0.id.isAdministrator }.map(
        \.id))
  }
}
