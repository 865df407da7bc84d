internal import FileFormats

/// The report in CSV format (RFC 4180), for import into a gradebook.
extension GradeReport {
  /// A header, then one row for each submission, with the points of each goal, the mark for review,
  /// the graded branch and the exercise.
  var csv: String {
    let goalHeadings: [String] = (grades.first?.goals ?? []).enumerated().map {
      "goal \($0.offset + 1): \($0.element.text)".escapedForCSV
    }
    let header: [String] = ["student", "points", "max_points", "commands", "file", "problem"]
    let rows: [[String]] = grades.map { grade in
      let problem: String = grade.submissionError?.description ?? ""
      return [
        (grade.student ?? grade.submissionName).escapedForCSV, "\(grade.points)",
        "\(grade.maxPoints)",
        "\(grade.commandCount)", grade.submissionName.escapedForCSV, problem.escapedForCSV,
      ] + grade.goals.map { "\($0.isReached ? $0.points : 0)" }
        + [
          grade.review?.description ?? "", grade.branch ?? "", exerciseFile,
        ].map(\.escapedForCSV)
    }
    return ([header + goalHeadings + ["review", "branch", "exercise"]] + rows).map {
      $0.joined(separator: ",") + "\r\n"
    }
    .joined()
  }
}
