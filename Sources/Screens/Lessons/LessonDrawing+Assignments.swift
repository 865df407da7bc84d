internal import Cells
internal import Explanations
internal import Language
internal import PBFT
internal import Scenarios
internal import Simulation

extension LessonDrawing {
  /// Returns the lines for an assignment: the goals, the limits, and how the attempt stands.
  ///
  /// An exercise first shows only its limits, below the task. After that it has a row for each
  /// goal, or the current hint in their place.
  func assignmentLines(_ attempt: Attempt, width: Int) -> [[Span]] {
    let goals = attempt.assignment.goals.indices.map { [goalSpan(at: $0, of: attempt)] }
    let feedback = feedbackSpans(attempt)
    let paragraphs: [[Span]]
    if !attempt.assignment.isGraded {
      let parts = goals + [limitSpans(attempt), feedback]
      paragraphs = [Array(parts.filter { !$0.isEmpty }.joined(separator: ["  "]))]
    } else if scene.followsScript {
      paragraphs = [limitSpans(attempt)]
    } else if let hint = scene.hintInPanel {
      let wayBack = Span("  Esc shows the goals.", .label)
      paragraphs = [[Span(hint.onOneLine, Style(.notice)), wayBack], feedback]
    } else {
      paragraphs = goals + [limitSpans(attempt, fitting: width), feedback]
    }
    return paragraphs.flatMap { $0.wrapped(width: width) }
  }

  private func goalSpan(at index: Int, of attempt: Attempt) -> Span {
    let goal = attempt.assignment.goals[index]
    let isReached = attempt.isGoalMet(at: index)
    let isViolated = goal.mustHoldThroughout && attempt.goalOutcomeSteps[index] != nil
    let mark = isReached ? glyphs.done : isViolated ? glyphs.rejected : glyphs.empty
    let name = goal.text ?? goal.condition.text
    let points = pluralised(goal.points, "point")
    let label = attempt.assignment.isGraded ? "\(name) (\(points))" : "Goal: \(name)"
    return Span("\(text(mark)) \(label)", isReached ? .success : isViolated ? .fault : .plain)
  }

  /// Returns the limits while they matter, as many as fit into `width`, and how to get a hint.
  private func limitSpans(_ attempt: Attempt, fitting width: Int = .max) -> [Span] {
    guard !attempt.isSolved, attempt.restrictionViolation == nil else { return [] }
    let limits = attempt.assignment.limitTexts(after: attempt.commands.count)
    let hint = attempt.assignment.hints.isEmpty ? [] : [displayed(scene.hint(.hints))]
    let texts = limits.indices.reversed().flatMap { last in
      ["Limits: ", ""].map { label in
        (["\(label)\(limits[...last].joined(separator: "; "))."] + hint).joined(separator: "  ")
      }
    }
    let text = firstFitting(width, texts.isEmpty ? hint : texts)
    return text.isEmpty ? [] : [Span(text, .label)]
  }

  private func feedbackSpans(_ attempt: Attempt) -> [Span] {
    let remark = remark(on: attempt).map { [Span($0, Style(.lesson))] } ?? []
    let status = statusSpans(attempt)
    return remark + (remark.isEmpty || status.isEmpty ? [] : ["  "]) + status
  }

  /// The status of the current assignment, which the line-based `--plain` mode prints after a
  /// command; empty if there is nothing to report.
  var assignmentStatusText: String {
    guard let attempt = scene.lesson?.assignmentProgress?.attempt else { return "" }
    return [statusSpans(attempt).text, remark(on: attempt) ?? ""].filter { !$0.isEmpty }.joined(
      separator: ". ")
  }

  /// Returns the author's latest remark, unless a task was solved after it.
  private func remark(on attempt: Attempt) -> String? {
    let remarkStep: Int = attempt.feedbackTriggerSteps.compactMap(\.self).max() ?? 0
    let isOutdated: Bool =
      attempt.assignment.isGraded && attempt.isSolved
      && attempt.goalOutcomeSteps.contains { $0 ?? 0 > remarkStep }
    return isOutdated ? nil : attempt.latestRemark
  }

