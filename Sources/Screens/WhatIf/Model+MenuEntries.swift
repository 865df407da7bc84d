package import Evidence
internal import Questions

/// Lets a benchmark go through the whole What if menu.
extension Model {
  /// The lines that ask a question, with their places in the menu when all groups are open.
  package var menuQuestions: [(index: Int, words: String)] {
    wholeMenu.items.enumerated().compactMap { index, item in
      switch item.effect {
      case .action, .open, .toggle: nil
      case .commands, .messages, .setting, .schedule: (index, item.words(in: world))
      }
    }
  }

  /// Applies one of `menuQuestions`; returns nil if it cannot be asked in this state.
  package mutating func askMenuQuestion(at index: Int) -> UpdateEffect? {
    var menu = wholeMenu
    menu.selectedItemIndex = index
    _ = menu.refresh(from: self)
    return change { model in try? model.withContext { menu.apply(&$1) } }
  }

  /// Runs to the outcome and finds its causes; returns nil if there is none to show.
  package mutating func findOutcome() -> Outcome.Ending? {
    change { try? $0.beginOutcome() }
    finishHistoryScans()
    return openOutcome?.shown.outcome.ending
  }

  private var wholeMenu: WhatIfWindow {
    WhatIfWindow(about: selection, in: self, opening: MenuItem.Group.allCases)
  }
}
