package import Cells

/// Sends typed letters to the search of a list.
extension Model {
  /// The filter that receives typed letters; nil if letters act as shortcuts.
  var activeFilter: SearchFilter? { tabTakesKeys ? tabs[tab].searchFilter : window?.search }

  /// Returns the model with a character typed into the What if menu, but not yet searched for.
  ///
  /// A search also tries its first entry on the simulation, which can take longer than a key should.
  /// The result is nil for any other input.
  package func echoing(_ input: Input) -> Model? {
    guard window is WhatIfWindow, !isWorking, case .key(let key) = input, case .character = key
    else { return nil }
    var echo = self
    let isTyped = (try? echo.typeIntoFilter(key)) ?? false
    return isTyped ? echo : nil
  }

  /// Applies a key press to the search filter of the open window or the current tab.
  ///
  /// Returns false if the key is not search input and must be handled as a shortcut.
  mutating func typeIntoFilter(_ key: Key) throws(InputRefusal) -> Bool {
    if resumeSearch(with: key) { return true }
    guard let before = activeFilter else { return false }
    if key == .delete, before.isEmpty { throw InputRefusal(Self.emptySearchReason) }
    guard let filter = before.applying(key) else { return false }
    if isShortcutInSearch(key) {
      if tabTakesKeys, case .character(let character) = key, character.isUppercase,
        !(before.text.last?.isLetter ?? false)
      {
        interruptedSearch = InterruptedSearch(tab: tab, filter: filter)
      }
      return false
    }
    if window == nil {
      updateTabs { $0.tabs[$0.tab].setSearchFilter(filter, in: $1.scene) }
    } else if window?.setSearchFilter(filter, after: key) == false {
      return false
    }
    guard filter == before, activeFilter == before else { return true }
    throw InputRefusal(before.isEmpty ? Self.emptySearchReason : "the search text ends here")
  }

  static let emptySearchReason: String = "the search is empty"

  /// Returns whether a key that could edit the search keeps its usual meaning.
  func isShortcutInSearch(_ key: Key) -> Bool {
    guard let filter = activeFilter else { return false }
    // If the user has rebound a letter key to Up or Down, that key moves the selection instead of
    // starting a search.
    if filter.isEmpty, [.up, .down].contains(keys.defaultKey(key)) { return true }
    // The user's own binding of a Ctrl key comes before its use for editing.
    if case .control = key { return key != .control("u") && keys.isRebound(key) }
    guard case .character(let character) = key else { return false }
    let action: Action? = keys.action(for: key, on: tab)
    if character.isUppercase { return tabTakesKeys && isShortcut(action, byCapitalIn: filter) }
    if character.isLetter || character.isNumber { return false }
    // The What if menu's footer offers the prompt's key. On a tab, a search begins with a word.
    return tabTakesKeys ? filter.isEmpty : action == .openCommandPrompt && window is WhatIfWindow
  }

  /// Returns whether a capital performs its action on a tab with a search, instead of being typed.
  ///
  /// A question cannot start with a capital that switches tabs. `M`, as in `MAC`, is an exception,
  /// because a list of demos has no message to inspect.
  private func isShortcut(_ action: Action?, byCapitalIn filter: SearchFilter) -> Bool {
    switch action {
    // These would move the run at the first letter of a word such as "Prepare" or "One".
    case .runFromStart, .outcome: false
    case .showTab(let tab): !filter.acceptsSentences || filter.isEmpty && tab != .message
    case .exercises: filter.isEmpty
    // The Rules tab offers it after a rule has been found and disabled.
    case .undo: !filter.acceptsSentences && (filter.isEmpty || hasSomethingToUndo)
    default: !filter.acceptsSentences && filter.isEmpty
    }
  }

  /// Returns to the list if `key` continues a word, so that the word's letters inject no faults.
  private mutating func resumeSearch(with key: Key) -> Bool {
    defer { interruptedSearch = nil }
    guard tabTakesKeys, let search = interruptedSearch, let filter = search.continued(with: key),
      tab == search.tab || activeFilter == nil
    else { return false }
    cursor.tab = search.tab
    updateTabs { $0.tabs[$0.tab].setSearchFilter(filter, in: $1.scene) }
    return true
  }
}
