internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// Something that a node does in one step, in a form that can be compared between two runs.
///
/// Message IDs, timers and disk writes are left out, because they matter only through later actions.
enum NodeAction: Equatable {
  /// The node rejects, ignores or buffers the message that it has received.
  case decline(Verdict)
  /// The node restarts without something that was not on its disk.
  case forget(RuleResult)
  case accept(result: String)
  case enter(View)
  case enterEpoch(Int)
  case execute(RequestName, result: String)
  case executeBatch(SequenceNumber, Digest, isTentative: Bool)
  case rollBack(SequenceNumber)
  case reach(Phase, SequenceNumber, Digest)
  case stabilise(SequenceNumber)
  case send(Message)

  /// Returns the actions in the events of one step, with the most significant first.
  static func all(in events: [TraceEvent]) -> [NodeAction] {
    let isRestart: Bool = events.contains { $0.restartedReplica != nil }
    return events.compactMap { NodeAction($0.kind.unwrappingTwin, isRestart: isRestart) }.uniqued()
      .sorted { $0.rank < $1.rank }
  }

  private init?(_ event: TraceEvent.Kind, isRestart: Bool) {
    switch event {
    case .receive(_, _, _, _, let result) where ![.accepted, .notYet].contains(result.verdict):
      self = .decline(result.verdict)
    case .send(_, let message, _, _, _): self = .send(message)
    case .observed(_, .held(let result))
    where isRestart && result.verdict != .accepted && result.rule.definition.topic == .recovery:
      self = .forget(result)
    case .observed(_, .accepted(_, let result, _)): self = .accept(result: result)
    case .observed(_, .view(let view, active: true, _)): self = .enter(view)
    case .observed(_, .epoch(let members)): self = .enterEpoch(members.epoch)
    case .observed(_, .executed(_, _, let request, let result, skipped: false)):
      self = .execute(RequestName(request), result: result)
    case .observed(_, .executedBatch(let n, let digest)):
      self = .executeBatch(n, digest, isTentative: false)
    case .observed(_, .executedTentatively(let execution)):
      self = .executeBatch(execution.sequence, execution.batch.digest, isTentative: true)
    case .observed(_, .rolledBack(let execution)): self = .rollBack(execution.sequence)
    case .observed(_, .phase(let phase, _, let n, let digest, _)): self = .reach(phase, n, digest)
    case .observed(_, .stable(let proof, _, _)): self = .stabilise(proof.sequence)
    default: return nil
    }
  }

  /// The significance of the action; actions of one kind have the same rank.
  var rank: Int {
    switch self {
    case .decline, .forget: 0
    case .accept, .enter, .enterEpoch, .rollBack: 1
    case .executeBatch, .stabilise, .send(.newView): 2
    case .execute: 3
    case .reach: 4
    case .send: 5
    }
  }

  /// The sequence number of the request that the action moves forward, if any.
  var sequence: SequenceNumber? {
    switch self {
    case .executeBatch(let n, _, _), .reach(_, let n, _): n
    default: nil
    }
  }
}

extension AttackSentences {
  /// Describes an action in the infinitive, as in `execute A at seq 1`.
  func phrase(_ action: NodeAction) -> String {
    switch action {
    case .decline(.refused): "reject it"
    case .decline(.kept): "buffer it"
    case .decline: "ignore it"
    case .forget: "forget what it has done"
    case .accept(let result): "accept the result \(quoted(result))"
    case .enter(let view): "start \(formatter.label(view))"
    case .enterEpoch(let epoch): "start epoch \(epoch)"
    case .execute(let request, let result): "execute \(request) with the result \(quoted(result))"
    case .executeBatch(let n, let digest, let isTentative):
      "execute \(name(of: digest)) at \(n.label)" + (isTentative ? " tentatively" : "")
    case .rollBack(let n): "roll back \(n.label)"
    case .reach(let phase, let n, let digest):
      "treat \(name(of: digest)) as \(phase.name) at \(n.label)"
    case .stabilise(let n): "treat the checkpoint at \(n.label) as stable"
    case .send(let message): "send \(phrase(message))"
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
