package import PBFT
package import Simulation

/// Finds the outcome of a history's current branch, on a copy and a few events at a time.
///
/// The trial replays the branch, because an outcome also covers what has happened since the cluster
/// was last at rest. It leaves out only the healthy traffic before the first fault.
package struct OutcomeTrial: Sendable {
  private indirect enum Stage: Sendable {
    case running
    case lookingAhead(TrialRun, stalledFor: Duration)
    case followingLaterTraffic(LaterTrafficTrial)
    case findingRemedy(LookAhead, Outcome)
    case comparingSettings(Outcome)
    case finished(Outcome)
  }

  /// The usual time without progress after which a run counts as stalled.
  package static let stallTime: Duration = .seconds(60)

  @CopyOnWrite private var history: History
  private let findsRemedies: Bool
  private let question: AskedQuestion?
  private let defaults: Configuration?
  @CopyOnWrite private var start: World
  private let latestStart: Int
  private var stage: Stage = .running
  private var world: World
  private var report: RunReport
  private var votes: VoteLog
  /// Kept only under load, to notice a fault that first acts on a later request.
  private var faultLog: FaultLog?
  private var laterTraffic: LaterTraffic?
  private let endOfHealthyTraffic: Int?
  private var commands: [RecordedRun.Entry] = []
  /// The gravest violation from before the question, which does not end the run.
  private var earlierViolation: Violation?
  /// Under continuous load, the requests that were pending; nil while there are none.
  private var pending: Set<RequestName>?
  /// Whether the report is yet to start, with the first of those requests.
  private var awaitsRequest: Bool
  /// The pending requests may be past the reach of a fault that has just been injected, so the next one is followed too.
  private var awaitsNextRequest: Bool
  /// If later traffic changes the outcome at this step, all requests up to the next one are followed.
  private var stepOfLaterChange: Int?
  /// The run goes on at least until this time, at which a look-ahead expects a result.
  private var earliestEnd: Instant
  /// The last state that is worth showing if nothing of interest follows it.
  @CopyOnWrite private var fallback: (world: World, report: RunReport)?
  private var faultLogAtFallback: FaultLog?
  /// The state at the violation, or at the question if that came later.
  @CopyOnWrite private var stateAtViolation: (world: World, report: RunReport)?
  private var lastCommandStep: Int = 0

  /// Everything since the question's latest follow-up belongs to the outcome, even if the cluster
  /// was at rest meanwhile.
  package init(
    _ history: History, answering question: AskedQuestion? = nil,
    comparingWith defaults: Configuration? = nil, findsRemedies: Bool = true
  ) {
    self.history = history
    self.findsRemedies = findsRemedies
    self.question = question
    self.defaults = defaults
    var first: Int = question?.followUpStart ?? history.step
    while history.hasCommand(after: first - 1) { first -= 1 }
    latestStart = first
    // A comparison of settings repeats the whole run, and is not made under load.
    let isCompared = defaults != nil && history.world.loadInterval == nil
    endOfHealthyTraffic = isCompared ? nil : history.endOfHealthyTraffic
    // Some earlier steps are replayed too, for the votes and view changes that are under way.
    world = history.world(at: max((endOfHealthyTraffic ?? 0) - History.snapshotInterval, 0))
    world.useSignatureScheme(.ideal)
    votes = world.step == 0 ? VoteLog() : VoteLog(from: world)
    start = world
    report = RunReport(from: world, following: nil)
    earliestEnd = history.world.now
    // A load that starts further on is replayed too, and would never let all requests finish.
    awaitsRequest =
      history.world.loadInterval != nil
      || history.recordedCommands(after: history.step, upTo: history.end).contains {
        if case .load = $0.command { true } else { false }
      }
    let requests: [RequestName] = awaitsRequest ? history.world.pendingRequests : []
    pending = requests.isEmpty ? nil : Set(requests)
    awaitsNextRequest =
      !requests.isEmpty && history.hasCommand(after: history.step - 1)
    faultLog = awaitsRequest ? FaultLog(world.configuration.settings) : nil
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
    case .lookingAhead(var trial, let duration):
      var budget: Int = 10 * events
      guard let result = trial.advance(budget: &budget) else {
        stage = .lookingAhead(trial, stalledFor: duration)
        break
      }
      if result.ending == .reachedTarget, result.time > earliestEnd {
        earliestEnd = result.time
        stage = .running
      } else {
        conclude(
          result.hasReachedLimit ? .undecided(after: duration) : .stalled(for: duration),
          mayNeedRemedy: result.ending != .undecided)
      }
    case .followingLaterTraffic(var trial):
      switch trial.advance(events: events, in: history) {
      case nil: stage = .followingLaterTraffic(trial)
      case .changesOutcome(let step): startAgain(followingRequestsUpTo: step)
      case .finished(let traffic):
        laterTraffic = traffic
        conclude(.settled, mayNeedRemedy: true)
      }
    case .findingRemedy(var lookAhead, var outcome):
      lookAhead.eventBudget = 10 * events
      do throws(LookAhead.Unfinished) {
        outcome.remedy = try lookAhead.remedy(for: outcome)
        if let wait = outcome.waits.first { outcome.wayOut = try lookAhead.wayOut(of: wait.goal) }
        stage = .comparingSettings(outcome)
      } catch {
        stage = .findingRemedy(lookAhead, outcome)
      }
    case .comparingSettings(var outcome):
      let isOver: Bool = outcome.comparison?.advance(events: events) ?? true
      stage = isOver ? .finished(outcome) : .comparingSettings(outcome)
    case .finished(let outcome): return outcome
    }
    return nil
  }

  private mutating func startAgain(followingRequestsUpTo step: Int) {
    assert(step > stepOfLaterChange ?? 0, "each start must follow more requests")
    self = OutcomeTrial(
      history, answering: question, comparingWith: defaults, findsRemedies: findsRemedies)
    stepOfLaterChange = step
    awaitsNextRequest = true
  }

  /// Takes one step, unless the run has ended.
  private mutating func step() -> Outcome.Ending? {
    let history = history
    let action: RecordedAction? = history.recordedAction(after: world.step)
    let isCommand: Bool = action?.isCommand ?? false
    if world.step >= history.step, let ending = ending(beforeCommand: isCommand) {
      return ending
    }
    if world.step == question?.followUpStart { earlierViolation = report.progress.violation }
    if world.step == endOfHealthyTraffic || isCommand && startsReport {
      report.restart(from: world, following: nil)
    }
    let before: World? = awaitsRequest ? world : nil
    let events = faultLog?.addNextStep(of: &world, in: history) ?? history.advance(&world)
    let findingCount: Int = report.findingCount
    if awaitsRequest, let before { startReport(ifRequestIn: events, before) }
    if awaitsNextRequest, world.step > history.step { followNextRequest(in: events) }
    if case .command(let command) = action {
      commands.append(RecordedRun.Entry(command, at: world.now, step: world.step))
    }
    if isCommand || world.step == question?.end { lastCommandStep = world.step }
    if world.step == question?.end {
      commands.append(RecordedRun.Entry(nil, at: world.now, step: world.step))
    }
    votes.add(events, under: world.settings)
    report.add(events, in: world)
    if world.step >= history.step {
      // Traffic brings new findings without end, and `LaterTrafficTrial` decides which of them matter.
      updateFallback(hasNewFinding: world.loadInterval == nil && report.findingCount > findingCount)
    }
    return nil
  }

  /// Whether what came before the next command is over, and so no part of the outcome.
  private var startsReport: Bool {
    guard pending == nil, world.step <= latestStart,
      !history.hasCommand(after: world.step - 1), question != nil || !endsWithRepairs
    else { return false }
    guard question != nil, world.step == latestStart else {
      return world.violations.isEmpty && world.isAtRest
    }
    return world.pendingRequests.isEmpty && !world.clusterView.isChanging
  }

  /// Repairs that no request follows belong to the faults that they end.
  private var endsWithRepairs: Bool {
    history.recordedCommands(after: world.step, upTo: history.step).allSatisfy {
      $0.command.role == .repair
    }
  }

  private mutating func startReport(ifRequestIn events: [TraceEvent], _ before: World) {
    for case .observed(_, .requested(let request)) in events.map(\.kind)
    where awaitsRequest && pending?.contains(RequestName(request)) ?? (world.step > history.step) {
      pending = pending ?? [RequestName(request)]
      awaitsRequest = false
      report.restart(from: before, following: pending)
    }
  }

  private mutating func followNextRequest(in events: [TraceEvent]) {
    for case .observed(_, .requested(let request)) in events.map(\.kind) {
      report.follow(RequestName(request))
      awaitsNextRequest = world.step <= stepOfLaterChange ?? 0
    }
  }

  private var isAnswered: Bool {
    let expectsRequest: Bool = world.loadInterval != nil && (awaitsRequest || awaitsNextRequest)
    return report.requests.isComplete && !expectsRequest
  }

  /// The first violation is often a precursor of a fork, so the run looks further for that.
  private mutating func updateFallback(hasNewFinding: Bool) {
    if let violation = report.progress.violation, violation != earlierViolation,
      violation != stateAtViolation?.report.progress.violation
    {
      stateAtViolation = (world, report)
    }
    if !isAnswered || world.step < question?.end ?? 0 {
      fallback = nil
    } else if fallback == nil || hasNewFinding || report.progress.lastAdvance.step == world.step {
      fallback = (world, report)
      faultLogAtFallback = faultLog
    }
  }

  private mutating func ending(beforeCommand: Bool) -> Outcome.Ending? {
    // A command that was recorded for this instant belongs to the question.
    if beforeCommand, world.now == history.world.now { return nil }
    if let fork = report.progress.violation, fork.invariant == .agreement, fork != earlierViolation
    {
      return .violated(fork)
    }
    guard world.step >= question?.end ?? 0 else { return nil }
    let rule: EndRule = EndRule(earliestEnd: earliestEnd)
    switch rule.end(of: report.progress, in: world, isAnswered: isAnswered) {
    case nil: return nil
    case .atRest:
      fallback = nil
      return .settled
    case .answered: return .settled
    case .stalled(for: nil): return world.step < history.end ? nil : .stalled(for: nil)
    // Under load, the request to follow may be yet to come.
    case .stalled(let duration): return report.requests.isComplete ? nil : .stalled(for: duration)
    }
  }

  private mutating func end(with ending: Outcome.Ending) {
    if let violated = stateAtViolation, let violation = report.progress.violation,
      violation != earlierViolation
    {
      // If only a lemma has failed, the results that follow belong to the outcome.
      let end: (world: World, report: RunReport)? =
        violation.invariant.severity == .lemma && ending == .settled ? fallback : violated
      if let end { (world, report) = end }
      return conclude(.violated(violation), mayNeedRemedy: false)
    }
    if let fallback {
      (world, report) = fallback
      faultLog = faultLogAtFallback
    }
    if ending == .settled, world.loadInterval != nil, let faultLog {
      stage = .followingLaterTraffic(
        LaterTrafficTrial(from: world, after: report.progress, faultLog))
      return
    }
    guard case .stalled(let duration?) = ending, world.timeoutShorterThanAnyMessage == nil else {
      return conclude(ending, mayNeedRemedy: true)
    }
    stage = .lookingAhead(TrialRun(pastStallOf: report.progress, in: world), stalledFor: duration)
  }

  private mutating func conclude(_ ending: Outcome.Ending, mayNeedRemedy: Bool) {
    var outcome: Outcome = Outcome(
      ending: ending, world: world, report: report,
      subject: report.subject(of: question, isUnderTraffic: world.loadInterval != nil),
      votes: votes,
      questionEnd: min(max(history.step, lastCommandStep), world.step), question: question,
      firstReplayedStep: start.step, laterTraffic: laterTraffic)
    if let defaults, world.violations.isEmpty, world.loadInterval == nil {
      outcome.comparison = SettingComparison(
        commands, from: start, defaults: defaults, earliestEnd: world.now)
    }
    if mayNeedRemedy { outcome.waits = Diagnosis(.goals(outcome.openGoals), of: world).waits }
    stage = findsRemedies ? .findingRemedy(LookAhead(world), outcome) : .comparingSettings(outcome)
  }
}

extension LookAhead {
  fileprivate mutating func remedy(for outcome: Outcome) throws(Unfinished) -> Remedy? {
    guard outcome.ending == .settled, let wait = outcome.waits.first else {
      return try remedy(forClientsOf: outcome.waits)
    }
    let commands: [Command] = try addingForecast(to: wait, findsRemedy: true).remedy
    return commands.isEmpty ? nil : Remedy(commands: commands, unhelpedClients: [])
  }
}
