package import PBFT
package import Simulation

/// A teaching instruction in a scenario file, such as one that selects a tab, asks a question or
/// sets a task.
///
/// Only `outcome` affects the cluster, by letting it run.
package indirect enum LessonLine: Hashable, Sendable {
  /// `show view-change 1`: switches to the named tab.
  case show(TabSelection)
  /// `focus R1`: selects the named replica.
  case focus(ReplicaID)
  /// `big on`: switches on big mode, the enlarged layout for projectors.
  case bigMode(Bool)
  /// `values on`: shows the values that each replica stores.
  case storedValues(Bool)
  /// `omit R3 details`: leaves out parts of the screen until the next `omit` line.
  case omit([OmittedPart])
  /// `terminal "…"`: text about keys or tabs, which follows the narration except on web pages.
  case terminalText(String, inPlainMode: String? = nil)
  /// `point R1 prepared 1`: highlights an item on screen the next time that the lesson waits for
  /// the learner.
  ///
  /// The value is nil for `point off`, which removes all highlights.
  case highlight(HighlightTarget?)
  /// `slide` or `overlap`: a picture for the next stop, in place of the cluster.
  case picture(StopPicture)
  /// `screen quorums R2 seq=2`: the screen of the next stop only, which is drawn as in free play.
  case screen(ShownScreen)
  /// `speaker "…"`: a note that only the presenter sees.
  case presenterNote(String)
  /// `ask "…"`: pauses the lesson to ask the learner a question.
  case ask(String)
  case choice(Choice)
  /// `answer EXPRESSION`: computes a question's correct answer from the cluster's state when the
  /// answer is revealed.
  ///
  /// For example, `answer R1 lacks COMMIT 1` gives the number of COMMITs that R1 still needs for
  /// sequence number 1.
  case answer(AnswerExpression)
  /// `because "…"`: explains why a question's answer is correct.
  case answerExplanation(AnswerExplanation)
  /// `reveal "…"`: pauses the lesson to show the correct answer.
  case reveal(String?)
  /// `free "…"` lets the learner experiment freely; `task "…"` does so with goals that are scored.
  case freePlay(String), task(String)
  /// `when CONDITION say "…"`: shows the text once the condition holds.
  case conditionalText(Condition, String)
  /// `until R2 executed 3`: the condition that the learner should try to make true while
  /// experimenting.
  case targetCondition(Condition, text: String? = nil)
  case goal(Goal)
  /// `allow crash restart`: lists the commands that the learner may use.
  ///
  /// `step` and `run` are allowed even if they are not listed.
  case allowedCommands([String])
  case limit(Limit)
  case hint(String)
  /// `solution crash R0`: one command of the task's shortest known solution.
  case solution(Command)
  /// `solution omitted`: the task has a solution, which this copy leaves out.
  case omittedSolution
  /// `outcome` runs to the outcome and stops there; `play-answer` also stops after each round.
  case outcome(playsRounds: Bool)
  case questionMarker(QuestionMarker)

  /// One option of a multiple-choice question.
  package struct Choice: Hashable, Sendable {
    package let text: String
    package let correctness: Correctness?
    /// The feedback for this choice, written as `because "…"`.
    package let feedback: String?

    /// The criterion that makes a choice correct.
    package enum Correctness: Hashable, Sendable {
      /// The scenario declares the choice correct.
      case alwaysCorrect
      /// The choice is correct if the condition holds when the answer is revealed.
      case correctIf(Condition)
    }

    package init(_ text: String, _ correctness: Correctness? = nil, because feedback: String? = nil)
    {
      (self.text, self.correctness, self.feedback) = (text, correctness, feedback)
    }
  }

  /// An explanation of why a question's answer is correct.
  package enum AnswerExplanation: Hashable, Sendable {
    case text(String)
    /// An explanation that the program generates from the cluster's state.
    ///
    /// For example, `because why R1 committed 1` explains why R1 has, or has not, committed
    /// sequence number 1.
    case query(Query)
  }

  /// A condition that the learner must achieve or maintain in a task, and the points that it earns.
  package struct Goal: Hashable, Sendable {
    package let points: Int
    package let text: String?
    package let condition: Condition
    /// Whether the condition must hold throughout (`keep`), rather than become true once (`goal`).
    package let mustHoldThroughout: Bool

    package init(
      _ condition: Condition, points: Int = 1, text: String? = nil, mustHoldThroughout: Bool = false
    ) {
      (self.points, self.text, self.condition, self.mustHoldThroughout) = (
        points, text, condition, mustHoldThroughout
      )
    }
  }

  /// A limit on the commands, faults or time that the learner may use in a task.
  package enum Limit: Hashable, Sendable {
    /// `limit 12 commands`: the maximum number of commands, not counting `step` and `run`.
    case commands(Int)
    /// `limit 1 fault`: the maximum number of replicas that may be faulty at the same time.
    case faults(Int)
    /// `limit 30s`: the goals must be reached within this much simulated time after the learner's
    /// last command.
    case time(Duration)
  }
}

