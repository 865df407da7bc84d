internal import Cells
internal import Language
internal import PBFT
internal import Scenarios
internal import Simulation

/// A plain-mode command that does what a key does on the screen.
///
/// Other commands print what a tab shows (`TabQuery`); any other line is parsed as the scenario
/// language.
enum PlainModeCommand: String, CaseIterable {
  case next
  case previous
  case forward
  case backward
  case phase
  case event
  case start
  case end
  case whereAmI = "where"
  case page = "tab"
  case picture
  case open
  case brief
  case full
  case help
  case quit

  /// The usage pattern shown in help.
  var pattern: String {
    switch self {
    case .page: "tab ladder [100x28]"
    case .open: "open FILE"
    case .help: "help [crash]"
    default: rawValue
    }
  }

  /// The description shown in help.
  var explanation: String {
    switch self {
    case .next:
      "step forward one event, or go to the lesson's next stop (same as an empty line)"
    case .previous: "go back to the lesson's previous stop"
    case .forward:
      "step to the next event that changes protocol state, skipping STATUS and duplicates"
    case .backward: "step back to the previous event that changed protocol state"
    case .phase: "jump to the next phase of a request (same as `next phase`)"
    case .event:
      "jump to the next view change, fault, timeout, rejected message, stable checkpoint, "
        + "state transfer or violation"
    case .start: "go to step 0"
    case .end: "go to the last step simulated so far"
    case .whereAmI: "show the current step, branch, view, primary, faults, safety and next event"
    case .page: "print a tab of the full-screen display as text (`page` also works)"
    case .picture: "save a screenshot of the full-screen display as SVG and as text"
    case .open: "open a scenario or a saved session"
    case .brief: "print one sentence per step (the default)"
    case .full: "print a line for every event within a step"
    case .help: "list the commands, or show the arguments of one command"
    case .quit: "quit (Ctrl-C also quits, but during a long run it only stops the run)"
    }
  }

