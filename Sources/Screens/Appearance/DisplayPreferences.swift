package import Cells
package import Language

/// The user's preferences for the screen, the mouse and the key bindings; a nil property means the
/// default.
package struct DisplayPreferences: Sendable {
  /// The colour theme; nil selects a light or dark theme to match the terminal's background.
  package var theme: Theme?
  /// Whether to draw with ASCII characters only.
  package var isASCIIOnly: Bool?
  /// Whether messages and timer bars are animated between events.
  package var isAnimated: Bool?
  /// Whether the program captures the mouse; if not, the mouse selects text in the terminal.
  package var capturesMouse: Bool?
  /// Whether to use plain mode instead of the screen.
  package var isPlain: Bool?
  /// The initial playback speed.
  package var playbackSpeed: Speed?
  /// The standard key bindings, with the user's changes applied.
  package private(set) var keys = KeyMap.standard
  /// The errors in the settings file, in line order.
  package private(set) var parseErrors: [LanguageError] = []

  /// Parses a settings file; an invalid line is recorded as an error, and the other lines still
  /// apply.
  package init(parsing text: String) {
    let validNames = PreferenceList.ValidNames(
      themes: Themes.all.map(\.name), playbackSpeeds: Speed.allCases.map(\.label),
      actions: KeyMap.bindableActions)
    let list = PreferenceList(parsing: text, among: validNames)
    parseErrors = list.parseErrors
    var boundKeys: [(key: Key, line: Int, column: Int)] = []
    for (line, preference) in list.entries {
      switch preference {
      case .theme(let name): theme = Themes.named(name)
      case .ascii(let isOn): isASCIIOnly = isOn
      case .animation(let isOn): isAnimated = isOn
      case .mouse(let isOn): capturesMouse = isOn
      case .plain(let isOn): isPlain = isOn
      case .playbackSpeed(let speedLabel):
        playbackSpeed = Speed.allCases.first { $0.label == speedLabel }
      case .key(let keyName, let column, let action):
        do throws(LanguageError) {
          let key = try Self.parseBindableKey(keyName, line, column)
          if let earlierBinding = boundKeys.first(where: { $0.key == key }) {
            throw LanguageError(
              line: line, column: column,
              problem: "\(key.label) is already bound on line \(earlierBinding.line)",
              expected: "another key")
          }
          keys.bind(key, to: action)
          boundKeys.append((key, line, column))
        } catch {
          parseErrors.append(error)
        }
      }
    }
    // Rebinding a key can leave its old action without a key. Check for this only after the last
    // line, because a later line may give that action a new key.
    for (key, line, column) in boundKeys { reportUnboundActions(of: key, line, column) }
    parseErrors.sort { ($0.line, $0.column) < ($1.line, $1.column) }
  }

  private static func parseBindableKey(_ keyName: String, _ line: Int, _ column: Int)
    throws(LanguageError) -> Key
  {
    guard let key = Key(word: keyName) else {
      throw LanguageError(
        line: line, column: column,
        problem: "\"\(keyName.prefix(20))\" is not a key that can be bound",
        expected: Key.bindableKeysDescription)
    }
    if let reason = key.cannotRebindReason {
      throw LanguageError(line: line, column: column, problem: reason, expected: "another key")
    }
    return key
  }

  /// Records an error if rebinding `key` has left an action without a key.
  ///
  /// Where possible, the error suggests an unused key for that action.
  private mutating func reportUnboundActions(of key: Key, _ line: Int, _ column: Int) {
    let unboundActionNames = keys.bindingsLeftWithoutKey(of: key).compactMap(\.name)
    guard let first = unboundActionNames.first else { return }
    let suggestedLine = keys.unboundKey(similarTo: key).map {
      "a line such as `key \($0.label) \(first)`"
    }
    parseErrors.append(
      LanguageError(
        line: line, column: column,
        problem: "\(key.label) was the only key for \(unboundActionNames.joined(separator: ", "))",
        expected: suggestedLine))
  }
}
