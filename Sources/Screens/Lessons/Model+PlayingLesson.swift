internal import Explanations
internal import Language
internal import Scenarios
internal import Simulation

/// Plays a lesson's lines up to a stop that has not been reached before.
extension Model {
  /// Starts playing the lesson up to its next lesson stop (a point where it waits for the user).
  mutating func playToNextLessonStop(animated isAnimated: Bool = false) throws(InputRefusal) {
    guard let lesson else { return }
    try continuePlayingLesson(try beginSegment(of: lesson, isAnimated: isAnimated))
    try startPendingWork()
  }

  private mutating func beginSegment(of lesson: Lesson, isAnimated: Bool) throws(InputRefusal)
    -> LessonSegment
  {
    try skipLessonAnswer()
    let scenarioBreakpoints = lesson.breakpoints(upTo: lesson.nextLineIndex)
    return LessonSegment(
      start: positionInHistory(ofStep: history.step),
      startBranchID: history.branches[history.branch].id,
      userBreakpoints: history.breakpoints.filter { !scenarioBreakpoints.contains($0) },
      initialBreakpoints: history.breakpoints,
      hasUserSteps: history.end > lesson.reachedStops.last.map {
        $0.originalBranchLength ?? $0.step
      } ?? 0,
      isAnimated: isAnimated, nextLineIndex: lesson.nextLineIndex)
  }

  /// Runs scenario lines until the lesson has to wait for the user, reaches a command or ends.
  ///
  /// A command may take a long time, so it is queued to run later.
  mutating func continuePlayingLesson(_ segment: LessonSegment) throws(InputRefusal) {
    guard let lines = lesson?.scenario.lines else { return }
    var segment = segment
    while segment.nextLineIndex < lines.count {
      let statement = lines[segment.nextLineIndex].statement
      if let text = history.warning(before: statement) {
        segment.warnings.append(LineWarning(line: lines[segment.nextLineIndex].number, text: text))
      }
      segment.nextLineIndex += 1
      let resumableOperation: ResumableOperation
      switch statement {
      case .say, .lessonStop, .lesson:
        guard statement.isLessonStop else { continue }
        return try arriveAtLessonStop(segment)
      case .expect(let condition), .expectWithAllRules(let condition):
        do throws(CommandError) {
          // A `control` line must be valid, but it holds only in a run with all rules enabled.
          if try !world.check(expectation: condition), case .expect = statement {
            recordProblem("expected \(condition.text)", on: &segment)
          }
        } catch {
          recordProblem(error.description, on: &segment)
        }
        continue
      case .command(let command):
        resumableOperation = ResumableOperation(
          command, ignoring: userOnlyBreakpoints(on: segment), onOwnWay: segment.hasUserSteps)
      case .historyCommand(let command):
        resumableOperation = ResumableOperation(
          passingUsersNotes(command), ignoring: userOnlyBreakpoints(on: segment))
      }
      workQueue.currentWork = PendingWork(.lesson(segment), resumableOperation, in: history)
      return
    }
    try arriveAtLessonStop(segment)
  }

  /// A lesson marks steps with notes in order to return to them, so it must not stop at the user's.
  private func passingUsersNotes(_ command: TimeCommand) -> TimeCommand {
    guard let lesson, command == .previous(.note) || command == .next(.note) else { return command }
    let marks: [Note] = history.notes(along: history.path(of: history.branch))
      .filter(lesson.hasWritten)
    let mark: Note? =
      command == .next(.note)
      ? marks.first { $0.step > history.step } : marks.last { $0.step < history.step }
    return mark.map { .goTo(step: $0.step, branch: nil) } ?? command
  }

  /// Records a problem to show when the lesson next waits for the user.
  ///
  /// If `segment` already has a problem, the new one is not shown.
  mutating func recordProblem(_ text: String, on segment: inout LessonSegment) {
    guard let line = lesson?.scenario.lines[segment.nextLineIndex - 1] else { return }
    let problem: String = "line \(line.number): \(text)"
    segment.firstProblem = segment.firstProblem ?? problem
    switch line.statement {
    case .expect, .expectWithAllRules, .command(.runUntil): break
    default: lesson?.commandErrors.append(problem)
    }
  }

  /// The last step of the current branch that belongs to the lesson.
  ///
  /// This is usually the end of the branch. While the lesson is waiting for the user, it is where
  /// the branch ended before the user added any steps.
  private var lastLessonStep: Int {
    guard let previousLessonStop = lesson?.reachedStops.last else {
      return history.step == 0 ? 0 : history.end
    }
    return previousLessonStop.branch == history.branch && previousLessonStop.step == history.step
      ? previousLessonStop.originalBranchLength ?? previousLessonStop.step : history.end
  }

