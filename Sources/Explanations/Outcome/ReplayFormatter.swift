internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// Says what the replays without some faults have shown.
struct ReplayFormatter {
  let causes: OutcomeCauses
  let attribution: FaultAttribution
  let words: OutcomeFormatter

  /// What holds for the run as a whole: whether it depends on timing, and which other faults would do.
  var remarks: [String] { causes.isViewChangeByHand ? [] : timing + alternatives.uniqued() }

  /// Returns what a fault changes, and the result without it.
  func clauses(on fault: FaultID) -> [String] {
    let earlierEffect: String? =
      causes.earlierFaults.contains(fault)
      ? "it had already led to \(words.formatter.label(words.outcome.progress.firstView))" : nil
    if let position = attribution.named.faults.firstIndex(of: fault) {
      let others: [FaultID] = attribution.named.faults.without([fault])
      let start: String =
        if attribution.named.faults.count == causes.faults.count {
          "without this fault"
        } else if others.isEmpty { "without any fault" } else {
          "with only \(others.count > 3 ? "the other " : "")\(commands(others))"
        }
      let role: String? =
        attribution.decisive.faults.contains(fault)
        ? nil : "it only decides whether the \(replaced) changes"
      let result: String = words.summary(of: attribution.resultsWithoutEach[position])
      return [earlierEffect ?? role, "\(start), \(result)"].compactMap(\.self)
    }
    guard let position = attribution.influences.firstIndex(where: { $0.fault == fault }) else {
      return []
    }
    let influence: FaultAttribution.Influence = attribution.influences[position]
    let others: String =
      attribution.influences[..<position].contains { $0.effect == .nothing }
      ? " and others that change nothing" : ""
    return [
      earlierEffect ?? effect(influence),
      "without this fault\(others), \(words.summary(of: influence.resultWithout))",
    ].compactMap(\.self)
  }

  private var replaced: String { words.formatter.protocol.hasBallots ? "leader" : "view" }

  private func effect(_ influence: FaultAttribution.Influence) -> String? {
    let timing: String = influence.isConfirmed ? "" : " with this timing"
    return switch influence.effect {
    case .nothing where attribution.isAlternative(influence.fault), .other: nil
    case .nothing:
      causes.result.ending == .settled
        ? "it makes little or no difference to this wait" : "it makes no difference to this result"
    case .delay: "it lengthens the wait" + timing
    case .speedUp: "it shortens the wait" + timing
    case .furtherViewChange:
      "it leads to \(pluralised(causes.result.viewChangeCount - influence.resultWithout.viewChangeCount, "further " + words.viewChangeNoun))"
        + timing
    case .blocks(let clients): "it also stops \(clients.map(Principal.client).names)" + timing
    case .leavesBehind(let replicas): "it leaves \(replicas.names) behind" + timing
    case .earlierViolation: "it leads to the earlier violation" + timing
    case .unclear: "whether that matters depends on timing"
    }
  }

  private var timing: [String] {
    guard let isConfirmed = attribution.decisive.isConfirmed else {
      return ["other latencies were not tried"]
    }
    guard !isConfirmed else { return [] }
    let shifting: [FaultID] = attribution.neededOnlyForTiming
    return [
      "this depends on timing"
        + (shifting.isEmpty
          ? "" : "; with other latencies it also happens without \(commands(shifting))")
    ]
  }

  private var alternatives: [String] {
    attribution.alternatives.prefix(2).map { set in
      let new: [FaultID] = set.faults.without(attribution.decisive.faults)
      let spared: [FaultID] = attribution.decisive.faults.without(set.faults)
      let effect: String = effect(ofAlternative: set.result)
      let predicate: String =
        new == set.faults
        ? "alone would also \(effect)" : "would also \(effect) in place of \(commands(spared))"
      return "\(commands(new)) \(predicate)\(set.isConfirmed ?? false ? "" : ", with this timing")"
    }
  }

  private func effect(ofAlternative result: RunResult) -> String {
    switch causes.result.ending {
    case .settled: return "\(causes.result.hasViewChanged ? "change" : "keep") the \(replaced)"
    case .violated: return "cause it"
    case .stalled, .undecided:
      let clients: [ClientID] = result.waitingClients.filter(causes.result.waitingClients.contains)
      return "stop \(clients.isEmpty ? "a client" : clients.map(Principal.client).names)"
    }
  }

  private func commands(_ ids: [FaultID]) -> String { causes.faults[ids].commandList }
}

extension [RunFault] {
  /// The faults as the user has given them, or their number if there are many.
  var commandList: String {
    guard count <= 3 else { return "\(count) faults" }
    return map { $0.command.deliversByHand ? "the deliveries by hand" : "`\($0.command.text)`" }
      .joinedAsList()
  }
}
