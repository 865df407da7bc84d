internal import Evidence
internal import Language
internal import PBFT
internal import PromptLanguage
internal import Scenarios
internal import Simulation

extension Submission {
  /// A move in time whose distance depends on the run.
  enum Jump: Sendable {
    case navigation(TimeCommand)
    case outcome
    /// Goes to the next event that changes protocol state, as `forward` does in plain mode.
    case significantEvent
    case undo, redo
  }
}

extension Submission.Jump {
  private static let stepsPerCheck: Int = 100

  /// Returns whether a line is a command of plain mode that depends on its menu, its questions or its lesson.
  static func needsSession(_ line: String) -> Bool {
    ["backward", "previous", "reset", "take-back"].contains(line)
      || ["play-answer", "retract", "what-if"].contains(line.prefix { $0 != " " })
  }

  /// Reads a word that is a jump in plain mode, or `undo` or `redo`, which are jumps only here.
  init?(word: String) {
    switch word {
    case "round": self = .navigation(.next(.round))
    case "phase": self = .navigation(.next(.phase))
    case "event": self = .navigation(.next(.event))
    case "undo": self = .undo
    case "redo": self = .redo
    default: return nil
    }
  }

  init?(_ command: PromptCommand) {
    switch command {
    case .search(.outcome): self = .outcome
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
    }
  }

  /// Returns the step that the jump leads to, and how long it then waits.
  ///
  /// The steps that are simulated to find it are subtracted from `budget`.
  func destination(in history: History, _ undoLog: UndoLog, budget: inout Int)
    throws(CommandError) -> (step: Int, wait: Duration?)
  {
    func spend(_ steps: Int) throws(CommandError) {
      budget -= steps
      if budget < 0 { throw CommandError("the jumps of this submission take too many steps") }
    }
    var copy: History = history
    // A jump can replay the run so far.
    try spend(history.step)
    switch self {
    case .undo: return (history.step - undoLog.stepsBack(in: history), nil)
    case .redo: return (history.step + undoLog.stepsForward(in: history), nil)
    case .outcome:
      var trial: OutcomeTrial = OutcomeTrial(history, findsRemedies: false)
      while true {
        try spend(Self.stepsPerCheck)
        guard let outcome = trial.advance(events: Self.stepsPerCheck) else { continue }
        return (max(outcome.world.step, history.step), outcome.remainingTime)
      }
    case .navigation(let command):
      var operation: ResumableOperation = ResumableOperation(command)
      var steps: Int
      repeat {
        steps = Self.stepsPerCheck
        try spend(steps)
      } while try !operation.proceed(in: &copy, for: &steps)
    case .significantEvent:
      repeat {
        try spend(1)
        try copy.advance()
      } while copy.skipsCurrentStep(startingAt: (history.step, history.world.now))
    }
    return (copy.step, nil)
  }
}

extension PromptCommand {
  /// A written answer has no branches, so there a wording of `undo` or `redo` moves in time.
  var meaningInWrittenAnswer: PromptCommand {
    switch self {
    case .screen(.withoutArguments(.undo)): .statement(.historyCommand(.back(1)))
    case .screen(.withoutArguments(.redo)): .statement(.historyCommand(.forward(1)))
    default: self
    }
  }
}