  /// Returns the text to append to the error of a failed `run until` line; empty for other lines.
  ///
  /// The text says why the condition is not met, if known, and how to go back in the lesson.
  func unmetConditionExplanation(_ segment: LessonSegment) -> String {
    guard let lesson,
      case .command(.runUntil(let condition, _)) = lesson.scenario.lines[segment.nextLineIndex - 1]
        .statement
    else { return "" }
    let formatter = Scene(self).formatter
    let reason =
      formatter.whyNoLongerPossible(condition, in: world)
      ?? formatter.briefReason(whyNot: condition, in: world)
    return (reason.isEmpty ? "" : " (\(reason))") + "; \(hint(.goBack)) to the previous stop"
  }

  /// Returns the user's breakpoints, excluding any that the scenario has also set by this point.
  private func userOnlyBreakpoints(on segment: LessonSegment) -> [Condition] {
    let scenarioBreakpoints = lesson?.breakpoints(upTo: segment.nextLineIndex) ?? []
    return segment.userBreakpoints.filter { !scenarioBreakpoints.contains($0) }
  }

  /// Records and shows the lesson stop (a point where the lesson waits for the user) that playback
  /// has reached.
  ///
  /// If the user is jumping to a later stop, playback normally continues. Otherwise the new steps
  /// may be replayed, to animate them or to check the user's breakpoints.
  private mutating func arriveAtLessonStop(_ segment: LessonSegment) throws(InputRefusal) {
    // The answer is found while this frame is on the stack, so the large values are in the others.
    let stop: Int = try recordArrival(segment)
    guard let round = try roundToShow() else { return }
    if try beginLessonAnswer(atStop: stop, from: round) { return }
    try finishArrival(segment)
  }

  /// Returns the index of the stop.
  @inline(never)
  private mutating func recordArrival(_ segment: LessonSegment) throws(InputRefusal) -> Int {
    lesson?.warnings += segment.warnings
    let end = lastLessonStep
    let stop = lesson?.reachedStops.count ?? 0
    teachingAids.lesson?.recordReachedStop(
      Lesson.Stop(
        step: history.step, branch: history.branch, originalBranchLength: end),
      before: segment.nextLineIndex)
    presentation.visitStop(stop)
    applyLessonDisplaySettings()
    // Restore the user's breakpoints, in case a scenario line cleared all breakpoints.
    for condition in segment.userBreakpoints { _ = try? history.perform(.breakAt(condition)) }
    if let problem = segment.firstProblem {
      // The lesson waits here, and the next key starts any answer.
      lesson?.targetStopIndex = nil
      lesson?.awaitsOutcome = false
      throw InputRefusal(problem)
    }
    return stop
  }

  /// Returns nil, and queues the next lines, if the user is skipping ahead to a later stop.
  @inline(never)
  private mutating func roundToShow() throws(InputRefusal) -> Int? {
    guard let lesson, let targetStopIndex = lesson.targetStopIndex else { return 0 }
    guard lesson.reachedStops.count <= targetStopIndex, !lesson.isOver else {
      self.lesson?.targetStopIndex = nil
      return lesson.targetRound
    }
    // The next segment is queued, because a call would take more of the stack with each stop.
    let next: LessonSegment = try beginSegment(of: lesson, isAnimated: false)
    let noSteps = ResumableOperation(from: history, forward: 0, untilOneOf: [])
    workQueue.currentWork = PendingWork(.lesson(next), noSteps, in: history)
    return nil
  }

  @inline(never)
  private mutating func finishArrival(_ segment: LessonSegment) throws(InputRefusal) {
    if lesson?.awaitsOutcome == true {
      lesson?.awaitsOutcome = false
      return try beginOutcome()
    }
    defer { notice = notice ?? segment.warnings.first.map { Notice($0.description, .lasting) } }
    let reachedStep = history.step
    if segment.isAnimated {
      if reachedStep > segment.start.step,
        positionInHistory(ofStep: segment.start.step) == segment.start
      {
        history.seek(segment.start.step)
        isRunning = true
      }
      return
    }
    // Replay the new steps to check the user's breakpoints.
    guard !segment.userBreakpoints.isEmpty, reachedStep > segment.start.step,
      positionInHistory(ofStep: segment.start.step) == segment.start
    else { return showNoticeIfLessonBranched() }
    history.seek(segment.start.step)
    let breakpointSearch = ResumableOperation(
      from: history, forward: reachedStep - segment.start.step, untilOneOf: segment.userBreakpoints)
    workQueue.currentWork = PendingWork(.lessonBreakpointCheck, breakpointSearch, in: history)
  }

  /// Cancels the lesson's playback, and restores the breakpoints from before playback.
  ///
  /// The simulation returns to the step where playback started, unless that branch was deleted.
  /// Steps that were already simulated stay in the history.
  mutating func cancelPlayingLesson(_ segment: LessonSegment) {
    lesson?.targetStopIndex = nil
    lesson?.awaitsOutcome = false
    _ = try? history.perform(.breakOff(nil))
    for condition in segment.initialBreakpoints { _ = try? history.perform(.breakAt(condition)) }
    guard let branch = history.branches.firstIndex(where: { $0.id == segment.startBranchID }) else {
      return
    }
    history.go(to: branch, step: segment.start.step)
  }
}
