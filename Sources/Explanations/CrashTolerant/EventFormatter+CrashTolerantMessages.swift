internal import Language
package import PBFT

/// Formats the messages of Viewstamped Replication and Multi-Paxos.
extension EventFormatter {
  /// Returns a message's short label without its sender, such as `PREPARE v0 seq 1 A` or `PROMISE
  /// b1.1 {seq 1 A}`.
  func shortLabel(_ message: CrashTolerantMessage) -> String {
    let kindAndView = "\(message.content.kind.rawValue) \(shortLabel(message.view))"
    switch message.content {
    case .prepare(let batch, let n, _), .accept(let batch, let n, _):
      return "\(kindAndView) \(label(n)) \(name(of: batch.digest))"
    case .prepareOk(let n), .accepted(let n), .commit(let n): return "\(kindAndView) \(label(n))"
    case .ask(let n), .catchUp(let n): return "\(kindAndView) from \(label(n))"
    case .getState(let n): return "\(kindAndView) after \(label(n))"
    case .startViewChange, .nack: return kindAndView
    case .doViewChange(let log, let lastNormalView):
      return
        "\(kindAndView) \(shortLabel(log)) \(usesTraceNotation ? "normal" : "last normal") \(lastNormalView)"
    case .startView(let log), .newState(let log): return "\(kindAndView) \(shortLabel(log))"
    case .recovery(let nonce): return "\(kindAndView) \(nonce)"
    case .recoveryResponse(let nonce, let log):
      return "\(kindAndView) \(nonce)\(log.map { " " + shortLabel($0) } ?? "")"
    case .promise(let entries), .learn(let entries): return "\(kindAndView) \(shortLabel(entries))"
    }
  }

  /// Returns a view's short label, such as `v1`, or `b1.1` for a Multi-Paxos ballot.
  package func shortLabel(_ view: View) -> String { "\(terms.viewLetter)\(view.name)" }

  /// Returns a phrase such as `in view 1` or, for Multi-Paxos, `in ballot 1.1`.
  package func inViewPhrase(_ view: View) -> String { "in \(terms.view) \(view.name)" }

  /// Formats a log that a message carries, as in `{seq 1 A, seq 2 B}`.
  func shortLabel(_ log: ViewLog) -> String {
    let entries = log.batches.enumerated().map {
      "\(label(log.start + $0.offset + 1)) \(name(of: $0.element.digest))"
    }
    return "{\(entries.joined(separator: ", "))}"
  }

  private func shortLabel(_ entries: [AcceptedEntry]) -> String {
    "{\(entries.map { "\(label($0.sequence)) \(name(of: $0.batch.digest))" }.joined(separator: ", "))}"
  }

  /// Returns the message's fields for display, with the symbols of the protocol's paper where they
  /// exist.
  func fields(_ message: CrashTolerantMessage) -> [MessageField] {
    [MessageField(`protocol`.hasBallots ? .ballot : .view, message.view.name)]
      + fields(message.content)
  }

  private func fields(_ content: CrashTolerantMessage.Content) -> [MessageField] {
    switch content {
    case .prepare(let batch, let n, let commitNumber), .accept(let batch, let n, let commitNumber):
      [
        MessageField(.sequence, "\(n.number)"), MessageField(.requests, requestsText(batch)),
        field(.requestDigest, batch.digest),
        MessageField(.other("k", "executed"), "\(commitNumber.number)"),
      ]
    case .prepareOk(let n), .accepted(let n): [MessageField(.sequence, "\(n.number)")]
    case .commit(let n): [MessageField(.other("k", "executed"), "\(n.number)")]
    case .ask(let n), .catchUp(let n): [MessageField(.other(nil, "from"), "\(n.number)")]
    case .getState(let n): [MessageField(.other(nil, "after"), "\(n.number)")]
    case .startViewChange, .nack: []
    case .doViewChange(let log, let lastNormalView):
      [MessageField(.other(nil, "v' last normal"), lastNormalView.name)] + fields(log)
    case .startView(let log), .newState(let log): fields(log)
    case .recovery(let nonce): [MessageField(.other("x", "nonce"), "\(nonce)")]
    case .recoveryResponse(let nonce, let log):
      [MessageField(.other("x", "nonce"), "\(nonce)")]
        + (log.map(fields) ?? [MessageField(.other("l", "log"), "sent only by the primary")])
    case .promise(let entries), .learn(let entries):
      entries.isEmpty ? [MessageField(.other(nil, "accepted"), "nothing")] : entries.map(field)
    }
  }

  private func fields(_ log: ViewLog) -> [MessageField] {
    [
      MessageField(.other("l", "log"), shortLabel(log)),
      MessageField(.other("n", "end"), "\(log.end.number)"),
      MessageField(.other("k", "executed"), "\(log.committed.number)"),
    ]
  }

  private func field(_ entry: AcceptedEntry) -> MessageField {
    MessageField(
      .other(nil, "at \(entry.sequence.label)"),
      "\(name(of: entry.batch.digest)) in ballot \(entry.ballot.name)"
        + (entry.isChosen ? ", chosen" : ""))
  }
}
