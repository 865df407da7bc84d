internal import PBFT

/// A second honest copy of a replica, which runs with the same ID and key.
///
/// Each copy follows the protocol, but together they can equivocate when different parts of the
/// cluster talk to different copies. This produces attacks without attack-specific code (Bano et
/// al., Twins).
struct Twin: Equatable, Sendable {
  /// The twin's state if the cluster runs PBFT; otherwise nil.
  var replica: Replica?
  /// The twin's state if the cluster runs a protocol other than PBFT; otherwise nil.
  var nonPBFTNode: AnyNode?
  /// The nodes that are connected to just one copy of the replica.
  ///
  /// The array is either empty or holds two groups: the original's peers, then the twin's peers.
  /// Unlisted nodes are connected to both copies.
  var peerGroups: [[Principal]]

  var peersOfOriginalOnly: [Principal] { peerGroups.first ?? [] }
  var peersOfTwinOnly: [Principal] { peerGroups.last ?? [] }

  /// Returns whether `participant` can exchange messages with the given copy of the replica.
  ///
  /// `isSecond` selects the copy: true for the twin, false for the original.
  func isConnected(_ participant: Principal, toSecondCopy isSecond: Bool) -> Bool {
    isSecond ? !peersOfOriginalOnly.contains(participant) : !peersOfTwinOnly.contains(participant)
  }

  /// Delivers a message to this second copy of the replica.
  mutating func receive(
    _ message: Message, over sender: Principal, into effects: inout [Effect]
  ) -> RuleResult? {
    replica?.receive(message, over: sender, into: &effects)
      ?? nonPBFTNode?.node.receive(message, over: sender, into: &effects)
  }

  /// Passes an event other than a message to this second copy of the replica.
  mutating func step(_ event: Event, into effects: inout [Effect]) {
    replica?.step(event, into: &effects)
    nonPBFTNode?.node.step(event, into: &effects)
  }

  /// Applies new settings to this second copy of the replica.
  mutating func applySettings(_ settings: Settings, into effects: inout [Effect]) {
    replica?.use(settings, into: &effects)
    nonPBFTNode?.node.use(settings, into: &effects)
  }

  /// Replaces this copy's signing key with another key of the same replica.
  mutating func setSigner(_ signer: Signer) {
    replica?.use(signer)
    nonPBFTNode?.node.use(signer)
  }
}
