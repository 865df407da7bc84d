package import PBFT
package import Simulation

/// The event that ended a request's wait, and the deliveries that led from it to the result.
package struct Rescue: Sendable {
  package enum Kind: Hashable, Sendable {
    /// Only messages that arrived in the usual time led to the result.
    case timelyMessages
    case lateMessage
    case viewChange
    case regularViewChange
    case clientResend(ClientID)
    /// A replica's timer led to a message being sent again.
    case retransmission
    case heartbeat
    case laterRequest
    /// A restart, a heal or the like.
    case command(Command)
  }

  package let kind: Kind
  package let answer: RequestTimes.Answer
  package let event: TraceEvent
  /// The timers, commands and deliveries since the request was sent, each caused by the one before.
  package let chain: [TraceEvent]
  /// Whether a resent message has only overtaken a copy that was about to arrive.
  package internal(set) var isNeedless: Bool = false

  /// Whether the request would have waited on without a resend, a repair or the like.
  var endsWait: Bool {
    !isNeedless && ![.timelyMessages, .lateMessage, .viewChange].contains(kind)
  }

  var repair: Command? {
    if case .command(let command) = kind, command.role == .repair { command } else { nil }
  }

  /// The deliveries from the event on.
  package var deliveries: [TracedMessage] {
    chain.filter { $0.step >= event.step }.compactMap(TracedMessage.init)
  }

  /// The first of the deliveries that does more than ask for other messages.
  package var firstUsefulMessage: TracedMessage? {
    deliveries.first {
      ![.status, .fetch, .getState, .catchUp, .recovery, .newKey].contains($0.message.kind)
    }
  }

  /// The replica that answered a resent request with its stored reply (§4.1).
  package var senderOfStoredReply: Principal? {
    guard case .receive(_, .request, _, let node, let result)? = chain.dropLast().last?.kind else {
      return nil
    }
    return result.rule == .requestFresh ? node : nil
  }

  /// The delivery in which a backup passed the request on (§4.1).
  package var relay: TracedMessage? {
    deliveries.first { $0.message.kind == .request && $0.from != $0.message.author }
  }
}