extension LessonLine {
  /// Whether the lesson waits for the learner at this line.
  package var isLessonStop: Bool {
    switch self {
    case .ask, .reveal, .freePlay, .task, .outcome: true
    default: false
    }
  }

  /// The text to show the learner if this instruction pauses the lesson, such as the question of an
  /// `ask` line.
  package var caption: String? {
    switch self {
    case .ask(let text), .freePlay(let text), .task(let text): text
    case .reveal(let text): text
    default: nil
    }
  }

  /// Whether this line adds detail to the preceding lesson stop (a line at which the lesson waits).
  ///
  /// For example, a `hint` belongs to the `task` above it.
  package var belongsToPreviousLessonStop: Bool {
    switch self {
    case .choice, .answer, .answerExplanation, .conditionalText, .targetCondition, .goal,
      .allowedCommands, .limit, .hint, .solution, .omittedSolution, .presenterNote:
      true
    case .show, .focus, .bigMode, .storedValues, .omit, .terminalText, .highlight, .picture,
      .screen, .ask, .reveal, .freePlay, .task, .outcome, .questionMarker:
      false
    }
  }

  /// The line in scenario syntax.
  package var text: String {
    switch self {
    case .show(let tabSelection): "show \(tabSelection.text)"
    case .focus(let replica): "focus \(replica)"
    case .bigMode(let isOn): "big \(isOn ? "on" : "off")"
    case .storedValues(let isOn): "values \(isOn ? "on" : "off")"
    case .omit(let parts):
      "omit " + (parts.isEmpty ? "nothing" : parts.map(\.text).joined(separator: " "))
    case .terminalText(let text, let plainText):
      "terminal \(quoted(text))" + (plainText.map { " plain \(quoted($0))" } ?? "")
    case .highlight(let target): "point \(target?.text ?? "off")"
    case .picture(let picture): picture.text
    case .screen(let screen): "screen " + screen.text
    case .presenterNote(let text): "speaker \(quoted(text))"
    case .ask(let text): "ask \(quoted(text))"
    case .choice(let choice): choice.line
    case .answer(let expression): "answer \(expression.text)"
    case .answerExplanation(.text(let text)): "because \(quoted(text))"
    case .answerExplanation(.query(let query)): "because \(query.text)"
    case .reveal(let text): "reveal" + (text.map { " " + quoted($0) } ?? "")
    case .freePlay(let text): "free \(quoted(text))"
    case .task(let text): "task \(quoted(text))"
    case .conditionalText(let condition, let text): "when \(condition.text) say \(quoted(text))"
    case .targetCondition(let condition, let text):
      "until " + (text.map { quoted($0) + " " } ?? "") + condition.text
    case .goal(let goal): goal.line
    case .allowedCommands(let words): "allow \(words.joined(separator: " "))"
    case .limit(.commands(let count)): "limit \(pluralised(count, "command"))"
    case .limit(.faults(let count)): "limit \(pluralised(count, "fault"))"
    case .limit(.time(let time)): "limit \(time.text)"
    case .outcome(let playsRounds): playsRounds ? "play-answer" : "outcome"
    case .questionMarker(let marker): marker.text
    case .hint(let text): "hint \(quoted(text))"
    case .solution(let command): "solution \(command.text)"
    case .omittedSolution: "solution omitted"
    }
  }
}

extension LessonLine.Choice {
  fileprivate var line: String {
    let correctnessSuffix =
      switch correctness {
      case nil: ""
      case .alwaysCorrect: " right"
      case .correctIf(let condition): " if \(condition.text)"
      }
    return "choice \(quoted(text))\(correctnessSuffix)"
      + (feedback.map { " because \(quoted($0))" } ?? "")
  }
}

extension LessonLine.Goal {
  fileprivate var line: String {
    "\(mustHoldThroughout ? "keep" : "goal") \(points == 1 ? "" : "\(points) ")"
      + (text.map { quoted($0) + " " } ?? "") + condition.text
  }
}
