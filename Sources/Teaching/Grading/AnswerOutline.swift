internal import Scenarios
internal import Simulation

/// Where a written answer has commands, and where it has other text that could change its meaning.
///
/// Unlike a run, which ends at the first error, this covers the lines after it too.
struct AnswerOutline {
  /// The position of the first line that is not run but could be an instruction, like `same for R2`.
  let firstUnreadInstruction: Int?
  /// The positions of the lines that could start a new attempt, in an answer with too many commands.
  private(set) var startsOfAttempts: [Int] = []

  /// Creates the outline from the readings of each line, the likeliest first.
  init(_ allReadings: [[AnswerReader.Reading]], for exercise: Exercise) {
    let readings: [AnswerReader.Reading] = allReadings.map { $0[0] }
    let firstCommand: Int = readings.firstIndex { !$0.actions.isEmpty } ?? 0
    firstUnreadInstruction = readings.indices.first {
      readings[$0].needsReview
        || LineKind.couldBeInstruction(readings[$0].otherText, precedesCommands: $0 < firstCommand)
    }

    // The position of the line for each command that counts towards the task's limit.
    let commands: [Int] = allReadings.indices.flatMap { position in
      Self.commands(in: allReadings[position]).map { _ in position }
    }
    guard let limit = exercise.assignment.maxCommands, commands.count > limit else { return }
    let hasText: [Bool] = allReadings.map {
      !$0[0].otherText.isEmpty || (!$0[0].actions.isEmpty && $0.contains(where: \.actions.isEmpty))
    }
    let startsAfterText: [Int] = zip(commands, commands.dropFirst()).filter { previous, next in
      previous < next && (readings[next].hasLabel || hasText[previous...next].contains(true))
    }.map(\.1)
    startsOfAttempts = startsAfterText
    if startsAfterText.isEmpty, firstUnreadInstruction != nil, commands[limit] > commands[0] {
      startsOfAttempts = [commands[limit]]
    }
  }

  /// Returns the commands of a line or of a sentence, without `step` and `run`.
  private static func commands(in readings: [AnswerReader.Reading]) -> [Command] {
    guard readings[0].actions.isEmpty else { return readings[0].countedCommands }
    let sentence: String = readings[0].otherText
    let words: [Substring] = sentence.lowercased().split { !$0.isLetter }
    // Many explanations happen to contain another wording of a command, such as `view change`.
    return readings.first { !$0.actions.isEmpty }?.countedCommands.filter {
      LineKind.namesReplica(sentence) || words.contains($0.keyword[...])
    } ?? []
  }
}

extension AnswerReader.Reading {
  fileprivate var countedCommands: [Command] {
    actions.compactMap {
      if case .command(let command) = $0, command.countsTowardsCommandLimit { command } else { nil }
    }
  }
}
