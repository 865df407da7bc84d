/// The properties in which the protocols differ, so that other modules need not test for a specific
/// protocol.
///
/// Every switch is exhaustive, so a new protocol does not compile until it defines each property.
extension ReplicationProtocol {
  /// The message in which the primary proposes a value for a sequence number.
  package var proposalKind: Message.Kind {
    switch self {
    case .pbft: .prePrepare
    case .vr: .prepare
    case .paxos: .accept
    }
  }

  /// The kind of message with which replicas vote to commit a proposal.
  package var commitVoteKind: Message.Kind {
    switch self {
    case .pbft: .commit
    case .vr: .prepareOk
    case .paxos: .accepted
    }
  }

  /// The kinds of message in normal-case operation, in order from REQUEST to REPLY.
  package var normalCaseKinds: [Message.Kind] {
    switch self {
    case .pbft: [.request, .prePrepare, .prepare, .commit, .reply]
    case .vr: [.request, .prepare, .prepareOk, .reply]
    case .paxos: [.request, .accept, .accepted, .reply]
    }
  }

  /// The messages of a view change or an election, in order.
  package var viewChangeKinds: [Message.Kind] {
    switch self {
    case .pbft: [.viewChange, .newView]
    case .vr: [.startViewChange, .doViewChange, .startView]
    case .paxos: [.prepare, .promise]
    }
  }

  /// The kind of message that a new primary must collect from a quorum.
  package var viewChangeVoteKind: Message.Kind {
    switch self {
    case .pbft: .viewChange
    case .vr: .doViewChange
    case .paxos: .promise
    }
  }

  /// The messages with which a lagging replica asks for state and receives it.
  package var stateTransferKinds: (request: Message.Kind, response: Message.Kind) {
    switch self {
    case .pbft: (.fetch, .data)
    case .vr: (.getState, .newState)
    case .paxos: (.catchUp, .learn)
    }
  }

  /// The phases that a sequence number goes through, in order.
  package var phases: [Phase] {
    switch self {
    case .pbft: [.empty, .prePrepared, .prepared, .committed]
    case .vr: [.logged, .committed]
    case .paxos: [.accepted, .chosen]
    }
  }

  /// Whether the protocol uses Paxos ballots (a round number and a proposer) instead of views.
  package var hasBallots: Bool {
    switch self {
    case .paxos: true
    case .pbft, .vr: false
    }
  }

  /// Whether a replica that has lost its disk recovers from the other replicas (VR Revisited §4.3).
  package var hasRecovery: Bool {
    switch self {
    case .vr: true
    case .pbft, .paxos: false
    }
  }

  /// Whether the protocol uses quorum certificates, as PBFT does (§4.2, §4.4).
  ///
  /// Every replica then counts votes itself. Unless MACs are used, view changes carry those votes
  /// as proof.
  package var hasCertificates: Bool {
    switch self {
    case .pbft: true
    case .vr, .paxos: false
    }
  }

  /// Whether a value is decided as soon as a majority accepts it in one view, even if no replica
  /// knows that yet (Paxos Made Simple §2.2).
  package var decidesOnceMajorityAccepts: Bool {
    switch self {
    case .paxos: true
    case .pbft, .vr: false
    }
  }

  /// Whether the protocol has checkpoints and watermarks (§4.3).
  package var hasCheckpoints: Bool {
    switch self {
    case .pbft: true
    case .vr, .paxos: false
    }
  }

  /// Whether an administrator can change the cluster's membership.
  package var hasReconfiguration: Bool {
    switch self {
    case .pbft: true
    case .vr, .paxos: false
    }
  }

  /// Whether replicas authenticate their messages, as in PBFT (§2); VR trusts the network instead
  /// (VR Revisited §2.1).
  package var signsMessages: Bool {
    switch self {
    case .pbft: true
    case .vr, .paxos: false
    }
  }
}
