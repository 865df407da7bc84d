internal import FileFormats
internal import Language

/// Converts a grade report to test-result formats that CI servers can read.
extension GradeReport {
  /// The report as JUnit XML, with one test suite for each submission.
  var junitXML: String {
    let allGoals = grades.flatMap(\.goals)
    var lines = [
      "<?xml version=\"1.0\" encoding=\"UTF-8\"?>",
      "<testsuites name=\"\(exerciseTitle.escapedForXML)\" tests=\"\(allGoals.count)\" "
        + "failures=\"\(allGoals.count { !$0.isReached })\">",
    ]
    for grade in grades {
      lines.append(
        "  <testsuite name=\"\(grade.submissionName.escapedForXML)\" tests=\"\(grade.goals.count)\" "
          + "failures=\"\(grade.goals.count { !$0.isReached })\">")
      for goal in grade.goals {
        let openingTag =
          "    <testcase classname=\"\(grade.submissionName.escapedForXML)\" name=\"\(goal.text.escapedForXML)\""
        lines.append(
          goal.isReached
            ? "\(openingTag)/>"
            : "\(openingTag)><failure message=\"\((goal.reasons.first ?? "not reached").escapedForXML)\">"
              + "\(grade.explanation(goal).escapedForXML)</failure></testcase>")
      }
      let output: [String] = grade.remarks + [exerciseLine.escapingControlCharacters]
      lines.append("    <system-out>\(output.joined(separator: "\n").escapedForXML)</system-out>")
      lines.append("  </testsuite>")
    }
    return (lines + ["</testsuites>", ""]).joined(separator: "\n")
  }

  /// The report in version 13 of the Test Anything Protocol, the latest that Perl's `prove`
  /// supports.
  var tapReport: String {
    let allGoals = grades.flatMap { grade in grade.goals.map { (grade, $0) } }
    var lines = ["TAP version 13", "1..\(allGoals.count)"]
    for (index, (grade, goal)) in allGoals.enumerated() {
      let name = "\(grade.submissionName): \(goal.text)".escapedForTAP
      lines.append("\(goal.isReached ? "ok" : "not ok") \(index + 1) - \(name)")
      lines += grade.explanation(goal).split(separator: "\n").map { "# \($0)" }
    }
    lines.append("# \(exerciseLine.escapingControlCharacters)")
    lines += reviewSummary.map { ["# \($0)"] } ?? []
    return (lines + [""]).joined(separator: "\n")
  }
}
