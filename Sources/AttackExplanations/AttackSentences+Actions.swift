internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

extension [TraceEvent] {
  /// The actions of this step by which two runs are compared, with the most significant first.
  var comparedActions: [NodeAction.Kind] {
    actions.map(\.kind).filter { $0.rank != nil }.uniqued().sorted { $0.rank ?? 0 < $1.rank ?? 0 }
  }
}

extension NodeAction.Kind {
  /// The significance of the action; nil if a message or another action of its step shows it too.
  var rank: Int? {
    switch self {
    case .decline, .forget: 0
    case .acceptResult, .enterView, .enterEpoch, .rollBack: 1
    case .executeBatch, .executeTentatively, .stabilise, .send(.newView, _): 2
    case .execute: 3
    case .reach: 4
    case .send: 5
    case .sendRequest, .resendRequests, .withhold, .skipRepeat, .answerRead, .installState,
      .askForView:
      nil
    }
  }

  /// The sequence number of the request that the action moves forward, if any.
  var sequence: SequenceNumber? {
    switch self {
    case .executeBatch(let n, _, _), .executeTentatively(let n, _), .reach(_, _, let n, _): n
    default: nil
    }
  }
}

extension AttackSentences {
  /// Describes an action in the infinitive, as in `execute A at seq 1`.
  func phrase(_ action: NodeAction.Kind) -> String {
    switch action {
    case .decline(.refused): "reject it"
    case .decline(.kept): "buffer it"
    case .decline: "ignore it"
    case .forget: "forget what it has done"
    case .sendRequest(let request): "send \(request)"
    case .resendRequests: "resend its request"
    case .acceptResult(_, let result): "accept the result \(quoted(result))"
    case .askForView(let view, _): "ask for \(formatter.label(view))"
    case .enterView(let view): "start \(formatter.label(view))"
    case .enterEpoch(let epoch): "start epoch \(epoch)"
    case .execute(let request, _, let result):
      "execute \(request) with the result \(quoted(result))"
    case .skipRepeat(let request): "skip \(request)"
    case .answerRead(let request): "answer \(request)"
    case .executeBatch(let n, let digest, _): "execute \(name(of: digest)) at \(n.label)"
    case .executeTentatively(let n, let digest):
      "execute \(name(of: digest)) at \(n.label) tentatively"
    case .rollBack(let n, _): "roll back \(n.label)"
    case .reach(let phase, _, let n, let digest):
      "treat \(name(of: digest)) as \(phase.name) at \(n.label)"
    case .stabilise(let n): "treat the checkpoint at \(n.label) as stable"
    case .installState(let n): "install the state of checkpoint \(n.number)"
    case .send(let message, _): "send \(phrase(message))"
    case .withhold(let message): "withhold \(phrase(message))"
    }
  }

  /// Names a message, with what it says about the sequence number under attack.
  private func phrase(_ message: Message) -> String {
    let kind: String = message.kind.withArticle
    if case .reply(let reply) = message, !reply.isDigest {
      return "\(kind) with the result \(quoted(reply.result))"
    }
    if case .benign(let content) = message,
      case .doViewChange(_, let lastNormalView) = content.content
    {
      return "\(kind) with its log of \(formatter.label(lastNormalView))"
    }
    if let n = attackedSequence, let report = LogReport(in: message, at: n) {
      return "\(kind) that reports \(phrase(report.entry)) at \(n.label)"
    }
    if case .newView(let newView) = message, let n = attackedSequence {
      let digest: Digest? = newView.prePrepares.first { $0.sequence == n }?.digest
      return "\(kind) that re-proposes \(digest.map(name) ?? "nothing") at \(n.label)"
    }
    return kind
      + (message.requestDigest.map { " for \(name(of: $0))" } ?? message.sequence.map {
        " for \($0.label)"
      } ?? "")
  }
}
