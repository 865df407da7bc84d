internal import PBFT
package import Simulation

/// An interactive command that simulates alternative runs and may add one of them to the timeline
/// as a new branch.
package enum SearchCommand: Hashable, Sendable {
  /// Searches for faults that make a condition true, as in `search view 3 --moves 4`.
  case search(Condition, [Option: Int])
  /// Finds which of the current run's injected faults are necessary to make a condition true.
  ///
  /// The user types `needed` followed by the condition.
  case findNecessaryFaults(Condition)
  /// Replays the current run without the command that was given at `step`, as in `retract 12`.
  ///
  /// If `step` is nil, the replay omits the command recorded directly after the current step. If
  /// there is none, the replay omits the most recent fault.
  case replayWithoutCommand(step: Int?)
  /// Runs until the result is known, and states it.
  case outcome

  /// A numeric option of `search`, such as `--moves 4`; `explanation` describes each one.
  package enum Option: String, Sendable, CaseIterable {
    case byzantine, moves, seconds, plans, seed

    var explanation: String {
      switch self {
      case .byzantine: "how many replicas may be Byzantine"
      case .moves: "the most faults and view changes"
      case .seconds: "the time limit"
      case .plans: "how many plans to try"
      case .seed: "another seed tries other plans"
      }
    }
  }

  /// The goal used if none is given: a violation of agreement.
  package static let defaultGoal: Condition = .violated(.agreement)

  package static let table: CommandTable<Self> = CommandTable(
    isInteractive: true, topics: [.questions: records, .timeTravel: [retractRecord]])

  private static let records: [CommandRecord<Self>] = [
    CommandRecord("outcome", help: "run until the result is known, and state it") { .outcome },
    CommandRecord(
      syntax: "search [CONDITION] [--byzantine N] [--moves N] [--seconds S] [--plans N] [--seed N]",
      help: "search for faults that make a condition true",
      details: "The faults that it finds are added to the history as a new branch.",
      example: "search view 3;search violated agreement --byzantine 2"
    ) { try $0.searchCommand() },
    CommandRecord(
      "needed", .optional(.condition),
      help: "find which faults of this branch make a condition true",
      example: "needed R3 crashed;needed view 1", after: "crash R3"
    ) { .findNecessaryFaults($0 ?? defaultGoal) },
  ]

  private static let retractRecord: CommandRecord<Self> = CommandRecord(
    "retract",
    .optional(
      Operand("STEP") { try $0.expectNumber(as: "a step", "the step of a command, such as 12") }),
    help: "take a fault back, and replay the other commands on a new branch",
    details:
      "Without STEP, it removes the command at the next step if there is one, and otherwise the latest fault.",
    example: "retract;retract 2", after: "crash R3"
  ) { .replayWithoutCommand(step: $0) }

  /// The command in its canonical spelling.
  package var text: String {
    switch self {
    case .search(let goal, let options):
      "search \(goal.text)"
        + Option.allCases.compactMap { option in options[option].map { " --\(option) \($0)" } }
        .joined()
    case .outcome: "outcome"
    case .findNecessaryFaults(let condition): "needed \(condition.text)"
    case .replayWithoutCommand(let step): "retract" + (step.map { " \($0)" } ?? "")
    }
  }
}

extension Parser {
  fileprivate mutating func searchCommand() throws(LanguageError) -> SearchCommand {
    // Parse the condition from the tokens before the first option. Otherwise a condition with an
    // optional argument could consume the option as that argument.
    let allTokens: [Token] = tokens
    let firstOptionIndex: Int =
      allTokens.indices.first { Self.startsOption(allTokens[$0...]) } ?? allTokens.count
    tokens = Array(allTokens[..<firstOptionIndex])
    offerStart { try $0.condition() }
    let goal: Condition = isAtEnd || isAtCursor ? SearchCommand.defaultGoal : try condition()
    tokens = allTokens
    let names: [String] = SearchCommand.Option.allCases.map { "--\($0)" }
    var options: [SearchCommand.Option: Int] = [:]
    while !isAtEnd {
      offer { _ in
        SearchCommand.Option.allCases.filter { options[$0] == nil }.map {
          Completion("--\($0)", $0.explanation)
        }
      }
      guard
        let option = SearchCommand.Option.allCases.first(where: { consume(option: $0.rawValue) })
      else {
        throw unexpectedTokenError("an option: \(names.joined(separator: ", "))", among: names)
      }
      options[option] = try expectNumber(
        as: "a valid number", "a number after --\(option), from 0 to \(maxNumber)")
    }
    return .search(goal, options)
  }

  /// Returns whether `tokens` begin with an option, written either as `--moves` or as `moves 4`.
  private static func startsOption(_ tokens: ArraySlice<Token>) -> Bool {
    guard let first = tokens.first, first.kind == .word else { return false }
    let value: Token? = tokens.dropFirst().first
    return first.text.hasPrefix("--")
      || SearchCommand.Option(rawValue: first.text.lowercased()) != nil
        && value.map { $0.text == "=" || naturalNumber($0.text) != nil } ?? false
  }
}
