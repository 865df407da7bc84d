internal import Evidence
internal import Explanations
internal import PBFT
internal import Search
internal import Simulation

/// Questions about single messages, and about clients (§4.1, §4.2).
extension QuestionGenerator {
  /// Asks which rule rejects a forged message, found by delivering the message in a copy of the
  /// simulation.
  func refusal(_ randomSource: inout RandomSource) -> QuestionDraft? {
    let active = correct.filter { $0.isActive && $0.transfer == nil && $0.startOfView == $0.low }
    guard active.count > 2 else { return nil }
    let own = randomSource.one(of: active)
    let others = active.filter { $0.id != own.id && $0.view == own.view }
    guard !others.isEmpty else { return nil }
    let sender = randomSource.one(of: others)
    let contents = contents(from: sender, to: own)
    let content = randomSource.one(of: contents)
    var after = world
    let forgery = Forgery(from: sender.id, to: .replica(own.id), content: content)
    guard (try? after.perform(.forge(forgery))) != nil,
      let traceEvents = try? after.perform(.deliver(.number(after.copiesSent)))
    else { return nil }
    var refused: (rule: Rule, message: Message)?
    for traceEvent in traceEvents {
      if case .receive(_, let message, _, .replica(own.id), let finding) = traceEvent.kind,
        finding.verdict == .refused
      {
        refused = (finding.rule, message)
      }
    }
    // Skip rejections for an outdated key, because the question does not show which key a MAC uses.
    guard let (rule, message) = refused, rule != .keyCurrent else { return nil }
    let accepted =
      own.lastExecuted.next <= own.high
      ? world.slotSummary(of: message.sequence ?? own.lastExecuted.next, at: own).prePrepare : nil
    var draft = QuestionDraft(
      subject: QuizSubject(
        replica: own.id, sequence: message.sequence, view: message.view, others: [sender.id],
        message: message.kind),
      given:
        "\(own.id) is in view \(own.view.name) with primary \(own.primary). Its watermarks are h = \(own.low.number) and "
        + "H = \(own.high.number)."
        + (accepted.map {
          " It has accepted \(after.formatter.name(of: $0.digest)) for \($0.sequence.label)."
        }
          ?? ""),
      text: "\(after.formatter.short(message)) arrives from \(sender.id). Which rule rejects it?",
      right: rule.name, reasons: [rule.sentence])
    // A rule that would also reject the message must not be offered as a wrong answer.
    let leads = sender.id == own.primary
    let isOutside = message.sequence.map { $0 <= own.low || $0 > own.high } ?? false
    let isProposal = message.kind == .prePrepare
    let alternatives: [(rule: Rule, refusesToo: Bool, remark: String)] = [
      (.withinWatermarks, isOutside, "the sequence number is between the watermarks"),
      (
        .fromPrimary, isProposal && !leads,
        isProposal
          ? "\(sender.id) is the primary of view \(own.view.name)"
          : "this rule applies only to PRE-PREPAREs"
      ),
      (
        .notFromPrimary, message.kind == .prepare && leads,
        message.kind == .prepare
          ? "\(sender.id) is not the primary of view \(own.view.name)"
          : "this rule applies only to PREPAREs from the primary"
      ),
      (
        .onePrePrepare, isProposal && accepted != nil,
        isProposal
          ? "\(own.id) has accepted no other PRE-PREPARE for this sequence number"
          : "this rule applies only to PRE-PREPAREs"
      ),
      (.sameView, message.view != own.view, "the message is for \(own.id)'s current view"),
    ]
    for other in alternatives where other.rule != rule && !other.refusesToo {
      draft.add(other.rule.name, other.remark)
    }
    return draft
  }

  /// Returns messages that a Byzantine sender could forge and that the recipient is certain to
  /// reject.
  private func contents(from sender: Replica, to own: Replica) -> [Forgery.Content] {
    let beyond = SequenceNumber(own.high.number + 3)
    var contents: [Forgery.Content] = [
      .prepare(own.view, beyond, .bogus), .commit(own.view, beyond, .bogus),
    ]
    let free = own.lastExecuted.next
    if sender.isPrimary {
      contents += [.prepare(own.view, free, .bogus), .prePrepare(own.view, beyond, .bogus)]
      if world.slotSummary(of: free, at: own).prePrepare != nil {
        contents.append(.prePrepare(own.view, free, .null))
      }
    } else if free <= own.high {
      contents.append(.prePrepare(own.view, free, .null))
    }
    return contents
  }

