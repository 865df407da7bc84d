internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// Lists everything that a caption leaves out.
extension OutcomeFormatter {
  package typealias Section = (heading: String, lines: [String])

  /// The answer to "why": further facts, the way out, what each fault did, the way to the result, and the cost.
  package var evidence: [Section] {
    guard let causes else { return [] }
    func section(_ heading: String, _ clauses: [String]) -> [Section] {
      clauses.isEmpty ? [] : [(heading, [paragraph(clauses)])]
    }
    let replays: ReplayFormatter? = causes.attribution.map {
      ReplayFormatter(causes: causes, attribution: $0, words: self)
    }
    let order: [FaultID] =
      (causes.attribution?.named.faults ?? []) + causes.relevantFaults.filter(causes.matters)
      + causes.relevantFaults
    let further: [[String]] = [
      furtherClauses, detailsOfEnding, computingRemark, forgeries, replays?.remarks ?? [],
      limit(causes),
    ]
    let sections: [[Section]] = [
      section("Also:", further.flatMap(\.self)),
      section("The way out:", wayOut + remedy),
      // A command that was given twice may have the same words twice.
      order.uniqued().map { self.section(on: $0, causes, replays) }
        .grouped { [$0.heading] + $0.lines }.map { $0[0] },
      causes.fates.map {
        (
          "Requests in the change to \(formatter.label($0.view)):",
          FateFormatter($0, formatter).summary
        )
      },
      causes.rescue.map { [("What led to the result of \($0.answer.name):", lines(of: $0))] } ?? [],
      section("Cost:", messageCounts),
    ]
    return sections.flatMap(\.self).filter { !$0.lines.isEmpty }
  }

  private func section(on id: FaultID, _ causes: OutcomeCauses, _ replays: ReplayFormatter?)
    -> Section
  {
    let fault: RunFault = causes.faults[id]
    let heading: String =
      fault.hasActed ? acts([fault]) : "no message is affected by \([fault].commandList)"
    let act: String? = firstAct(of: fault).map {
      "at \(formatter.secondsText($0.event.time)), \($0.text)"
    }
    let defence: String? = causes.defence(against: id).map(clause)
    return (
      world.asSentence(heading),
      [paragraph([act, defence].compactMap(\.self) + (replays?.clauses(on: id) ?? []))]
    )
  }

  private func limit(_ causes: OutcomeCauses) -> [String] {
    let untested: [FaultID] = causes.relevantFaults.filter {
      causes.attribution?.result(without: $0) == nil
    }
    return untested.isEmpty
      ? []
      : [
        "the replays have reached their limit without deciding on \(causes.faults[untested].commandList)"
      ]
  }

  /// Returns a line for each of the last timers and commands in the chain, with the messages that follow from it.
  private func lines(of rescue: Rescue) -> [String] {
    var parts: [(start: String, messages: [String])] = [
      ("\(rescue.answer.name.client) sends the request", [])
    ]
    for event in rescue.chain {
      if case .receive(_, let message, _, let to, _) = event.kind.unwrappingTwin {
        parts[parts.count - 1].messages.append("\(message.kind.rawValue) to \(to)")
      } else {
        let start: String =
          expiry(event) ?? event.command.map { "`\($0.text)` is given" }
          ?? "another request is sent"

        parts.append(("at \(formatter.secondsText(event.time)), \(start)", []))
      }
    }
    return parts.filter { !$0.messages.isEmpty }.suffix(4).map {
      world.asSentence("\($0.start): \($0.messages.joined(separator: ", "))")
    }
  }

  private var messageCounts: [String] {
    guard let answer = outcome.subject?.answer else { return [] }
    let count: Int = answer.cost.messageCount
    let withoutFaults: RunResult? =
      causes?.faults.isEmpty == false ? causes?.attribution?.withoutFaults : nil
    let normal: Int? = withoutFaults?.cost(of: answer.name)?.messageCount
    return [
      "\(count) messages are sent while the request waits"
        + (normal.map { ", and \($0 == count ? "as many" : "\($0)") without faults" } ?? "")
    ]
  }
}
