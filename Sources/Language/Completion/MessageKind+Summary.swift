internal import PBFT

extension Message.Kind {
  /// What the message is for, in a few words.
  func summary(in terms: Terminology) -> String {
    switch self {
    case .request: "a client's operation"
    case .prePrepare: "the primary assigns a sequence number"
    case .prepare: terms.prepareSummary
    case .commit: terms.commitSummary
    case .reply: terms.replySummary
    case .checkpoint: "the digest of the sender's state"
    case .viewChange: "the sender requests a new view"
    case .newView: "the new primary starts its view"
    case .status: "the sender's progress and what it is missing"
    case .fetch: "asks for a batch or a state by its digest"
    case .data: "the answer to a FETCH"
    case .epoch: "the sender's epoch (membership period), with proofs"
    case .prepareOk: "a backup has all entries up to a sequence number"
    case .startViewChange: "the sender has started a view change"
    case .doViewChange: "the sender's log, for the new primary"
    case .startView: "the new primary starts its view with a log"
    case .getState, .catchUp: "asks for the log entries that the sender missed"
    case .newState, .learn: "the log entries that the recipient missed"
    case .recovery: "the sender has lost its memory"
    case .recoveryResponse: "the answer to a RECOVERY"
    case .promise: "the sender promises to reject lower ballots"
    case .accept: "the leader proposes a request for a sequence number"
    case .accepted: "the sender has accepted the proposal"
    case .nack: "the sender has promised a higher ballot"
    case .read: "a read-only request, sent to every replica"
    case .viewChangeAck: "the sender holds another replica's VIEW-CHANGE"
    case .newKey: "the sender has new keys for MACs"
    case .decided: "the sender has executed a batch at a sequence number"
    }
  }
}
