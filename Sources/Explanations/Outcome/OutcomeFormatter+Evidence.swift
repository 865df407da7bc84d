internal import Evidence
internal import Language
internal import PBFT
package import Simulation

/// Lists the events and replays behind the causes.
extension OutcomeFormatter {
  package typealias TurningPoint = (event: TraceEvent, text: String)

  /// Further events fill the list up to this length.
  private static let turningPointCount: Int = 9

  /// The commands that mattered and the events of the causes, and then other events as space allows.
  package var turningPoints: [TurningPoint] {
    let starts: [TurningPoint] = outcome.progress.viewStarts.map {
      (
        $0.event,
        "\(formatter.label($0.view)) starts, with \(world.settings(of: $0.view).primary(of: $0.view)) as \(formatter.terms.primary)"
      )
    }
    let answers: [TurningPoint] = report.requests.answered.map {
      ($0.acceptance, "\($0.name.client) accepts a result")
    }
    func findings(where isIncluded: (RunFinding.Kind) -> Bool) -> [TurningPoint] {
      report.findings.filter { isIncluded($0.kind) }.map {
        ($0.first, description(of: $0.kind, at: Array($0.nodes.prefix(1))))
      }
    }
    let faults: [RunFault] =
      causes.map { causes in
        causes.relevantFaults.filter { fault in
          causes.matters(fault) || causes.defences.contains { $0.faults.contains(fault) }
        }.map { causes.faults[$0] }
      } ?? []
    let commands: [TurningPoint] = faults.flatMap {
      $0.commandEvents + [$0.repair].compactMap(\.self)
    }.map { ($0, $0.command?.text ?? "") }
    let violations: [TurningPoint] = findings { if case .violated = $0 { true } else { false } }
    let required: [TurningPoint] = [
      commands, violations, eventsOfCauses, Array(starts.suffix(1)), Array(answers.suffix(1)),
      findings { $0 == .stateFetched },
    ].flatMap(\.self)
    var points: [TurningPoint] = []
    for point in required where !points.contains(where: { $0.event == point.event }) {
      points.append(point)
    }
    for point in [
      faults.compactMap(firstAct), Array(answers.prefix(1)), findings { $0 != .checkpointStable },
      starts,
    ].joined()
    where points.count < Self.turningPointCount
      && !points.contains(where: { $0.event.step == point.event.step })
    {
      points.append(point)
    }
    return points.sorted { $0.event.step < $1.event.step }
  }

  private var eventsOfCauses: [TurningPoint] {
    guard let causes else { return [] }
    var points: [TurningPoint] = causes.staleReads.map { ($0.event, clause([$0])) }
    for case .check(let group) in causes.defences.prefix(3).map(\.defence) {
      points.append((group.example, clause(group, at: Array(group.recipients.prefix(1)))))
    }
    if let rescue = causes.rescue, rescue.kind != .timelyMessages, !rescue.isNeedless {
      points.append((rescue.event, clause(rescue)))
    }
    return points
  }

  private func firstAct(of fault: RunFault) -> TurningPoint? {
    guard let act = fault[.added] ?? fault.acts.first, let copy = TracedMessage(act.example) else {
      return nil
    }
    let fate: String =
      switch act.label {
      case .lost: "is lost"
      case .held: "is held back"
      case .delayed: "is delayed"
      case .repeated: "is repeated"
      case .withheld: "is withheld"
      case .altered: "is altered"
      case .added: "is sent against the protocol"
      case .deliveredByHand: "is delivered by hand"
      case .missed: "arrives while \(copy.to) is down"
      }
    return (
      act.example, "the \(copy.message.kind.rawValue) from \(copy.from) to \(copy.to) \(fate)"
    )
  }

  /// The answer to "why": what each fault did and what happens without it, the way to the result, and the cost.
  package var evidence: [(heading: String, lines: [String])] {
    guard let causes else { return [] }
    let words: CauseFormatter = CauseFormatter(causes, self)
    let faults: [(heading: String, lines: [String])] = causes.relevantFaults.sorted {
      causes.matters($0) && !causes.matters($1)
    }.map { index in
      let fault: RunFault = causes.faults[index]
      let act: String? = firstAct(of: fault).map {
        "at \(formatter.secondsText($0.event.time)), \($0.text)"
      }
      let defence: String? = causes.defences.first { $0.faults.contains(index) }.map {
        clause($0.defence)
      }
      let heading: String =
        fault.firstActStep == nil
        ? "no message is affected by `\(fault.command.text)`" : words.acts([index])
      return (
        world.asSentence(heading),
        [
          [act, defence, replay(without: index, causes)].compactMap(\.self).map(world.asSentence)
            .joined(separator: " ")
        ]
      )
    }
    let chain: [(heading: String, lines: [String])] =
      causes.rescue.map { [("What led to the result of \($0.answer.name):", lines(of: $0))] } ?? []
    return faults + chain + messageCounts.map { ("Cost:", [world.asSentence($0)]) }
  }

  private func replay(without fault: Int, _ causes: OutcomeCauses) -> String? {
    guard let attribution = causes.attribution else { return nil }
    if let position = attribution.named.faults.firstIndex(of: fault) {
      let others: String =
        attribution.named.faults.count < causes.faults.count ? " and those that are not needed" : ""
      return "without this fault\(others), \(summary(of: attribution.resultsWithoutEach[position]))"
    }
    guard let position = attribution.influences.firstIndex(where: { $0.fault == fault }) else {
      return nil
    }
    let others: String =
      attribution.influences[..<position].contains { $0.effect == .nothing }
      ? " and others that change nothing" : ""
    return
      "without this fault\(others), \(summary(of: attribution.influences[position].resultWithout))"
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
        var start: String =
          event.command.map { "`\($0.text)` is given" } ?? "another request is sent"
        if case .timerFired(let node, let name) = event.kind.unwrappingTwin {
          start = "the \(name.keyword) timer of \(node) expires"
        }
        parts.append(("at \(formatter.secondsText(event.time)), \(start)", []))
      }
    }
    return parts.filter { !$0.messages.isEmpty }.suffix(4).map {
      world.asSentence("\($0.start): \($0.messages.joined(separator: ", "))")
    }
  }

  var messageCounts: [String] {
    guard let count = report.requests.slowest?.cost.messageCount else { return [] }
    let normal: Int? =
      causes?.faults.isEmpty == false
      ? causes?.attribution?.withoutFaults.slowest?.messageCount : nil
    return [
      "\(count) messages are sent while the \(report.requests.answered.count > 1 ? "slowest " : "")request waits"
        + (normal.map { ", and \($0 == count ? "as many" : "\($0)") without faults" } ?? "")
    ]
  }
}
