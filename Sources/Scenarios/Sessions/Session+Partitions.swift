internal import PBFT
internal import Simulation

/// What a partition means in a session.
///
/// In the first sessions a client that was not named joined the first group. So in a session it still does, and one that
/// reaches everybody is named in every group.
extension Command {
  /// The command as a session stores it, in a cluster with this many clients.
  func encodedForSession(clients count: Int) -> Command {
    guard case .partition(let groups) = self else { return self }
    let free = Self.clients(count).filter { client in !groups.contains { $0.contains(client) } }
    return .partition(groups.map { $0 + free })
  }

  /// The command that this line of a session stands for.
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
