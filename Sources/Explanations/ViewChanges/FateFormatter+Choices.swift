internal import Evidence
internal import Language
internal import PBFT

/// Says how many of the new primary's choices of VIEW-CHANGEs carry a request into the new view.
extension FateFormatter {
  /// Returns the sentence in several lengths, longest first.
  func sentences(on tally: ViewChangeChoices.Tally, _ fate: RequestFate) -> [String] {
    guard tally.choiceCount > 1 else {
      return ["\(all.primary) has only one choice of VIEW-CHANGEs.", "There is only one choice."]
    }
    let total: String = tally.choiceCount.withThousandsSeparators
    return [" of VIEW-CHANGEs", ""].map { kind in
      switch tally.keepingCount {
      case 0: "No choice\(kind) carries it\(isUnprepared(fate) ? ": nobody prepared it" : "")."
      case tally.choiceCount: "All \(total) choices\(kind) carry it\(reasonForAll(tally, fate))."
      case let count:
        "\(count.withThousandsSeparators) of \(total) choices\(kind) \(agreeing("carry", with: count)) it\(condition(tally))."
      }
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
