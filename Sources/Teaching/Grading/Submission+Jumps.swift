internal import Language
internal import PromptLanguage
internal import Simulation

extension Submission {
  /// A move in time, or to another branch, whose distance depends on the run.
  enum Jump: Sendable {
    case navigation(TimeCommand)
    case outcome
    /// Goes to the next event that changes protocol state, as `forward` does in plain mode.
    case significantEvent
    case undo, redo
    case retract(step: Int?)
  }
}

extension Submission.Jump {
  /// Returns whether a line is a command of plain mode that depends on its menu, its questions or its lesson.
  static func needsSession(_ line: String) -> Bool {
    ["backward", "previous", "reset", "take-back"].contains(line)
      || ["play-answer", "what-if"].contains(line.prefix { $0 != " " })
  }

  /// Reads a word that is a jump in plain mode.
  init?(word: String) {
    switch word {
    case "round": self = .navigation(.next(.round))
    case "phase": self = .navigation(.next(.phase))
    case "event": self = .navigation(.next(.event))
    default: return nil
    }
  }

  init?(_ command: PromptCommand) {
    switch command {
    case .search(.outcome): self = .outcome
    case .search(.replayWithoutCommand(let step)): self = .retract(step: step)
    case .screen(.withoutArguments(.undo)): self = .undo
    case .screen(.withoutArguments(.redo)): self = .redo
    case .statement(.historyCommand(let move)):
      switch move {
      case .next, .previous, .back, .backFor, .backUntil, .goTo(_, nil), .goToTime:
        self = .navigation(move)
      default: return nil
      }
    default: return nil
    }
  }

  var text: String {
    switch self {
    case .navigation(let command): command.text
    case .outcome: "outcome"
    case .significantEvent: "forward"
    case .undo: "undo"
    case .redo: "redo"
    case .retract(let step): SearchCommand.replayWithoutCommand(step: step).text
    }
  }
}
