package import Cells

/// The key bindings in effect: the defaults from `KeyTable` with the user's changes applied.
package struct KeyMap: Sendable {
  /// The default key bindings.
  package static let standard = KeyMap(KeyTable.table)

  /// All bindings, in the order in which the help lists them.
  package private(set) var table: [KeyBinding]
  private var globalActions: [Key: Action] = [:]
  private var tabActions: [Tab: [Key: Action]] = [:]
  /// The positions in `table` of each action's bindings, which rebinding does not change.
  private let indicesByAction: [Action: [Int]]
  /// The positions in `table` of the bindings that have a priority for the footer.
  private let footerIndices: [Int]
  /// Maps each key that the user has bound to the default key with the same action.
  private var defaultKeysByCustomKey: [Key: Key] = [:]

  init(_ table: [KeyBinding]) {
    self.table = table
    indicesByAction = Dictionary(grouping: table.indices) { table[$0].action }
    footerIndices = table.indices.filter { table[$0].footerPriority != nil }
    rebuildLookupTables()
  }

  private mutating func rebuildLookupTables() {
    (globalActions, tabActions) = ([:], [:])
    for binding in table {
      for key in binding.keys {
        if let tab = binding.group.tab {
          tabActions[tab, default: [:]][key] = binding.action
        } else {
          globalActions[key] = binding.action
        }
      }
    }
  }

  /// Returns the action of a key on a tab.
  package func action(for key: Key, on tab: Tab = .cluster) -> Action? {
    if case .character(let digit) = key, "0" <= digit, digit <= "9",
      let number = digit.wholeNumberValue
    {
      return .selectReplica(number)
    }
    return tabActions[tab]?[key] ?? globalActions[key]
  }

  /// Returns the first binding in `table` that performs `action`.
  func binding(_ action: Action) -> KeyBinding? { indicesByAction[action].map { table[$0[0]] } }

  /// Returns the bindings on a tab that have a priority for the footer or perform one of `actions`,
  /// in the order of the table.
  func footerBindings(on tab: Tab, including actions: [Action]) -> [KeyBinding] {
    var indices: [Int] = footerIndices
    for index in actions.flatMap({ indicesByAction[$0] ?? [] }) where !indices.contains(index) {
      indices.append(index)
    }
    return indices.sorted().filter { (table[$0].group.tab ?? tab) == tab }.map { table[$0] }
  }

  /// Translates a key that the user has bound, or one that replaces a key that laptops lack, into
  /// the default key for the same action.
  ///
  /// Returns any other key unchanged.
  ///
  /// Pop-up windows need this translation because they recognise only the default keys.
  func defaultKey(_ key: Key) -> Key { defaultKeysByCustomKey[key] ?? Self.laptopKeys[key] ?? key }

  private static let laptopKeys: [Key: Key] = [
    .control("a"): .home, .control("e"): .end, .control("p"): .pageUp, .control("n"): .pageDown,
  ]

  /// Returns whether the settings file gives the key another action.
  func isRebound(_ key: Key) -> Bool { defaultKeysByCustomKey[key] != nil }
}

// MARK: - Custom bindings

extension KeyMap {
  /// The actions that keys can be bound to, by name, in the order of the table.
  static let bindableActions = KeyTable.table.compactMap(\.name)

  /// Binds `key` to the action with this name.
  ///
  /// `key` becomes an alias of the first key that `KeyTable` lists for the action. If the action
  /// belongs to one tab, the other tabs are unaffected.
  mutating func bind(_ key: Key, to name: String) {
    guard let binding = KeyTable.table.first(where: { $0.name == name }),
      let originalKey = binding.keys.first,
      originalKey != key
    else { return }
    let tab = binding.group.tab
    for (index, defaultBinding) in KeyTable.table.enumerated()
    where tab == nil || defaultBinding.group.tab == tab {
      if defaultBinding.keys.contains(originalKey) {
        table[index].add(key)
      } else {
        table[index].remove(key)
      }
    }
    // In a pop-up window, the user's keys for stepping forward and back act like the right and left
    // arrows.
    defaultKeysByCustomKey[key] =
      binding.action == .forward ? .right : binding.action == .back ? .left : originalKey
    rebuildLookupTables()
  }

