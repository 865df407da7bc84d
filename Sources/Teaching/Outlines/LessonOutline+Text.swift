internal import FileFormats
package import Language
package import Scenarios

/// Renders the teacher's outline of a lesson as Markdown or as a single HTML file.
extension LessonOutline {
  /// The lesson's metadata, such as audience and duration, without empty entries.
  private var metadataEntries: [(name: String, text: String)] {
    let metadata = scenario.metadata
    return [
      ("Audience", metadata.audience ?? ""),
      ("Time", metadata.minutes.map { "\($0) minutes" } ?? ""),
      ("Sections of the paper", metadata.sections.joined(separator: ", ")),
      ("Prerequisites", metadata.prerequisites.joined(separator: ", ")),
      ("Questions answered", metadata.topics.map(\.question).joined(separator: " ")),
    ].filter { !$0.1.isEmpty }
  }

  package var markdown: String { markdown(level: 1) }

  /// Returns the outline with its title as a heading of this level.
  func markdown(level: Int) -> String {
    let marks: String = String(repeating: "#", count: level)
    var lines = ["\(marks) \((scenario.title ?? "A lesson").escapedForMarkdown)", ""]
    lines += metadataEntries.map { "- \($0.name): \($0.text.escapedForMarkdown)" }
    for (index, stop) in lessonStops.enumerated() {
      lines += ["", "\(marks)# Stop \(index + 1)", ""]
      if !stop.text.isEmpty { lines += [stop.text.escapedForMarkdown, ""] }
      lines += stop.notes.map { "> \($0.escapedForMarkdown)" }
      lines += details(stop).map { "- \($0.escapedForMarkdown)" }
    }
    return lines.joined(separator: "\n") + "\n"
  }

  package var html: String { Self.page(titled: scenario.title ?? "A lesson", body: htmlLines) }

  static func page(titled title: String, body: [String]) -> String {
    let head: [String] = [
      "<!DOCTYPE html>", "<html lang=\"en\"><head><meta charset=\"utf-8\">",
      "<title>\(title.escapedForXML)</title>",
      "<style>body{font:11pt/1.45 Georgia,serif;max-width:44em;margin:2em auto;padding:0 1em}"
        + "h1{font-size:15pt}h2{font-size:11pt;margin-bottom:0}blockquote{color:#555}</style></head><body>",
    ]
    return (head + body + ["</body></html>", ""]).joined(separator: "\n")
  }

  var htmlLines: [String] {
    var lines: [String] = ["<h1>\((scenario.title ?? "A lesson").escapedForXML)</h1>", "<ul>"]
    lines += metadataEntries.map { "<li>\($0.name): \($0.text.escapedForXML)</li>" } + ["</ul>"]
    for (index, stop) in lessonStops.enumerated() {
      lines.append("<h2>Stop \(index + 1)</h2>")
      if !stop.text.isEmpty { lines.append("<p>\(stop.text.escapedForXML)</p>") }
      lines += stop.notes.map { "<blockquote>\($0.escapedForXML)</blockquote>" }
      let details = details(stop)
      if !details.isEmpty {
        lines.append("<ul>" + details.map { "<li>\($0.escapedForXML)</li>" }.joined() + "</ul>")
      }
    }
    return lines
  }

  /// Returns the outline's bullet points for one place where the lesson waits, such as a question's
  /// answer or a task's goals.
  private func details(_ stop: LessonStop) -> [String] {
    if let question = stop.question, let solution = stop.solution {
      return ["Answer: \(question.correctAnswerText(solution))"] + solution.explanationTexts
    }
    if let question = stop.question {
      return question.choices.isEmpty
        ? ["Students type: \(question.answerKind?.expectedInputText ?? "an answer")"]
        : question.listedChoices
    }
    guard let assignment = stop.assignment else { return stop.answerTexts }
    return assignment.goals.map { "Goal: \($0.text ?? $0.condition.text)" }
      + assignment.hints.map { "Hint: \($0)" }
      + (assignment.solution.isEmpty
        ? [] : ["Solution: \(assignment.solution.map(\.text).joined(separator: "; "))"])
  }
}

/// The index of the course: its lessons in order, and which of them cover each topic.
package struct CourseIndex: Sendable {
  /// The name and scenario of each lesson.
  private let lessons: [(name: String, scenario: Scenario)]
  private let exercises: [(name: String, scenario: Scenario)]

  package init(lessons: [(String, Scenario)], exercises: [(String, Scenario)]) {
    self.lessons = lessons.map { ($0.0, $0.1) }
    self.exercises = exercises.map { ($0.0, $0.1) }
  }

  package var markdown: String {
    var lines = [
      "## Lessons", "", "| Lesson | Subject | Minutes | Sections of the paper |",
      "|---|---|---|---|",
    ]
    for (name, scenario) in lessons {
      let metadata = scenario.metadata
      lines.append(
        "| `\(name)` | \((scenario.title ?? "").escapedForMarkdown) | \(metadata.minutes.map(String.init) ?? "") | "
          + "\(metadata.sections.joined(separator: ", ").escapedForMarkdown) |")
    }
    lines += [
      "", "## Index of topics", "",
      "| `topic` | Question | Section of the paper | Lessons | Quiz questions and exercises |",
      "|---|---|---|---|---|",
    ]
    for topic in CourseTopic.allCases {
      func namesCoveringTopic(_ entries: [(name: String, scenario: Scenario)]) -> [String] {
        entries.filter { $0.scenario.metadata.topics.contains(topic) }.map { "`\($0.name)`" }
      }
      let quizKindOptions = QuizKind.allCases.filter { $0.topic == topic }.map {
        "`--kind \($0.keyword)`"
      }
      let lessonNames = namesCoveringTopic(lessons).joined(separator: ", ")
      lines.append(
        "| `\(topic.keyword)` | \(topic.question) | \(topic.section) | \(lessonNames) | "
          + "\((quizKindOptions + namesCoveringTopic(exercises)).joined(separator: ", ")) |")
    }
    return lines.joined(separator: "\n") + "\n"
  }
}
