package import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// Describes single findings, and chooses the turning points among them.
extension OutcomeFormatter {
  private static let maxTurningPoints: Int = 8

  /// The few steps that decide the outcome, each with the first occurrence of its finding.
  package var turningPoints: [(finding: RunFinding, text: String)] {
    var fates: [RunFinding.Fate] = []
    var findings: [RunFinding] = report.findings
    if let last = report.lastResult, last.step != report[.answered]?.step {
      findings.insert(last, at: findings.count { $0.step <= last.step })
    }
    let ranked: [(finding: RunFinding, rank: Int)] = findings.compactMap { finding in
      switch finding.kind {
      case .violated, .answered, .viewStarted(report.view), .rejected(.newView, _), .impersonation:
        return (finding, 0)
      case .network(let fate, _):
        defer { fates.append(fate) }
        return fates.contains(fate) ? nil : (finding, 1)
      case .lossRepaired(.status): return nil
      case .requestRelayed, .missedWhileDown: return (finding, 3)
      case .command, .lossRepaired, .checkpointStable, .requestResent, .earlyVote:
        return (finding, 2)
      default: return (finding, 1)
      }
    }
    let chosen: [RunFinding] = ranked.sorted { $0.rank < $1.rank }.prefix(Self.maxTurningPoints)
      .map(
        \.finding)
    return findings.filter(chosen.contains).map { ($0, description(of: $0.firstOccurrence)) }
  }

  func description(of finding: RunFinding) -> String {
    let nodes: [Principal] = finding.nodes
    switch finding.kind {
    case .command(let command): return command.text
    case .network(let fate, _): return description(of: [finding], fate)
    case .lossRepaired(let kind):
      return "\(clause(nodes, "get")) another copy of a lost \(kind.rawValue)"
    case .rejected(.newView, .newViewComputed):
      return
        "\(clause(nodes, "recompute")) the re-proposals (O) and \(nodes.count == 1 ? "rejects" : "reject") the NEW-VIEW of \(names(finding.senders))"
    case .rejected(let kind, let rule):
      let reason: String = formatter.briefReasons(rejectedBy: rule).first ?? "rule \(rule.name)"
      return
        "\(clause(nodes, "reject")) \(finding.count == 1 ? "one " + kind.rawValue : kind.pluralName) from \(names(finding.senders)) (\(reason))"
    case .impersonation(let forger, let isAccepted):
      return
        "\(clause(nodes, isAccepted ? "accept" : "reject")) what \(forger) sends in the name of \(names(finding.senders))"
        + (isAccepted ? "" : ", because it lacks that key")
    case .earlyVote:
      return
        "\(clause(nodes, "keep")) \(finding.count == 1 ? "a vote that arrives" : "votes that arrive") before the PRE-PREPARE"
    case .requestRelayed:
      return "\(clause(nodes, "forward")) the request to the \(formatter.terms.primary)"
    case .readAnswered: return "\(clause(nodes, "answer")) the read directly, without ordering it"
    case .executedTentatively:
      return "\(clause(nodes, "execute")) tentatively, without waiting for COMMITs"
    case .missedWhileDown: return "\(clause(nodes, "are", "is")) down when a message arrives"
    case .requestResent: return "\(clause(nodes, "resend")) the request"
    case .replyResent:
      return "\(clause(nodes, "send")) the stored reply again, without a second execution"
    case .repeatSkipped: return "\(clause(nodes, "skip")) the repeat, which has the same timestamp"
    case .timeout(_, isForced: true): return "\(clause(nodes, "are", "is")) made to time out"
    case .timeout: return "\(clause(nodes, "time")) out"
    case .viewStarted(let view):
      return
        "\(formatter.label(view)) starts, with \(world.settings(of: view).primary(of: view)) as \(formatter.terms.primary)"
    case .executed: return "\(clause(nodes, "execute")) a request"
    case .nullExecuted: return "\(clause(nodes, "execute")) a null request"
    case .rolledBack: return "\(clause(nodes, "roll")) back a tentative execution"
    case .stateFetched: return "\(clause(nodes, "fetch", "fetches")) a checkpoint's state"
    case .checkpointStable: return "a checkpoint becomes stable at \(names(nodes))"
    case .membersChanged: return "\(clause(nodes, "adopt")) the new membership"
    case .answered: return "\(clause(nodes, "accept")) a result"
    case .violated(let invariant): return "\(invariant.name) is violated"
    }
  }

  /// Describes the messages that have met one fate.
  func description(of findings: [RunFinding], _ fate: RunFinding.Fate) -> String {
    let kinds: [Message.Kind] = findings.compactMap {
      if case .network(_, let kind) = $0.kind { kind } else { nil }
    }
    let (senders, recipients): ([Principal], [Principal]) = (
      findings.flatMap(\.senders).uniqued(), findings.flatMap(\.nodes).uniqued()
    )
    let isOne: Bool = findings.map(\.count) == [1]
    let noun: String =
      isOne
      ? "one \(kinds[0].rawValue)"
      : kinds.count > 2 ? "messages" : kinds.map(\.pluralName).joinedAsList()
    let route: String =
      (senders.count == 1 ? " from \(senders[0])" : "")
      + (recipients.count == 1 ? " to \(recipients[0])" : "")
    return "\(noun)\(route) \(isOne ? "is" : "are") \(fate == .held ? "held back" : "\(fate)")"
  }
}
