internal import Language
internal import Scenarios
internal import Simulation

/// Where a written answer has commands, and where it has other text that could change its meaning.
///
/// Unlike a run, which ends at the first error, this covers the lines after it too.
struct AnswerOutline {
  /// The first line with text that is not run but could be an instruction, like `same for R2`.
  private(set) var lineInWords: Submission.WrittenLine?
  /// The positions of the lines that could start a new attempt, in an answer that has more commands
  /// than the task allows.
  private(set) var startsOfAttempts: [Int] = []

  /// Reads the lines in the exercise's first state.
  ///
  /// `commandPositions` are those of the lines that a run has read as commands in a later state.
  init(
    _ lines: [Submission.WrittenLine], commandPositions: Set<Int>, reader: AnswerReader,
    exercise: Exercise
  ) {
    let allReadings: [[AnswerReader.Reading]] = lines.prefix(AnswerReader.maxOutlineLines).map {
      reader.readings(of: $0, in: exercise.history.world)
    }
    let readings: [AnswerReader.Reading] = allReadings.map { $0[0] }
    let firstCommand: Int? = readings.indices.first {
      !readings[$0].actions.isEmpty || commandPositions.contains($0)
    }
    lineInWords = readings.indices.first { index in
      (!readings[index].actions.isEmpty || !commandPositions.contains(index))
        && LineKind.couldBeInstruction(
          readings[index].otherText, precedesCommands: index < firstCommand ?? 0)
    }.map { lines[$0] }

    let commands: [Int] = Self.positionsOfCommands(in: allReadings)
    guard let limit = exercise.assignment.maxCommands, commands.count > limit else { return }
    startsOfAttempts = zip(commands, commands.dropFirst()).filter { previous, next in
      previous < next
        && (readings[next].hasLabel || readings[previous...next].contains { !$0.otherText.isEmpty })
    }.map(\.1)
    if startsOfAttempts.isEmpty, lineInWords != nil, commands[limit] > commands[0] {
      startsOfAttempts = [commands[limit]]
    }
  }

  /// Returns the position of the line for each command that counts towards the task's limit.
  private static func positionsOfCommands(in allReadings: [[AnswerReader.Reading]]) -> [Int] {
    let commandsOfLines: [Command] = allReadings.flatMap { $0[0].countedCommands }
    return allReadings.enumerated().flatMap { position, readings -> [Int] in
      guard readings[0].actions.isEmpty else {
        return readings[0].countedCommands.map { _ in position }
      }
      // A sentence that repeats commands of the answer explains them.
      let commands: [Command] = readings.flatMap(\.countedCommands)
      return commands.allSatisfy(commandsOfLines.contains) ? [] : commands.map { _ in position }
    }
  }
}

extension AnswerReader.Reading {
  fileprivate var countedCommands: [Command] {
    actions.compactMap {
      if case .command(let command) = $0, command.countsTowardsCommandLimit { command } else { nil }
    }
  }
}
