internal import Evidence
internal import Language
internal import PBFT

/// Says how many of the new primary's choices of VIEW-CHANGEs carry a request into the new view.
extension FateFormatter {
  /// The first such sentence on a screen also says what a choice is.
  func sentence(on tally: ViewChangeChoices.Tally, _ fate: RequestFate, isFirst: Bool) -> String {
    let total: String = tally.choiceCount.withThousandsSeparators
    let start: String = "\(all.primary) has \(total) choices of which VIEW-CHANGEs to use, and"
    switch tally.keepingCount {
    case 0:
      let reason: String = isUnprepared(fate) ? ": nobody prepared it" : ""
      return "\(isFirst ? start + " none" : "No choice") carries it\(reason)."
    case tally.choiceCount:
      return
        "\(isFirst ? start + " all" : "All \(total) choices") carry it\(reasonForAll(tally, fate))."
    case let count:
      let number: String = count.withThousandsSeparators
      let subject: String = isFirst ? "\(start) \(number)" : "\(number) of \(total) choices"
      return "\(subject) \(agreeing("carry", with: count)) it\(condition(tally))."
    }
  }

  private func isUnprepared(_ fate: RequestFate) -> Bool {
    (fate.reporters + fate.preparedOutsideV + fate.omittedBy).isEmpty && !fate.wasCommitted
  }

  /// A commit is read from the logs, because every choice can also carry a request that has only prepared.
  private func reasonForAll(_ tally: ViewChangeChoices.Tally, _ fate: RequestFate) -> String {
    if fate.wasCommitted, all.isSafetyGuaranteed { return ": it has committed" }
    if tally.decidingSenders.contains(all.primary) { return ": \(all.primary) itself reports it" }
    return decidingSenders(tally).map { ": each has \($0)" } ?? ""
  }

  private func condition(_ tally: ViewChangeChoices.Tally) -> String {
    decidingSenders(tally).map { ": \(tally.keepingCount == 1 ? "that" : "those") with \($0)" }
      ?? ""
  }

  private func decidingSenders(_ tally: ViewChangeChoices.Tally) -> String? {
    guard (1...3).contains(tally.decidingSenders.count) else { return nil }
    return tally.decidingSenders.map(\.description).joinedAsList(with: "or")
  }
}
