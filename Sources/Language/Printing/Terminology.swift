package import PBFT

/// One protocol's words for concepts that all protocols have, such as "view" in PBFT and "ballot"
/// in Multi-Paxos.
package struct Terminology: Sendable {
  /// The protocol's name for use in labels; nil for PBFT, which is assumed if no protocol is named.
  package let protocolLabel: String?
  /// The term for the period in which one replica leads: `view` or `ballot`.
  package let view: String
  /// The letter before a view's number, as in `v1` or `b1.1`.
  package let viewLetter: Character
  /// The term for the replica that proposes: `primary` or `leader`.
  package let primary: String
  /// The term for a replica that does not propose: `backup` or `follower`.
  package let backup: String
  /// The term for the replica that may lead a given view: `primary`, or `owner` for a Multi-Paxos
  /// ballot.
  package let viewOwnerNoun: String
  /// The verb in `R1 enters view 1` or `R1 adopts ballot 1.1`.
  package let enterViewVerb: String
  /// The verb in `requests view 1` or `starts ballot 1.1`; a short form of `startViewChangePhrase`.
  package let startViewChangeVerb: String
  /// The verb phrase in `R1 starts a view change to view 1` or `R1 starts ballot 1.1`.
  package let startViewChangePhrase: String
  /// A phrase for what a replica retransmits, such as `its unanswered messages`.
  package let resentMessagesPhrase: String
  /// A short description of the protocol's PREPARE message.
  package let prepareSummary: String
  /// A short description of the protocol's COMMIT message.
  package let commitSummary: String
  /// A short description of the protocol's REPLY message.
  package let replySummary: String
}

extension ReplicationProtocol {
  /// The terms in which this protocol is described.
  package var terms: Terminology {
    switch self {
    case .pbft:
      Terminology(
        protocolLabel: nil, view: "view", viewLetter: "v", primary: "primary", backup: "backup",
        viewOwnerNoun: "primary", enterViewVerb: "enters", startViewChangeVerb: "requests",
        startViewChangePhrase: "starts a view change to",
        resentMessagesPhrase: "its STATUS and its unanswered messages",
        prepareSummary: "a backup has accepted the PRE-PREPARE",
        commitSummary: "the sender has prepared the request",
        replySummary: "a result for a client")
    case .vr:
      Terminology(
        protocolLabel: name, view: "view", viewLetter: "v", primary: "primary", backup: "backup",
        viewOwnerNoun: "primary", enterViewVerb: "enters", startViewChangeVerb: "requests",
        startViewChangePhrase: "starts a view change to",
        resentMessagesPhrase: "its unanswered messages",
        prepareSummary: "the primary proposes a request for a sequence number",
        commitSummary: "the leader announces which requests are committed",
        replySummary: "the result for a client")
    case .paxos:
      Terminology(
        protocolLabel: name, view: "ballot", viewLetter: "b", primary: "leader", backup: "follower",
        viewOwnerNoun: "owner", enterViewVerb: "adopts", startViewChangeVerb: "starts",
        startViewChangePhrase: "starts",
        resentMessagesPhrase: "its unanswered messages",
        prepareSummary: "a candidate asks for promises",
        commitSummary: "the leader announces which requests are committed",
        replySummary: "the result for a client")
    }
  }

  /// The protocol's name in traces, sessions and printed settings; nil for PBFT, the default, whose
  /// name is omitted.
  package var nameUnlessDefault: String? { self == .pbft ? nil : rawValue }
}
