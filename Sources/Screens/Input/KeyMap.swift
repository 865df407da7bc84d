package import Cells

/// The key bindings in effect: the key table with the user's own bindings applied.
package struct KeyMap: Sendable {
  /// Every key as the manual has it.
  package static let standard = KeyMap(KeyTable.table)

  /// What each key does, in the order in which the help tells it.
  package private(set) var table: [KeyBinding]
  private var actions: [Key: Action] = [:]
  private var pageActions: [Tab: [Key: Action]] = [:]
  /// Somebody's own keys, and the key of the table that each of them stands for.
  private var standing: [Key: Key] = [:]

  init(_ table: [KeyBinding]) {
    self.table = table
    settle()
  }

  private mutating func settle() {
    (actions, pageActions) = ([:], [:])
    for entry in table {
      for key in entry.keys {
        if let page = entry.group.tab {
          pageActions[page, default: [:]][key] = entry.action
        } else {
          actions[key] = entry.action
        }
      }
    }
  }

  /// What a key does on a page.
  package func action(for key: Key, on page: Tab = .cluster) -> Action? {
    if case .character(let digit) = key, digit.isASCII, let number = digit.wholeNumberValue {
      return .focus(number)
    }
    return pageActions[page]?[key] ?? actions[key]
  }

  /// The entry that tells of an action.
  func entry(_ action: Action) -> KeyBinding? { table.first { $0.action == action } }

  /// The key of the table that somebody's own key stands for, since windows know no others; else the key itself.
  func standard(_ key: Key) -> Key { standing[key] ?? key }

  /// Whether all keys are as in the table.
  var isStandard: Bool { standing.isEmpty }
}

// MARK: - Keys of one's own

extension KeyMap {
  /// The actions that keys can be bound to, by name, in the order of the table.
  static let bindableActions = KeyTable.table.compactMap(\.name)

  /// Has a key do, from now on, what the first key of an entry does, wherever that does something.
  ///
  /// What only one page knows stays on that page.
  mutating func bind(_ key: Key, to name: String) {
    guard let entry = KeyTable.table.first(where: { $0.name == name }),
      let model = entry.keys.first,
      model != key
    else { return }
    let page = entry.group.tab
    for (index, standard) in KeyTable.table.enumerated()
    where page == nil || standard.group.tab == page {
      if standard.keys.contains(model) {
        table[index].add(key)
      } else {
        table[index].remove(key)
      }
    }
    // In a window, a key for single events moves like the arrow of its direction.
    standing[key] = entry.action == .forward ? .right : entry.action == .back ? .left : model
    settle()
  }

  /// What had only this key, and has none now, as it stands in the table.
  func bindingsLeftWithoutKey(of key: Key) -> [KeyBinding] {
    zip(KeyTable.table, table).filter { !$0.isOptional && $0.keys.contains(key) && $1.keys.isEmpty }
      .map(\.0)
  }

  /// A key that does nothing yet; where it can be, the same letter in the other case.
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
  /// What the settings file calls it: the words of its hint, behind the page that alone knows it.
  ///
  /// The digits have no name, nor has what a page does with the keys of its list: those go with the keys they are.
  package var name: String? {
    if let releasedName { return releasedName }
    let words = hint.lowercased().replacing("/", with: " ").split(separator: " ")
      .joined(separator: "-")
    if let page = group.tab {
      guard case .character = keys.first else { return nil }
      return "\(page.word)-\(words)"
    }
    return switch action {
    case .focus: nil
    case .up: "up"
    case .down: "down"
    case .actions: "enter"
    case .nextPane: "next-pane"
    case .previousPane: "previous-pane"
    case .showTab(let page): "page-\(page.word)"
    default: words
    }
  }

  /// The key that is told where there is room for one.
  var firstLabel: String { label.split(separator: " ").first.map(String.init) ?? "" }

  /// One more key, which is told before the others.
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

/// What is said of keys, for somebody who has given some of them away.
extension KeyMap {
  /// A sentence with the keys that do now what those of the table did: `press n to send a new request`.
  func translated(_ text: String) -> String {
    let renamed = self.renamed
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
      let before = index == 0 ? "" : words[index - 1]
      // A letter that stands elsewhere is a name, like that of a number.
      guard before.isEmpty || ";:,(".contains(before.last ?? " ") || Self.leading.contains(before)
      else { continue }
      let key =
        words[index].count > 1 && ",:)".contains(words[index].last ?? " ")
        ? String(words[index].dropLast()) : words[index]
      let follows = index + 1 < words.count ? words[index + 1].first : nil
      guard let name = renamed[key], follows?.isLetter != false || key != words[index] else {
        continue
      }
      words[index] = name + words[index].dropFirst(key.count)
    }
    return words.joined(separator: " ")
  }

  /// The words that precede the name of a key in a sentence.
  private static let leading = ["Press", "press", "(press", "then", "Then"]

  /// What the keys that do something else now are called in sentences, and what does that in their place.
  private var renamed: [String: String] {
    guard !isStandard else { return [:] }
    var renamed: [String: String] = [:]
    for (standard, own) in zip(KeyTable.table, table) where standard.group.tab == nil {
      guard let key = standard.keys.first, !own.keys.contains(key), !own.keys.isEmpty,
        // That is a word, too.
        standard.firstLabel != "a"
      else { continue }
      renamed[standard.firstLabel] = own.firstLabel
    }
    return renamed
  }
}
