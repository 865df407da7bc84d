internal import FileFormats
internal import Language

/// The grades for one exercise, which can be written as plain text or in a machine-readable format.
package struct GradeReport: Sendable {
  package let exerciseTitle: String
  package let grades: [Grade]
  /// When grading began and ended, in milliseconds since 1970.
  package let startTime, endTime: Int

  package init(exerciseTitle: String, grades: [Grade], startTime: Int = 0, endTime: Int = 0) {
    (self.exerciseTitle, self.grades, self.startTime, self.endTime) = (
      exerciseTitle, grades, startTime, endTime
    )
  }

  package enum Format: String, Hashable, Sendable, CaseIterable {
    case text, json, gradescope, classroom50, exercism, junit, tap, ctrf, csv

    /// Whether the format describes a single submission, so that each submission needs its own
    /// file.
    package var isSingleSubmission: Bool { [.gradescope, .classroom50, .exercism].contains(self) }

    /// Whether the format has a place for ``Grade/warnings``.
    package var includesWarnings: Bool { [.text, .json, .gradescope].contains(self) }
  }

  /// The key-value pairs that the Classroom 50 grading platform supplies about a submission and
  /// expects back in the result.
  package typealias SubmissionMetadata = [(String, String)]

  package func text(_ format: Format, context: SubmissionMetadata = []) -> String {
    switch format {
    case .text: plainText
    case .json: json.text + "\n"
    case .gradescope: gradescopeReport(for: grades[0]).text + "\n"
    case .classroom50: classroom50Report(for: grades[0], context).text + "\n"
    case .exercism: exercismReport(for: grades[0]).text + "\n"
    case .junit: junitXML
    case .tap: tapReport
    case .ctrf: ctrfReport.text + "\n"
    case .csv: csv
    }
  }

  var reviewCount: Int { grades.count { $0.review != nil } }

  /// The number of results that are marked for review, as a sentence; nil if there are none.
  package var reviewSummary: String? {
    reviewCount == 0
      ? nil
      : "\(pluralised(reviewCount, "result")) \(reviewCount == 1 ? "is" : "are") marked for review"
  }

  private var plainText: String {
    var lines: [String] = []
    for grade in grades {
      lines.append("\(grade.submissionName): \(grade.points) of \(grade.maxPoints) points")
      if let problem = grade.submissionError {
        lines.append("  line \(problem.line): \(problem.text)")
      }
      lines += grade.reviewLines.map { "  " + $0 }
      lines += grade.warnings.map { "  " + $0.description }
      for goal in grade.goals {
        let stepSuffix = goal.reachedOrViolatedStep.map { " (step \($0))" } ?? ""
        lines.append("  \(goal.isReached ? "+" : "-")\(goal.points) \(goal.text)\(stepSuffix)")
        lines += goal.reasons.map { "       \($0)" }
      }
    }
    if grades.count > 1 {
      lines.append(
        "\(grades.count(where: \.hasFullMarks)) of \(grades.count) submissions reached every goal")
    }
    lines += [reviewSummary].compactMap(\.self)
    return lines.map { $0.escapingControlCharacters + "\n" }.joined()
  }
}

extension Grade {
  /// The sentence that marks the grade for review, if there is one.
  var reviewLines: [String] { review.map { [$0.description] } ?? [] }

  /// Returns the mark for review and the reasons why a goal was missed, one per line.
  func explanation(_ goal: Goal) -> String {
    let problemLines = submissionError.map { ["line \($0.line): \($0.text)"] } ?? []
    return (reviewLines + (goal.isReached ? [] : problemLines + goal.reasons))
      .map(\.escapingControlCharacters).joined(separator: "\n")
  }
}
