internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// Says what keeps a request from advancing, with the number that decides.
struct ObstacleFormatter {
  let members: [ReplicaID]
  /// The wait of the request, if it is still waiting.
  let wait: Wait?
  let formatter: EventFormatter

  func clause(_ obstacle: Obstacle) -> String {
    switch obstacle {
    case .tooFewRunning([], _): "no replica is running"
    case .tooFewRunning(let ids, let quorum):
      "only \(ids.with("are")) running, short of a quorum of \(quorum)"
    case .tooFewVoters([], _): "no replica's votes count"
    case .tooFewVoters(let ids, let quorum):
      "that leaves the votes of \(ids.names), short of a quorum of \(quorum)"
    case .tooFewInView(let ids, let view, let quorum):
      "only \(ids.with("remain")) in \(formatter.label(view)), short of a quorum of \(quorum)"
    case .primaryHasLeft(let id, let view):
      "\(id) has left \(formatter.label(view)) and proposes nothing more"
    case .noSideHasQuorum(let quorum): "no side has a quorum of \(quorum)"
    case .clientSideLacksQuorum(let client, [], _): "no replica is on \(client)'s side"
    case .clientSideLacksQuorum(let client, let ids, let quorum):
      "\(client)'s side has only \(ids.names), short of a quorum of \(quorum)"
    case .fullLog(members, let high):
      "with no new stable checkpoint, every log is full at H = \(high.number)"
    case .fullLog(let ids, let high):
      "with no new stable checkpoint, \(ids.count == 1 ? "\(ids.names)'s log is" : "the logs of \(ids.names) are") full at H = \(high.number)"
    case .tooFewReplies: "the request is executed, but " + missingReplies
    case .otherTimestamp(let n):
      "the request is executed at \(n.label), but the client expects another timestamp in the replies"
    case .shortTimeout(let timeout):
      "the request takes longer than the timeout of \(timeout.textInLargestUnit)"
    case .viewsTooShort: "each view ends before its messages arrive"
    case .tooFewHaveProposal(let ids, _) where ids.count == 1:
      "no \(formatter.terms.backup) gets a valid proposal"
    case .tooFewHaveProposal(let ids, let quorum):
      "only \(ids.names) have the proposal, short of a quorum of \(quorum)"
    case .nobodyCountsVotes: "only the \(formatter.terms.primary) counts the votes"
    case .gap(let n): "nothing can execute before the missing \(n.label)"
    case .missing(let fact, let digest):
      clause(fact) + (digest.map { " for \(formatter.name(of: $0))" } ?? "")
    case .lateMessage(let late): clause(late)
    case .outdatedClient(let client, let id):
      "\(client) still takes \(id) for the \(formatter.terms.primary)"
    }
  }

  private func clause(_ late: LateMessage) -> String {
    let message: String = "\(late.sender)'s \(late.kind.rawValue)"
    let arrival: String = formatter.secondsText(late.arrival)
    let expiry: String = formatter.secondsText(late.expiry)
    return late.arrival < late.expiry
      ? "\(message) reaches \(late.recipient) at \(arrival), too late to finish before \(late.recipient) times out at \(expiry)"
      : "\(late.recipient) times out at \(expiry), before \(message) arrives at \(arrival)"
  }

  private var missingReplies: String {
    guard let fact = wait?.missing.fact, case .replies = fact else {
      return
        "the client gets \(formatter.protocol.hasCertificates ? "too few matching replies" : "no reply")"
    }
    return clause(fact)
  }

  private func clause(_ fact: Reason.Fact) -> String {
    func tally(_ node: some CustomStringConvertible, _ have: Int, _ need: Int, _ kind: Message.Kind)
      -> String
    {
      "\(node) has \(have) of the \(kind.counted(need)) needed"
    }
    return switch fact {
    case .votes(let kind, _, let id, let have, let need),
      .election(let kind, _, let id, let have, let need):
      tally(id, have, need, kind)
    case .viewChanges(let id, _, _, let have, let need): tally(id, have, need, .viewChange)
    case .replies(let client, let have, let need):
      "\(client) has \(have) of the \(pluralised(need, "matching reply")) needed"

    case .fewActive(let view, let have, let need):
      "\(have == 0 ? "no replica" : "only " + pluralised(have, "replica")) \(have > 1 ? "are" : "is") in \(formatter.label(view)), short of a quorum of \(need)"
    case .requestMissing(_, let id, _):
      "the \(formatter.terms.primary) \(id) does not get the request"
    case .awaitsNewView(let id, _, let primary):
      "\(id) gets no \(formatter.protocol.hasCertificates ? "valid NEW-VIEW" : "new log") from \(primary)"
    default: formatter.briefDescription(fact)
    }
  }
}
