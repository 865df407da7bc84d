internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// Lists the conditions for accepting a message, each with what the receiver found.
extension MessageDrawing {
  /// Returns the receiver's decision, the conditions, and any other rule that decided.
  func conditionsSection(_ acceptance: Acceptance, _ delivery: DeliveryFormatter)
    -> MessageDetailSection
  {
    let words = AcceptanceFormatter(acceptance, formatter)
    var section = MessageDetailSection(nil)
    addDecision(acceptance, delivery, to: &section)
    for row in acceptance.rows {
      let remark = Span(words.remark(on: row.finding).map { " (\($0))" } ?? "", .muted)
      let statement = Span(words.statement(of: row.condition), style(of: row.finding))
      section.add([statement, remark], after: [" ", mark(for: row.finding), " "])
      if row.finding == .fails, let reason = words.reason {
        section.add([Span(reason)], after: ["   "])
      }
    }
    let isReasonShown = acceptance.rows.contains { $0.finding == .fails }
    if !isReasonShown, let result = acceptance.result, let line = words.furtherLine {
      section.add([Span(line)], after: [" ", scene.resultSymbol(result), " "])
    }
    return section
  }

  /// Returns what else has happened to the message at its receiver, or will happen.
  func remarksSection(_ delivery: DeliveryFormatter, _ copy: SentCopy)
    -> MessageDetailSection
  {
    var section = MessageDetailSection("at \(recipient(copy))")
    for earlier in delivery.verdicts.dropLast() {
      section.add("\(earlier.textBeforeRuleName)\(earlier.ruleResult.rule.name): \(earlier.reason)")
    }
    // The list of recipients shows a message in flight, and the heading shows one that is lost.
    if copy.status.hasArrived, let sentence = delivery.statusSentence { section.add(sentence) }
    if case .viewChange(let message) = copy.message, case .replica(let id) = copy.to,
      let acknowledgers = world.pbftReplica(id)?.acknowledgers(of: message), !acknowledgers.isEmpty
    {
      section.add("\(id) has VIEW-CHANGE-ACKs for it from \(acknowledgers.joinedAsList()).")
    }
    return section
  }

  private func addDecision(
    _ acceptance: Acceptance, _ delivery: DeliveryFormatter, to section: inout MessageDetailSection
  ) {
    if let result = acceptance.result {
      let heading = delivery.headingBeforeRuleName(for: result)
      section.add([Span(heading), Span(result.rule.name, .plain.bold), "):"])
    } else if case .lost(let sentence) = delivery.prediction {
      section.add(sentence)
    } else if let sentence = delivery.statusSentence {
      section.add(sentence)
    }
  }

  private func mark(for finding: Acceptance.Finding) -> Span {
    switch finding {
    case .holds: Span(text(glyphs.done), .success)
    case .fails: Span(text(glyphs.rejected), .fault)
    case .notChecked, .partlyChecked, .ruleOff: Span(text(glyphs.empty), .muted)
    }
  }

  private func style(of finding: Acceptance.Finding) -> Style {
    switch finding {
    case .holds: .plain
    case .fails: .fault
    case .notChecked, .partlyChecked, .ruleOff: .muted
    }
  }
}
