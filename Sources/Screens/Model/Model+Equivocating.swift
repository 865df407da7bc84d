internal import Evidence
internal import Language
internal import PBFT
internal import Scenarios
internal import Simulation

/// The key that makes a replica equivocate.
extension Model {
  /// A primary cannot invent requests, so clients are made to send the two that it needs.
  mutating func equivocate() {
    let clients: [Client] = Array(world.clients.filter { !$0.id.isAdministrator }.prefix(2))
    guard world.leads(replica) else {
      act(
        .equivocate(replica, Equivocation()),
        explaining: "\(replica) sends conflicting votes to two halves of the cluster")
      return
    }
    // An exercise counts every command, so there the key gives only one.
    guard clients.count == 2, lesson?.attempt?.attempt.assignment.isTask != true else {
      act(
        .equivocate(replica, Equivocation()),
        explaining: "\(replica) needs requests from two clients; "
          + (clients.count == 2 ? hint(.request) : "`world clients=2` starts a cluster with two"))
      return
    }
    guard act(.equivocate(replica, plan(for: clients))) else { return }
    var echoes: [String] = [notice?.text ?? ""]
    for client in clients where unproposed(of: client) == nil && client.queue.isEmpty {
      let request: Command = newRequest(of: client.id)
      guard act(request) else { return }
      echoes.append(request.text)
    }
    notice = Notice(echoes.joined(separator: "; "))
  }

  /// The plain command takes the first two waiting requests; if one has been proposed already, the plan names others.
  private func plan(for clients: [Client]) -> Equivocation {
    let isBusy: Bool = world.summary(of: replica).lastUsed > world.lastExecuted(of: replica)
    let backups: [ReplicaID] = world.members.replicas.filter { $0 != replica }
    guard isBusy, backups.count > 1 else { return Equivocation() }
    let half: Int = (backups.count + 1) / 2
    return Equivocation(
      shares: zip(clients, [backups[..<half], backups[half...]]).map { client, recipients in
        let timestamp: Timestamp = unproposed(of: client)?.timestamp ?? client.lastTimestamp.next
        return Equivocation.Share(RequestName(client.id, timestamp), Array(recipients))
      })
  }

  private func unproposed(of client: Client) -> Request? {
    client.outstanding.flatMap { world.proposal(of: $0) == nil ? $0 : nil }
  }
}
