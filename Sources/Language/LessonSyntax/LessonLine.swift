package import PBFT
package import Simulation

/// A line of a scenario that teaches: it selects a tab, asks a question or sets a task.
///
/// None of these lines affects the cluster.
package enum LessonLine: Hashable, Sendable {
  /// `show view-change 1`: the lesson turns to this page.
  case show(TabSelection)
  /// `focus R1`.
  case focus(ReplicaID)
  /// `big on`: fewer things, larger.
  case big(Bool)
  /// `point R1 prepared 1`: marked until the next stop; `point off` takes all marks away.
  case point(HighlightTarget?)
  /// `speaker "…"`: for the teacher alone.
  case presenterNote(String)
  /// `ask "…"`: a stop at which the learner answers.
  case ask(String)
  case choice(Choice)
  /// `answer R1 lacks COMMIT 1`: what the cluster says when the answer is revealed.
  case answer(AnswerExpression)
  case because(Cause)
  /// `reveal "…"`: a stop at which the answer is told.
  case reveal(String?)
  /// `free "…"`: the learner does what he likes; `task "…"`: with goals that are judged.
  case free(String), task(String)
  /// `when R1 changing 1 "…"`: what is said once this is so.
  case when(Condition, String)
  /// `until R2 executed 3`: what free play leads to.
  case until(Condition, text: String? = nil)
  case goal(Goal)
  /// `allow crash restart`: no other commands.
  case allow([String])
  case limit(Limit)
  case hint(String)
  /// `solution crash R0`: a command of the shortest known way.
  case solution(Command)

  /// One of several answers.
  package struct Choice: Hashable, Sendable {
    package let text: String
    package let mark: Mark?
    /// `because "…"`: what is to be said of this choice.
    package let remark: String?

    /// What makes it right.
    package enum Mark: Hashable, Sendable {
      /// The page says so.
      case right
      /// This is true when the answer is revealed.
      case given(Condition)
    }

    package init(_ text: String, _ mark: Mark? = nil, because remark: String? = nil) {
      (self.text, self.mark, self.remark) = (text, mark, remark)
    }
  }

  /// Why an answer is right.
  package enum Cause: Hashable, Sendable {
    case text(String)
    /// `because why R1 committed 1`: as the cluster explains it.
    case query(Query)
  }

  /// What a task is to lead to.
  package struct Goal: Hashable, Sendable {
    package let points: Int
    package let text: String?
    package let condition: Condition
    /// `keep`: it must be so all the time; else it must come true once.
    package let isKept: Bool

    package init(_ condition: Condition, points: Int = 1, text: String? = nil, isKept: Bool = false)
    {
      (self.points, self.text, self.condition, self.isKept) = (points, text, condition, isKept)
    }
  }

  /// What a task may cost.
  package enum Limit: Hashable, Sendable {
    /// `limit 12 commands`: other than `step` and `run`.
    case commands(Int)
    /// `limit 1 fault`: so many replicas may be faulty at one moment.
    case faults(Int)
    /// `limit 30s`: of virtual time from the last command on.
    case time(Duration)
  }
}

extension LessonLine {
  /// Whether a lesson waits here.
  package var isStop: Bool {
    switch self {
    case .ask, .reveal, .free, .task: true
    default: false
    }
  }

  /// What is said where a lesson waits.
  package var caption: String? {
    switch self {
    case .ask(let text), .free(let text), .task(let text): text
    case .reveal(let text): text
    default: nil
    }
  }

  /// Whether it belongs to the stop before it, and leads nowhere.
  package var isPart: Bool {
    switch self {
    case .choice, .answer, .because, .when, .until, .goal, .allow, .limit, .hint, .solution,
      .presenterNote:
      true
    case .show, .focus, .big, .point, .ask, .reveal, .free, .task: false
    }
  }

  /// As the language writes it.
  package var text: String {
    switch self {
    case .show(let tabSelection): "show \(tabSelection.text)"
    case .focus(let replica): "focus \(replica)"
    case .big(let isOn): "big \(isOn ? "on" : "off")"
    case .point(let pointer): "point \(pointer?.text ?? "off")"
    case .presenterNote(let text): "speaker \(quoted(text))"
    case .ask(let text): "ask \(quoted(text))"
    case .choice(let choice): choice.line
    case .answer(let expression): "answer \(expression.text)"
    case .because(.text(let text)): "because \(quoted(text))"
    case .because(.query(let query)): "because \(query.text)"
    case .reveal(let text): "reveal" + (text.map { " " + quoted($0) } ?? "")
    case .free(let text): "free \(quoted(text))"
    case .task(let text): "task \(quoted(text))"
    case .when(let condition, let text): "when \(condition.text) say \(quoted(text))"
    case .until(let condition, let text):
      "until " + (text.map { quoted($0) + " " } ?? "") + condition.text
    case .goal(let goal): goal.line
    case .allow(let words): "allow \(words.joined(separator: " "))"
    case .limit(.commands(let count)): "limit \(pluralised(count, "command"))"
    case .limit(.faults(let count)): "limit \(pluralised(count, "fault"))"
    case .limit(.time(let time)): "limit \(time.text)"
    case .hint(let text): "hint \(quoted(text))"
    case .solution(let command): "solution \(command.text)"
    }
  }
}

extension LessonLine.Choice {
  fileprivate var line: String {
    let mark =
      switch mark {
      case nil: ""
      case .right: " right"
      case .given(let condition): " if \(condition.text)"
      }
    return "choice \(quoted(text))\(mark)" + (remark.map { " because \(quoted($0))" } ?? "")
  }
}

extension LessonLine.Goal {
  fileprivate var line: String {
    "\(isKept ? "keep" : "goal") \(points == 1 ? "" : "\(points) ")"
      + (text.map { quoted($0) + " " } ?? "") + condition.text
  }
}
