internal import Language
internal import PBFT

/// Formats the protocol events that replicas and clients report, as lines of the plain-text trace
/// and as sentences.
extension EventFormatter {
  /// Returns the keyword that identifies this kind of observation in the plain-text trace.
  func traceKeyword(_ observation: Observation) -> String {
    switch observation {
    case .judged, .judgedLater: "judge"
    case .held: "rule"
    case .phase: "phase"
    case .executed: "execute"
    case .executedBatch: "executed"
    case .stable: "stable"
    case .transferred: "transfer"
    case .view: "view"
    case .accepted: "accept"
    case .requested: "request"
    case .epoch: "epoch"
    case .executedTentatively: "tentative"
    case .rolledBack: "rollback"
    case .answeredRead: "read"
    }
  }

  /// Returns the details of a protocol event, such as its view and digest, for the plain-text
  /// trace.
  ///
  /// The trace prints them after the name of the replica or client.
  func traceFields(_ observation: Observation, of owner: Principal) -> [String] {
    switch observation {
    case .judged(let ruleResult), .held(let ruleResult): traceFields(ruleResult)
    case .judgedLater(let message, let ruleResult):
      ["\(traceLabel(message)) of \(message.author)"] + traceFields(ruleResult)
    case .phase(let phase, let view, let n, let digest, let ruleResult):
      ["\(phase.name) \(view) \(n) \(name(of: digest))"] + traceFields(ruleResult)
    case .executed(let n, let index, let request, let result, let skipped):
      [
        "\(n) \(index)", "\(request) \(request.operation.text)",
        skipped ? "skipped" : "= \(quotedIfNeeded(result))",
      ]
    case .executedBatch(let n, let digest), .transferred(let n, let digest):
      ["\(n) \(name(of: digest))"]
    case .stable(let proof, let low, let high):
      [
        "\(proof.sequence) \(proof.digest.map(name(of:)) ?? "-")", "h \(low.number)",
        "H \(high.number)",
      ]
    case .view(let view, let active, let newViewDetails):
      ["\(view) \(active ? "active" : "changing")"] + traceFields(newViewDetails?.selection)
    case .accepted(let timestamp, let result, let replicas):
      [
        "\(owner)/\(timestamp.number)", "= \(quotedIfNeeded(result))",
        "from " + replicas.map(\.description).joined(separator: " "),
      ]
    case .requested(let request): ["\(request)", request.operation.text]
    case .epoch(let members):
      [
        "\(members.epoch) \(members.since)",
        members.primaryOrder.map(\.description).joined(separator: " "),
      ]
    case .executedTentatively(let execution), .rolledBack(let execution):
      ["\(execution.view) \(execution.sequence) \(name(of: execution.batch.digest))"]
        + execution.outcomes.compactMap { outcome in
          outcome.result.map { "\(outcome.request) = \(quotedIfNeeded($0))" }
        }
    case .answeredRead(let request, let result, let n):
      ["after \(n)", "\(request) \(request.operation.text)", "= \(quotedIfNeeded(result))"]
    }
  }

  /// Returns the trace fields for a new view's re-proposals: min-s, max-s and the set O.
  private func traceFields(_ selection: Selection?) -> [String] {
    guard let selection else { return [] }
    let expectedProposals = selection.rows.map { "\($0.sequence) \(name(of: $0.digest))" }
    let actualProposals = selection.reproposals.map { "\($0.sequence) \(name(of: $0.digest))" }
    return ["min-s \(selection.minS.number)", "max-s \(selection.maxS.number)"] + actualProposals
      + (selection.unverifiedPrePrepares == nil
        ? [] : ["O should be {\(expectedProposals.joined(separator: ", "))}"])
  }

