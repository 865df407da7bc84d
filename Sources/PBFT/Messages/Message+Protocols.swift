extension CrashTolerantMessage.Content {
  /// The message's kind, named as in the VR or Paxos paper.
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
  /// Returns a protocol's message kinds, in their typical order of appearance.
  ///
  /// The same name can mean different things: a PREPARE votes in PBFT, proposes in VR, and asks for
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

  /// The messages that PBFT uses only with MACs or the optimisations of section 5.
  package static let optimisationKinds: [Message.Kind] = [.read, .viewChangeAck, .newKey, .decided]

  /// The purpose of a message kind in a protocol.
  ///
  /// `ask` is a client request and `answer` its reply. `tell` announces a decision, `elect` belongs
  /// to a leader change, and `move` covers catching up, state transfer and key changes.
  public enum Role: String, Hashable, Sendable {
    case ask, propose, vote, tell, answer, elect, move
  }

  /// Returns the purpose of this kind in a protocol: a PREPARE elects in Multi-Paxos, proposes in
  /// VR and votes in PBFT.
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
