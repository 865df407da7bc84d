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
  fileprivate let branch: Int?
  /// The breakpoints set by the user rather than by the scenario.
  fileprivate let own: [Condition]
  /// All breakpoints that were set when the segment began.
  fileprivate let breakpoints: [Condition]
  /// Whether the user added steps after the last stop; those steps stay on a separate branch.
  fileprivate let isBesideUser: Bool
  /// Whether the segment is played back event by event, instead of jumping to the stop.
  fileprivate var isRun = false
  /// The index of the next scenario line to run.
  fileprivate var position: Int
  fileprivate var said: [String] = []
  /// The first error or failed expectation in the segment.
  fileprivate var trouble: String?
}

extension Model {
  /// Starts playing the scenario up to the lesson's next stop.
  mutating func playToStop(running isRun: Bool = false) {
    guard let lesson else { return }
    let breakpoints = lesson.breakpoints(upTo: lesson.position)
    playOn(
      LessonSegment(
        start: moment(history.step), branch: history.branches[history.branch].id,
        own: history.breakpoints.filter { !breakpoints.contains($0) },
        breakpoints: history.breakpoints,
        isBesideUser: history.end > lesson.reached.last.map { $0.end ?? $0.step } ?? 0,
        isRun: isRun, position: lesson.position))
    beginWork()
  }

  /// Runs scenario lines until it reaches a stop or a command, which is queued because it may take
  /// long.
  mutating func playOn(_ way: LessonSegment) {
    guard let lesson else { return }
    var way = way
    while way.position < lesson.scenario.lines.count {
      let statement = lesson.scenario.lines[way.position].statement
      way.position += 1
      let resumableOperation: ResumableOperation
      switch statement {
      case .say(let text):
        way.said.append(text)
        continue
      case .stop(let caption):
        if let caption { way.said.append(caption) }
        return arrive(way)
      case .lesson(let line):
        guard line.isStop else { continue }
        if let caption = line.caption { way.said.append(caption) }
        return arrive(way)
      // `control` lines describe a separate control run, which a lesson does not play.
      case .control: continue
      case .expect(let condition):
        if !world.meets(expectation: condition) { note("expected \(condition.text)", on: &way) }
        continue
      case .command(let command):
        resumableOperation = ResumableOperation(
          command, ignoring: own(on: way), onOwnWay: way.isBesideUser)
      case .time(let command):
        resumableOperation = ResumableOperation(command, ignoring: own(on: way))
      }
      pending.work = PendingWork(.lesson(way), resumableOperation, in: history)
      return
    }
    arrive(way)
  }

  /// Records a problem to show when the segment ends, unless an earlier one was recorded.
  mutating func note(_ text: String, on way: inout LessonSegment) {
    guard way.trouble == nil, let lesson else { return }
    way.trouble = "line \(lesson.scenario.lines[way.position - 1].number): \(text)"
  }

  /// The step that the lesson itself has reached on this branch.
  ///
  /// A stop that is reached without any event does not include what the user has done since the
  /// previous stop.
  private var endOfLesson: Int {
    guard let last = lesson?.reached.last else { return history.step == 0 ? 0 : history.end }
    return last.branch == history.branch && last.step == history.step
      ? last.end ?? last.step : history.end
  }

  /// Explains why the current `run until` line's condition was not reached and how to go back;
  /// empty for other lines.
  func whyMissed(_ way: LessonSegment) -> String {
    guard let lesson,
      case .command(.runUntil(let condition, _)) = lesson.scenario.lines[way.position - 1].statement
    else { return "" }
    let formatter = Scene(self).formatter
    let reason =
      formatter.whyPassed(condition, in: world) ?? formatter.briefly(whyNot: condition, in: world)
    return (reason.isEmpty ? "" : " (\(reason))") + "; \(hint(.lastGood)) to the previous stop"
  }

  /// Returns the user's breakpoints, except those that the scenario has also set by now.
  private func own(on way: LessonSegment) -> [Condition] {
    let known = lesson?.breakpoints(upTo: way.position) ?? []
    return way.own.filter { !known.contains($0) }
  }

  /// Records the stop that ends the segment, and shows it or rewinds to replay the steps leading to
  /// it.
  private mutating func arrive(_ way: LessonSegment) {
    if let trouble = way.trouble { showRefusal(trouble) }
    let end = endOfLesson
    classroom.lesson?.reach(
      Lesson.Stop(
        step: history.step, branch: history.branch, end: end,
        narration: way.said.joined(separator: " ")), before: way.position)
    showLessonTab()
    // Restore the user's breakpoints, which the scenario may have cleared along with its own.
    for condition in way.own { _ = try? history.perform(.breakAt(condition)) }
    if let wanted = lesson?.wanted {
      if let lesson, lesson.reached.count <= wanted, !lesson.isOver, notice == nil {
        return playToStop()
      }
      lesson?.wanted = nil
    }
    let stop = history.step
    if way.isRun, notice == nil {
      if stop > way.start.step, moment(way.start.step) == way.start {
        history.seek(way.start.step)
        isRunning = true
      }
      return
    }
    // Rewind to look for a user breakpoint, unless a problem is shown: that message refers to the
    // current step.
    guard !way.own.isEmpty, notice == nil, stop > way.start.step,
      moment(way.start.step) == way.start
    else { return reportLessonBranch() }
    history.seek(way.start.step)
    let along = ResumableOperation(
      from: history, forward: stop - way.start.step, untilOneOf: way.own)
    pending.work = PendingWork(.ownBreakpoint, along, in: history)
  }

  /// Cancels the segment and restores its starting step and breakpoints; steps already simulated
  /// stay in the history.
  mutating func leave(_ way: LessonSegment) {
    lesson?.wanted = nil
    _ = try? history.perform(.breakOff(nil))
    for condition in way.breakpoints { _ = try? history.perform(.breakAt(condition)) }
    guard let branch = history.branches.firstIndex(where: { $0.id == way.branch }) else { return }
    history.go(to: branch, step: way.start.step)
  }
}
