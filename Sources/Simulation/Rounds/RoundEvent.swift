package import PBFT

/// Something that one node does in one step, and that a summary of the protocol would mention.
package struct RoundEvent: Sendable {
  /// If several events of a step could begin a round, the one that is last here does.
  package enum Kind: Comparable, Sendable {
    case repeatedResend, retransmission, rollback, unusualMessage, withholding, rejection
    case request, requestArrival, relay, repeatedReply, resend, checkpoint, proposal
    case acceptance, tentativeExecution, prepared, committed, skipped, executed, read, fetch,
      transfer
    case viewChangeVote, join
    /// A replica asks for the next view, because it has rejected a NEW-VIEW.
    case moveOn
    case regularViewChange, timeout, viewEntry, newView, epoch, result, command

    /// Whether the event is a phase of one sequence number.
    package var isPhase: Bool { (Self.proposal ... .executed).contains(self) }

    var isAboutRequest: Bool { isPhase || self == .result }
  }

  package let kind: Kind
  /// The node that acts; nil for a command.
  package let node: Principal?
  /// The trace event that shows it.
  package let source: TraceEvent
  /// All trace events of its step.
  package let trace: [TraceEvent]
  package internal(set) var view: View?
  package internal(set) var sequence: SequenceNumber?
  package internal(set) var digest: Digest?
  package internal(set) var request: RequestName?
  /// The kind of round that the event belongs to; nil if it is only mentioned in passing.
  package internal(set) var roundKind: Round.Kind?

  package var violatesInvariant: Bool {
    trace.contains { if case .violation = $0.kind { true } else { false } }
  }
  package var step: Int { source.step }
  package var message: Message? { source.kind.messageWithID?.message }

  init(_ kind: Kind, at node: Principal?, _ source: TraceEvent, in trace: [TraceEvent]) {
    (self.kind, self.node, self.source, self.trace) = (kind, node, source, trace)
    roundKind =
      switch kind {
      case .repeatedResend, .retransmission, .rollback, .unusualMessage, .withholding: nil
      case .command, .request: .command
      case .requestArrival: .requestArrival
      case .resend, .relay, .repeatedReply: .resend
      case .proposal: .proposal
      case .acceptance, .viewEntry, .rejection: .acceptance
      case .prepared, .tentativeExecution: .prepared
      case .committed, .skipped, .executed, .read: .execution
      case .result: .result
      case .timeout, .regularViewChange, .join, .moveOn: .viewChange
      case .viewChangeVote: .viewChangeVote
      case .newView: .newView
      case .checkpoint: .checkpoint
      case .fetch: .fetch
      case .transfer: .transfer
      case .epoch: .epoch
      }
  }
}

extension Message {
  /// The phase on reaching which a PBFT replica sends this vote (§4.2); nil for other messages.
  package var phaseOfVoter: Phase? {
    switch self {
    case .prepare: .prePrepared
    case .commit: .prepared
    default: nil
    }
  }
}
