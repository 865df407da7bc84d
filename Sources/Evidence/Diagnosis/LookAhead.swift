internal import PBFT
internal import Simulation

/// Answers questions about the future of one state by trial runs.
///
/// A question throws when the budget of events is used up. Finished trials are remembered, so
/// asking again continues the work, and the answer does not depend on how the work is divided.
struct LookAhead: Sendable {
  struct Unfinished: Error {}

  private struct Plan: Hashable {
    let commands: [Command]
    let healedLinkFaults: [Command]
    let target: TrialRun.Target
  }

  let world: World
  var eventBudget: Int = 0
  private var results: [Plan: TrialRun.Result] = [:]
  private var unfinishedRuns: [Plan: TrialRun] = [:]

  init(_ world: World) { self.world = world }

  mutating func run(
    towards target: TrialRun.Target, after commands: [Command] = [],
    healing linkFaults: [Command] = []
  )
    throws(Unfinished) -> TrialRun.Result
  {
    let plan: Plan = Plan(commands: commands, healedLinkFaults: linkFaults, target: target)
    if let result = results[plan] { return result }
    guard eventBudget > 0 else { throw Unfinished() }
    var trial: TrialRun =
      unfinishedRuns.removeValue(forKey: plan)
      ?? TrialRun(from: world, after: commands, healing: linkFaults, towards: target)
    guard let result = trial.advance(budget: &eventBudget) else {
      unfinishedRuns[plan] = trial
      throw Unfinished()
    }
    results[plan] = result
    return result
  }

  /// Returns the wait with its forecast, and with its causes corrected by the trial runs.
  mutating func addingForecast(to wait: Wait, findsRemedy: Bool) throws(Unfinished) -> Wait {
    var wait: Wait = wait
    let result: TrialRun.Result = try run(towards: .goal(wait.goal))
    switch result.ending {
    case .undecided: break
    case .reachedTarget:
      let view: View = max(
        wait.missing.fact.awaitedView(in: world) ?? View(0), world.clusterView.view)
      wait.forecast = .ends(
        Forecast.Ending(
          time: result.time, retryTime: result.retryTime,
          timeout: result.timeouts.first {
            $0.nextView > view && $0.view < result.view && view < result.view
          },
          view: result.view))
      if !result.hasWaited { (wait.isUnderWay, wait.causes) = (true, []) }
    case .idle, .outOfTime:
      let commands: [Command] = findsRemedy ? try remedy(for: wait, reaching: .goal(wait.goal)) : []
      wait.forecast = .stalls(until: result.ending == .idle ? nil : result.time, remedy: commands)
      if !wait.isUnderWay { wait.causes = causes(of: wait) }
    }
    return try keepingDecisiveCauses(of: wait)
  }

  /// Finds who can still supply the missing votes, each with as few repairs as possible.
  mutating func suppliers(for wait: Wait) throws(Unfinished) -> [Supplier] {
    guard let votes = MissingVotes(wait.missing.fact, in: world) else { return [] }
    var suppliers: [Supplier] = []
    for precondition in Supplier.Precondition.allCases where suppliers.count < votes.senders.count {
      let commands: [Command] =
        switch precondition {
        case .none: []
        case .restarts: restarts
        case .repairs: faultRepairs
        case .repairsAndRules: allRepairs
        }
      for voter in try run(towards: .votes(votes), after: commands).voters.sorted()
      where !suppliers.contains(where: { $0.replica == voter })
        && (precondition != .restarts || world.isCrashed(voter))
      {
        suppliers.append(Supplier(replica: voter, precondition: precondition))
      }
      if precondition == .none, suppliers.count >= wait.missing.fact.missingCount ?? 1 { break }
    }
    return suppliers
  }

  /// Finds the replicas whose timer expires before their present view change is over.
  mutating func timeoutsInViewChanges() throws(Unfinished) -> [Forecast.Timeout] {
    let timers: [PendingTimer] = world.pendingTimers.filter {
      guard $0.name == .viewChange, case .replica(let id) = $0.owner else { return false }
      return world.viewStatus(of: id)?.isActive == false
    }
    guard let end = timers.last?.due else { return [] }
    return try run(towards: .time(end)).timeouts.filter { timeout in
      timers.contains { $0.owner == .replica(timeout.replica) && $0.due == timeout.time }
    }
  }
}