  /// Returns the bindings that have no key left because the user reassigned `key`.
  ///
  /// Bindings that do not need a key are omitted.
  func bindingsLeftWithoutKey(of key: Key) -> [KeyBinding] {
    zip(KeyTable.table, table).filter {
      !$0.mayBeUnbound && $0.keys.contains(key) && $1.keys.isEmpty
    }
    .map(\.0)
  }

  /// Suggests a key that is not in use; nil if none of the candidates is free.
  ///
  /// The upper- and lower-case forms of `key` are tried first.
  func unboundKey(similarTo key: Key) -> Key? {
    var letters = Array("AZEYUIOPDFGHJKXWBN@$%")
    if case .character(let letter) = key {
      letters.insert(contentsOf: letter.uppercased() + letter.lowercased(), at: 0)
    }
    let boundKeys = Set(table.flatMap(\.keys))
    return letters.map { Key.character($0) }.first { !boundKeys.contains($0) }
  }
}

extension KeyBinding {
  /// The name of this binding in the settings file, such as `next-pane`.
  ///
  /// It is nil for keys that cannot be rebound separately, such as the digits.
  package var name: String? {
    if let explicitNameInSettingsFile { return explicitNameInSettingsFile }
    let hyphenatedHint = shortTitle.lowercased().replacing("/", with: " ").split(separator: " ")
      .joined(separator: "-")
    if let tab = group.tab {
      guard case .character = keys.first else { return nil }
      return "\(tab.stableName)-\(hyphenatedHint)"
    }
    return switch action {
    case .selectReplica: nil
    case .up: "up"
    case .down: "down"
    case .actionsMenu: "enter"
    case .nextPane: "next-pane"
    case .previousPane: "previous-pane"
    case .showTab(let tab): "page-\(tab.stableName)"
    default: hyphenatedHint
    }
  }

  /// The label of the binding's first key, for places that show only one key.
  var firstLabel: String {
    label.utf8.firstIndex(of: UInt8(ascii: " ")).map { String(label[..<$0]) } ?? label
  }

  /// Inserts `key` at the front of the binding's keys and updates the label.
  fileprivate mutating func add(_ key: Key) {
    remove(key)
    let existingLabels = keys.isEmpty ? [] : [label]
    keys.insert(key, at: 0)
    label = ([key.label] + existingLabels).joined(separator: " ")
  }

  fileprivate mutating func remove(_ key: Key) {
    guard keys.contains(key) else { return }
    keys.removeAll { $0 == key }
    let remainingLabel = label.split(separator: " ").filter { $0 != key.label }.joined(
      separator: " ")
    label = remainingLabel.isEmpty ? keys.first?.label ?? "none" : remainingLabel
  }
}

/// Names keys in sentences.
extension KeyMap {
  /// Returns what a sentence calls the key for an action, as in "press c to restart it".
  ///
  /// That is the default key while it has this action, and otherwise the user's. An action without
  /// a key is named as it is typed at the prompt.
  package func name(of action: Action) -> String {
    guard let index = indicesByAction[action]?.first else {
      preconditionFailure("\(action) is not in the key table")
    }
    let original = KeyTable.table[index]
    let current = table[index]
    if original.keys.prefix(1).allSatisfy(current.keys.contains) { return original.firstLabel }
    guard current.keys.isEmpty, action != .openCommandPrompt, let name = current.name else {
      return current.firstLabel
    }
    return typing(name)
  }

  /// Returns a command with the key that opens the prompt, such as `:redo` or `F9 redo`.
  func typing(_ command: String) -> String {
    let keepsColon = action(for: .character(":")) == .openCommandPrompt
    return keepsColon ? ":" + command : "\(name(of: .openCommandPrompt)) \(command)"
  }
}
