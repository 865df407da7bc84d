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
    guard let filter = activeFilter?.applying(key) else { return false }
    // If the user has rebound a letter key to Up or Down, that key moves the selection instead of
    // starting a search.
    if activeFilter?.isEmpty == true, [.up, .down].contains(keys.defaultKey(key)) { return false }
    // The user's own binding of a Ctrl key comes before its use for editing.
    if case .control = key, key != .control("u"), keys.isRebound(key) { return false }
    let isUnchanged: Bool = filter == activeFilter
    if window != nil {
      guard window?.setSearchFilter(filter, after: key) == true else { return false }
      if isUnchanged { throw InputRefusal(Self.unchangedSearchReason) }
      return true
    }
    if case .character(let character) = key, character.isUppercase, !typesCapital(key) {
      if activeFilter?.text.last?.isLetter != true {
        interruptedSearch = InterruptedSearch(tab: tab, filter: filter)
      }
      return false
    }
    updateTabs { $0.tabs[$0.tab].setSearchFilter(filter, in: $1.scene) }
    if isUnchanged { throw InputRefusal(Self.unchangedSearchReason) }
    return true
  }

  private static let unchangedSearchReason: String = "the search text ends here"

  /// Returns whether a capital is search text instead of a shortcut.
  ///
  /// A question cannot start with a capital that switches tabs. `M`, as in `MAC`, is an exception,
  /// because a list of demos has no message to inspect.
  func typesCapital(_ key: Key) -> Bool {
    guard let filter = activeFilter else { return false }
    return switch keys.action(for: key, on: tab) {
    // These would move the run at the first letter of a word such as "Prepare" or "One".
    case .runFromStart, .outcome: true
    case _ where !filter.acceptsSentences: false
    case .showTab(let tab): !filter.isEmpty || tab == .message
    case .exercises: !filter.isEmpty
    default: true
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
