/// One line of the settings file: a preference that applies to every run of the program.
package enum Preference: Hashable, Sendable {
  /// `theme light`: selects the colour theme.
  case theme(String)
  /// `ascii on`: draws the screen with ASCII characters only.
  case ascii(Bool)
  /// `motion off`: turns off the animation of messages and timers.
  case animation(Bool)
  /// `mouse off`: stops capturing the mouse, so that the terminal can use it to select text.
  case mouse(Bool)
  /// `plain on`: reads commands and prints text instead of drawing a screen.
  case plain(Bool)
  /// `pace x2`: sets the playback speed.
  case playbackSpeed(String)
  /// `key x drop`: binds a keyboard key to an action.
  ///
  /// `column` is the position of the key's name in the line.
  case key(String, column: Int, action: String)

  /// The keyword of a preference that may be set only once; nil for key bindings, which may repeat.
  var nonRepeatableKeyword: String? {
    switch self {
    case .theme: "theme"
    case .ascii: "ascii"
    case .animation: "motion"
    case .mouse: "mouse"
    case .plain: "plain"
    case .playbackSpeed: "pace"
    case .key: nil
    }
  }

  /// The keywords of all preferences, in the order in which error messages list them.
  static let keywords = ["theme", "ascii", "motion", "mouse", "plain", "pace", "key"]
}

/// The parsed settings file.
///
/// Each line is parsed by itself, so an error in one does not affect the others.
package struct PreferenceList: Sendable {
  /// The valid names of themes, playback speeds and keyboard actions, as defined by the user
  /// interface.
  package struct ValidNames: Sendable {
    let themes, playbackSpeeds, actions: [String]

    /// Creates the lists of valid names, each spelt as in the settings file.
    package init(themes: [String], playbackSpeeds: [String], actions: [String]) {
      (self.themes, self.playbackSpeeds, self.actions) = (themes, playbackSpeeds, actions)
    }
  }

  /// The preferences, each with its line number, counted from one.
  package private(set) var entries: [(line: Int, preference: Preference)] = []
  /// The errors for malformed lines and repeated settings, in line order.
  package private(set) var parseErrors: [LanguageError] = []

  /// Parses a settings file, collecting the errors of invalid lines in `parseErrors` instead of
  /// throwing.
  package init(parsing text: String, among names: ValidNames) {
    for (index, line) in TextLines(text).enumerated() {
      do throws(LanguageError) {
        let parser = try Parser(line, in: Vocabulary(), line: index + 1)
        guard !parser.isAtEnd else { continue }
        let preference = try parser.parseLine { parser throws(LanguageError) in
          try parser.preference(among: names)
        }
        if let keyword = preference.nonRepeatableKeyword,
          let earlierEntry = entries.first(where: { $0.preference.nonRepeatableKeyword == keyword })
        {
          throw LanguageError(
            line: index + 1, column: 1,
            problem: "\(keyword) is already set on line \(earlierEntry.line)",
            expected: "one line per setting")
        }
        entries.append((index + 1, preference))
      } catch {
        parseErrors.append(error)
      }
    }
  }
}

extension Parser {
  fileprivate mutating func preference(among names: PreferenceList.ValidNames) throws(LanguageError)
    -> Preference
  {
    let expectedInput = Preference.keywords.joinedAsList(with: "or")
    let token = try expectWord(expectedInput, among: Preference.keywords)
    switch token.text.lowercased() {
    case "theme": return .theme(try parseName("theme", among: names.themes))
    case "ascii": return .ascii(try onOrOff())
    case "motion": return .animation(try onOrOff())
    case "mouse": return .mouse(try onOrOff())
    case "plain": return .plain(try onOrOff())
    case "pace": return .playbackSpeed(try parseName("pace", among: names.playbackSpeeds))
    case "key":
      // Accept any kind of token, because keyboard keys such as `*` and `"` can be bound too.
      guard let key = next else {
        throw unexpectedTokenError("a key and an action, such as x drop")
      }
      skip()
      return .key(key.text, column: key.column, action: try keyActionName(among: names.actions))
    default:
      throw parseError(
        "unknown setting \(token.quotedExcerpt)", at: token, expectedInput,
        among: Preference.keywords)
    }
  }

  /// Parses a word that must be one of `names`, ignoring case.
  ///
  /// `kind` is the noun to use in error messages, such as "theme".
  mutating func parseName(
    _ kind: String, among names: [String]
  ) throws(LanguageError) -> String {
    let expectedInput = names.joinedAsList(with: "or")
    offer(names, "a \(kind)")
    let token = try expectWord(expectedInput, among: names)
    let name = token.text.lowercased()
    guard names.contains(name) else {
      throw parseError(
        "there is no \(kind) \(token.quotedExcerpt)", at: token, expectedInput, among: names)
    }
    return name
  }

  /// Parses the name of a keyboard action, written with hyphens or spaces: `page-ladder` or `page
  /// ladder`.
  ///
  /// There are many actions, so the error for an unknown name lists at most six similar names. If
  /// none is similar, it gives a few examples.
  private mutating func keyActionName(among names: [String]) throws(LanguageError) -> String {
    let expectedInput = "a key action, such as step, drop or page-ladder"
    let token = try expectWord(expectedInput, among: names)
    var name = token.text
    while let next, next.kind == .word {
      name += "-" + next.text
      skip()
    }
    name = name.lowercased().replacing("/", with: "-")
    if names.contains(name) { return name }
    let parts = name.split(separator: "-")
    let similarNames = names.filter { other in
      other.split(separator: "-").contains { part in
        parts.contains { $0.hasPrefix(part) || part.hasPrefix($0) }
      }
    }
    let unknownName = Token(kind: .word, text: name, column: token.column)
    throw parseError(
      "unknown key action \(unknownName.quotedExcerpt)", at: unknownName,
      similarNames.isEmpty ? expectedInput : Array(similarNames.prefix(6)).joinedAsList(with: "or"),
      among: names)
  }
}
