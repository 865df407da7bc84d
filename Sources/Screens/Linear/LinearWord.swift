internal import Cells
internal import PBFT
internal import Simulation

/// A word of the linear mode for what keys do on the screen.
///
/// Others ask for what a page shows; all else that is typed is a line of the language.
enum LinearWord: String, CaseIterable {
  case next
  case previous
  case forward
  case backward
  case phase
  case event
  case start
  case end
  case whereAmI = "where"
  case page
  case picture
  case open
  case brief
  case full
  case help
  case quit

  /// How it is typed.
  var pattern: String {
    switch self {
    case .page: "page ladder [100x28]"
    case .open: "open FILE"
    case .help: "help [crash]"
    default: rawValue
    }
  }

  /// What it does.
  var explanation: String {
    switch self {
    case .next:
      "to the lesson's next stop; without a lesson one event on; an empty line does the same"
    case .previous: "back to the lesson's previous stop"
    case .forward: "to the next event that changes protocol state, skipping STATUS and repeats"
    case .backward: "back to the previous such event"
    case .phase: "on to where a number reaches its next phase; next phase does the same"
    case .event: "on to the next view change, crash, timeout, refusal or violation"
    case .start: "to step 0"
    case .end: "to the end of the known history"
    case .whereAmI: "step, branch, view, leader, faults, safety, and what happens next"
    case .page: "a page of the screen as text"
    case .picture: "saves what the screen would show, as SVG and as text"
    case .open: "another page of the language, or a session"
    case .brief: "from now on one sentence for each step: the default"
    case .full: "from now on a line for everything that happens at a step"
    case .help: "these words; with a word, what may follow it"
    case .quit: "ends the program; Ctrl-C does too, but first stops a long run"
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
    case .next, .forward, .backward, .phase, .event, .start, .end:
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

  private static let named: [String: LinearWord] = [
    "?": .help, "exit": .quit, "q": .quit,
  ]
}
