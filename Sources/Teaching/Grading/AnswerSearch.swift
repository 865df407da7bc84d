internal import Language
internal import Simulation

/// Runs a written answer in every way in which its lines can be read.
struct AnswerSearch {
  /// One reading of the answer, from some line to its end.
  struct WholeReading {
    let grade: Grade
    /// The position of the first line that was read.
    let start: Int
    /// Whether it ends at an impossible command, which the program would only have refused.
    let endsWithRefusal: Bool
    fileprivate let choices: [Int]
  }

  private(set) var results: [WholeReading] = []
  /// The first line that has a reading which was not run, because of the limits.
  private(set) var untriedLine: Submission.WrittenLine?
  private let lines: [Submission.WrittenLine]
  private let name: String
  private let exercise: Exercise
  private let reader: AnswerReader
  /// The readings of each line so far, in the state in which a run first reached it.
  private(set) var firstReadings: [[AnswerReader.Reading]] = []
  private var work: Int = 0

  /// The most readings of one answer that are run.
  private static let maxReadings: Int = 64
  /// The most work for all readings together, in lines with a command.
  private static let maxWork: Int = 2 * Submission.maxCommands
  /// The least work for any other line, which is searched for commands.
  private static let workForOtherText: Int = 10
  /// A long line costs one unit of work for this many bytes.
  private static let bytesPerWork: Int = 8
  /// A reading costs one unit of work for this many steps.
  private static let stepsPerWork: Int = 200

  /// An answer that has been read up to some line.
  private struct PartialReading {
    var run: AnswerRun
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
      run.play(reading.actions, ofLine: line)
      if let error = reading.error { run.stop(at: line, because: error) }
    }
  }

  init(_ lines: [Submission.WrittenLine], named name: String, exercise: Exercise) {
    (self.lines, self.name, self.exercise) = (lines, name, exercise)
    reader = AnswerReader(lines)
  }

  /// Adds the results of the lines from position `start` on, as if they were the whole answer.
  mutating func runReadings(from start: Int) {
    guard results.count < Self.maxReadings else {
      untriedLine = untriedLine ?? lines[start]
      return
    }
    var pending: [PartialReading] = [PartialReading(run: AnswerRun(exercise))]
    if start > 0 {
      pending[0].warnings = [
        LineWarning(line: lines[start].number, text: "skipped the earlier lines as another attempt")
      ]
    }
    while var partial = pending.popLast() {
      while partial.run.problem == nil, start + partial.choices.count < lines.count {
        let position: Int = start + partial.choices.count
        let line: Submission.WrittenLine = lines[position]
        guard position < Submission.maxCommands else {
          partial.run.stop(at: line.number, because: Submission.tooLongMessage)
          break
        }
        guard work <= Self.maxWork else {
          untriedLine = untriedLine ?? line
          if !results.isEmpty { return }
          partial.run.stop(at: line.number, because: "the answer has too much other text")
          break
        }
        let readings: [AnswerReader.Reading] = readLine(at: position, in: partial.run.history.world)
        var indices: [Int] = readings.indices.filter {
          readings.count == 1 || !partial.isErrorTried || readings[$0].error == nil
        }
        // A later attempt starts with a command.
        if start > 0, position == start, readings.contains(where: { !$0.actions.isEmpty }) {
          indices.removeAll { readings[$0].actions.isEmpty }
        }
        if results.count + pending.count + indices.count > Self.maxReadings {
          (indices, untriedLine) = ([indices[0]], untriedLine ?? line)
        }
        for index in indices.dropFirst().reversed() {
          pending.append(partial)
          pending[pending.count - 1].choose(index, of: readings, line: line.number)
        }
        partial.choose(indices[0], of: readings, line: line.number)
      }
      work += partial.run.simulatedStepCount / Self.stepsPerWork
      results.append(
        WholeReading(
          grade: finish(partial), start: start, endsWithRefusal: partial.run.isRefused,
          choices: partial.choices))
    }
  }

  /// Returns the outline of the answer, after reading the lines that no run has reached.
  mutating func outline() -> AnswerOutline {
    while firstReadings.count < min(lines.count, Submission.maxCommands) {
      guard work <= Self.maxWork else {
        untriedLine = untriedLine ?? lines[firstReadings.count]
        break
      }
      _ = readLine(at: firstReadings.count, in: exercise.history.world)
    }
    return AnswerOutline(firstReadings, for: exercise)
  }

  private mutating func readLine(at position: Int, in world: World) -> [AnswerReader.Reading] {
    let readings: [AnswerReader.Reading] = reader.readings(of: lines[position], in: world)
    if position == firstReadings.count { firstReadings.append(readings) }
    work +=
      readings[0].actions.isEmpty
      ? max(Self.workForOtherText, lines[position].text.utf8.count / Self.bytesPerWork) : 1
    return readings
  }

  private func finish(_ partial: PartialReading) -> Grade {
    var run: AnswerRun = partial.run
    if !partial.hasCommands {
      run.stop(at: 1, because: "the file has no commands; expected one command on each line")
    }
    var grade: Grade = run.grade(named: name)
    grade.warnings = partial.warnings
    return grade
  }

  /// The line whose reading decides between the lowest and the highest score, if they differ.
  var lineThatChangesPoints: (line: Submission.WrittenLine, startsAttempt: Bool)? {
    let scores: [Int] = results.map(\.grade.points)
    guard let low = scores.min(), let high = scores.max(), low < high else { return nil }
    let pairs: [(WholeReading, WholeReading)] = results.filter { $0.grade.points == high }.flatMap {
      best in
      results.filter { $0.grade.points == low }.map { ($0, best) }
    }
    // The two most similar readings with different scores differ first at the line that matters.
    let differences: [Int] = pairs.filter { $0.start == $1.start }.map {
      $0.start + zip($0.choices, $1.choices).prefix { $0 == $1 }.count
    }
    if let position = differences.max() { return (lines[position], false) }
    return (lines[max(pairs[0].0.start, pairs[0].1.start)], true)
  }
}
