package import PBFT
package import Simulation

/// Something that happened in a run, once or several times, and that bears on its outcome.
package struct RunFinding: Hashable, Sendable {
  package enum Fate: Hashable, Sendable, CaseIterable { case lost, held, delayed, duplicated }

  package enum Kind: Hashable, Sendable {
    /// The user gave a command other than a request.
    case command(Command)
    case network(Fate, Message.Kind)
    /// Another copy of a lost message was accepted.
    case lossRepaired(Message.Kind)
    /// A damaged message, or one from a faulty node, was rejected.
    case rejected(Message.Kind, Rule)
    /// A vote arrived before its PRE-PREPARE, and was kept.
    case earlyVote
    /// A message arrived at a crashed replica.
    case missedWhileDown
    case impersonation(by: ReplicaID, isAccepted: Bool)
    case requestRelayed, readAnswered, executedTentatively
    case requestResent, replyResent, repeatSkipped
    /// A timeout made replicas ask for this view.
    case timeout(View, isForced: Bool)
    case viewStarted(View)
    case executed, nullExecuted, rolledBack, stateFetched, checkpointStable, membersChanged
    case answered
    case violated(Invariant)
  }

  package let kind: Kind
  /// The step and time of the first occurrence.
  package let step: Int
  package let time: Instant
  /// Where it happened, in order; for a message, the recipients.
  package internal(set) var nodes: [Principal] = []
  /// The senders of the messages; for an impersonation, the claimed senders.
  package internal(set) var senders: [Principal] = []
  package internal(set) var count: Int = 0
  /// The links over which the messages were sent, in order.
  package internal(set) var links: [Link] = []
  var countsByLink: [Link: Int] = [:]

  /// Returns the part of the finding on some links; nil if there is none.
  package func part(on isIncluded: (Link) -> Bool) -> RunFinding? {
    var part: RunFinding = self
    (part.links, part.countsByLink) = (
      links.filter(isIncluded), countsByLink.filter { isIncluded($0.key) }
    )
    (part.senders, part.nodes) = (part.links.map(\.from).uniqued(), part.links.map(\.to).uniqued())
    part.count = part.countsByLink.values.reduce(0, +)
    return part.links.isEmpty ? nil : part
  }

  package var isRejectedNewView: Bool {
    if case .rejected(.newView, _) = kind { true } else { false }
  }

  package var firstOccurrence: RunFinding {
    RunFinding(
      kind: kind, step: step, time: time, nodes: Array(nodes.prefix(1)),
      senders: Array(senders.prefix(1)), count: 1)
  }
}
