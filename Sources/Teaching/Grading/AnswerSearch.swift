internal import Language
internal import Simulation

/// Grading of written answers, in every way in which their lines can be read.
extension Exercise {
  /// The most readings of one answer that are run.
  private static let maxReadings: Int = 64
  /// The most work for all readings together, in lines with a command.
  private static let maxWork: Int = 2 * Submission.maxCommands
  /// The work for any other line, which is searched for commands.
  private static let workForOtherText: Int = 10

  /// An answer that has been read up to some line.
  private struct PartialReading {
    var run: SubmissionRun
    /// For each line so far, the index of the reading that was chosen.
    var choices: [Int] = []
    var warnings: [LineWarning] = []
    var hasCommands: Bool = false
    /// Whether another reading ends with an error in the present state; a second would add nothing.
    var isErrorTried: Bool = false

    mutating func choose(_ index: Int, of readings: [AnswerReader.Reading], line: Int) {
      let reading: AnswerReader.Reading = readings[index]
      choices.append(index)
      warnings += reading.warnings
      hasCommands = hasCommands || !reading.actions.isEmpty
      isErrorTried =
        reading.actions.isEmpty && (isErrorTried || readings.contains { $0.error != nil })
      run.play(reading.actions.map { Submission.Line(number: line, action: $0) })
      if let error = reading.error { run.stop(at: line, because: error) }
    }
  }

  /// One reading of the whole answer.
  private struct WholeReading {
    let grade: Grade
    let choices: [Int]
    let isAllSkipped: Bool
  }

  /// Returns the lowest grade of all readings, marked for review if another reading earns more.
  func grade(_ writtenLines: [Submission.WrittenLine], named name: String) -> Grade {
    let lines: [Submission.WrittenLine] = writtenLines.prefix(Submission.maxCommands + 1).flatMap {
      AnswerReader.separatingDependentCommands(of: $0, in: history.world)
    }
    var work: Int = 0
    let reader: AnswerReader = AnswerReader(lines)
    var pending: [PartialReading] = [PartialReading(run: SubmissionRun(self))]
    var results: [WholeReading] = []
    var untriedLine: Submission.WrittenLine?
    search: while var partial = pending.popLast() {
      while partial.run.problem == nil, partial.choices.count < lines.count {
        let line: Submission.WrittenLine = lines[partial.choices.count]
        guard partial.choices.count < Submission.maxCommands else {
          partial.run.stop(at: line.number, because: SubmissionRun.tooLongMessage)
          break
        }
        guard work <= Self.maxWork else {
          untriedLine = untriedLine ?? line
          if !results.isEmpty { break search }
          partial.run.stop(at: line.number, because: "the answer has too much other text")
          break
        }
        let readings: [AnswerReader.Reading] = reader.readings(
          of: line, in: partial.run.history.world)
        var indices: [Int] = readings.indices.filter {
          readings.count == 1 || !partial.isErrorTried || readings[$0].error == nil
        }
        work += readings[0].actions.isEmpty ? Self.workForOtherText : 1
        if results.count + pending.count + indices.count > Self.maxReadings {
          (indices, untriedLine) = ([indices[0]], untriedLine ?? line)
        }
        for index in indices.dropFirst().reversed() {
          pending.append(partial)
          pending[pending.count - 1].choose(index, of: readings, line: line.number)
        }
        partial.choose(indices[0], of: readings, line: line.number)
      }
      results.append(
        WholeReading(
          grade: finish(partial, named: name), choices: partial.choices,
          isAllSkipped: !partial.hasCommands && partial.run.problem == nil))
    }
    return lowestGrade(of: results, lines: lines, untriedLine: untriedLine)
  }

  private func finish(_ partial: PartialReading, named name: String) -> Grade {
    var run: SubmissionRun = partial.run
    if !partial.hasCommands {
      run.stop(at: 1, because: "the file has no commands; expected one command on each line")
    }
    run.runUntilScoreIsFinal()
    var grade: Grade = run.grade(named: name)
    grade.warnings = partial.warnings
    return grade
  }

  private func lowestGrade(
    of results: [WholeReading], lines: [Submission.WrittenLine],
    untriedLine: Submission.WrittenLine?
  ) -> Grade {
    let scores: [Int] = results.map(\.grade.points)
    let (low, high): (Int, Int) = (scores.min() ?? 0, scores.max() ?? 0)
    let lowest: [WholeReading] = results.filter { $0.grade.points == low }
    // An error explains lost points. With full marks, the line was more probably a remark.
    var grade: Grade =
      (lowest.first { $0.grade.hasFullMarks && $0.grade.submissionError == nil } ?? lowest[0]).grade
    if high > low {
      // The two most similar readings with different scores differ first at the line that matters.
      let sharedLengths: [Int] = results.filter { $0.grade.points == high }.flatMap { best in
        lowest.map { zip($0.choices, best.choices).prefix { $0 == $1 }.count }
      }
      let line: Submission.WrittenLine = lines[sharedLengths.max() ?? 0]
      grade.review = Grade.Review(
        line: line.number, reason: "`\(line.text.excerpt)` could be a command or other text",
        points: low, otherPoints: high)
    } else if let untriedLine {
      grade.review = Grade.Review(
        line: untriedLine.number, reason: "too many lines could be commands or other text",
        points: low, otherPoints: low == grade.maxPoints ? 0 : grade.maxPoints)
    } else if low < grade.maxPoints, results.contains(where: \.isAllSkipped),
      let line = lines.first(where: {
        $0.text.split(separator: " ").count > 4
          || (lowest[0].isAllSkipped && LineKind.namesReplica($0.text))
      })
    {
      grade.review = Grade.Review(
        line: line.number, reason: "`\(line.text.excerpt)` could be an answer in words",
        points: low, otherPoints: grade.maxPoints)
    }
    return grade
  }
}
