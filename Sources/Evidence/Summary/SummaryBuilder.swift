internal import PBFT
internal import Simulation

/// Chooses the claims of an outcome's three sentences, from its trace and its replays.
///
/// This is a class so that unoptimised closures do not copy the simulation.
final class SummaryBuilder {
  /// The claims that lead from the faults to the result, and the faults that they rest on.
  struct Step {
    var claims: [OutcomeClaim] = []
    var faults: [FaultID] = []
  }

  let outcome: Outcome
  let causes: OutcomeCauses
  let history: History
  let world: World
  let timeline: RunTimeline
  let delayedMessageIDs: Set<Int>

  init(_ outcome: Outcome, _ causes: OutcomeCauses, _ reading: TraceReading, in history: History) {
    self.outcome = outcome
    self.causes = causes
    self.history = history
    world = outcome.world
    timeline = reading.timeline
    delayedMessageIDs = reading.faultLog.delayedMessageIDs
  }

  var faults: [RunFault] { causes.faults }

  func build() -> OutcomeSummary {
    var summary: OutcomeSummary = OutcomeSummary(outcome, usualLatency: usualLatency)
    if let repairs = repairsAfterFork {
      summary.further = [[summary.result.removeLast()]]
      summary.step = [repairs]
      return summary
    }
    let step: Step = namingEarlierSequence(step)
    summary.faults = faultClaims(leadingTo: step)
    let other: OutcomeClaim? = requestThatEndsDifferently
    var aftermath: [OutcomeClaim] = aftermath
    // If the subject fares as usual, what the faults leave behind is the other half of the result.
    if !isSubjectAffected, other == nil, !aftermath.isEmpty {
      summary.result.append(aftermath.removeFirst())
    }
    let comparison: [OutcomeClaim] = outcome.comparison.map { [.comparison($0)] } ?? []
    var candidates: [[OutcomeClaim]] = [[other].compactMap(\.self), step.claims, comparison]
    // Without faults, the settings are the cause, and there is room for the step beside their comparison.
    if summary.faults.isEmpty, !comparison.isEmpty {
      summary.faults = candidates.remove(at: 1)
    } else if !isSubjectAffected || faults.contains(where: \.isSetUp) {
      // The settings are then what the question is about.
      candidates.swapAt(1, 2)
    }
    candidates.removeAll(where: \.isEmpty)
    summary.step = candidates.first ?? []
    summary.further = candidates.dropFirst() + (aftermath + remarks).map { [$0] }
    return summary
  }

  private var step: Step {
    if case .violated(let violation) = outcome.ending { return step(to: violation) }
    guard let subject = outcome.subject else { return stepOfUsualResult }
    guard let answer = subject.answer else { return stepToStall(of: subject) }
    if dependsOnViewChange(subject, answer) { return stepThroughViewChange(of: subject) }
    return isSubjectDelayed ? stepOfDelay : stepOfUsualResult
  }

  /// Votes that a step counts would otherwise be taken for the subject's own.
  private func namingEarlierSequence(_ step: Step) -> Step {
    guard case .obstacle(.missing(.votes(let kind, let n, _, _, _), _), _, _)? = step.claims.first,
      kind != .checkpoint, let own = outcome.subject?.sequence, n < own
    else { return step }
    return Step(claims: [.behindEarlier(n)] + step.claims, faults: step.faults)
  }

  // MARK: How the requests fare

  /// Whether the subject has had to wait, or the run has gone wrong.
  var isSubjectAffected: Bool {
    if case .violated = outcome.ending { return true }
    return outcome.subject.map { hardship(of: $0) > .none } ?? false
  }

  var isSubjectDelayed: Bool { outcome.subject?.answer.map(causes.isDelayed) ?? false }

  private var usualLatency: Duration? {
    guard isSubjectDelayed, let name = outcome.subject?.name else { return nil }
    return causes.attribution?.withoutFaults.cost(of: name)?.latency
  }

  private enum Hardship: Comparable { case none, delay, viewChange, noResult }

  private func hardship(of course: RequestCourse) -> Hardship {
    guard let answer = course.answer else { return .noResult }
    if dependsOnViewChange(course, answer) { return .viewChange }
    return causes.isDelayed(answer) ? .delay : .none
  }

  /// A view can also change while only the replies are late.
  private func dependsOnViewChange(_ course: RequestCourse, _ answer: RequestTimes.Answer) -> Bool {
    guard let start = course.awaitedViews.first?.event.step, let n = course.sequence else {
      return false
    }
    return (outcome.votes.quorums[n] ?? []).contains {
      (start...answer.acceptance.step).contains($0.step)
    }
  }

  private var requestThatEndsDifferently: OutcomeClaim? {
    if case .violated = outcome.ending { return nil }
    guard let subject = outcome.subject else { return nil }
    let others: [RequestCourse] = outcome.report.courses.filter { $0.name != subject.name }
    if let worst = others.worst, hardship(of: worst) > hardship(of: subject),
      worst.answer?.cost.latency ?? world.stallTime > subject.answer?.cost.latency ?? .seconds(0)
        || worst.answer == nil
    {
      let waitsForView: Bool = hardship(of: worst) == .viewChange
      return .otherRequest(worst, waitsForView ? worst.view : nil)
    }
    // After a view change, a slower request later on is more of the same.
    guard subject.answer == nil else {
      return hardship(of: subject) < .viewChange ? slowerLaterRequest : nil
    }
    // Requests that were under way before the faults say nothing about them.
    let lastFault: Instant = faults.flatMap(\.commandEvents).map(\.time).max() ?? .start
    let waiting: [ClientID] = outcome.report.requests.waiting.map(\.client)
    return others.first { $0.sendTime >= lastFault && !waiting.contains($0.name.client) }
      .map(OutcomeClaim.otherIsServed)
  }

  /// Nil unless the replicas forked before the question, which has only repaired faults.
  private var repairsAfterFork: OutcomeClaim? {
    guard outcome.earlierViolation?.invariant == .agreement else { return nil }
    let start: Int = outcome.question?.followUpStart ?? outcome.report.startStep
    let repaired: [RunFault] = faults.filter { $0.repair?.step ?? 0 > start }
    guard !repaired.isEmpty, !faults.contains(where: { $0.commandEvents.first?.step ?? 0 > start })
    else { return nil }
    return .repairsAfterFork(repaired.compactMap(\.node))
  }
}
