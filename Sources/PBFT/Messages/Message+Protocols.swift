extension CrashTolerantMessage.Content {
  /// The message's kind, such as PREPARE-OK or PROMISE.
  public var kind: Message.Kind {
    switch self {
    case .prepare, .ask: .prepare
    case .prepareOk: .prepareOk
    case .startViewChange: .startViewChange
    case .doViewChange: .doViewChange
    case .startView: .startView
    case .getState: .getState
    case .newState: .newState
    case .recovery: .recovery
    case .recoveryResponse: .recoveryResponse
    case .promise: .promise
    case .accept: .accept
    case .accepted: .accepted
    case .nack: .nack
    case .catchUp: .catchUp
    case .learn: .learn
    case .commit: .commit
    }
  }
}

extension Message.Kind {
  /// Returns a protocol's basic message kinds, in their typical order of appearance.
  ///
  /// ``all(under:)`` adds the kinds that depend on settings. One kind can occur in several
  /// protocols: PREPARE is a vote in PBFT, a proposal in Viewstamped Replication, and a request for
  /// promises in Multi-Paxos.
  public static func all(in protocol: ReplicationProtocol) -> [Message.Kind] {
    switch `protocol` {
    case .pbft:
      [
        .request, .prePrepare, .prepare, .commit, .reply, .checkpoint, .viewChange, .newView,
        .status, .fetch, .data, .epoch,
      ]
    case .vr:
      [
        .request, .prepare, .prepareOk, .commit, .reply, .startViewChange, .doViewChange,
        .startView, .getState, .newState, .recovery, .recoveryResponse,
      ]
    case .paxos:
      [
        .request, .prepare, .promise, .accept, .accepted, .commit, .reply, .nack, .catchUp, .learn,
      ]
    }
  }

  /// The messages that a cluster with these settings uses.
  public static func all(under settings: Settings) -> [Message.Kind] {
    all(in: settings.protocol) + (settings.hasFastReads ? [.read] : [])
      + (settings.usesMACs ? [.viewChangeAck, .newKey] : [])
      + (settings.forwardsDecisions ? [.decided] : [])
  }

  /// The messages that PBFT uses only under certain settings, such as MACs or the read-only
  /// optimisation (§5).
  package static let optionalPBFTKinds: [Message.Kind] = [.read, .viewChangeAck, .newKey, .decided]

  /// The purpose of a message kind in a protocol.
  ///
  /// - `ask`: a client's request.
  /// - `propose`: the leader's proposal for a sequence number.
  /// - `vote`: a vote for a proposal or a checkpoint.
  /// - `tell`: the leader's announcement that a proposal has committed.
  /// - `answer`: a reply to a client.
  /// - `elect`: part of a view change or leader election.
  /// - `move`: part of catching up, state transfer or a key change.
  public enum Role: String, Hashable, Sendable {
    case ask, propose, vote, tell, answer, elect, move
  }

  /// Returns the purpose that this kind of message has in the given protocol.
  ///
  /// For example, PREPARE is a vote in PBFT, but starts a leader election in Multi-Paxos.
  public func role(in protocol: ReplicationProtocol) -> Role {
    switch self {
    case .request, .read: .ask
    case .prePrepare, .accept: .propose
    case .prepare:
      switch `protocol` {
      case .pbft: .vote
      case .vr: .propose
      case .paxos: .elect
      }
    case .commit: `protocol` == .pbft ? .vote : .tell
    case .prepareOk, .accepted, .checkpoint: .vote
    case .reply: .answer
    case .viewChange, .newView, .startViewChange, .doViewChange, .startView, .promise, .nack,
      .viewChangeAck:
      .elect
    case .status, .fetch, .data, .epoch, .getState, .newState, .recovery, .recoveryResponse,
      .catchUp, .learn, .newKey, .decided:
      .move
    }
  }

  /// Returns whether this message name has a different purpose in the given protocol than in PBFT.
  ///
  /// For example, COMMIT is a vote in PBFT but the leader's announcement in the other protocols.
  public func roleDiffersFromPBFT(in protocol: ReplicationProtocol) -> Bool {
    role(in: `protocol`) != role(in: .pbft)
  }
}

extension Message.Kind {
  /// Whether this kind is a proposal or a vote of the normal case (§4.2).
  package var isProposalOrVote: Bool {
    self == .prePrepare || self == .prepare || self == .commit
  }
}
