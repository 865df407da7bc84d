package import PBFT

/// The current tab, and the selections that all tabs share.
package struct ScreenSelection: Equatable, Sendable {
  package internal(set) var tab: Tab = .cluster
  package internal(set) var focus: Focus = .replicas
  package internal(set) var replica: ReplicaID = ReplicaID(0)
  /// The client that is selected instead of the replica, if any.
  var client: ClientID?
  /// The ID of the selected message.
  ///
  /// Once that message is no longer in flight, the selection moves to the next one to arrive.
  package internal(set) var selectedMessageID: Int?
  /// The selected sequence number; nil means the one currently in progress.
  package internal(set) var sequence: SequenceNumber?

  /// Whether the user has asked about the selected replica, whose facts then stand below the logs.
  var showsReplicaFacts: Bool = false

  /// Whether the user has opened the list of messages, which stays when a step empties it.
  private(set) var hasOpenedMessageList: Bool = false

  mutating func select(_ id: ReplicaID) {
    (replica, client, focus, hasOpenedMessageList) = (id, nil, .replicas, false)
  }
  mutating func select(messageID id: Int?) {
    (selectedMessageID, client, focus, hasOpenedMessageList) = (id, nil, .messages, true)
  }
}

/// The kind of item that has the keyboard focus.
package enum Focus: Hashable, Sendable {
  case replicas
  /// The list of messages in flight.
  case messages
}
