internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// Says what a view change does with each request, for the tab, the rounds and the outcome.
struct FateFormatter {
  let all: RequestFates
  let formatter: EventFormatter

  init(_ all: RequestFates, _ formatter: EventFormatter) {
    (self.all, self.formatter) = (all, formatter)
  }

  /// Returns a request's line in three lengths, longest first: its fate, the reason and what follows.
  func wordings(_ fate: RequestFate) -> [String] {
    let (reasons, sequels): ([String], [String]) = (
      reasons(fate), all.isDecided ? sequels(fate) : [""]
    )
    return (0..<3).map { index in
      let sequel: String = sequels[min(index, sequels.count - 1)]
      return
        "\(all.isDecided ? "" : "So far, ")\(decision(fate, namesSuccessor: index == 0)): \(reasons[min(index, reasons.count - 1)])."
        + (sequel.isEmpty ? "" : " " + sequel)
    }
  }

  /// Returns a clause such as "B loses seq 2".
  func decision(_ fate: RequestFate, namesSuccessor: Bool = false) -> String {
    let (name, place): (String, String) = (formatter.name(of: fate.digest), fate.sequence.label)
    switch fate.decision {
    case .kept: return "\(name) keeps \(place)"
    case .replaced(nil) where fate.otherSequence == nil: return "O lacks \(name)"
    case .replaced(let other?) where namesSuccessor || other != Batch.null.digest:
      return "\(name) loses \(place) to \(formatter.phrase(for: other))"
    case .replaced: return "\(name) loses \(place)"
    case .checkpointed: return "O omits \(name) at \(place)"
    }
  }

  private var nobody: String { all.hasByzantineReplica ? "No correct replica" : "Nobody" }

  private func names(_ ids: [ReplicaID]) -> String { ids.map(Principal.replica).names }

  private func reasons(_ fate: RequestFate) -> [String] {
    switch fate.decision {
    case .checkpointed(let n): return ["the view starts from checkpoint \(n.number)"]
    case .kept:
      let report: String = "\(names(fate.reporters)) reported it"
      let brief: String = fate.reporters.count > 2 ? "\(fate.reporters.count) reported it" : report
      return fate.executedBy.isEmpty
        ? [
          "\(report) as prepared, so \(all.primary) cannot rule out a commit",
          "\(report) as prepared", brief,
        ]
        : ["\(report) as prepared", "\(report) as prepared", brief]
    case .replaced: break
    }
    if let own = fate.reportedView {
      guard let chosen = fate.chosenView else {
        return [
          "too few VIEW-CHANGEs support the claim of \(names(fate.reporters))",
          "too few support the claim",
        ]
      }
      return chosen == own
        ? ["V reports both from view \(own.name)"]
        : [
          "a report from view \(chosen.name) overrides that of \(names(fate.reporters)) from view \(own.name)",
          "view \(chosen.name) overrides view \(own.name)",
        ]
    }
    let subject: String = fate.chosenView == nil ? "it" : formatter.name(of: fate.digest)
    guard !fate.preparedOutsideV.isEmpty else {
      return [
        "nobody reported \(subject) as prepared"
      ]
    }
    // Against another report, this one might have lost even as part of V.
    guard fate.chosenView == nil else { return ["no VIEW-CHANGE in V reports \(subject)"] }
    let outside: [Principal] = fate.preparedOutsideV.map(Principal.replica)
    let isOne: Bool = outside.count == 1
    return [
      "\(outside.names) prepared it, but \(isOne ? "its VIEW-CHANGE is" : "their VIEW-CHANGEs are") not in V",
      "\(outside.names) prepared it, but \(isOne ? "is" : "are") not in V",

    ]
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
      return ["learns only its digest from V, and fetches the request", "fetches it"].map {
        "\(all.primary) \($0). \(execution)"
      }
    case .replaced:
      if let n = fate.otherSequence { return ["O has it at \(n.label)."] }
      let proposal: String =
        fate.newSequence.map {
          "\(all.primary) proposes it \($0 == fate.sequence ? "afresh, again" : "again") at \($0.label)."
        } ?? "It needs a new proposal."
      if !fate.executedBy.isEmpty {
        return [
          "\(names(fate.executedBy)) had executed it."
            + (fate.newSequence == nil ? "" : " " + proposal)
        ]
      }
      if fate.wasCommitted { return ["It had committed. " + proposal] }
      return fate.rolledBackBy.isEmpty
        ? [
          "\(nobody) had committed it. " + proposal, proposal,
          fate.newSequence.map { "\(all.primary) proposes it again at \($0.label)." } ?? proposal,
        ]
        : ["Its tentative execution is undone. " + proposal]
    }
  }

  private func execution(_ fate: RequestFate) -> String {
    if fate.isExecutedByAllRunning {
      return fate.commitsAgain
        ? "It commits again, but is not executed again." : "It is not executed again."
    }
    let clauses: [String] = [
      fate.executedBy.isEmpty
        ? "" : "\(fate.executedBy.map(Principal.replica).with("do", "does")) not execute it again.",
      fate.rolledBackBy.isEmpty
        ? "" : "\(names(fate.rolledBackBy)) must redo a tentative execution.",
    ].filter { !$0.isEmpty }
    guard clauses.isEmpty else { return clauses.joined(separator: " ") }
    return fate.otherSequence.map { "O also has it at \($0.label)." }
      ?? "\(nobody) had executed it."
  }

  /// The decisions alone, as in "C keeps seq 3, B loses seq 2 and A keeps seq 1".
  var decisions: String {
    let shown: ArraySlice<RequestFate> = all.fates.prefix(all.fates.count > 3 ? 2 : 3)
    let rest: ArraySlice<RequestFate> = all.fates.dropFirst(shown.count)
    let others: String =
      "\(rest.count) more "
      + (rest.allSatisfy { $0.decision == .kept } ? "keep their numbers" : "are decided")
    return (shown.map { decision($0) } + (rest.isEmpty ? [] : [others])).joinedAsList()
  }

  /// The lines of the first few requests, with one sentence for all that were finished.
  var summary: [String] {
    let notable: [RequestFate] = all.fates.filter { !$0.isRoutine }
    let finished: [RequestFate] = all.fates.filter { $0.isRoutine && $0.decision == .kept }
    var lines: [String] = notable.prefix(notable.count > 3 ? 2 : 3).map { fate in
      let executesAsUsual: Bool =
        fate.decision == .kept && (fate.executedBy + fate.rolledBackBy).isEmpty
        && !fate.mustBeFetched
      return executesAsUsual ? "\(decision(fate)): \(reasons(fate)[1])." : wordings(fate)[1]
    }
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
