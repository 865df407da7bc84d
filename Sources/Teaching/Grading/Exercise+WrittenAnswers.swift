internal import Language
internal import Simulation

/// Grading of written answers, whose meaning is not always certain.
extension Exercise {
  /// Returns full marks if the plain commands solve the task, and otherwise the lowest grade of all
  /// readings.
  ///
  /// The grade is marked for review if another reading could change it.
  func grade(_ writtenLines: [Submission.WrittenLine], named name: String) -> Grade {
    let lines: [Submission.WrittenLine] = writtenLines.prefix(Submission.maxCommands + 1)
      .map { $0.removingStruckOutText(in: history.world) }
      .flatMap { AnswerReader.separatingDependentCommands(of: $0, in: history.world) }
    var search: AnswerSearch = AnswerSearch(lines, named: name, exercise: self)
    search.runReadings(from: 0)
    let outline: AnswerOutline = search.outline()
    for start in outline.startsOfAttempts.reversed() { search.runReadings(from: start) }

    let low: Int = search.results.map(\.grade.points).min() ?? 0
    let lowest: [AnswerSearch.WholeReading] = search.results.filter { $0.grade.points == low }
    // An error explains lost points. With full marks, the line was more probably a remark.
    let chosen: AnswerSearch.WholeReading =
      lowest.first { $0.start == 0 && $0.grade.hasFullMarks && $0.grade.submissionError == nil }
      ?? lowest[0]
    var grade: Grade = chosen.grade
    if !grade.hasFullMarks || chosen.endsWithRefusal,
      let plain = self.grade(plainCommandsOf: lines, search.firstReadings, named: name),
      plain.points != grade.points
    {
      // The program goes on after a refusal, for better or for worse.
      let isCertain: Bool =
        search.lineThatChangesPoints == nil
        && (plain.points > grade.points || chosen.endsWithRefusal)
      if plain.hasFullMarks || isCertain { grade = plain }
    }
    func review(_ line: Submission.WrittenLine, _ reason: String, _ points: Int) -> Grade.Review {
      Grade.Review(line: line.number, reason: reason, points: grade.points, otherPoints: points)
    }
    let high: Int = search.results.map(\.grade.points).max() ?? 0
    if let (line, startsAttempt) = search.lineThatChangesPoints {
      let meaning: String = startsAttempt ? "start a new attempt" : "be a command or other text"
      grade.review = review(
        line, "`\(line.text.excerpt)` could \(meaning)", grade.hasFullMarks ? low : high)
    } else if let line = search.untriedLine {
      grade.review = review(
        line, "too many lines could be commands or other text",
        grade.hasFullMarks ? 0 : grade.maxPoints)
    } else if !grade.hasFullMarks, let line = outline.firstUnreadInstruction.map({ lines[$0] }) {
      grade.review = review(
        line, "`\(line.text.excerpt)` was not understood, and could change the answer",
        grade.maxPoints)
    } else if let index = search.firstReadings.firstIndex(where: { $0[0].needsReview }) {
      let line: Submission.WrittenLine = lines[index]
      grade.review = review(
        line, "`\(line.text.excerpt)` was skipped, and could change the answer",
        grade.hasFullMarks ? 0 : grade.maxPoints)
    }
    return grade
  }
}
