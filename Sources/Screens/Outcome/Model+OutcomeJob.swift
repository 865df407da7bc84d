internal import Cells
internal import Evidence
internal import Scenarios
internal import Simulation

/// Starts the job that finds an outcome, and shows its results.
extension Model {
  var isSearchingForCauses: Bool { workQueue.outcome?.isExplaining ?? false }

  mutating func beginOutcome(
    to purpose: OutcomeJob.Purpose = .show, ignoresLaterCommands: Bool = false
  ) throws(InputRefusal) {
    if presentation.isPlayingLessonAnswer { return try resumeLessonAnswer(at: .max) }
    let hasLinesToPlay: Bool = lesson.map { !$0.isOver } ?? false
    let isAtStartOfFile: Bool = hasPlainFile && hasLinesToPlay && history.end == 0
    if isAtStartOfFile {
      lesson?.awaitsOutcome = true
      return try moveInLesson(nextLessonMove)
    }
    if isBeforeLessonsFirstStep {
      throw InputRefusal("nothing has happened yet; \(hint(.nextLessonStop))")
    }
    let remark = try prepareOutcome()
    if case .show = purpose, !ignoresLaterCommands, let gradedAttempt {
      history.runToSolution(of: gradedAttempt)
    }
    do throws(CommandError) {
      let fork: OutcomeJob.Fork? = ignoresLaterCommands ? try history.forkBeforeNextCommand() : nil
      let trial: OutcomeTrial = OutcomeTrial(
        fork?.history ?? history, answering: currentQuestion, comparingWith: defaultsToCompare,
        findsRemedies: mayShow.remedies)
      workQueue.outcome = OutcomeJob(trial, to: purpose, on: fork, remark: remark)
    } catch {
      throw InputRefusal(error)
    }
    try startJob()
  }

  /// Reports that a jump has found nothing, and what happens instead.
  mutating func explain(failedJump error: CommandError) throws(InputRefusal) {
    let trial: OutcomeTrial = OutcomeTrial(history, findsRemedies: false)
    workQueue.outcome = OutcomeJob(trial, to: .explainFailedJump(error))
    try startJob()
    if display.isPlainMode { try finishJob() }
  }

  mutating func continueOutcome() throws(InputRefusal) {
    guard var job = workQueue.outcome.take() else { return }
    do throws(CommandError) {
      switch try job.advance(in: history) {
      case nil: return workQueue.outcome = job
      case .reached(let outcome, let newHistory):
        workQueue.outcome = job
        let question: AskedQuestion? = currentQuestion
        show(outcome, on: newHistory, remark: job.remark)
        listShownOutcome(of: question)
      case .explained(let causes): presentation.addCauses(causes)
      }
    } catch {
      throw InputRefusal(error)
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
      playShownOutcome(beforePart: next?.id)
    case .playLessonAnswer(let stop, let question, let round):
      playLessonAnswer(to: question, atStop: stop, from: round)
    }
  }

  private mutating func show(_ outcome: Outcome, on newHistory: History, remark: String?) {
    let startStep: Int = history.step
    let questionStep: Int = stepOfQuestion(answeredAt: newHistory.step)
    history = newHistory
    let text: String? = comparesProtocols ? "this is the outcome in \(world.protocolName)" : remark
    notice = text.map { Notice($0) }
    returnToTab()
    var shown = ShownOutcome(outcome, askedAt: questionStep, from: startStep, in: history)
    if let gradedAttempt {
      let score = Score(of: gradedAttempt, onBranchOf: history)
      shown.taskVerdict = score.text(in: world)
      if score.attempt.isSolved { recordSolution(commands: score.attempt.commands.count) }
    }
    presentation.open(shown)
    if let round = ShownRound(lastSince: startOfAnswer(askedAt: questionStep), in: history) {
      presentation.show(round, in: history)
    }
  }

  /// Goes on looking for the open outcome's causes, if its answer began before they were known.
  mutating func resumeSearchForCauses() {
    guard let shown = openOutcome?.shown, shown.isSearching else { return }
    workQueue.outcome = OutcomeJob(explaining: shown.outcome, in: history)
  }

  mutating func stopSearchForCauses() {
    guard isSearchingForCauses else { return }
    workQueue.outcome = nil
    presentation.stopWaitingForCauses()
  }

  mutating func listTurningPoints() {
    if let shownOutcome { window = TurningPointsWindow(shownOutcome) }
  }

  mutating func swapQuorums() throws(InputRefusal) {
    guard presentation.isOutcomeOpen else { return }
    let scene: Scene = Scene(self)
    guard OutcomeQuorums(scene, in: BodyLayout(scene).tabContent) != nil else {
      throw InputRefusal(
        "the quorums do not fit; press \(keys.name(of: .explainProgress)) to see them")
    }
    presentation.swapQuorums()
    closeEvidence()
  }

  /// Forgets what the user has moved away from, and stops a search that nothing on screen waits for.
  mutating func refreshPresentation() {
    presentation.follow(history)
    let listsTurningPoints = shownOutcome != nil && window is TurningPointsWindow
    if !presentation.isOutcomeOpen, !listsTurningPoints { stopSearchForCauses() }
  }

  /// Continues the trial runs whose results the screen waits for; returns true if one is ready to draw.
  package mutating func continueLookingAhead() -> Bool {
    guard isSearchingForCauses else {
      refreshDiagnoses()
      return !isOnlyLookingAhead
    }
    do throws(InputRefusal) { try continueOutcome() } catch { report(error) }
    // Only the last slice changes the screen, so the others need no refresh.
    if !isSearchingForCauses { _ = update(.tick) }
    return !isSearchingForCauses
  }
}
