package import Cells

/// The key bindings in effect: the defaults from `KeyTable` with the user's changes applied.
package struct KeyMap: Sendable {
  /// The default key bindings.
  package static let standard = KeyMap(KeyTable.table)

  /// All bindings, in the order in which the help lists them.
  package private(set) var table: [KeyBinding]
  private var actions: [Key: Action] = [:]
  private var tabActions: [Tab: [Key: Action]] = [:]
  /// Maps each key that the user has bound to the default key with the same action.
  private var defaultKeys: [Key: Key] = [:]

  init(_ table: [KeyBinding]) {
    self.table = table
    rebuildLookupTables()
  }

  private mutating func rebuildLookupTables() {
    (actions, tabActions) = ([:], [:])
    for entry in table {
      for key in entry.keys {
        if let tab = entry.group.tab {
          tabActions[tab, default: [:]][key] = entry.action
        } else {
          actions[key] = entry.action
        }
      }
    }
  }

  /// Returns the action of a key on a tab.
  package func action(for key: Key, on tab: Tab = .cluster) -> Action? {
    if case .character(let digit) = key, digit.isASCII, let number = digit.wholeNumberValue {
      return .focus(number)
    }
    return tabActions[tab]?[key] ?? actions[key]
  }

  /// Returns the first binding for an action.
  func entry(_ action: Action) -> KeyBinding? { table.first { $0.action == action } }

  /// Translates a user-bound key to its default equivalent, because windows handle only the default
  /// keys.
  func defaultKey(_ key: Key) -> Key { defaultKeys[key] ?? key }

  /// Whether all keys still have their default bindings.
  var isStandard: Bool { defaultKeys.isEmpty }
}

// MARK: - Custom bindings

extension KeyMap {
  /// The actions that keys can be bound to, by name, in the order of the table.
  static let bindableActions = KeyTable.table.compactMap(\.name)

  /// Binds `key` to the action with this name.
  ///
  /// The key then behaves like that action's first default key on every tab. If the action belongs
  /// to one tab, only that tab is affected.
  mutating func bind(_ key: Key, to name: String) {
    guard let entry = KeyTable.table.first(where: { $0.name == name }),
      let originalKey = entry.keys.first,
      originalKey != key
    else { return }
    let tab = entry.group.tab
    for (index, standard) in KeyTable.table.enumerated()
    where tab == nil || standard.group.tab == tab {
      if standard.keys.contains(originalKey) {
        table[index].add(key)
      } else {
        table[index].remove(key)
      }
    }
    // In a window, a key bound to stepping forward or back acts like the right or left arrow.
    defaultKeys[key] =
      entry.action == .forward ? .right : entry.action == .back ? .left : originalKey
    rebuildLookupTables()
  }

  /// Returns the bindings that have no key left because the user rebound `key`, except those that
  /// may be unbound.
  func bindingsLeftWithoutKey(of key: Key) -> [KeyBinding] {
    zip(KeyTable.table, table).filter { !$0.isOptional && $0.keys.contains(key) && $1.keys.isEmpty }
      .map(\.0)
  }

  /// Returns an unbound letter key, preferring the same letter as `key` in the other case.
  func freeKey(like key: Key) -> Key? {
    var letters = Array("AZEYUIOPDFGHJKXWBN")
    if case .character(let letter) = key {
      letters.insert(contentsOf: letter.uppercased() + letter.lowercased(), at: 0)
    }
    let used = Set(table.flatMap(\.keys))
    return letters.map { Key.character($0) }.first { !used.contains($0) }
  }
}

extension KeyBinding {
  /// The binding's name in the settings file.
  ///
  /// The name is usually `hint` with hyphens for spaces, after the tab's name if the binding
  /// belongs to one tab. It is nil for the digits and for a tab's list navigation keys, which
  /// cannot be rebound separately.
  package var name: String? {
    if let releasedName { return releasedName }
    let words = hint.lowercased().replacing("/", with: " ").split(separator: " ")
      .joined(separator: "-")
    if let tab = group.tab {
      guard case .character = keys.first else { return nil }
      return "\(tab.word)-\(words)"
    }
    return switch action {
    case .focus: nil
    case .up: "up"
    case .down: "down"
    case .actions: "enter"
    case .nextPane: "next-pane"
    case .previousPane: "previous-pane"
    case .showTab(let tab): "page-\(tab.word)"
    default: words
    }
  }

  /// The label of the binding's first key, for places that show only one key.
  var firstLabel: String { label.split(separator: " ").first.map(String.init) ?? "" }

  /// Adds a key as the binding's first key.
  fileprivate mutating func add(_ key: Key) {
    remove(key)
    let names = keys.isEmpty ? [] : [label]
    keys.insert(key, at: 0)
    label = ([key.label] + names).joined(separator: " ")
  }

  fileprivate mutating func remove(_ key: Key) {
    guard keys.contains(key) else { return }
    keys.removeAll { $0 == key }
    let names = label.split(separator: " ").filter { $0 != key.label }.joined(separator: " ")
    label = names.isEmpty ? keys.first?.label ?? "none" : names
  }
}

/// Adapts the key names in on-screen text to the user's key bindings.
extension KeyMap {
  /// Replaces default key names with the user's keys in a text such as `press n to send a new
  /// request`.
  func translated(_ text: String) -> String {
    let renamed = self.replacementLabels
    guard !renamed.isEmpty else { return text }
    var words = text.split(separator: " ", omittingEmptySubsequences: false).map(String.init)
    for index in words.indices {
      // A command such as `:hint` starts with the key that opens the prompt.
      if let name = renamed[":"], words[index].hasPrefix(":"),
        words[index].dropFirst().first?.isLetter == true
      {
        words[index] = "\(name) \(words[index].dropFirst())"
        continue
      }
      let previousWord = index == 0 ? "" : words[index - 1]
      // Treat a word as a key only at the start of a clause or after a word such as "press";
      // elsewhere `n` may be a variable.
      guard
        previousWord.isEmpty || ";:,(".contains(previousWord.last ?? " ")
          || Self.wordsBeforeKey.contains(previousWord)
      else { continue }
      let key =
        words[index].count > 1 && ",:)".contains(words[index].last ?? " ")
        ? String(words[index].dropLast()) : words[index]
      let nextWordInitial = index + 1 < words.count ? words[index + 1].first : nil
      guard let name = renamed[key], nextWordInitial?.isLetter != false || key != words[index]
      else {
        continue
      }
      words[index] = name + words[index].dropFirst(key.count)
    }
    return words.joined(separator: " ")
  }

  /// The words that precede the name of a key in a sentence.
  private static let wordsBeforeKey = ["Press", "press", "(press", "then", "Then"]

  /// Maps the name of each default key that has lost its action to the name of the key that
  /// performs that action instead.
  private var replacementLabels: [String: String] {
    guard !isStandard else { return [:] }
    var renamed: [String: String] = [:]
    for (standard, custom) in zip(KeyTable.table, table) where standard.group.tab == nil {
      guard let key = standard.keys.first, !custom.keys.contains(key), !custom.keys.isEmpty,
        // Never replace "a", which is also an English word.
        standard.firstLabel != "a"
      else { continue }
      renamed[standard.firstLabel] = custom.firstLabel
    }
    return renamed
  }
}
