/// The facts in which the protocols differ, so that other modules look them up and do not test for a protocol.
///
/// Every switch is exhaustive: a new protocol does not compile until it states each fact.
extension ReplicationProtocol {
  /// The message in which the primary proposes a value for a sequence number.
  package var proposalKind: Message.Kind {
    switch self {
    case .pbft: .prePrepare
    case .vr: .prepare
    case .paxos: .accept
    }
  }

  /// The vote of which a quorum commits a proposal.
  package var voteKind: Message.Kind {
    switch self {
    case .pbft: .commit
    case .vr: .prepareOk
    case .paxos: .accepted
    }
  }

  /// The messages from a request to its reply, in order.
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

  /// The message of which a new primary needs a quorum.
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

  /// Whether its views are ballots, each of which names its round and its owner.
  package var hasBallots: Bool {
    switch self {
    case .paxos: true
    case .pbft, .vr: false
    }
  }

  /// Whether a replica that has lost its disk recovers from the others (VRR 4.3).
  package var hasRecovery: Bool {
    switch self {
    case .vr: true
    case .pbft, .paxos: false
    }
  }

  /// Whether every replica counts votes and view changes carry certificates (§4.2, §4.4).
  package var hasCertificates: Bool {
    switch self {
    case .pbft: true
    case .vr, .paxos: false
    }
  }

  /// Whether a value is decided as soon as a majority holds it in one view, even if no replica knows that (PMS 2.2).
  package var decidesOnAcceptance: Bool {
    switch self {
    case .paxos: true
    case .pbft, .vr: false
    }
  }

  /// Whether it has checkpoints and watermarks (§4.3).
  package var hasCheckpoints: Bool {
    switch self {
    case .pbft: true
    case .vr, .paxos: false
    }
  }

  /// Whether an administrator can change its members.
  package var hasReconfiguration: Bool {
    switch self {
    case .pbft: true
    case .vr, .paxos: false
    }
  }

  /// Whether its paper has replicas sign their messages (§2); VRR 2.1 trusts the network instead.
  package var signsMessages: Bool {
    switch self {
    case .pbft: true
    case .vr, .paxos: false
    }
  }
}
