internal import Cells
internal import Evidence
internal import Language
internal import PBFT

/// Labels and legend entries that appear only with MACs or the optimisations of §5.
extension Scene {
  /// The symbol at the start of a reply's arrow when the reply carries only a digest.
  ///
  /// Other arrows start with a dot.
  static let digestReplyMark: String = "d"

  /// Returns display rows for the parts of a replica's state that belong to the optimisations of
  /// §5.
  ///
  /// The rows show, where present:
  /// - the tentative execution and the rolled-back execution
  /// - read-only requests that are waiting
  /// - proposals with an invalid client MAC
  /// - the current MAC key
  func optimisationStateRows(_ replica: Replica) -> [(name: String, value: String)] {
    func text(_ execution: TentativeExecution) -> String {
      let results: [String] = execution.outcomes.compactMap { outcome in
        outcome.result.map { ", \(outcome.request) returned \"\($0)\"" }
      }
      return "\(execution.sequence.label) \(requestLabel(execution.batch.digest)) in view "
        + execution.view.name + results.joined()
    }
    var rows: [(name: String, value: String)] = []
    if let tentative = replica.tentativeExecution { rows.append(("tentative", text(tentative))) }
    if let rolledBackExecution = replica.rolledBack {
      rows.append(("rolled back", text(rolledBackExecution)))
    }
    let blockingRuleSuffix: String =
      replica.reasonToDeferReads.map { " (rule \($0.rule.name))" } ?? ""
    for request in replica.pendingReads.map(\.request) {
      rows.append(("waiting read", "\(request) \(request.operation.text)\(blockingRuleSuffix)"))
    }
    for proposal in replica.unverifiedProposals {
      let name: String =
        "\(proposal.prePrepare.sequence.label) \(requestLabel(proposal.batch.digest))"
      rows.append(("unverified", "\(name) has a request whose MAC is invalid here"))
    }
    if replica.settings.usesMACs {
      rows.append(("MAC key", "accepts MACs under key \(replica.currentKeyNumber)"))
    }
    return rows
  }

  /// The legend section that explains the terms of the enabled optimisations; empty if there are
  /// none.
  var optimisationLegend: [LegendSection] {
    let lines: [(isShown: Bool, word: String, meaning: String)] = [
      (
        settings.executesTentatively, "tentative",
        "executed and answered after the prepare phase, before the COMMITs arrive (section 5.1)"
      ),
      (
        settings.executesTentatively, "rolled back",
        "the tentative execution was undone, usually because the replica left its view"
      ),
      (
        settings.requestsUseMACs, "unverified",
        "the client's MAC is invalid here, so the PRE-PREPARE waits for the PREPAREs of f backups"
      ),
      (
        settings.forwardsDecisions, "via DECIDED",
        "executed because f + 1 replicas reported that they had executed it"
      ),
      (
        settings.hasFastReads, "read waiting",
        "the replica answers a READ only once its state is committed and up to date"
      ),
      (
        settings.usesDigestReplies, Self.digestReplyMark,
        "a reply that holds only the digest of the result (section 5.1)"
      ),
      (settings.usesMACs, "old key", "a MAC under a key that its receiver has since replaced"),
    ].filter { $0.0 }
    guard !lines.isEmpty else { return [] }
    return [
      LegendSection(
        title: "MACs and optimisations",
        lines: lines.map { (Span.symbol(word: $0.word), $0.meaning) })
    ]
  }
}

extension Message {
  /// The text appended to the label of a tentative or digest-only reply; empty for other messages.
  var replySuffix: String { replySuffix(tentative: " tentative", digest: " digest") }

  func replySuffix(tentative: String, digest: String) -> String {
    guard case .reply(let reply) = self else { return "" }
    return (reply.kind == .tentative ? tentative : "") + (reply.isDigest ? digest : "")
  }
}