  /// Returns the status text for the user's attempt at an assignment.
  ///
  /// The text says that the assignment is solved, that the user broke one of its rules, or why the
  /// simulation is stuck. In other cases the text is empty.
  private func statusSpans(_ attempt: Attempt) -> [Span] {
    let points: String = attempt.assignment.isGraded ? "\(attempt.pointsText); " : ""
    let violation: String? = attempt.restrictionViolation.map { points + $0.text }
    if attempt.isSolved {
      let next: String? = scene.lesson?.isOver == false ? scene.hint(.nextLessonStop) : nil
      let text: String = ["solved", violation, next].compactMap(\.self).joined(separator: "; ")
      return [Span(displayed(text), Style(.success, .bold))]
    }
    if let violation { return [Span(displayed("\(violation); \(scene.hint(.goBack))"), .fault)] }
    let unreachedGoals = attempt.assignment.goals.indices.filter { !attempt.isGoalMet(at: $0) }
      .map { attempt.assignment.goals[$0] }.filter { !$0.mustHoldThroughout }
    if attempt.isPastTimeLimit(in: world),
      unreachedGoals.contains(where: { world.holds($0.condition) })
    {
      let limitText: String =
        "too late: the limit is \(attempt.assignment.timeLimit.textInLargestUnit)"
      return [Span(displayed("\(limitText); \(scene.hint(.goBack))"), .fault)]
    }
    guard history.step == history.end, !attempt.commands.isEmpty else { return [] }
    return obstacle(to: unreachedGoals.map(\.condition)).map {
      [Span(displayed($0), .fault)]
    }
      ?? []
  }

  /// Explains why letting the simulation continue will not satisfy the goal conditions; nil if no
  /// obstacle is found.
  private func obstacle(to conditions: [Condition]) -> String? {
    for condition in conditions {
      if let reason = formatter.whyNoLongerPossible(condition, in: world) {
        return "`\(condition.text)` was missed (\(reason)); \(scene.hint(.goBack))"
      }
    }
    guard let unmetCondition = conditions.first else { return nil }
    let briefReason = formatter.whatHappened(insteadOf: unmetCondition, in: world).prefix(2).map(
      \.trimmed
    )
    .reduce("") { $0 + ($0.isEmpty ? "" : $0.hasSuffix(":") ? " " : "; ") + $1 }
    let reason = briefReason.isEmpty ? "" : " (\(briefReason))"
    if world.nextEvent == nil { return "nothing more will happen until you act\(reason)" }
    let crashedReplicas = world.members.replicas.filter(world.isCrashed)
    let (runningCount, quorum) = (
      world.cluster.replicaCount - crashedReplicas.count, settings.voteThresholds.quorum
    )
    // Do not report a missing quorum while messages from crashed replicas are in flight, because
    // those messages may still complete one.
    guard runningCount < quorum,
      !world.inFlight.contains(where: { crashedReplicas.map(Principal.replica).contains($0.from) })
    else {
      let hasSettled: Bool =
        world.clients.allSatisfy { $0.outstandingRequest == nil } && world.inFlight.isEmpty
        || scene.lesson?.assignmentProgress?.attempt.hasWaitedLong(in: world) == true
      return hasSettled && scene.isInGradedExercise ? "not reached so far\(reason)" : nil
    }
    return
      "a quorum needs \(quorum) replicas, but only \(runningCount) \(agreeing("are", with: runningCount)) up\(reason); "
      + scene.hint(.goBack)
  }

  /// Plain mode prints a text as it is, although it draws its symbols in ASCII.
  private func displayed(_ text: String) -> String {
    display.isPlainMode ? text : scene.asciiIfNeeded(text)
  }
}
