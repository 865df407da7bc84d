internal import Scenarios
internal import Simulation

/// Where a written answer has commands, and where it has other text that could change its meaning.
///
/// Unlike a run, which ends at the first error, this covers the lines after it too.
struct AnswerOutline {
  /// The position of the first line that is not run but could be an instruction, like `same for R2`.
  let firstUnreadInstruction: Int?
  /// The positions of the lines that could start a new attempt, in an answer that has more commands
  /// than the task allows.
  private(set) var startsOfAttempts: [Int] = []

  /// Creates the outline from the readings of each line, the likeliest first.
  init(_ allReadings: [[AnswerReader.Reading]], commandLimit: Int?) {
    let readings: [AnswerReader.Reading] = allReadings.map { $0[0] }
    let firstCommand: Int = readings.firstIndex { !$0.actions.isEmpty } ?? 0
    firstUnreadInstruction = readings.indices.first {
      LineKind.couldBeInstruction(readings[$0].otherText, precedesCommands: $0 < firstCommand)
    }

    let commands: [Int] = Self.positionsOfCommands(in: allReadings)
    guard let commandLimit, commands.count > commandLimit else { return }
    startsOfAttempts = zip(commands, commands.dropFirst()).filter { previous, next in
      previous < next
        && (readings[next].hasLabel || readings[previous...next].contains { !$0.otherText.isEmpty })
    }.map(\.1)
    if startsOfAttempts.isEmpty, firstUnreadInstruction != nil, commands[commandLimit] > commands[0]
    {
      startsOfAttempts = [commands[commandLimit]]
    }
  }

  /// Returns the position of the line for each command that counts towards the task's limit.
  private static func positionsOfCommands(in allReadings: [[AnswerReader.Reading]]) -> [Int] {
    let commandsOfLines: [Command] = allReadings.flatMap { $0[0].countedCommands }
    return allReadings.enumerated().flatMap { position, readings -> [Int] in
      guard readings[0].actions.isEmpty else {
        return readings[0].countedCommands.map { _ in position }
      }
      let sentence: String = readings[0].otherText
      let words: [Substring] = sentence.lowercased().split { !$0.isLetter }
      let commands: [Command] = readings.first { !$0.actions.isEmpty }?.countedCommands ?? []
      // An explanation repeats commands of the answer, or only resembles one, as `view change` does.
      let hasNewCommand: Bool = commands.contains {
        !commandsOfLines.contains($0)
          && (LineKind.namesReplica(sentence) || words.contains($0.keyword[...]))
      }
      return hasNewCommand ? commands.map { _ in position } : []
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
