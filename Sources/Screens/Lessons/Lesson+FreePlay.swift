internal import Cells
internal import Explanations
internal import Language
internal import PBFT
internal import Scenarios
internal import Simulation

/// Tracks the user's progress on the assignments of a lesson.
extension Model {
  /// Updates the solution and the assessed attempt at the current stop; called after every input.
  mutating func refreshLesson() {
    guard let lesson, let stop = lesson.lastPassed(in: history) else {
      self.lesson?.attempt = nil
      return
    }
    settleSolution(lesson, stop)
    settleAttempt(lesson, stop)
  }

  /// Computes a question's solution from the state at the stop that reveals it, even if the user
  /// has since moved to another step.
  private mutating func settleSolution(_ lesson: Lesson, _ stop: Int) {
    guard let line = lesson.line(of: stop), let asked = lesson.scenario.question(revealedAt: line),
      lesson.answers[asked.ask]?.solution == nil
    else { return }
    var there = history
    there.seek(lesson.reached[stop].step)
    do throws(CommandError) {
      let solution = try asked.solution(in: there.world)
      self.lesson?.answers[asked.ask, default: QuestionResponse()].solution = solution
    } catch {
      showRefusal("line \(lesson.scenario.lines[line].number): \(error.description)")
    }
  }

  private mutating func settleAttempt(_ lesson: Lesson, _ stop: Int) {
    guard let line = lesson.line(of: stop), let assignment = lesson.scenario.assignment(at: line)
    else {
      self.lesson?.attempt = nil
      return
    }
    var attempt: Attempt
    if let known = lesson.attempt, known.stop == stop {
      attempt = known.attempt
    } else {
      var beginning = history
      beginning.seek(lesson.reached[stop].step)
      attempt = Attempt(assignment, from: beginning)
      self.lesson?.hints = 0
    }
    // Drop the stored attempt first, so that updating the local one does not trigger copy-on-write.
    self.lesson?.attempt = nil
    let wasSolved = attempt.isSolved
    attempt.follow(history)
    self.lesson?.attempt = (stop, attempt)
    if attempt.isSolved, !wasSolved {
      isRunning = false
      recordSolvedTask(attempt)
    }
  }

  /// Shows the next hint for the current assignment, repeating the last hint once all are used.
  mutating func giveHint() {
    guard let attempt = lesson?.attempt?.attempt, !attempt.assignment.hints.isEmpty else {
      return showRefusal("there is no hint here")
    }
    let hints = attempt.assignment.hints
    let place = min(lesson?.hints ?? 0, hints.count - 1)
    notice = Notice("hint \(place + 1) of \(hints.count): \(hints[place])")
    lesson?.hints = min(place + 1, hints.count)
  }
}

extension LessonDrawing {
  /// Returns the lines below an assignment: the most recently triggered remark, the goals, and the
  /// status of the attempt.
  func lines(_ attempt: Attempt, width: Int) -> [[Span]] {
    let assignment = attempt.assignment
    var spans: [Span] = []
    let last = zip(attempt.remarked, assignment.remarks)
      .compactMap { step, remark in step.map { ($0, remark.text) } }.max { $0.0 < $1.0 }
    if let last { spans.append(Span(last.1 + "  ", Style(.lesson))) }
    for (index, goal) in assignment.goals.enumerated() {
      let isReached = attempt.isReached(index)
      let isBroken = goal.isKept && attempt.decided[index] != nil
      let mark = isReached ? glyphs.done : isBroken ? glyphs.refused : glyphs.empty
      let worth = assignment.isTask ? " (\(goal.points))" : ""
      let lead: String = assignment.isTask ? "" : "Goal: "
      spans.append(
        Span(
          "\(text(mark)) \(lead)\(goal.text ?? goal.condition.text)\(worth)  ",
          isReached ? .done : isBroken ? .fault : .plain))
    }
    if let most = assignment.mostCommands {
      spans.append(Span("\(attempt.commands.count) of \(most) commands  ", .label))
    }
    spans += outlook(attempt)
    if !attempt.isSolved, attempt.breach == nil, !assignment.hints.isEmpty {
      spans.append(Span(hinted(scene.hint(.hints)), .label))
    }
    return spans.wrapped(width: width)
  }

  /// The status of the current assignment, which plain mode prints after a command; empty if there
  /// is nothing to report.
  var outlookOfStop: String { scene.lesson?.attempt.map { outlook($0.attempt).text } ?? "" }

  /// Describes an attempt that is solved, has broken the assignment's rules, or is stuck; otherwise
  /// returns no spans.
  private func outlook(_ attempt: Attempt) -> [Span] {
    if attempt.isSolved {
      let next = scene.lesson?.isOver == false ? "; \(scene.hint(.nextStop))" : ""
      return [Span(hinted("solved\(next)"), Style(.done, .bold))]
    }
    if let breach = attempt.breach {
      return [Span(hinted("\(breach.text); \(scene.hint(.lastGood))"), .fault)]
    }
    guard history.step == history.end, !attempt.commands.isEmpty else { return [] }
    let missed = attempt.assignment.goals.indices.filter { !attempt.isReached($0) }
      .map { attempt.assignment.goals[$0] }.filter { !$0.isKept }
    return obstacle(to: missed.map(\.condition)).map { [Span(hinted($0), .fault)] } ?? []
  }

  /// Explains why running on will not satisfy the goal conditions; nil if no obstacle is found.
  private func obstacle(to conditions: [Condition]) -> String? {
    for condition in conditions {
      if let reason = formatter.whyPassed(condition, in: world) {
        return "`\(condition.text)` was missed (\(reason)); \(scene.hint(.lastGood))"
      }
    }
    guard let missed = conditions.first else { return nil }
    let brief = formatter.briefly(whyNot: missed, in: world)
    let reason = brief.isEmpty ? "" : " (\(brief))"
    if world.next == nil { return "nothing more will happen until you act\(reason)" }
    let down = world.members.replicas.filter(world.isCrashed)
    let (up, quorum) = (world.cluster.replicaCount - down.count, settings.needs.quorum)
    // Messages still in flight from the crashed replicas may complete a quorum.
    guard up < quorum,
      !world.inFlight.contains(where: { down.map(Principal.replica).contains($0.from) })
    else { return nil }
    return
      "a quorum needs \(quorum) replicas, but only \(up) \(up == 1 ? "is" : "are") up\(reason); "
      + scene.hint(.lastGood)
  }

  /// Rewrites the key names in `text` to match the user's key bindings.
  private func hinted(_ text: String) -> String {
    display.isPlainMode ? text : scene.ascii(scene.keys.translated(text))
  }
}
