package import PBFT

/// The terms of one protocol, for text that all protocols share.
package struct Terminology: Sendable {
  /// The protocol's name where text must say which one is meant; text without a name is about PBFT.
  package let qualifier: String?
  /// The period under one primary: `view` or `ballot`.
  package let view: String
  /// The letter before a view's number, as in `v1` or `b1.1`.
  package let viewLetter: Character
  /// The replica that proposes.
  package let primary: String
  /// Any other replica.
  package let backup: String
  /// What the primary is to its view, as in `the owner of ballot 1.1`.
  package let viewOwner: String
  /// The verb for becoming active in a view.
  package let enters: String
  /// The verb for asking for a view.
  package let requests: String
  /// The same in a full sentence.
  package let startsViewChange: String
  /// What a waiting replica resends.
  package let resentMessages: String
  /// What a PREPARE is for.
  package let prepareSummary: String
  /// What a COMMIT is for.
  package let commitSummary: String
  /// What a REPLY is for.
  package let replySummary: String
}

extension ReplicationProtocol {
  /// The terms in which this protocol is described.
  package var terms: Terminology {
    switch self {
    case .pbft:
      Terminology(
        qualifier: nil, view: "view", viewLetter: "v", primary: "primary", backup: "backup",
        viewOwner: "primary", enters: "enters", requests: "requests",
        startsViewChange: "starts a view change to",
        resentMessages: "its STATUS and its unanswered messages",
        prepareSummary: "a backup has accepted the PRE-PREPARE",
        commitSummary: "the sender has prepared the request",
        replySummary: "a result for a client")
    case .vr:
      Terminology(
        qualifier: name, view: "view", viewLetter: "v", primary: "primary", backup: "backup",
        viewOwner: "primary", enters: "enters", requests: "requests",
        startsViewChange: "starts a view change to", resentMessages: "its unanswered messages",
        prepareSummary: "the primary proposes a request for a sequence number",
        commitSummary: "the leader announces which requests are committed",
        replySummary: "the result for a client")
    case .paxos:
      Terminology(
        qualifier: name, view: "ballot", viewLetter: "b", primary: "leader", backup: "follower",
        viewOwner: "owner", enters: "adopts", requests: "starts", startsViewChange: "starts",
        resentMessages: "its unanswered messages",
        prepareSummary: "a candidate asks for promises",
        commitSummary: "the leader announces which requests are committed",
        replySummary: "the result for a client")
    }
  }

  /// Its name in traces, sessions and printed settings, or nil for PBFT, which these formats assume.
  package var formatTag: String? { self == .pbft ? nil : rawValue }
}
