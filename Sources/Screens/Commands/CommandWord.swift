internal import Language

/// The words that both front ends read before the command language, most of them in place of a key.
///
/// `Model.perform(_:_:_:)` in `Model+CommandWords.swift` carries them out. Scripts depend on each
/// front end's meaning, so where the two differ, the word's entry says so and both stay.
enum CommandWord: String, CaseIterable {
  case next, previous, forward, backward, phase, round, event, start, end
  case whatIf = "what-if"
  case takeBack = "take-back"
  case playChoice = "play-choice"
  case whereAmI = "where"
  case tab, picture, open, brief, full, help, quit, reload

  /// What a word does at the screen's prompt.
  enum ScreenUse: Equatable {
    /// The code of plain mode runs. A new word takes this case, or `unavailable`.
    case shared
    /// The prompt reads the word as a command or a key's name with the same effect.
    case equivalent
    /// The prompt reads the word in a way of its own, which the text states.
    case differs(String)
    /// The text says why the screen has no use for the word.
    case unavailable(String)
  }

  struct Entry {
    let name: String
    let usagePattern: String
    var takesArguments: Bool = true
    /// What the word does in plain mode.
    let explanation: String
    let onScreen: ScreenUse

    var helpLine: String { "\(usagePattern): \(explanation)" }

    /// A sentence on what the screen does instead; nil if it does the same.
    var difference: String? {
      switch onScreen {
      case .shared, .equivalent: nil
      case .differs(let meaning): "on the screen, `\(name)` \(meaning)"
      case .unavailable(let reason): "`\(name)` works only in plain mode, because \(reason)"
      }
    }
  }

  var entry: Entry {
    switch self {
    case .next:
      entry(
        "step forward one event, or go to the lesson's next stop (same as an empty line)",
        .differs("steps forward one event, also in a lesson"))
    case .previous: entry("go back to the lesson's previous stop", .differs("steps back one event"))
    case .forward:
      entry(
        "step to the next event that changes protocol state, skipping STATUS and duplicates",
        .equivalent)
    case .backward:
      entry("step back to the previous event that changed protocol state", .equivalent)
    case .phase: entry("jump to the next phase of a request (same as `next phase`)", .equivalent)
    case .round:
      entry("go to the end of the next round, and sum it up (`back round` returns)", .equivalent)
    case .event:
      entry(
        "jump to the next view change, fault, timeout, rejected message, stable checkpoint, "
          + "state transfer or violation", .equivalent)
    case .start: entry("go to step 0", .differs("opens the Start tab"))
    case .end: entry("go to the last step simulated so far", .equivalent)
    case .whatIf:
      entry(
        with: "lose new",
        "ask a question in a few words, or list the nearest entries; then type `outcome`"
          + " (after an outcome, you can add `\(Model.duringQuestionSuffix)`)", .shared)
    case .takeBack:
      entry(
        "take back the latest question or fault (`redo` brings it back)",
        .differs("is the same as `undo`"))
    case .playChoice:
      entry(
        with: "[1]",
        "replay the view change with VIEW-CHANGEs that give a sequence number its other fate",
        .shared)
    case .whereAmI:
      entry(
        "show the current step, branch, view, primary, faults, safety and next event", .equivalent)
    case .tab:
      entry(
        with: "ladder [100x28]",
        "print a tab of the full-screen display as text",
        .differs("opens the tab, and takes no size"))
    case .picture:
      entry("save a screenshot of the full-screen display as SVG and as text", .equivalent)
    case .open: entry(with: "FILE", "open a scenario or a saved session", .equivalent)
    case .brief:
      entry("print one sentence per step (the default)", .unavailable("the screen prints no steps"))
    case .full:
      entry(
        "print a line for every event within a step", .unavailable("the screen prints no steps"))
    case .help:
      entry(with: "[crash]", "list the commands, or show the arguments of one command", .equivalent)
    case .quit:
      entry("quit (Ctrl-C also quits, but during a long run it only stops the run)", .equivalent)
    case .reload: entry("read the open file again, and keep the place in it", .shared)
    }
  }

  /// The words that `help` lists, with the reports that the tabs define (`TabQuery`).
  ///
  /// `reload` is left out, because at most times the command language reads it.
  static var entries: [Entry] {
    let listed = allCases.filter { $0 != .reload }
    let reports = TabQuery.all.map {
      Entry(
        name: $0.name, usagePattern: $0.usagePattern, explanation: $0.explanation,
        onScreen: reportsThatDiffer[$0.name].map(ScreenUse.differs) ?? .equivalent)
    }
    let first = listed.prefix { $0 != .tab }
    return first.map(\.entry) + reports + listed.dropFirst(first.count).map(\.entry)
  }

  /// The words that are commands of their own at the screen's prompt.
  static var guides: [CommandGuide] {
    allCases.map(\.entry).filter { $0.onScreen == .shared }.map {
      CommandGuide(
        word: $0.name, syntax: $0.usagePattern, summary: $0.explanation, topic: .questions)
    }
  }

  static func entry(named name: String) -> Entry? { entries.first { $0.name == name } }

  /// On the screen, any other report opens its tab or shows its lines in a window.
  private static let reportsThatDiffer: [String: String] = [
    "faults": "opens the What if menu",
    "compare": "compares two branches",
    "view-change": "opens its tab or, with a number, makes that replica time out",
  ]

  private func entry(with arguments: String? = nil, _ explanation: String, _ onScreen: ScreenUse)
    -> Entry
  {
    let pattern = arguments.map { "\(rawValue) \($0)" } ?? rawValue
    return Entry(
      name: rawValue, usagePattern: pattern, takesArguments: arguments != nil,
      explanation: explanation, onScreen: onScreen)
  }

  /// Parses the words of an input line; returns nil if they match none of these commands.
  ///
  /// An empty line means `next`.
  init?(_ words: [String]) {
    guard let first = words.first else {
      self = .next
      return
    }
    guard let command = Self.aliases[first] ?? Self(rawValue: first) else { return nil }
    switch command {
    // If one of these commands has an argument, as in `next view`, leave the line to the general
    // command parser.
    case .next, .previous, .forward, .backward, .phase, .round, .event, .start, .end, .reload:
      guard words.count == 1 else { return nil }
    // Only an unquoted file path is handled here. Quoted paths, demo names and `open again` are
    // left to the general command parser.
    case .open where words.count > 1:
      guard !words[1].hasPrefix("\""), words.contains(where: { $0.contains(#/[\/.]/#) }) else {
        return nil
      }
    default: break
    }
    self = command
  }

  private static let aliases: [String: CommandWord] = ["?": .help, "exit": .quit, "q": .quit]
}
