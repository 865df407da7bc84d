package import Language
internal import PBFT
internal import PromptLanguage
package import Scenarios
internal import Simulation

/// Makes copies of exercises and lectures for students, and counts what it leaves out of them.
package struct Handout: Sendable {
  private let keepsHints: Bool
  private var solutionCount: Int = 0
  private var hintCount: Int = 0
  private var speakerNoteCount: Int = 0
  private var commentCount: Int = 0
  private var hadSession: Bool = false

  /// Unless `keepsHints` is set, a hint that contains the solution is left out too.
  package init(keepsHints: Bool) { self.keepsHints = keepsHints }

  /// A sentence such as "left out 1 solution and 2 speaker notes".
  package var report: String {
    let counts: [(count: Int, noun: String)] = [
      (solutionCount, "solution"), (hintCount, "hint"), (speakerNoteCount, "speaker note"),
      (commentCount, "comment"),
    ]
    let items: [String] =
      counts.filter { $0.count > 0 }.map { pluralised($0.count, $0.noun) }
      + (hadSession ? ["the saved session"] : [])
    guard !items.isEmpty else { return "there was nothing to leave out" }
    return "left out \(items.joinedAsList())"
      + (hintCount > 0 ? "; `--keep-hints` keeps the hints that contain a solution" : "")
  }

  /// Returns a lecture that needs no file beside it, since such a file would have the solutions.
  package mutating func copy(of lecture: Lecture) -> Lecture {
    var copy: Lecture = lecture
    commentCount += lecture.heading.comments.texts.count
    copy.heading.comments = Comments()
    copy.parts = lecture.parts.map { part in
      commentCount += part.commentsInLecture.count
      var student = Lecture.Part(self.copy(of: part.scenario, with: part.comments))
      if case .builtIn = part.source { student.source = part.source }
      return student
    }
    return copy
  }

  /// Comments are left out because only their author knows whether they give something away.
  package mutating func copy(of scenario: Scenario, with comments: Comments) -> Scenario {
    commentCount += comments.texts.count
    hadSession = hadSession || scenario.session != nil
    var copy: Scenario = scenario
    copy.session = nil
    copy.lines = []
    var assignment: Assignment?
    var isSolutionMarked: Bool = false
    for (index, line) in scenario.lines.enumerated() {
      if let next = scenario.assignment(at: index) {
        assignment = next
        isSolutionMarked = false
      }
      switch line.statement {
      case .lesson(.presenterNote): speakerNoteCount += 1
      case .lesson(.solution):
        guard !isSolutionMarked else { continue }
        copy.lines.append(Scenario.Line(line.number, .lesson(.omittedSolution)))
        isSolutionMarked = true
        solutionCount += 1
      case .lesson(.hint(let text))
      where !keepsHints && Self.reveals(text, assignment, of: scenario):
        hintCount += 1
      default: copy.lines.append(line)
      }
    }
    return copy
  }

  /// Returns whether a hint has a command of the solution, or other commands that solve the task.
  private static func reveals(_ hint: String, _ assignment: Assignment?, of scenario: Scenario)
    -> Bool
  {
    guard let assignment else { return false }
    let solution: [Command] = assignment.solution.filter(\.countsTowardsCommandLimit)
    if solution.contains(where: { hint.containsAsWords($0.text) }) { return true }
    let exercise: Exercise? = (try? Exercise(scenario)).flatMap {
      $0.assignment.text == assignment.text ? $0 : nil
    }
    let context = PromptContext(exercise?.history.world ?? World(scenario.configuration))
    // A backtick ends a command, which could otherwise take in the next words.
    let actions: [Submission.Action] = hint.split(separator: "`").flatMap { words in
      Submission.Action.actions(within: String(words), in: context).filter {
        // The noun "request" is a command too, with a default client.
        guard case .command(.request(let client, _)) = $0 else { return true }
        return words.contains(client.description)
      }
    }
    for case .command(let command) in actions where solution.contains(command) { return true }
    guard let exercise, !actions.isEmpty else { return false }
    var run: AnswerRun = AnswerRun(exercise)
    run.play(actions, ofLine: 1)
    return run.grade(named: "").hasFullMarks
  }
}

extension String {
  /// Returns whether the text has a command's words, also directly beside punctuation or another script.
  fileprivate func containsAsWords(_ command: String) -> Bool {
    ranges(of: command).contains { range in
      let neighbours: [Character?] = [
        self[..<range.lowerBound].last, self[range.upperBound...].first,
      ]
      return !neighbours.compactMap(\.self).contains { $0.isASCII && ($0.isLetter || $0.isNumber) }
    }
  }
}
