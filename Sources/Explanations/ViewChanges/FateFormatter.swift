internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// Says what a view change does with each request, for the tab, the rounds and the outcome.
struct FateFormatter {
  let all: RequestFates
  let formatter: EventFormatter
  /// How the reasons name the new primary, which a table has introduced and a caption has not.
  private let primary: String

  init(_ all: RequestFates, _ formatter: EventFormatter, introducesPrimary: Bool = false) {
    self.all = all
    self.formatter = formatter
    primary = (introducesPrimary ? "the new primary " : "") + all.primary.description
  }

  /// Returns a request's line in several lengths, longest first: its fate, the reason and what follows.
  ///
  /// With `tally`, it also says what the other choices of VIEW-CHANGEs would do.
  func wordings(_ fate: RequestFate, _ tally: ViewChangeChoices.Tally? = nil, isFirst: Bool = true)
    -> [String]
  {
    let start: String = all.isDecided ? "" : "So far, "
    let sequels: [String] = all.isDecided ? sequels(fate) : [""]
    let full: String =
      "\(start)\(decision(fate, namesSuccessor: true)): \(reason(fate))\(deduction(fate))."
    let brief: String = "\(start)\(decision(fate)): \(reason(fate))."
    let bare: String = "\(start)\(decision(fate))."
    let briefSequel: String = sequels[sequels.count - 1]
    var versions: [[String]] = [[full, sequels[0]], [brief, briefSequel], [brief], [bare]]
    if let tally, tally.choiceCount > 1 {
      let choices: String = sentence(on: tally, fate, isFirst: isFirst)
      // Until V is fixed, the sentence about the choices can stand for the reason.
      let needsReason: Bool =
        all.isDecided || !(fate.omittedBy + fate.hiddenBy).isEmpty || fate.isOverridden
      let lead: String = needsReason ? brief : bare
      versions = [
        [full, choices, sequels[0]], [lead, choices, sequels[0]], [lead, choices, briefSequel],
      ]
    }
    return versions.map { $0.filter { !$0.isEmpty }.joined(separator: " ") }.uniqued()
  }

  /// Returns the fate and its reason for a caption.
  func clause(_ fate: RequestFate) -> String {
    // Only a fault beyond the protocol's limits can take the place of a request that has committed.
    let isForgotten: Bool = !fate.survives && fate.wasCommitted
    let decision: String =
      isForgotten
      ? "\(formatter.label(all.view)) forgets \(formatter.name(of: fate.digest))"
      : decision(fate, namesSuccessor: true)
    let fetch: String = fate.mustBeFetched ? ", and \(all.primary) fetches it" : ""
    return "\(decision): \(reason(fate))\(deduction(fate))\(fetch)"
  }

  /// Returns a clause such as "B loses seq 2".
  func decision(_ fate: RequestFate, namesSuccessor: Bool = false) -> String {
    let (name, place): (String, String) = (formatter.name(of: fate.digest), fate.sequence.label)
    switch fate.decision {
    case .kept: return "\(name) keeps \(place)"
    case .replaced(nil) where fate.otherSequence == nil: return "\(name) is left out"
    case .replaced(let other?) where namesSuccessor || other != Batch.null.digest:
      return "\(name) loses \(place) to \(formatter.phrase(for: other))"
    case .replaced: return "\(name) loses \(place)"
    case .checkpointed: return "\(name) stays at \(place)"
    }
  }

  private func reason(_ fate: RequestFate) -> String {
    switch fate.decision {
    case .checkpointed(let n): "the view starts from checkpoint \(n.number)"
    case .kept: report(fate) + (omission(fate).map { ", although " + $0 } ?? "")
    case .replaced: reasonForLoss(fate)
    }
  }

  private func report(_ fate: RequestFate) -> String {
    let senders: [ReplicaID] = fate.reporters.filter {
      $0 != all.primary || !all.isOwnViewChangePending
    }
    return senders.isEmpty
      ? "\(primary) prepared it, and always uses its own VIEW-CHANGE"
      : "\(senders.with("report")) it as prepared"
  }

  private func reasonForLoss(_ fate: RequestFate) -> String {
    if let own = fate.reportedView {
      guard let chosen = fate.chosenView else {
        return "too few VIEW-CHANGEs support the claim of \(fate.reporters.names)"
      }
      return chosen == own
        ? "both are reported from view \(own.name)"
        : "a report from view \(chosen.name) overrides one from view \(own.name)"
    }
    // Against another report, this request might have lost even if it had been reported.
    guard fate.chosenView == nil else {
      return "no VIEW-CHANGE that \(primary) uses reports \(formatter.name(of: fate.digest))"
    }
    let unheard: [ReplicaID] =
      all.reportsCertificates ? fate.preparedOutsideV.filter { !fate.hiddenBy.contains($0) } : []
    let absence: String? =
      unheard.isEmpty
      ? nil
      : "\(unheard.names) prepared it, but \(primary) \(all.isDecided ? "uses" : "has") no VIEW-CHANGE from \(unheard.count == 1 ? unheard.names : "them")"
    return omission(fate) ?? absence ?? "nobody reports it as prepared"
  }

