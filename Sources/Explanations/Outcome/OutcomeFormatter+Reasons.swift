internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// The clauses of an outcome's second sentence.
extension OutcomeFormatter {
  var reasons: [String] {
    switch outcome.ending {
    case .violated: reasonsForViolation
    case .stalled: earlierViolation + reasonsForStall
    // The protocol's safeguards explain nothing once it has failed.
    case .settled where outcome.earlierViolation != nil: earlierViolation
    case .settled: startedViews.isEmpty ? reasonsInOneView : reasonsForViewChange
    }
  }

  private var earlierViolation: [String] {
    guard let violation = outcome.earlierViolation else { return [] }
    let start: String =
      violation.invariant == .agreement
      ? "the earlier fork remains; " : "the earlier violation remains; the invariant "
    return [start + formatter.sentence(violation)]
  }

  private var reasonsForViolation: [String] {
    let guarantee: Guarantee = world.guarantee
    var clauses: [String] = disabledRules + (nodeFaults.isEmpty ? networkFaults : nodeFaults)
    if guarantee.byzantineCount > guarantee.byzantineFaultsTolerated {
      clauses.append(
        formatter.protocol.toleratesOnlyCrashes
          ? "\(world.protocolName) tolerates only crashes"
          : "that makes \(pluralised(guarantee.byzantineCount, "Byzantine replica")), but f = \(guarantee.byzantineFaultsTolerated)"
      )
    }
    return clauses + descriptions { if case .impersonation(_, true) = $0 { true } else { false } }
  }

  private var reasonsForStall: [String] {
    let running: [Principal] = world.members.replicas.filter { !world.isCrashed($0) }.map(
      Principal.replica)
    let quorum: Int = world.settings.voteThresholds.quorum
    let isExecuted: Bool = report.requests.waiting.allSatisfy(report.executed.keys.contains)
    if running.count < quorum, !isExecuted {
      return [
        running.isEmpty
          ? "every replica has crashed"
          : "only \(clause(running, "are", "is")) running, and a quorum is \(quorum)"
      ]
    }
    var clauses: [String] = disabledRules + nodeFaults + networkFaults
    if let high = outcome.reachedHighWatermark, !isExecuted {
      clauses.append("no new checkpoint becomes stable, so the log is full at H = \(high.number)")
    } else if isExecuted {
      clauses.insert("the request is executed, but the client gets too few matching replies", at: 0)
    } else if let rejection = rejections.first {
      clauses.append(description(of: rejection))
    } else if let missing {
      clauses.append(missing)
    }
    clauses += descriptions { $0 == .replyResent }
    let count: Int = startedViews.count {
      report[.viewStarted($0)]?.step ?? 0 > report.lastAdvance.step
    }
    if count > 0 {
      clauses.append("\(pluralised(count, viewChangeNoun)) \(count == 1 ? "does" : "do") not help")
    }
    return clauses
  }

  /// What the request lacks: before the view changes if they succeed, and else at the end.
  private var missing: String? {
    // The diagnosis looks for the client's true timestamp, which these clients never send.
    let fault: ClientFault? = report.requests.waiting.first.flatMap { world.fault(of: $0.client) }
    if fault == .oldTimestamps || fault == .hugeTimestamp { return nil }
    func text(_ wait: Wait) -> String? {
      switch wait.missing.fact {
      // The faults have been named already.
      case .primary(_, _, .crashed), .primary(_, _, .misbehaves): nil
      default: formatter.briefDescription(wait.missing.fact)
      }
    }
    if !startedViews.isEmpty,
      let state = report.statesBeforeTimeouts.min(by: { $0.key < $1.key })?.value,
      report.lastAdvance.step <= state.step, let wait = Diagnosis(of: state).waits.first
    {
      return text(wait).map { "before the first timeout, " + $0 }
    }
    return outcome.diagnosis?.waits.first.flatMap(text)
  }

  func descriptions(where isIncluded: (RunFinding.Kind) -> Bool) -> [String] {
    report.findings.filter { isIncluded($0.kind) }.map(description)
  }
}
