package import Evidence
internal import Explanations
internal import Language
internal import PBFT
package import Simulation

/// Finds an outcome, runs the history to it and looks for its causes, a slice at a time.
///
/// It works on copies, so stopping it before it has reached the outcome changes nothing.
package struct OutcomeJob: Sendable {
  package enum Purpose: Sendable {
    case show
    /// With `continuesList`, the next listed part follows the answer.
    case playAnswer(continuesList: Bool)
    /// Plays the answer of a lesson's `outcome` or `play-answer` line, from this round.
    case playLessonAnswer(stop: Int, AskedQuestion, round: Int)
    /// The outcome is only stated, as what happens instead of the event that a jump has not found.
    case explainFailedJump(CommandError)
  }

  /// A history without the commands that the outcome ignores.
  package struct Fork: Sendable {
    /// The last step before those commands.
    let step: Int
    package let history: History
  }

  package indirect enum Result {
    case reached(Outcome, History)
    case explained(OutcomeCauses)
  }

  private indirect enum Stage: Sendable {
    case finding(OutcomeTrial)
    case recording(Outcome, History)
    case explaining(CauseSearch)
  }

  // Each of these slices takes a few milliseconds.
  private static let eventsToTry: Int = 250
  private static let stepsToRecord: Int = 128
  private static let stepsToReplay: Int = 600

  package let purpose: Purpose
  /// A notice to show with the outcome.
  package let remark: String?
  @CopyOnWrite private var fork: Fork?
  private var stage: Stage

  package init(
    _ trial: OutcomeTrial, to purpose: Purpose, on fork: Fork? = nil, remark: String? = nil
  ) {
    self.purpose = purpose
    self.remark = remark
    stage = .finding(trial)
    self.fork = fork
  }

  /// Looks only for the causes of an outcome that the history has reached.
  package init(explaining outcome: Outcome, in history: History) {
    purpose = .show
    remark = nil
    stage = .explaining(CauseSearch(for: outcome, in: history))
  }

  /// What the user waits for; nil once the outcome is on the screen, and keys work again.
  package var progressText: String? {
    switch stage {
    case .finding(let trial):
      "looking for the outcome: \(trial.time.roundedSecondsText) s simulated"
    case .recording(let outcome, let copy):
      "running to the outcome: step \(copy.step.withThousandsSeparators) of \(outcome.world.step.withThousandsSeparators)"
    case .explaining: nil
    }
  }

  package var isExplaining: Bool { if case .explaining = stage { true } else { false } }

  /// Does one slice of the work, and returns whatever there is to show.
  package mutating func advance(in history: History) throws(CommandError) -> Result? {
    switch stage {
    case .finding(var trial):
      if let outcome = trial.advance(events: Self.eventsToTry) {
        try beginRecording(outcome, in: history)
      } else {
        stage = .finding(trial)
      }
      return nil
    case .recording(let outcome, var copy): return try record(outcome, in: &copy)
    case .explaining(var search):
      let causes: OutcomeCauses? = search.advance(steps: Self.stepsToReplay)
      stage = .explaining(search)
      return causes.map(Result.explained)
    }
  }

  private mutating func beginRecording(_ outcome: Outcome, in history: History) throws(CommandError)
  {
    if case .explainFailedJump(let error) = purpose {
      throw CommandError(error.reason, help: "instead: " + OutcomeFormatter(outcome).result)
    }
    // The new branch is kept only if the answer runs into it.
    if let fork, outcome.world.step > fork.step {
      stage = .recording(outcome, fork.history)
    } else {
      stage = .recording(outcome, history)
    }
  }

  private mutating func record(_ outcome: Outcome, in copy: inout History) throws(CommandError)
    -> Result?
  {
    let count: Int = min(outcome.world.step - copy.step, Self.stepsToRecord)
    if count > 0 {
      var operation: ResumableOperation = ResumableOperation(
        from: copy, forward: count, untilOneOf: [])
      try operation.finish(in: &copy)
      stage = .recording(outcome, copy)
      return nil
    }
    if let wait = outcome.remainingTime {
      // Unlike `run`, this stops before a later command of the same instant.
      if copy.nextRecordedAction == .wait(wait) {
        try copy.advance()
      } else if fork == nil {
        try copy.perform(.run(wait))
      }
    }
    stage = .explaining(CauseSearch(for: outcome, in: copy))
    return .reached(outcome, copy)
  }
}
