internal import Questions
internal import Simulation

/// Asks "what if", from the menu or in typed words.
extension Model {
  mutating func toggleWhatIfMenu() {
    guard !(window is WhatIfWindow) else { return returnToTab() }
    let menu: WhatIfWindow = WhatIfWindow(
      about: selection, in: self, afterQuestionAt: stepOfAnsweredQuestion)
    if tabTakesKeys, let id = selection.replica { selectReplica(id) }
    window = menu
    suspendRun()
  }

  /// The step at which the question of the shown outcome had all its commands.
  private var stepOfAnsweredQuestion: Int? {
    guard shownOutcome != nil else { return nil }
    let lastCommand: Int = history.stepOfLastCommand(upTo: history.step) ?? 0
    let step: Int = max(currentQuestion?.end ?? 0, lastCommand, stepOfLatestStop)
    return step < history.step ? step : nil
  }

  /// In plain mode, these words take the place of the menu's field for when a fault happens.
  static let duringQuestionSuffix: String = "during the last question"

  /// Applies the first entry that accounts for a text, or lists candidates, as `what-if` does.
  mutating func ask(_ text: String, _ printLine: (String) -> Void) throws(InputRefusal)
    -> UpdateEffect
  {
    let isDuringQuestion: Bool = text.lowercased().hasSuffix(" " + Self.duringQuestionSuffix)
    let words: String =
      isDuringQuestion ? String(text.dropLast(Self.duringQuestionSuffix.count + 1)) : text
    var menu: WhatIfWindow = WhatIfWindow(
      about: selection, in: self, searching: words, afterQuestionAt: stepOfAnsweredQuestion)
    if isDuringQuestion {
      guard stepOfAnsweredQuestion != nil else {
        throw InputRefusal(
          "nothing was applied: no question has just been answered; \(hint(.outcome))")
      }
      try withContext { menu.change(.lastQuestion, by: 1, &$1) }
      _ = menu.refresh(from: self)
    }
    guard let item = menu.selectedItem, menu.listing.isExact else {
      let entries = menu.listing.choices.filter { !$0.item.opensLesson || $0.isSure }
      guard !entries.isEmpty else {
        throw InputRefusal(
          "nothing was applied: \(menu.noMatchReason); `fault-menu` lists the entries")
      }
      if let problem = entries[0].item.refusal {
        throw InputRefusal("nothing was applied: " + problem)
      }
      printLine("the nearest entries:")
      for entry in entries.prefix(7) { printLine("  " + entry.item.words(in: world)) }
      let reason =
        menu.unusedWordsText.map { "the first entry does not use \($0)" }
        ?? "no entry is clearly meant"
      throw InputRefusal(
        "nothing was applied: \(reason); to ask one of these, give `what-if` its words")
    }
    printLine("what if: \(item.words(in: menu.earlierWorld ?? world))")
    return try withContext { menu.apply(&$1) }
  }
}
