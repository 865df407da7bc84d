internal import PBFT
internal import Simulation

/// Converts `partition` commands to and from their form in a saved session.
///
/// When the user types `partition R0 R1 | R2 R3`, the unlisted clients can reach both groups. In a
/// session file, the same line puts those clients in the first group, for compatibility with
/// existing files. Saving therefore adds each unlisted client to every group.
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

  /// Converts a command from a session file to the form that the user would type, reversing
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
