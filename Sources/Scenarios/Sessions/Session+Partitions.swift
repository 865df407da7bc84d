internal import PBFT
internal import Simulation

/// Converts `partition` commands to and from their form in a saved session.
///
/// The two forms treat an unlisted client differently. In a command, that client can reach all
/// groups. In a session file, it belongs to the first group, as existing files require. Saving
/// therefore adds such a client to every group.
extension Command {
  /// Returns the command in the form that a session file stores, for a cluster with `count`
  /// clients.
  func encodedForSession(clients count: Int) -> Command {
    guard case .partition(let groups) = self else { return self }
    let unassignedClients = Self.clients(count).filter { client in
      !groups.contains { $0.contains(client) }
    }
    return .partition(groups.map { $0 + unassignedClients })
  }

  /// Converts a command read from a session file back to its normal form, reversing
  /// `encodedForSession(clients:)`.
  func decodedFromSession(clients count: Int) -> Command {
    guard case .partition(var groups) = self, groups.count > 1 else { return self }
    for client in Self.clients(count) {
      if !groups.contains(where: { $0.contains(client) }) {
        groups[0].append(client)
      } else if groups.allSatisfy({ $0.contains(client) && $0 != [client] }) {
        for index in groups.indices { groups[index].removeAll { $0 == client } }
      }
    }
    return .partition(groups)
  }

  private static func clients(_ count: Int) -> [Principal] {
    (0..<count).map { .client(ClientID($0)) }
  }
}
