internal import PBFT

extension TraceEvent.Kind {
  /// Returns whether this event retransmits a protocol message, either on the resend timer or in
  /// response to a STATUS or NEW-KEY.
  ///
  /// `cause` is the event that began the simulation step, such as a timer firing.
  package func isResend(after cause: TraceEvent.Kind) -> Bool {
    guard case .send(_, let message, _, _, _) = self else { return false }
    switch cause.unwrappingTwin {
    case .timerFired(_, .resend):
      if case .benign = message { return Self.messageKindsResentOnTimeout.contains(message.kind) }
      // When PBFT's resend timer fires, a VIEW-CHANGE is a retransmission, and any other message is
      // new.
      return message.kind == .viewChange
    case .receive(_, .status, _, _, _), .receive(_, .newKey, _, _, _):
      return Self.messageKindsResentOnDemand.contains(message.kind)
    default: return false
    }
  }

  /// The Viewstamped Replication and Multi-Paxos messages that the resend timer repeats.
  private static let messageKindsResentOnTimeout: [Message.Kind] = [
    .prepare, .prepareOk, .accept, .accepted, .startViewChange, .doViewChange, .recovery,
  ]

  /// The PBFT messages that a replica repeats when it receives a STATUS or NEW-KEY.
  private static let messageKindsResentOnDemand: [Message.Kind] = [
    .prePrepare, .prepare, .commit, .checkpoint, .viewChange, .viewChangeAck, .newView,
  ]
}