  /// Asks how many more replies a client needs to have f + 1 matching replies (§4.1).
  func replies(_ randomSource: inout RandomSource) -> QuestionDraft? {
    // Under these settings, f + 1 matching replies are not always enough (section 5.1).
    guard !settings.executesTentatively, !settings.needsReplyQuorum, !settings.usesDigestReplies
    else { return nil }
    let clients = world.clients.filter { $0.outstanding != nil }
    guard !clients.isEmpty else { return nil }
    let client = randomSource.one(of: clients)
    guard let request = client.outstanding else { return nil }
    let held = client.replies.filter { $0.timestamp == request.timestamp }
    let results = held.map(\.result)
    let most = results.map { result in results.count { $0 == result } }.max() ?? 0
    let left = cluster.weak - most
    guard left > 0 else { return nil }
    let told = held.map { "\"\($0.result)\" from \($0.replica)" }.joined(separator: ", ")
    var draft = QuestionDraft(
      subject: QuizSubject(client: client.id),
      given:
        "With \(cluster.replicaCount) replicas, \(client.id) is waiting for the result of \(RequestName(request)) and has "
        + (held.isEmpty ? "no replies yet." : "these replies: \(told)."),
      text: "At least how many more matching replies does \(client.id) need?", right: "\(left)",
      reasons: [
        "f + 1 = \(cluster.weak) matching replies include one from a correct replica, "
          + "which has executed the request (section 4.1)"
      ])
    draft.add(
      "\(cluster.quorum - most)",
      "replicas need quorums of 2f + 1, but a client needs only f + 1 replies (section 4.1)")
    draft.add("\(left + 1)", "f + 1 = \(cluster.weak) matching replies are enough (section 4.1)")
    if left > 1 {
      draft.add("\(left - 1)", "f replies could all come from faulty replicas (section 4.1)")
    }
    draft.add(
      "\(cluster.replicaCount - most)",
      "a client cannot wait for all replicas, because f may never reply (section 3)")
    return draft
  }

  /// Asks what a client sends on a timeout, checked by firing its timer in a copy of the simulation
  /// (§4.1).
  func retry(_ randomSource: inout RandomSource) -> QuestionDraft? {
    let clients = world.clients.filter { $0.outstanding != nil && !$0.isReading }
    guard !clients.isEmpty else { return nil }
    let client = randomSource.one(of: clients)
    var after = world
    guard let request = client.outstanding,
      let traceEvents = try? after.perform(.fire(.client(client.id), .retry))
    else { return nil }
    var sent: [(request: Request, to: Principal)] = []
    for traceEvent in traceEvents {
      switch traceEvent.kind {
      case .send(_, .request(let request), .client(client.id), let to, _),
        .drop(_, .request(let request), .client(client.id), let to, _),
        .hold(_, .request(let request), .client(client.id), let to):
        sent.append((request, to))
      default: break
      }
    }
    guard sent.count == cluster.replicaCount,
      sent.allSatisfy({ $0.request.timestamp == request.timestamp })
    else { return nil }
    let name = RequestName(request)
    var draft = QuestionDraft(
      subject: QuizSubject(client: client.id),
      given: "\(client.id) is waiting for the result of \(name).",
      text: "The retry timer expires. What does the client do?",
      right: "it sends \(name) again, to all replicas",
      reasons: [
        "a replica that has executed the request resends its reply; "
          + "otherwise a backup relays the request to the primary (section 4.1)"
      ])
    draft.add(
      "it sends the same operation with a new timestamp",
      "the timestamp identifies the request, so the operation could execute twice (section 4.1)")
    draft.add(
      "it sends \(name) again, to the primary",
      "the primary may be the faulty replica (section 4.1)")
    draft.add(
      "it asks the replicas for a view change", "only replicas start view changes (section 4.4)")
    return draft
  }
}
