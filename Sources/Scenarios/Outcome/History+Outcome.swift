package import Evidence
internal import Explanations
internal import Language
internal import PBFT
package import Simulation

/// Finds the outcome of a question, without the commands that were given after it.
extension History {
  /// Returns nil if no command follows the current step.
  package func forkBeforeNextCommand() throws(CommandError) -> OutcomeJob.Fork? {
    guard let next = recordedCommands(after: step, upTo: end).first else { return nil }
    var copy: History = try forked(at: next.step - 1, named: nil)
    copy.seek(step)
    return OutcomeJob.Fork(step: next.step - 1, history: copy)
  }

  package func outcomeJob(answering question: AskedQuestion, to purpose: OutcomeJob.Purpose)
    throws(CommandError) -> OutcomeJob
  {
    let fork: OutcomeJob.Fork? = try forkBeforeNextCommand()
    let settings: [Setting] = question.settings.compactMap(Setting.init(rawValue:))
    let trial: OutcomeTrial = OutcomeTrial(
      fork?.history ?? self, answering: question,
      comparingWith: world.configuration.resetting(settings))
    return OutcomeJob(trial, to: purpose, on: fork)
  }

  @discardableResult
  package mutating func runToOutcome(of question: AskedQuestion) throws(CommandError) -> Outcome {
    var job: OutcomeJob = try outcomeJob(answering: question, to: .show)
    while true {
      guard case .reached(let outcome, let history)? = try job.advance(in: self) else { continue }
      self = history
      return outcome
    }
  }
}

/// The outcome that an `outcome` or `play-answer` line has reached.
package struct ReachedOutcome: Sendable {
  let outcome: Outcome
  let history: History

  /// What the screen says before it has found the causes.
  package var verdict: String { OutcomeFormatter(outcome).sentences.joined(separator: " ") }

  /// Searches for the causes, and returns the whole caption.
  package func caption() -> String {
    var search: CauseSearch = CauseSearch(for: outcome, in: history)
    while true {
      guard let causes = search.advance(steps: 10_000) else { continue }
      return OutcomeFormatter(outcome, causes).sentences.joined(separator: " ")
    }
  }
}
