internal import FileFormats
internal import Language

/// The grades for one exercise, which can be written as plain text or in a machine-readable format.
package struct GradeReport: Sendable {
  package let exerciseTitle: String
  /// The path of the exercise, or a phrase that names a built-in one.
  package let exerciseFile: String
  package let grades: [Grade]
  /// When grading began and ended, in milliseconds since 1970.
  package let startTime, endTime: Int

  package init(
    exerciseTitle: String, exerciseFile: String, grades: [Grade], startTime: Int = 0,
    endTime: Int = 0
  ) {
    self.exerciseTitle = exerciseTitle
    self.exerciseFile = exerciseFile
    self.grades = grades
    self.startTime = startTime
    self.endTime = endTime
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

  var exerciseLine: String { "exercise: \(exerciseFile)" }

  var reviewCount: Int { grades.count { $0.review != nil } }

  /// The number of results that are marked for review, as a sentence; nil if there are none.
  package var reviewSummary: String? {
    reviewCount == 0
      ? nil
      : "\(pluralised(reviewCount, "result")) \(agreeing("are", with: reviewCount)) marked for review"
  }

  private var plainText: String {
    var lines: [String] = []
    for grade in grades {
      lines.append("\(grade.submissionName): \(grade.points) of \(grade.maxPoints) points")
      lines += grade.remarks.map { "  " + $0 }
      lines += grade.warnings.map { "  " + $0.description }
      for goal in grade.goals {
        let stepSuffix = goal.reachedOrViolatedStep.map { " (step \($0))" } ?? ""
        lines.append("  \(goal.isReached ? "+" : "-")\(goal.points) \(goal.text)\(stepSuffix)")
        lines += goal.reasons.map { "       \($0)" }
      }
    }
    lines.append(exerciseLine)
    if grades.count > 1 {
      lines.append(
        "\(grades.count(where: \.hasFullMarks)) of \(grades.count) submissions reached every goal")
    }
    lines += [reviewSummary].compactMap(\.self)
    return lines.map { $0.escapingControlCharacters + "\n" }.joined()
  }
}

extension Grade {
  /// The mark for review, the graded branch and the problem, as far as the grade has them.
  var remarks: [String] {
    [review?.description, branch.map { "branch \($0)" }, submissionError?.description]
      .compactMap { $0?.escapingControlCharacters }
  }

  /// Returns the remarks and the reasons why a goal was missed, one per line.
  func explanation(_ goal: Goal) -> String {
    (remarks + goal.reasons.map(\.escapingControlCharacters)).joined(separator: "\n")
  }
}