  /// Returns a sentence that describes a protocol event reported by a replica or client.
  func sentence(_ observation: Observation, of owner: Principal) -> String {
    switch observation {
    case .judged(let ruleResult), .held(let ruleResult):
      return "\(owner)\(verdictNote(ruleResult)): \(sentence(ruleResult))"
    case .judgedLater(let message, let ruleResult):
      return
        "\(owner) processes \(message.author)'s buffered "
        + "\(shortLabel(message))\(verdictNote(ruleResult)): \(sentence(ruleResult))"
    case .phase(let phase, let view, let n, let digest, let ruleResult):
      let headline =
        "\(owner) has \(phase.name) \(name(of: digest)) at \(n.label) in \(label(view))"
      return "\(headline): \(reason(for: phase, ruleResult))"
    case .executed(let n, _, let request, let result, false) where settings.executesTentatively:
      // Say "is final" rather than "executes", because the request may already have been executed
      // tentatively.
      return
        "\(owner)'s execution of \(request) at \(n.label) is final: \(request.operation.text) "
        + "returns \(quoted(result))"
    case .executed(let n, _, let request, let result, let skipped):
      return skipped
        ? "\(owner) skips \(request) at \(n.label), because it was already executed"
        : "\(owner) executes \(request) at \(n.label): \(request.operation.text) returns "
          + "\(quoted(result))"
    case .executedBatch(let n, let digest):
      return "\(owner) has executed \(name(of: digest)) at \(n.label)"
    case .stable(let proof, let low, let high):
      return
        "\(owner)'s checkpoint at \(proof.sequence.label) is stable; its watermarks are now h = "
        + "\(low.number) and H = \(high.number)"
    case .transferred(let n, _):
      return "\(owner) installs the state of the checkpoint at \(n.label)"
    case .view(let view, let active, let newViewDetails):
      return active
        ? "\(owner) \(terms.enterViewVerb) \(label(view))\(reproposalClause(newViewDetails?.selection))"
        : "\(owner) \(terms.startViewChangePhrase) \(label(view))"
    case .accepted(let timestamp, let result, let replicas):
      return
        "\(owner) accepts the result \(quoted(result)) for \(owner)/\(timestamp.number) from "
        + "\(replicas.joinedAsList())"
    case .epoch(let members):
      return
        "\(owner) enters epoch \(members.epoch), in which \(members.replicas.joinedAsList()) order "
        + "the requests after \(members.since.label)"
    case .requested(let request):
      return "\(owner) requests \(request.operation.text) as \(request)"
    case .executedTentatively(let execution):
      return
        "\(owner) tentatively executes \(batchPhrase(of: execution))\(resultsSuffix(of: execution))"
    case .rolledBack(let execution):
      return "\(owner) rolls back its tentative execution of \(batchPhrase(of: execution))"
    case .answeredRead(let request, let result, let n):
      let state: String = n == .zero ? "its initial state" : "its state after \(n.label)"
      return
        "\(owner) answers \(request) from \(state): \(request.operation.text) returns "
        + quoted(result)
    }
  }

  /// Names a tentatively executed batch and its sequence number, as in `A at seq 1`.
  private func batchPhrase(of execution: TentativeExecution) -> String {
    "\(name(of: execution.batch.digest)) at \(execution.sequence.label)"
  }

  /// Returns a suffix that lists the results, such as `: get x returns "1"`; empty if no request of
  /// the batch ran.
  private func resultsSuffix(of execution: TentativeExecution) -> String {
    let results: [String] = execution.outcomes.filter { !$0.isSkipped }.compactMap { outcome in
      outcome.result.map { "\(outcome.request.operation.text) returns \(quoted($0))" }
    }
    return results.isEmpty ? "" : ": " + results.joined(separator: ", ")
  }

  /// Explains why a replica reached `phase`, leaving out a redundant ending such as ", so the
  /// request is prepared".
  private func reason(for phase: Phase, _ ruleResult: RuleResult) -> String {
    let resultSentence: String = sentence(ruleResult)
    let redundantEndings: [String] = [", so the request is \(phase.name)", ": \(phase.name)"]
    guard let redundantEnding = redundantEndings.first(where: { resultSentence.hasSuffix($0) })
    else {
      return resultSentence
    }
    return String(resultSentence.dropLast(redundantEnding.count))
  }

  /// Returns a clause that lists up to 20 of a new view's re-proposals; empty if the argument is
  /// nil.
  private func reproposalClause(_ selection: Selection?) -> String {
    guard let selection else { return "" }
    var listedProposals = selection.reproposals.prefix(20).map {
      "\($0.sequence.label) \(name(of: $0.digest))"
    }
    let unlistedCount =
      selection.reproposals.count + selection.omittedRowCount - listedProposals.count
    if unlistedCount > 0 { listedProposals.append("and \(unlistedCount) more") }
    let reproposedText: String =
      listedProposals.isEmpty ? "nothing" : listedProposals.joined(separator: ", ")
    let omissionNote: String =
      selection.omittedRowCount > 0
      ? "; the NEW-VIEW omits \(selection.omittedRowCount) of them" : ""
    let expectedProposals = selection.rows.prefix(20).map {
      "\($0.sequence.label) \(name(of: $0.digest))"
    }
    let expectedText: String =
      expectedProposals.isEmpty ? "nothing" : expectedProposals.joined(separator: ", ")
    let mismatchNote: String =
      selection.unverifiedPrePrepares == nil
      ? "" : ". A correct NEW-VIEW would re-propose \(expectedText)"
    let rangeText: String = "min-s = \(selection.minS.number), max-s = \(selection.maxS.number)"
    return ", which re-proposes \(reproposedText) (\(rangeText))\(omissionNote)\(mismatchNote)"
  }
}
