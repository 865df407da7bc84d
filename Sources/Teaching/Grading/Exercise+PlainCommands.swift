internal import Language
internal import PBFT
internal import Simulation

/// Grading of an answer by its plain commands, without any line that could be other text.
extension Exercise {
  /// Gives some lines another reading, and the others nil.
  private typealias Variant = (Submission.WrittenLine) -> AnswerReader.Reading?

  /// The lines that let more time pass in plain mode than in a file.
  private static let plainModeActions: [String: Submission.Action] = [
    "run": .command(.run(.seconds(1))), "play": .command(.run(.seconds(1))),
    "forward": .jump(.significantEvent),
  ]

  /// Returns the best grade of the plain commands, as a file or typed in plain mode.
  ///
  /// An impossible command is skipped, as at the prompt.
  ///
  /// `readings` has the readings of the first lines, as far as the limits let them be read.
  func grade(
    plainCommandsOf lines: [Submission.WrittenLine], _ readings: [[AnswerReader.Reading]],
    named name: String
  ) -> Grade? {
    let commandLines: [Submission.WrittenLine] = zip(lines, readings)
      .filter { !$1[0].actions.isEmpty }.map(\.0)
    guard !commandLines.isEmpty else { return nil }
    let reader: AnswerReader = AnswerReader(commandLines)

    func grade(preferring variant: Variant) -> Grade {
      var (run, warnings): (AnswerRun, [LineWarning]) = (AnswerRun(self), [])
      for line in lines.prefix(readings.count) where run.problem == nil {
        let choices: [AnswerReader.Reading] =
          variant(line).map { [$0] }
          ?? reader.readings(of: line, in: run.history.world, searchesSentences: false)
        let reading: AnswerReader.Reading = choices.first(where: \.skipsLine) ?? choices[0]
        run.play(reading.actions, ofLine: line.number)
        if let error = reading.error { run.stop(at: line.number, because: error) }
        warnings += reading.warnings
        if let refusal = run.resumeAfterRefusal() {
          warnings.append(LineWarning(line: line.number, text: "skipped \(refusal.text)"))
        }
      }
      var grade: Grade = run.grade(named: name)
      grade.warnings = warnings
      return grade
    }

    var best: Grade = grade(preferring: { _ in nil })
    let variants: [Variant] = [Self.readInPlainMode, Self.skipSentence]
    for variant in variants
    where !best.hasFullMarks && lines.contains(where: { variant($0) != nil }) {
      let other: Grade = grade(preferring: variant)
      if other.points > best.points { best = other }
    }
    return best
  }

  private static func readInPlainMode(_ line: Submission.WrittenLine) -> AnswerReader.Reading? {
    plainModeActions[line.text.trimmed].map { AnswerReader.Reading(actions: [$0]) }
  }

  /// Skips a sentence even if it is a valid wording of a command, as `Isolate R3.` is.
  private static func skipSentence(_ line: Submission.WrittenLine) -> AnswerReader.Reading? {
    let text: String = line.text.trimmed
    return text.first?.isUppercase == true && text.hasSuffix(".") ? line.skippedAsProse : nil
  }
}