  private func omission(_ fate: RequestFate) -> String? {
    if !fate.hiddenBy.isEmpty, all.reportsCertificates {
      return fate.hiddenBy.with("hide their certificates", "hides its certificate")
    }
    guard !fate.omittedBy.isEmpty else { return nil }
    return
      "\(fate.omittedBy.names) prepared it, but \(fate.omittedBy.count == 1 ? "its VIEW-CHANGE omits" : "their VIEW-CHANGEs omit") the certificate"
  }

  /// What the new primary can conclude from its VIEW-CHANGEs alone (§4.5.1).
  private func deduction(_ fate: RequestFate) -> String {
    let isPlain: Bool = (fate.omittedBy + fate.hiddenBy).isEmpty
    guard all.isDecided, all.isSafetyGuaranteed, isPlain, !fate.wasCommitted else { return "" }
    return switch fate.decision {
    case .kept: fate.reporters.count < all.senders.count ? ", so it could have committed" : ""
    case .replaced:
      fate.preparedOutsideV.isEmpty && fate.chosenView == nil ? ", so it cannot have committed" : ""
    case .checkpointed: ""
    }
  }

  private func sequels(_ fate: RequestFate) -> [String] {
    switch fate.decision {
    case .checkpointed: return [""]
    case .kept:
      let execution: String = execution(fate)
      guard fate.mustBeFetched else {
        let others: String = "The others execute it once it commits in view \(all.view.name)."
        return fate.executedBy.isEmpty || fate.isExecutedByAllRunning
          ? [execution] : ["\(execution) \(others)", execution]
      }
      return ["learns only its digest, and fetches the request", "fetches it"].map {
        "\(all.primary) \($0)." + (execution.isEmpty ? "" : " " + execution)
      }
    case .replaced:
      if let n = fate.otherSequence { return ["The NEW-VIEW has it at \(n.label)."] }
      let proposal: String =
        fate.newSequence.map {
          "\(all.primary) proposes it again at \($0.label)."
        } ?? "It needs a new proposal."
      if !fate.executedBy.isEmpty {
        return [
          "\(fate.executedBy.names) had executed it."
            + (fate.newSequence == nil ? "" : " " + proposal)
        ]
      }
      if fate.wasCommitted { return ["It had committed. " + proposal] }
      return fate.rolledBackBy.isEmpty
        ? [proposal] : ["Its tentative execution is undone. " + proposal]
    }
  }

  private func execution(_ fate: RequestFate) -> String {
    if fate.isExecutedByAllRunning {
      return fate.commitsAgain
        ? "It commits again, but is not executed again." : "It is not executed again."
    }
    let clauses: [String] = [
      fate.executedBy.isEmpty
        ? "" : "\(fate.executedBy.map(Principal.replica).with("do")) not execute it again.",
      fate.rolledBackBy.isEmpty
        ? "" : "\(fate.rolledBackBy.names) must redo a tentative execution.",
    ].filter { !$0.isEmpty }
    guard clauses.isEmpty else { return clauses.joined(separator: " ") }
    return fate.otherSequence.map { "The NEW-VIEW also has it at \($0.label)." }
      ?? ""
  }

  /// The decisions alone, as in "A keeps seq 1, B loses seq 2 and C keeps seq 3".
  var decisions: String {
    let shown: ArraySlice<RequestFate> = all.fates.prefix(all.fates.count > 3 ? 2 : 3)
    let rest: ArraySlice<RequestFate> = all.fates.dropFirst(shown.count)
    let others: String =
      "\(rest.count) more "
      + (rest.allSatisfy { $0.decision == .kept } ? "keep their numbers" : "are decided")
    return
      (shown.sorted { $0.sequence < $1.sequence }.map { decision($0) }
      + (rest.isEmpty ? [] : [others])).joinedAsList()
  }

  /// The lines of the first few requests, with one sentence for all that were finished.
  var summary: [String] {
    let notable: [RequestFate] = all.fates.filter { !$0.isRoutine }
    let finished: [RequestFate] = all.fates.filter { $0.isRoutine && $0.decision == .kept }
    var lines: [String] = notable.prefix(notable.count > 3 ? 2 : 3).sorted {
      $0.sequence < $1.sequence
    }.map { wordings($0)[0] }
    if lines.count < notable.count {
      lines.append(
        "The View change tab has \(notable.count - lines.count) more requests.")
    }
    if finished.count == 1 { lines.append("\(decision(finished[0])). \(execution(finished[0]))") }
    if finished.count > 1 {
      lines.append(
        "\(finished.count) executed requests keep their numbers, and are not executed again.")
    }
    return lines
  }
}
