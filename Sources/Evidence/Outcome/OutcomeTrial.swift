package import PBFT
package import Simulation

/// Finds the outcome of a history's current branch, on a copy and a few events at a time.
///
/// The trial replays the branch from its start, because an outcome also covers what has happened
/// since the cluster was last at rest.
package struct OutcomeTrial: Sendable {
  private indirect enum Stage: Sendable {
    case running
    case diagnosing(Diagnosis, Outcome.Ending)
    case comparing(FaultFreeRun, Outcome)
    case comparingSettings(Outcome)
    case finished(Outcome)
  }

  /// The least time without progress after which a run counts as stalled.
  package static let stallTime: Duration = .seconds(60)

  private let history: History
  private let findsRemedies: Bool
  private let question: AskedQuestion?
  private let defaults: Configuration?
  private let start: World
  private let latestStart: Int
  private var stage: Stage = .running
  private var world: World
  private var report: RunReport
  private var votes: VoteLog = VoteLog()
  private var commands: [RepeatedRun.TimedCommand] = []
  private var questionEnd: Instant = .start
  /// The gravest violation from before the question, which does not end the run.
  private var earlierViolation: Violation?
  /// Under continuous load, the requests that were pending; nil while there are none.
  private var pending: Set<RequestName>?
  /// Whether the report is yet to start, with the first of those requests.
  private var awaitsRequest: Bool
  /// The pending requests may be past the reach of a fault that has just been injected, so the next one is followed too.
  private var awaitsNextRequest: Bool
  /// The run goes on at least until this time, at which a diagnosis expects a result.
  private var earliestEnd: Instant
  /// The last state that is worth showing if nothing of interest follows it.
  private var fallback: (world: World, report: RunReport)?
  private let violationCount: Int

  /// Everything since the question's latest follow-up belongs to the outcome, even if the cluster
  /// was at rest meanwhile.
  package init(
    _ history: History, answering question: AskedQuestion? = nil,
    comparingWith defaults: Configuration? = nil, findsRemedies: Bool = true
  ) {
    (self.history, self.findsRemedies) = (history, findsRemedies)
    (self.question, self.defaults) = (question, defaults)
    var first: Int = question?.followUpStart ?? history.step
    while history.recordedAction(after: first - 1)?.isCommand == true { first -= 1 }
    latestStart = first
    world = history.world(at: 0)
    world.useSignatureScheme(.ideal)
    (start, report) = (world, RunReport(from: world, following: nil))
    (earliestEnd, violationCount) = (history.world.now, history.world.violations.count)
    awaitsRequest = history.world.loadInterval != nil
    let requests: [RequestName] = awaitsRequest ? history.world.pendingRequests : []
    pending = requests.isEmpty ? nil : Set(requests)
    awaitsNextRequest =
      !requests.isEmpty && history.recordedAction(after: history.step - 1)?.isCommand == true
  }

  package var time: Instant { world.now }

  /// Runs about this many events; returns nil while the outcome is open.
  package mutating func advance(events: Int) -> Outcome? {
    switch stage {
    case .running:
      for _ in 0..<events {
        guard let ending = step() else { continue }
        end(with: ending)
        break
      }
    case .diagnosing(var diagnosis, let ending):
      diagnosis.lookAhead(events: 10 * events)
      stage = .diagnosing(diagnosis, ending)
      guard diagnosis.isComplete else { break }
      if case .stalled = ending, case .ends(let end)? = diagnosis.waits.first?.forecast,
        end.time > earliestEnd
      {
        (earliestEnd, stage) = (end.time, .running)
      } else {
        conclude(ending, diagnosis)
      }
    case .comparing(var run, var outcome):
      let isOver: Bool = run.advance(events: events)
      outcome.withoutFaults = run.cost
      stage = isOver ? .finished(outcome) : .comparing(run, outcome)
    case .comparingSettings(var outcome):
      let isOver: Bool = outcome.comparison?.advance(events: events) ?? true
      stage = isOver ? .finished(outcome) : .comparingSettings(outcome)
    case .finished(let outcome): return outcome
    }
    return nil
  }

  /// Takes one step, unless the run has ended.
  private mutating func step() -> Outcome.Ending? {
    let (action, next): (RecordedAction?, PendingEvent?) = (
      history.recordedAction(after: world.step), world.nextEvent
    )
    let isCommand: Bool = action?.isCommand == true
    if world.step >= history.step, let ending = ending(beforeCommand: isCommand, next) {
      return ending
    }
    if world.step == question?.followUpStart { earlierViolation = world.gravestViolation }
    if isCommand, startsReport { report = RunReport(from: world, following: nil) }
    var before: World? = awaitsRequest ? world : nil
    if case .alarm(let timer) = next, timer.name == .viewChange { before = world }
    let (events, findingCount): ([TraceEvent], Int) = (
      history.advance(&world), report.findings.count
    )
    if awaitsRequest, let before { startReport(ifRequestIn: events, before) }
    if awaitsNextRequest, world.step > history.step { followNextRequest(in: events) }
    if case .command(let command) = action { commands.append((world.now, command)) }
    if isCommand || world.step == question?.end { questionEnd = world.now }
    votes.add(events, under: world.settings)
    report.add(events, in: world, before: before)
    if world.step >= history.step {
      updateFallback(hasNewFinding: report.findings.count > findingCount)
    }
    return nil
  }

  /// Whether what came before the next command is over, and so no part of the outcome.
  private var startsReport: Bool {
    guard pending == nil, world.step <= latestStart,
      history.recordedAction(after: world.step - 1)?.isCommand != true
    else { return false }
    guard question != nil, world.step == latestStart else {
      return world.violations.isEmpty && world.isAtRest
    }
    return world.pendingRequests.isEmpty && !world.clusterView.isChanging
  }

  private mutating func startReport(ifRequestIn events: [TraceEvent], _ before: World) {
    for case .observed(_, .requested(let request)) in events.map(\.kind)
    where awaitsRequest && pending?.contains(RequestName(request)) ?? (world.step > history.step) {
      (pending, awaitsRequest) = (pending ?? [RequestName(request)], false)
      report = RunReport(from: before, following: pending)
    }
  }

  private mutating func followNextRequest(in events: [TraceEvent]) {
    for case .observed(_, .requested(let request)) in events.map(\.kind) {
      report.follow(RequestName(request))
      awaitsNextRequest = false
    }
  }

  private var isAnswered: Bool {
    report.requests.isComplete
      && (!awaitsRequest && !awaitsNextRequest || world.loadInterval == nil)
  }

  /// The first violation is often a precursor of a fork, so the run looks further for that.
  private mutating func updateFallback(hasNewFinding: Bool) {
    if hasNewViolation {
      if fallback?.world.gravestViolation != world.gravestViolation { fallback = (world, report) }
    } else if !isAnswered || world.step < question?.end ?? 0 {
      fallback = nil
    } else if fallback == nil || hasNewFinding || report.lastAdvance.step == world.step {
      fallback = (world, report)
    }
  }

  private var hasNewViolation: Bool {
    world.violations.count > violationCount
      && world.gravestViolation != history.world.gravestViolation
  }

  private mutating func ending(beforeCommand: Bool, _ next: PendingEvent?) -> Outcome.Ending? {
    // A command that was recorded for this instant belongs to the question.
    if beforeCommand, world.now == history.world.now { return nil }
    if let fork = world.gravestViolation, fork.invariant == .agreement, fork != earlierViolation {
      return .violated(fork)
    }
    guard world.step >= question?.end ?? 0 else { return nil }
    if isAnswered, hasSettled {
      if !hasNewViolation { fallback = nil }
      return .settled
    }
    guard let due = next?.due else {
      return world.step < history.end && !isAnswered
        ? nil : isAnswered ? .settled : .stalled(for: nil)
    }
    let end: Instant = max(report.lastAdvance.time + Self.stallTime, earliestEnd)
    guard due > end, isAnswered || !report.requests.isComplete else { return nil }
    return isAnswered
      ? .settled
      : .stalled(
        for: Duration(microseconds: end.microseconds - report.lastAdvance.time.microseconds))
  }

  private var hasSettled: Bool {
    let isLoaded: Bool = world.loadInterval != nil
    guard isLoaded || !world.hasImminentMessage else { return false }
    for id in world.correctReplicas where world.lastExecuted(of: id) < report.lastSequence {
      return false
    }
    return isLoaded
      || world.isAtRest && world.replicaGoal(in: world.clusterView) == nil
        && world.inFlight.allSatisfy(\.isHeld)
        && (world.settings.idleInterval != nil
          || !world.pendingTimers.contains { $0.name == .viewChange })
  }

  private mutating func end(with ending: Outcome.Ending) {
    if let fallback { (world, report) = fallback }
    if let violation = world.gravestViolation, violation != earlierViolation {
      return conclude(.violated(violation), nil)
    }
    report.forgetViolation()
    var goal: WaitGoal? = report.requests.waiting.first.map(WaitGoal.result)
    for id in world.correctReplicas
    where goal == nil && world.lastExecuted(of: id) < report.lastSequence {
      goal = .phase(.executed, world.lastExecuted(of: id).next, at: id)
    }
    guard let goal else { return conclude(ending, nil) }
    stage = .diagnosing(Diagnosis(.goal(goal), of: world, findsRemedies: findsRemedies), ending)
  }

  private mutating func conclude(_ ending: Outcome.Ending, _ diagnosis: Diagnosis?) {
    var outcome: Outcome = Outcome(
      ending: ending, world: world, report: report, diagnosis: diagnosis, overlap: overlap)
    if let defaults, world.violations.isEmpty, world.loadInterval == nil {
      outcome.comparison = SettingComparison(
        commands, from: start, defaults: defaults,
        endingIn: questionEnd...max(questionEnd, world.now))
      return stage = .comparingSettings(outcome)
    }
    let workload: [RepeatedRun.TimedCommand] = commands.filter(\.command.isWorkload)
    let names: [RequestName] = report.requests.answered.map(\.name)
    guard workload.count < commands.count, ending == .settled, !names.isEmpty else {
      return stage = .finished(outcome)
    }
    stage = .comparing(
      FaultFreeRun(
        from: start, workload: workload, measuring: names, until: world.now + Self.stallTime),
      outcome)
  }

  /// The overlap behind the violation, or else behind an equivocation or the newest re-proposal.
  private var overlap: QuorumOverlap? {
    if let violation = world.gravestViolation {
      return votes.overlaps(at: violation.sequence, in: world).first {
        $0.isFailure || $0.subject == .conflictingProposals
      }
    }
    let recent: [QuorumOverlap] = votes.votes.keys.sorted().suffix(100).flatMap {
      votes.overlaps(at: $0, in: world)
    }
    .filter { $0.second.step > report.startStep && $0.first.digest != Batch.null.digest }
    return recent.first { $0.subject == .conflictingProposals }
      ?? (report.requests.isComplete ? recent.last : nil)
  }
}

extension World {
  /// Whether no client waits, no message is about to arrive, and no view change is under way.
  package var isAtRest: Bool {
    !hasImminentMessage && clients.allSatisfy { $0.outstandingRequest == nil }
      && !clusterView.isChanging
  }

  /// The requests that clients have sent or queued, and that have no result yet.
  fileprivate var pendingRequests: [RequestName] {
    clients.flatMap { client in
      ([client.outstandingRequest].compactMap(\.self) + client.pipelinedRequests.map(\.request)).map
      { RequestName($0) }
        + client.queue.indices.map {
          RequestName(client.id, Timestamp(client.lastTimestamp.number + $0 + 1))
        }
    }
  }
}