  /// Parses the command at the start of a line; fails if the line belongs to the scenario language
  /// instead.
  init?(_ words: [String]) {
    guard let first = words.first else {
      self = .next
      return
    }
    guard let word = Self.named[first] ?? Self(rawValue: first) else { return nil }
    switch word {
    // With arguments, as in `next view`, these words are scenario-language commands.
    case .next, .previous, .forward, .backward, .phase, .event, .start, .end:
      guard words.count == 1 else { return nil }
    // Only an unquoted path is handled here; `open "FILE"`, `open again` and demo names go to the
    // prompt's parser.
    case .open where words.count > 1:
      guard !words[1].hasPrefix("\""), words.contains(where: { $0.contains(#/[\/.]/#) }) else {
        return nil
      }
    default: break
    }
    self = word
  }

  private static let named: [String: PlainModeCommand] = [
    "?": .help, "page": .page, "exit": .quit, "q": .quit,
  ]
}

/// Executes plain-mode commands.
extension Model {
  mutating func perform(
    _ word: PlainModeCommand, _ rest: [String], _ say: (String) -> Void
  ) -> UpdateEffect {
    switch word {
    case .next: return advanceInLines(say)
    case .previous:
      let response = follow(say) { $0.update(.key(.backspace)) }
      if notice == nil { sayNarration(say) }
      return response
    case .forward, .backward:
      playback.skipped = 0
      _ = performAndSettle(.skip(word == .forward ? 1 : -1))
      guard notice?.isRefusal != true else { break }
      say(
        "step \(history.step), \(world.now.rounded) s: \(plain.commentary.lastEvent[0])"
          + (playback.skipped > 0 ? " (\(playback.skippedText))" : ""))
      playback.skipped = 0
    case .phase: return follow(say) { $0.perform(.next(.phase)) }
    case .event: return follow(say) { $0.perform(.next(.event)) }
    case .start: return jump("goto 0", say)
    case .end: return jump("goto end", say)
    case .whereAmI: plain.commentary.whereLines.forEach(say)
    case .page: sayPage(rest, say)
    case .picture: return .picture
    case .open:
      guard !rest.isEmpty else {
        say("`open` needs a file or a demo, for example `open demos/2-primary-crash.pbft`")
        return .none
      }
      return .open(rest.joined(separator: " "))
    case .brief, .full:
      preferences.printsBriefly = word == .brief
      say(
        preferences.printsBriefly
          ? "printing one sentence per step" : "printing a line for every event within a step")
    case .help: help(rest).forEach(say)
    case .quit: return .quit
    }
    return .none
  }

  private mutating func performAndSettle(_ action: Action) -> UpdateEffect {
    let start = start
    defer { refreshDerivedState(start) }
    return perform(action)
  }

  /// Moves to the lesson's next stop or, without a lesson, one event forward.
  private mutating func advanceInLines(_ say: (String) -> Void) -> UpdateEffect {
    guard lesson != nil else { return follow(say) { $0.performAndSettle(.forward) } }
    let known = lesson?.reached.count
    let response = follow(say) { $0.update(.key(.character(" "))) }
    if lesson?.reached.count != known || notice == nil { sayNarration(say) }
    return response
  }

  /// Prints the narration of the lesson's current stop.
  private func sayNarration(_ say: (String) -> Void) {
    guard let lesson, let stop = lesson.lastPassed(in: history) else { return }
    let told = lesson.reached[stop].narration + LessonDrawing(scene: Scene(plain)).pointersTold
    say(
      "# stop \(stop + 1) of \(lesson.total): \(told.isEmpty ? activeQuestion?.question.text ?? "" : told)"
    )
    printQuestion(say)
  }

  /// Prints the current question's choices or solution, or the current assignment's goals.
  func printQuestion(_ say: (String) -> Void) {
    if let quizSession = classroom.quizSession, !quizSession.activeQuestion.isRevealed {
      say("# " + quizSession.activeQuestion.question.text)
    }
    // Use a width at which nothing wraps, because a screen reader needs no line breaks.
    for line in LessonDrawing(scene: Scene(plain)).linesOfStop(width: 2_000) {
      say("# " + line.text)
    }
  }

  private func sayPage(_ rest: [String], _ say: (String) -> Void) {
    guard let name = rest.first, let page = Tab(word: name) else {
      say("expected \(PlainModeCommand.page.pattern); the tabs are \(Tab.words)")
      return
    }
    let sides = rest.dropFirst().first?.lowercased().split(separator: "x").compactMap { Int($0) }
    let size =
      sides.map { Size(columns: $0.first ?? 0, rows: $0.count == 2 ? $0[1] : 0) } ?? display.size
    guard (leastSize.columns...400).contains(size.columns),
      (leastSize.rows...200).contains(size.rows)
    else {
      say("expected a size from \(leastSize.columns)x\(leastSize.rows) to 400x200, such as 100x28")
      return
    }
    if !world.knows(page) {
      say(world.refusalForGuests)
      return
    }
    var model = plain
    model.show(page, at: size)
    model.lookUpAll()
    for row in draw(model, size).text.split(separator: "\n", omittingEmptySubsequences: false) {
      say(String(row))
    }
  }

  // MARK: Help

  /// All plain-mode commands and tab queries, in the order in which help lists them.
  private var linearWords: [(name: String, pattern: String, explanation: String)] {
    let own = PlainModeCommand.allCases.map { ($0.rawValue, $0.pattern, $0.explanation) }
    let ofPages = TabQuery.all.map { ($0.name, $0.pattern, $0.explanation) }
    let place = PlainModeCommand.allCases.firstIndex(of: .page) ?? 0
    return own[..<place] + ofPages + own[place...]
  }

  private func help(_ words: [String]) -> [String] {
    guard !words.isEmpty else {
      let width = linearWords.map(\.pattern.count).max() ?? 0
      return ["commands for navigation and display:"]
        + linearWords.map { "  \($0.pattern.left(width))  \($0.explanation)" }
        + ["scenario commands (type `help COMMAND` for the arguments):"]
        + languageHelp("")
        + [
          "  show        print a tab, or a part of it: show quorums 1",
          "  why         explain why each request is waiting, or explain one phase: why R3 prepared 2",
          "  expect      check whether a condition is true",
        ]
        + ["type a condition such as `R2 prepared 1` to get yes or no; # starts a comment"]
        + [
          "other wordings work too, such as `kill primary`; type `help commands` for every command"
        ]
    }
    let line = words.joined(separator: " ")
    let first: String = words[0].lowercased()
    let name: String = PlainModeCommand([first])?.rawValue ?? first
    let own = linearWords.filter { $0.name == name }
      .map { "\($0.pattern): \($0.explanation)" }
    // Except for the listed names, a plain-mode command differs from the prompt command of the same
    // name, so the prompt's help does not apply.
    let isOwn: Bool =
      !own.isEmpty && !["next", "rule", "open", "help", "state", "log"].contains(name)
    let guide: [String] = isOwn ? ["example: \(example(of: name))"] : help(on: line) ?? []
    let follows = isOwn ? [] : languageHelp(line + " ")
    let lines = own + guide + (follows.isEmpty ? [] : ["arguments:"] + follows)
    if !lines.isEmpty { return lines }
    let begins = languageHelp(line)
    return begins.isEmpty ? [missingHelp(on: line)] : begins
  }

  /// Returns a command's usage pattern without the brackets around its optional parts.
  private func example(of name: String) -> String {
    linearWords.first { $0.name == name }?.pattern.filter { $0 != "[" && $0 != "]" } ?? name
  }

  /// Returns one help line for each completion of `line`.
  private func languageHelp(_ line: String) -> [String] {
    var model = self
    model.prompt.replace(with: line)
    let candidates = model.candidates
    let width = min(candidates.map(\.text.columns).max() ?? 0, 24)
    return candidates.map { "  \($0.text.left(width))  \($0.explanation)" }
  }
}
