internal import Explanations
internal import Language
internal import Scenarios
internal import Simulation

/// The lines of a scenario up to the lesson's next stop, while they are being played.
///
/// A breakpoint set by the user must not cut the scenario's runs short, because the following lines
/// would come too early. So the scenario is played to its stop, and the user is then taken to the
/// step where the breakpoint became true.
struct LessonSegment: Sendable {
  /// The point in the history at which the segment began.
  fileprivate let start: Moment
  /// The stable ID of the branch that was current when the segment began.
  fileprivate let startBranchID: Int?
  /// The breakpoints set by the user rather than by the scenario.
  fileprivate let userBreakpoints: [Condition]
  /// All breakpoints that were set when the segment began.
  fileprivate let initialBreakpoints: [Condition]
  /// Whether the user added steps after the last stop; those steps stay on a separate branch.
  fileprivate let hasUserSteps: Bool
  /// Whether the segment is played back event by event, instead of jumping to the stop.
  fileprivate var playsBack = false
  /// The index of the next scenario line to run.
  fileprivate var nextLineIndex: Int
  fileprivate var narrationParts: [String] = []
  /// The first error or failed expectation in the segment.
  fileprivate var firstProblem: String?
}

extension Model {
  /// Starts playing the scenario up to the lesson's next stop.
  mutating func playToStop(running playsBack: Bool = false) {
    guard let lesson else { return }
    let breakpoints = lesson.breakpoints(upTo: lesson.nextLineIndex)
    continueSegment(
      LessonSegment(
        start: moment(history.step), startBranchID: history.branches[history.branch].id,
        userBreakpoints: history.breakpoints.filter { !breakpoints.contains($0) },
        initialBreakpoints: history.breakpoints,
        hasUserSteps: history.end > lesson.reachedStops.last.map { $0.branchEnd ?? $0.step } ?? 0,
        playsBack: playsBack, nextLineIndex: lesson.nextLineIndex))
    beginWork()
  }

  /// Runs scenario lines until it reaches a stop or a command, which is queued because it may take
  /// long.
  mutating func continueSegment(_ segment: LessonSegment) {
    guard let lesson else { return }
    var segment = segment
    while segment.nextLineIndex < lesson.scenario.lines.count {
      let statement = lesson.scenario.lines[segment.nextLineIndex].statement
      segment.nextLineIndex += 1
      let resumableOperation: ResumableOperation
      switch statement {
      case .say(let text):
        segment.narrationParts.append(text)
        continue
      case .stop(let caption):
        if let caption { segment.narrationParts.append(caption) }
        return finishSegment(segment)
      case .lesson(let line):
        guard line.isStop else { continue }
        if let caption = line.caption { segment.narrationParts.append(caption) }
        return finishSegment(segment)
      // `control` lines describe a separate control run, which a lesson does not play.
      case .control: continue
      case .expect(let condition):
        if !world.meets(expectation: condition) {
          recordProblem("expected \(condition.text)", on: &segment)
        }
        continue
      case .command(let command):
        resumableOperation = ResumableOperation(
          command, ignoring: userOnlyBreakpoints(on: segment), onOwnWay: segment.hasUserSteps)
      case .time(let command):
        resumableOperation = ResumableOperation(command, ignoring: userOnlyBreakpoints(on: segment))
      }
      pending.work = PendingWork(.lesson(segment), resumableOperation, in: history)
      return
    }
    finishSegment(segment)
  }

  /// Records a problem to show when the segment ends, unless an earlier one was recorded.
  mutating func recordProblem(_ text: String, on segment: inout LessonSegment) {
    guard segment.firstProblem == nil, let lesson else { return }
    segment.firstProblem =
      "line \(lesson.scenario.lines[segment.nextLineIndex - 1].number): \(text)"
  }

  /// The step that the lesson itself has reached on this branch.
  ///
  /// A stop that is reached without any event does not include what the user has done since the
  /// previous stop.
  private var endOfLesson: Int {
    guard let last = lesson?.reachedStops.last else { return history.step == 0 ? 0 : history.end }
    return last.branch == history.branch && last.step == history.step
      ? last.branchEnd ?? last.step : history.end
  }

  /// Explains why the current `run until` line's condition was not reached and how to go back;
  /// empty for other lines.
  func missedConditionExplanation(_ segment: LessonSegment) -> String {
    guard let lesson,
      case .command(.runUntil(let condition, _)) = lesson.scenario.lines[segment.nextLineIndex - 1]
        .statement
    else { return "" }
    let formatter = Scene(self).formatter
    let reason =
      formatter.whyUnreachable(condition, in: world)
      ?? formatter.briefly(whyNot: condition, in: world)
    return (reason.isEmpty ? "" : " (\(reason))") + "; \(hint(.goBack)) to the previous stop"
  }

  /// Returns the user's breakpoints, except those that the scenario has also set by now.
  private func userOnlyBreakpoints(on segment: LessonSegment) -> [Condition] {
    let scenarioBreakpoints = lesson?.breakpoints(upTo: segment.nextLineIndex) ?? []
    return segment.userBreakpoints.filter { !scenarioBreakpoints.contains($0) }
  }

  /// Records the stop that ends the segment, and shows it or rewinds to replay the steps leading to
  /// it.
  private mutating func finishSegment(_ segment: LessonSegment) {
    if let firstProblem = segment.firstProblem { showError(firstProblem) }
    let end = endOfLesson
    classroom.lesson?.reach(
      Lesson.Stop(
        step: history.step, branch: history.branch, branchEnd: end,
        narration: segment.narrationParts.joined(separator: " ")), before: segment.nextLineIndex)
    showLessonTab()
    // Restore the user's breakpoints, which the scenario may have cleared along with its own.
    for condition in segment.userBreakpoints { _ = try? history.perform(.breakAt(condition)) }
    if let targetStop = lesson?.targetStop {
      if let lesson, lesson.reachedStops.count <= targetStop, !lesson.isOver, notice == nil {
        return playToStop()
      }
      lesson?.targetStop = nil
    }
    let stopStep = history.step
    if segment.playsBack, notice == nil {
      if stopStep > segment.start.step, moment(segment.start.step) == segment.start {
        history.seek(segment.start.step)
        isRunning = true
      }
      return
    }
    // Rewind to look for a user breakpoint, unless a problem is shown: that message refers to the
    // current step.
    guard !segment.userBreakpoints.isEmpty, notice == nil, stopStep > segment.start.step,
      moment(segment.start.step) == segment.start
    else { return reportLessonBranch() }
    history.seek(segment.start.step)
    let breakpointSearch = ResumableOperation(
      from: history, forward: stopStep - segment.start.step, untilOneOf: segment.userBreakpoints)
    pending.work = PendingWork(.userBreakpoint, breakpointSearch, in: history)
  }

  /// Cancels the segment and restores its starting step and breakpoints; steps already simulated
  /// stay in the history.
  mutating func cancelSegment(_ segment: LessonSegment) {
    lesson?.targetStop = nil
    _ = try? history.perform(.breakOff(nil))
    for condition in segment.initialBreakpoints { _ = try? history.perform(.breakAt(condition)) }
    guard let branch = history.branches.firstIndex(where: { $0.id == segment.startBranchID }) else {
      return
    }
    history.go(to: branch, step: segment.start.step)
  }
}
