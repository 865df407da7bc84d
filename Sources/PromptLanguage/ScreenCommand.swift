internal import Language
package import PBFT

/// A command that controls the program or its display, rather than the cluster.
///
/// It is not allowed in a scenario file.
package enum ScreenCommand: Hashable, Sendable {
  /// A user-interface setting that can be turned on or off.
  package enum DisplayOption: String, Sendable, CaseIterable {
    case ascii, mouse, motion, details
  }

  /// A command that takes no arguments.
  package enum SimpleCommand: String, Sendable, CaseIterable {
    case play, pause, replay, faster, slower, zoom, redraw, picture
    case faults, invariants, legend, tour, demos, exercises, quit
    case whereAmI = "where"
    /// `wq`: quits if the session is autosaved, and shows an error otherwise.
    case saveAndQuit = "wq"
  }

  /// `help` or `help crash`: shows general help or the help for a topic.
  case help(String)
  /// `state R1`: shows a replica's store, disk and last replies.
  case state(ReplicaID)
  /// `log R1`: shows a replica's log.
  case log(ReplicaID)
  /// `theme light`: selects the colour theme.
  case theme(String)
  /// `pace x2`: sets the playback speed.
  case setSpeed(String)
  /// `ascii on`: turns a display option on or off.
  case setOption(DisplayOption, isOn: Bool)
  case withoutArguments(SimpleCommand)

  package static let themes: [String] = ["dark", "light", "high-contrast", "mono"]
  package static let speedLabels: [String] = ["x1/5", "x1/2", "x1", "x2", "x6", "x75"]

  /// Parses a line; returns nil if its first word is not the name of a `ScreenCommand`.
  init?(parsing text: String, in vocabulary: Vocabulary) throws(LanguageError) {
    var parser: Parser = try Parser(text, in: vocabulary)
    if parser.consume("help") {
      let topic: String = String(text.unicodeScalars.dropFirst(parser.column - 1))
      self = .help(parser.isAtEnd ? "" : topic.trimmed)
      return
    } else if parser.consume("state") {
      self = .state(try parser.replica())
    } else if parser.consume("log") {
      self = .log(try parser.replica())
    } else if parser.consume("theme") {
      self = .theme(try parser.parseName("theme", among: Self.themes))
    } else if parser.consume("pace") {
      self = .setSpeed(try parser.parseName("pace", among: Self.speedLabels))
    } else if let option = DisplayOption.allCases.first(where: { parser.consume($0.rawValue) }) {
      self = .setOption(option, isOn: try parser.onOrOff())
    } else if let simpleCommand = SimpleCommand.allCases.first(where: {
      parser.consume($0.rawValue)
    }) {
      self = .withoutArguments(simpleCommand)
    } else {
      return nil
    }
    try parser.expectEnd()
  }

  /// The command in its canonical spelling.
  package var text: String {
    switch self {
    case .help(let topic): topic.isEmpty ? "help" : "help \(topic)"
    case .state(let replica): "state \(replica)"
    case .log(let replica): "log \(replica)"
    case .theme(let name): "theme \(name)"
    case .setSpeed(let name): "pace \(name)"
    case .setOption(let option, let isOn): "\(option.rawValue) \(isOn ? "on" : "off")"
    case .withoutArguments(let simpleCommand): simpleCommand.rawValue
    }
  }
}
