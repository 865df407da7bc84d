internal import Cells
internal import PBFT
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

  /// How it is typed.
  var pattern: String {
    switch self {
    case .page: "tab ladder [100x28]"
    case .open: "open FILE"
    case .help: "help [crash]"
    default: rawValue
    }
  }

  /// What it does.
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

  /// The word that a line begins with; nil where the line is one of the language.
  init?(_ words: [String]) {
    guard let first = words.first else {
      self = .next
      return
    }
    guard let word = Self.named[first] ?? Self(rawValue: first) else { return nil }
    switch word {
    // `next view` is of the language.
    case .next, .previous, .forward, .backward, .phase, .event, .start, .end:
      guard words.count == 1 else { return nil }
    // So are `open "FILE"`, `open again` and the name of a demo; a path needs no quotation marks here.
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
