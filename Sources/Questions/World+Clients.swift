package import PBFT
package import Simulation

extension World {
  /// Returns whether this client waits for a result, or for nil whether any does.
  package func hasWaitingRequest(of id: ClientID?) -> Bool {
    let waiting: [ClientID] = clients.filter { $0.outstandingRequest != nil }.map(\.id)
    guard let id else { return !waiting.isEmpty }
    return waiting.contains(id)
  }

  /// The clients that wait for no result, without the administrator.
  package var idleClients: [ClientID] {
    clients.filter { $0.outstandingRequest == nil && !$0.id.isAdministrator }.map(\.id)
  }
}
