extension CrashTolerantMessage.Content {
  /// What the message is called in its paper.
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
  /// The messages of a protocol, in the order in which one meets them.
  ///
  /// A name may stand in several protocols, and for something else in each: a PREPARE votes in PBFT, proposes in VR, and
  /// asks for promises in Multi-Paxos.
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
  package static let optional: [Message.Kind] = [.read, .viewChangeAck, .newKey, .decided]

  /// What messages of this name do in a protocol.
  public enum Role: String, Hashable, Sendable {
    case ask, propose, vote, tell, answer, elect, move
  }

  /// In Multi-Paxos a PREPARE elects, in VR it proposes, and in PBFT it votes.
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

  /// Does its name stand for something else in PBFT? `COMMIT` is a vote there, and elsewhere the leader's word.
  public func isFalseFriend(in protocol: ReplicationProtocol) -> Bool {
    role(in: `protocol`) != role(in: .pbft)
  }
}
