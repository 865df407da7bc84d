internal import Evidence
internal import Language
internal import PBFT
internal import Scenarios
internal import Simulation

/// Starts the job that finds an outcome, and shows its results.
extension Model {
  var isSearchingForCauses: Bool { workQueue.outcome?.isExplaining ?? false }

  mutating func beginOutcome(
    to purpose: OutcomeJob.Purpose = .show, ignoresLaterCommands: Bool = false
  ) {
    if teachingAids.answer?.lessonStop != nil { return resumeLessonAnswer(at: .max) }
    let hasLinesToPlay: Bool = lesson.map { !$0.isOver } ?? false
    let isAtStartOfFile: Bool = hasPlainFile && hasLinesToPlay && history.end == 0
    if isAtStartOfFile {
      lesson?.awaitsOutcome = true
      return goToNextStop()
    }
    do throws(CommandError) {
      if isBeforeLessonsFirstStep {
        throw CommandError("nothing has happened yet", help: hint(.nextLessonStop))
      }
      let remark: String? = prepareOutcome()
      let fork: OutcomeJob.Fork? = ignoresLaterCommands ? try history.forkBeforeNextCommand() : nil
      let trial: OutcomeTrial = OutcomeTrial(
        fork?.history ?? history, answering: currentQuestion, comparingWith: defaultsToCompare,
        findsRemedies: !isExerciseUnsolved && !hasUnsolvedExercise)
      workQueue.outcome = OutcomeJob(trial, to: purpose, on: fork, remark: remark)
    } catch {
      return refuseJob(error)
    }
    startJob()
  }

  /// Reports that a jump has found nothing, and what happens instead.
  mutating func explain(failedJump error: CommandError) {
    let trial: OutcomeTrial = OutcomeTrial(history, findsRemedies: false)
    workQueue.outcome = OutcomeJob(trial, to: .explainFailedJump(error))
    startJob()
    if display.isPlainMode { finishJob(clock: { .seconds(0) }) }
  }

  mutating func continueOutcome() {
    guard var job = workQueue.outcome.take() else { return }
    do throws(CommandError) {
      switch try job.advance(in: history) {
      case nil: return workQueue.outcome = job
      case .reached(let outcome, let newHistory):
        workQueue.outcome = job
        let question: AskedQuestion? = currentQuestion
        show(outcome, on: newHistory, remark: job.remark)
        if let question { listShownOutcome(of: question) }
      case .explained(let causes): shownOutcome?.add(causes)
      }
    } catch {
      return showError(error.description)
    }
    if !workQueue.awaitsJob { playAnswer(ifWantedBy: job.purpose) }
  }

  private mutating func playAnswer(ifWantedBy purpose: OutcomeJob.Purpose) {
    switch purpose {
    case .show, .explainFailedJump: break
    case .playAnswer(let continuesList):
      let id: Int? =
        continuesList ? idOfCurrentQuestion : nil
      let next: PartList.Entry? = id.flatMap { parts.neighbour(1, of: $0) }
      playShownOutcome()
      teachingAids.answer?.nextPartID = next?.id
    case .playLessonAnswer(let stop, let question, let round):
      playLessonAnswer(to: question, atStop: stop, from: round)
    }
  }

  private mutating func show(_ outcome: Outcome, on newHistory: History, remark: String?) {
    let startStep: Int = history.step
    let questionStep: Int = stepOfQuestion(answeredAt: newHistory.step)
    history = newHistory
    playback.undoLog.record(from: startStep, in: history)
    let text: String? = comparesProtocols ? "this is the outcome in \(world.protocolName)" : remark
    notice = text.map { Notice($0) }
    shownOutcome = ShownOutcome(outcome, askedAt: questionStep, from: startStep, in: history)
    window = OutcomeWindow()
    teachingAids.answer = nil
    playback.shownRound = nil
    if let round = ShownRound(lastSince: startOfAnswer(askedAt: questionStep), in: history) {
      show(round, comingFrom: history.step)
    }
  }

  /// Shows the outcome at the end of its answer, which may have begun before the causes were known.
  mutating func reopen(_ shown: ShownOutcome) {
    shownOutcome = shown
    window = OutcomeWindow()
    if shown.isSearching { workQueue.outcome = OutcomeJob(explaining: shown.outcome, in: history) }
  }

  mutating func stopSearchForCauses() {
    guard isSearchingForCauses else { return }
    workQueue.outcome = nil
    shownOutcome?.isSearching = false
  }

  /// Forgets an outcome that the user has left, and stops a search that no window waits for.
  mutating func refreshOutcome() {
    if let shown = shownOutcome, !shown.isCurrent(in: history) { shownOutcome = nil }
    let isOpen: Bool = window is OutcomeWindow || window is TurningPointsWindow
    if shownOutcome == nil || !isOpen { stopSearchForCauses() }
  }

  /// Continues the trial runs whose results the screen waits for; returns true if one is ready to draw.
  package mutating func continueLookingAhead() -> Bool {
    guard isSearchingForCauses else {
      refreshDiagnoses()
      return !isOnlyLookingAhead
    }
    continueOutcome()
    if !isSearchingForCauses { refreshDerivedState(stateSnapshot) }
    return !isSearchingForCauses
  }
}
