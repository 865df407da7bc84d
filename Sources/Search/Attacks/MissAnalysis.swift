internal import PBFT
package import Simulation

/// Examines a search that found no attack: what came closest, and which limits were in the way.
package struct MissAnalysis: Sendable {
  /// A limit of the search, with a higher value.
  package enum RaisedLimit: Hashable, Sendable {
    case moves(Int), byzantine(Int)
  }

  @CopyOnWrite package private(set) var search: AttackSearch
  /// The first limit with which a short further search has reached the goal.
  package private(set) var sufficientLimit: RaisedLimit?
  /// An attack on the closest condition to the goal that a plan has made true.
  package private(set) var nearestMiss: Attack?

  /// The plan of the nearest miss, while it is being shortened.
  @CopyOnWrite private var shortening: (minimiser: PlanMinimiser, number: Int, space: SearchSpace)?
  private var untriedLimits: [RaisedLimit]
  /// The search with the first of `untriedLimits`.
  @CopyOnWrite private var trial: AttackSearch?

  /// The number of plans, and of simulated steps, after which a further search gives up.
  private static let (maxPlans, maxSteps): (Int, Int) = (2_000, 200_000)

  package init(of search: AttackSearch) {
    let space: SearchSpace = search.space
    let cluster: Cluster = space.start.cluster
    let moves: Int = min(
      max(2 * space.maxMoves, SearchLimits.defaultMaxMovesPerPlan),
      SearchLimits.maxSupportedPlanLength)
    self.search = search
    untriedLimits =
      (moves > space.maxMoves ? [.moves(moves)] : [])
      + [space.maxByzantine + 1, cluster.faultsTolerated + 1, cluster.blockingSetSize].uniqued()
      .filter { $0 > space.maxByzantine && $0 <= cluster.replicaCount }.map(RaisedLimit.byzantine)
    guard let (rank, miss) = search.coverage.nearestMiss else { return }
    let lesser: SearchSpace = SearchSpace(
      for: space.lesserGoals[rank], from: space.start, after: space.earlierCommands,
      limits: space.limits)
    shortening = TestedPlan(miss.plan, with: LatencySeeds(), in: lesser).map {
      (PlanMinimiser($0, with: LatencySeeds()), miss.number, lesser)
    }
  }

  package var isFinished: Bool {
    untriedLimits.isEmpty && shortening == nil
  }

  /// Runs about one plan.
  package mutating func advance() {
    if let limit = untriedLimits.first {
      advanceTrial(of: limit)
    } else if case (var minimiser, let number, let space)? = shortening.take() {
      minimiser.tryShorterPlan(in: space)
      guard minimiser.isFinished else { return shortening = (minimiser, number, space) }
      nearestMiss = minimiser.shortest.attack(on: space.goal, planNumber: number)
    }
  }

  private mutating func advanceTrial(of limit: RaisedLimit) {
    var current: AttackSearch = trial.take() ?? makeSearch(with: limit)
    current.advanceSearch()
    if current.stepCount > Self.maxSteps { current.stopTryingPlans() }
    guard current.isOver || current.isMinimising else { return trial = current }
    untriedLimits.removeFirst()
    guard let plan = current.successfulPlans.first?.plan else { return }
    // The further search may simply have been luckier, with an attack that fits the old limit.
    if case .moves = limit,
      PlanMinimiser.minimise(plan, in: current.space).run.moveCount <= search.space.maxMoves
    {
      return untriedLimits = []
    }
    (sufficientLimit, untriedLimits) = (limit, [])
  }

  private func makeSearch(with limit: RaisedLimit) -> AttackSearch {
    var limits: SearchLimits = search.limits
    limits.maxPlans = Self.maxPlans
    switch limit {
    case .moves(let count): limits.maxMovesPerPlan = count
    case .byzantine(let count): limits.maxByzantine = count
    }
    return AttackSearch(
      SearchSpace(for: search.goal, from: search.start, after: nil, limits: limits))
  }
}
