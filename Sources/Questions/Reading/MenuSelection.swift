package import PBFT

/// What was selected when the menu opened, which fills in what a text leaves open.
package enum MenuSelection: Hashable, Sendable {
  case replica(ReplicaID)
  case client(ClientID)
  case link(Principal, Principal)
  /// The recipient is nil if several copies of the message are selected.
  case message(Message.Kind, from: Principal, to: Principal?)
  case nothing

  /// Whether a link or a message is selected.
  package var isTraffic: Bool {
    switch self {
    case .link, .message: true
    case .replica, .client, .nothing: false
    }
  }
}
