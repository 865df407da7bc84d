internal import PBFT
package import Simulation

/// What the cluster waits for in one state, and why.
///
/// A new diagnosis holds present facts. Forecasts and remedies come from ``lookAhead(events:)``,
/// which runs copies of the simulation.
package struct Diagnosis: Sendable {
  package enum Subject: Hashable, Sendable {
    /// The most important waits, with a forecast if the first is not simply under way.
    case overview
    /// The given waits, with forecasts and suppliers for the first few.
    case goals([WaitGoal])
    /// One wait, with its forecast.
    case goal(WaitGoal)
    /// An overview that has only the wait for this request's result.
    case request(RequestName)

    fileprivate var isOverview: Bool {
      switch self {
      case .overview, .request: true
      case .goals, .goal: false
      }
    }
  }

  package let subject: Subject
  package let findsRemedies: Bool
  package let clusterView: ClusterView
  package private(set) var waits: [Wait] = []
  /// The timeouts that end view changes now in progress; found only for an overview.
  package private(set) var timeoutsInViewChanges: [Forecast.Timeout] = []
  @CopyOnWrite private var unfinishedLookAhead: LookAhead?

  package var isComplete: Bool { unfinishedLookAhead == nil }

  package init(_ subject: Subject = .overview, of world: World, findsRemedies: Bool = true) {
    (self.subject, self.findsRemedies, clusterView) = (subject, findsRemedies, world.clusterView)
    guard world.supports(.inspection) else { return }
    func wait(for goal: WaitGoal, _ view: ClusterView) -> Wait? {
      world.whyNot(goal).map { Wait(goal, $0, in: world, view) }
    }
    if case .goals(let goals) = subject {
      waits = goals.compactMap { wait(for: $0, clusterView) }
    } else if case .goal(let goal) = subject {
      waits = [wait(for: goal, clusterView)].compactMap(\.self)
    } else if case .request(let name) = subject {
      waits = [wait(for: .result(name), clusterView)].compactMap(\.self)
    } else {
      waits = world.firstWaitingRequests(2).map {
        Wait(.result(RequestName($0.request)), $0.reason, in: world, clusterView)
      }
      if waits.first?.isUnderWay == true, waits.last?.causes.isEmpty == false { waits.reverse() }
      if waits.isEmpty, let goal = world.replicaGoal(in: clusterView),
        let wait = wait(for: goal, clusterView)
      {
        waits = [wait]
      }
    }
    if let first = waits.first, !subject.isOverview || !first.isUnderWay {
      unfinishedLookAhead = LookAhead(world)
    }
  }

  /// Continues the trial runs for about this many events; their results appear all at once.
  package mutating func lookAhead(events: Int) {
    guard var lookAhead = unfinishedLookAhead else { return }
    (unfinishedLookAhead, lookAhead.eventBudget) = (nil, events)
    do throws(LookAhead.Unfinished) {
      var checkedWaits: [Wait] = waits
      for index in waits.indices.prefix(subject.isOverview ? 1 : 3) {
        checkedWaits[index] = try lookAhead.addingForecast(
          to: waits[index], findsRemedy: findsRemedies)
        if case .goals = subject {
          checkedWaits[index].suppliers = try lookAhead.suppliers(for: waits[index])
        }
      }
      if subject.isOverview, !checkedWaits[0].isUnderWay {
        timeoutsInViewChanges = try lookAhead.timeoutsInViewChanges()
      }
      waits = checkedWaits
    } catch {
      unfinishedLookAhead = lookAhead
    }
  }

  /// The diagnosis after all of its trial runs.
  package var completed: Diagnosis {
    var diagnosis: Diagnosis = self
    diagnosis.lookAhead(events: .max)
    return diagnosis
  }
}
