package import PBFT

/// Something that a node does in a step, and why.
///
/// This is the one reading of a step. Rounds, reports and explanations only filter its actions.
package struct NodeAction: Hashable, Sendable {
  /// A kind has no message IDs or times, so that the actions of two runs can be compared.
  package enum Kind: Hashable, Sendable {
    // Clients
    case sendRequest(RequestName)
    /// The client's timer expires, so it sends its unanswered requests to all replicas (§4.1).
    case resendRequests
    case acceptResult(RequestName, String)

    // Messages
    case send(Message, isResend: Bool)
    case withhold(Message)
    /// The node rejects, ignores or buffers the message that it has received.
    case decline(Verdict)

    // Requests
    case reach(Phase, View, SequenceNumber, Digest)
    case execute(RequestName, SequenceNumber, result: String)
    /// The request has been executed before (§4.1).
    case skipRepeat(RequestName)
    /// `isRepeat` is true if every request of the batch is skipped.
    case executeBatch(SequenceNumber, Digest, isRepeat: Bool)
    case executeTentatively(SequenceNumber, Digest)
    case rollBack(SequenceNumber, Digest)
    case answerRead(RequestName)

    // State
    case stabilise(SequenceNumber)
    case installState(SequenceNumber)
    /// The replica restarts without something that was not on its disk.
    case forget(RuleResult)

    // Views
    case askForView(View, ViewChangeCause)
    case enterView(View)
    case enterEpoch(Int)
  }

  package let kind: Kind
  package let node: Principal
  /// The event that shows the action.
  package let source: TraceEvent
  /// Whether a command has brought it about at once, as `fire` does with a timeout.
  package let isByHand: Bool

  package var step: Int { source.step }
  package var time: Instant { source.time }
  package var replica: ReplicaID? { if case .replica(let id) = node { id } else { nil } }

  /// Whether the second copy of a replica acts; the trace does not show that of a message.
  package var isOfTwin: Bool { if case .ofTwin = source.kind { true } else { false } }
}

/// Why a replica asks for a view.
package enum ViewChangeCause: Hashable, Sendable {
  case timeout
  /// The rotation timer has expired.
  case regularChange
  /// Others have asked for a later view; in PBFT, f + 1 of them must have (§4.5.2).
  case joinedOtherReplicas
  /// It has rejected the NEW-VIEW of this view (TOCS 2002, §4.5).
  case rejection(View)
}
