internal import Simulation

extension Completer {
  /// Returns the completions for the arguments of a timeline command, such as `back`; nil for any
  /// other command.
  func timeCommandCompletions(_ keyword: String, _ rest: [String]) -> [Completion]? {
    switch keyword {
    case "step": return rest.isEmpty ? [Completion("12", "a number of events")] : []
    case "back": return backCompletions(rest)
    case "next": return navigationTargetCompletions(rest) ?? []
    case "goto": return gotoCompletions(rest)
    case "break":
      if rest.first?.lowercased() == "off" {
        return conditionCompletions(Array(rest.dropFirst()), isRunUntil: false)
      }
      let offKeywordCompletion = Completion(
        "off", "remove all breakpoints, or the one with this condition")
      return (rest.isEmpty ? [offKeywordCompletion] : [])
        + conditionCompletions(rest, isRunUntil: false)
    case "watch":
      let offKeywordCompletion = Completion("off", "stop watching all values, or one value")
      if rest.first?.lowercased() == "off" { return watchExpression(Array(rest.dropFirst())) }
      return (rest.isEmpty ? [offKeywordCompletion] : []) + watchExpression(rest)
    case "name": return []
    case "note": return rest.isEmpty ? [Completion("\"", "a sentence in quotation marks")] : []
    case "forget": return rest.isEmpty ? branchCompletions : []
    default: return nil
    }
  }

  static func explanation(ofTimeWord word: String) -> String {
    switch word {
    case "back": "go back by steps or time, or to an event or condition"
    case "next": "jump to the next event of a given kind"
    case "goto": "go to a step, a time or the end of a branch"
    case "name": "name the current branch"
    case "note": "attach a note to the current step"
    case "break": "pause whenever a condition becomes true"
    case "watch": "show a replica's value and when it last changed"
    default: "delete a branch and all branches made from it"
    }
  }

  private func backCompletions(_ rest: [String]) -> [Completion] {
    if rest.first?.lowercased() == "until" {
      return conditionCompletions(Array(rest.dropFirst()), isRunUntil: false)
    }
    guard let targets = navigationTargetCompletions(rest) else { return [] }
    let fixedCompletions = [
      Completion("until", "go back to the last step where a condition became true"),
      Completion("12", "a number of steps"),
    ]
    return rest.isEmpty ? fixedCompletions + durationCompletions + targets : targets
  }

  /// Returns the completions for the event that `next` or `back` jumps to, such as `view` in `next
  /// view`.
  ///
  /// The result is nil or empty if no further word can follow.
  private func navigationTargetCompletions(_ rest: [String]) -> [Completion]? {
    if rest.isEmpty {
      return NavigationTarget.withoutArguments.map {
        Completion($0.keyword, Self.explanation(of: $0))
      }
        + [
          Completion("at", "the nearest event at a replica"),
          Completion("change", "a replica's value changes"),
        ]
    }
    if rest[0].lowercased() == "change" { return watchExpression(Array(rest.dropFirst())) }
    return rest.count == 1 && rest[0].lowercased() == "at" ? replicaCompletions : nil
  }

  private static func explanation(of target: NavigationTarget) -> String {
    switch target {
    case .phase: "a sequence number first reaches a phase"
    case .event: "any of these kinds except a phase or a note"
    case .view: "the first replica enters a view"
    case .refusal: "a rule rejects a message"
    case .violation: "an invariant is violated"
    case .checkpoint: "a checkpoint becomes stable, or a state is transferred"
    case .fault: "a command injects or repairs a fault"
    case .timeout: "a view-change timer expires"
    case .at: "an event occurs at a replica"
    case .note: "a note is attached"
    case .change: "a replica's value changes"
    }
  }

  private func gotoCompletions(_ rest: [String]) -> [Completion] {
    switch rest.count {
    case 0:
      return [
        Completion("start", "the start of the run"), Completion("end", "the end of this branch"),
        Completion("41", "a step number"),
      ] + branchCompletions
    case 1 where !branchCompletions.contains { $0.text.lowercased() == rest[0].lowercased() }:
      return [Completion("of", "on another branch")]
    case 2 where rest[1].lowercased() == "of": return branchCompletions
    default: return []
    }
  }

  private var branchCompletions: [Completion] {
    context.branchNames.map { Completion($0, "a branch") }
  }
}
