/// A hint about what the user can do next.
///
/// Most hints have two wordings: a key to press in the full-screen interface, and a command to type
/// in the line-based `--plain` mode.
package enum NextStepHint {
  case request, requestAndRun, requestOrCommand, continueStepping, begin, outcome, question,
    earlierSession
  case takeBack, redo, listParts, playFile
  case nextLessonStop, continueToStop, retry, afterLesson
  case openDemo, otherBranches, restartLesson
  case conditionHolds, conditionFails
  case help, goBack, nextExercise, hints

  /// The wording for the full-screen interface.
  fileprivate func fullScreenText(_ keys: KeyMap) -> String {
    switch self {
    case .request: "press \(keys.name(of: .sendRequest)) to send a new request"
    case .requestAndRun: "press \(keys.name(of: .continueOrPause)) to send a request"
    case .requestOrCommand:
      "press \(keys.name(of: .sendRequest)) to send a new request, \(keys.name(of: .openCommandPrompt)) to type a command"
    case .outcome: "press \(keys.name(of: .outcome)) for the outcome"
    case .question: "press \(keys.name(of: .faultMenu)) to ask another question"
    case .takeBack: "press \(keys.name(of: .undo)) to undo the question"
    case .redo: "type \(keys.typing("redo")) to bring it back"
    case .playFile: "press \(keys.name(of: .continueOrPause)) to play the file's commands"
    case .listParts: "press \(keys.name(of: .listParts))"
    case .earlierSession: "press \(keys.name(of: .undo)) to return"
    case .continueStepping: "press → to continue"
    case .begin: "press → to step, \(keys.name(of: .sendRequest)) to send a new request"
    case .nextLessonStop: "press \(keys.name(of: .continueOrPause)) for the lesson's next stop"
    case .continueToStop: "press \(keys.name(of: .continueOrPause)) to continue to the stop"
    case .retry: "press \(keys.name(of: .continueOrPause)) to try again"
    case .afterLesson:
      "press \(keys.name(of: .continueOrPause)) to keep running, Backspace to go back, \(keys.name(of: .quit)) to quit"
    case .openDemo: "press \(keys.name(of: .showTab(.start))) to list the demos"
    case .otherBranches: "press \(keys.name(of: .nextBranch)) to switch"
    case .restartLesson: "type \(keys.typing("open again")) to restart the lesson"
    case .help:
      "type \(keys.typing("hint")) for help, or press \(keys.name(of: .runOrPause)) to run"
    case .hints: "\(keys.typing("hint")) for help"
    case .goBack: "press Backspace to go back"
    case .nextExercise: "press \(keys.name(of: .continueOrPause)) for the next exercise"
    case .conditionHolds: "true"
    case .conditionFails: "false"
    }
  }

  /// The wording for the line-based `--plain` mode.
  var plainModeText: String {
    switch self {
    case .request, .requestAndRun: "type `request alice append x b` to send a request"
    case .requestOrCommand: "type `request alice append x b` to send a request"
    case .outcome: "type `outcome` for the result"
    case .question: "type `what-if` to ask another question"
    case .takeBack: "type `take-back` to take the question back"
    case .redo: "type `redo` to bring it back"
    case .playFile: "press Enter to play the file's commands"
    case .listParts: "type `parts`"
    case .earlierSession: "type `take-back` to return"
    case .continueStepping: "type `step` to continue"
    case .begin: "press Enter to step, or type `request alice append x b` to send a request"
    case .nextLessonStop: "press Enter for the lesson's next stop"
    case .continueToStop: "press Enter to continue to the stop"
    case .retry: "press Enter to try again"
    case .afterLesson: "type `run 1s` to keep running, `previous` to go back or `quit` to quit"
    case .openDemo: "type `open 2-primary-crash` to open a demo"
    case .otherBranches: "type `branches` for a list"
    case .restartLesson: "type `open again` to restart the lesson"
    case .help: "type `hint` for help or `step` to continue"
    case .hints: "type `hint` for help"
    case .goBack: "type `previous` to go back"
    case .nextExercise: "press Enter for the next exercise"
    case .conditionHolds: "yes"
    case .conditionFails: "no"
    }
  }
}

extension SharedState {
  /// Returns a hint's wording for the current interface: full-screen, or the line-based `--plain`
  /// mode.
  package func hint(_ hint: NextStepHint) -> String {
    // A settings file from an earlier release may use the key for something else.
    if hint == .outcome, !display.isPlainMode, keys.binding(.outcome)?.keys.isEmpty == true {
      return "type \(keys.typing("outcome")) for the result"
    }
    if hint == .listParts, !display.isPlainMode,
      keys.binding(.listParts)?.keys.isEmpty == true
    {
      return "type \(keys.typing("parts"))"
    }
    if hint == .nextLessonStop, hasPlainFile { return self.hint(.playFile) }
    return display.isPlainMode ? hint.plainModeText : hint.fullScreenText(keys)
  }
}
