internal import PBFT
internal import Simulation

/// Turns the lucky timing of an attack into explicit moves, by hill climbing.
///
/// Each round tries small edits, and keeps the one that fails with the fewest other seeds. An edit
/// changes a wait, or loses or delays some messages so that they cannot win a race.
struct TimingRepair: Sendable {
  private(set) var best: TestedPlan
  private let seeds: LatencySeeds
  /// The edits that this round has yet to try.
  private var edits: ArraySlice<AttackPlan> = []
  private var hasImproved: Bool = true
  /// Roughly how many more steps this round may simulate.
  private var stepsLeft: Int = 0

  private static let stepsPerRound: Int = 200_000

  init(_ plan: TestedPlan, with seeds: LatencySeeds) { (best, self.seeds) = (plan, seeds) }

  var isFinished: Bool { best.failureCount == 0 || edits.isEmpty && !hasImproved }

  mutating func tryNextEdit(in space: SearchSpace) {
    guard let plan = edits.popFirst() else {
      edits = (plansWithOtherWaits + plansWithOneMoreLinkFault(in: space))[...]
      (hasImproved, stepsLeft) = (false, Self.stepsPerRound)
      return
    }
    var runCount: Int = 1
    // A small gain may be chance, so an edit must remove a quarter of the failures.
    let maxFailures: Int = best.failureCount * 3 / 4
    let edited: TestedPlan? = TestedPlan(plan, with: seeds, in: space) { failures, runs in
      runCount += 1
      return failures > min(maxFailures, 1 + maxFailures * runs / seeds.count)
    }
    stepsLeft -= runCount * (best.run.world.step - space.start.step)
    if stepsLeft <= 0 { edits = [] }
    if let edited { (best, hasImproved) = (edited, true) }
  }

  private var plansWithOtherWaits: [AttackPlan] {
    var plans: [AttackPlan] = [0, 1, 2, 4].map {
      AttackPlan(stages: best.plan.stages, spareTicks: $0)
    }
    for (index, stage) in best.plan.stages.enumerated() where !stage.actions.isEmpty {
      for end in [.whenNetworkIdle] + (0...10).map(AttackPlan.EndCondition.atTick) {
        plans.append(editing(stage: index) { $0.endCondition = end })
      }
      for tick in stage.actions.map(\.tick).uniqued() where tick >= 0 {
        for newTick in max(tick - 3, 0)...tick + 4 {
          plans.append(
            editing(stage: index) { stage in
              for action in stage.actions.indices where stage.actions[action].tick == tick {
                stage.actions[action].tick = newTick
              }
              stage.actions.sort { $0.tick < $1.tick }
            })
        }
      }
    }
    return plans.filter { $0 != best.plan }
  }

  private func plansWithOneMoreLinkFault(in space: SearchSpace) -> [AttackPlan] {
    let latency: Int = space.start.configuration.mostLatency.microseconds
    return usedLinks(in: space).flatMap { used in
      let move: AttackPlan.Move = AttackPlan.Move(
        id: best.plan.lastMoveID + 1, countsTowardsLimit: used.pattern.filter.kind != .request)
      let delays: [Command] = [1, 4].map {
        .delay(used.pattern, by: Duration(microseconds: $0 * latency))
      }
      return ([.cut(used.pattern)] + delays).map { command in
        editing(stage: used.stage) {
          $0.actions.insert(
            AttackPlan.Action(
              move: move, tick: AttackPlan.Action.beforeTimeoutsTick, command: command), at: 0)
        }
      }
    }
  }

  /// Returns patterns for the messages of the attack, from general to specific, each with the stage
  /// in which it first matches.
  private func usedLinks(in space: SearchSpace) -> [(pattern: LinkPattern, stage: Int)] {
    let lastSteps: [Int] = space.stageEnds(of: best.plan).map(\.step)
    var world: World = space.start
    world.useSignatureScheme(.ideal)
    let events: [TraceEvent] = best.run.steps.flatMap { (try? world.perform($0.command)) ?? [] }
    var seen: Set<LinkPattern> = []
    return [(false, false), (true, false), (false, true), (true, true)].flatMap {
      namesSender, namesReceiver in
      events.compactMap { event in
        guard case .send(_, let message, let from, let to, arrives: .some) = event.kind,
          let stage = lastSteps.firstIndex(where: { $0 >= event.step })
        else { return nil }
        let pattern: LinkPattern = LinkPattern(
          from: namesSender ? from : nil, to: namesReceiver ? to : nil,
          only: MessageFilter(message.kind, views: message.view.map { $0...$0 }))
        return seen.insert(pattern).inserted ? (pattern, stage) : nil
      }
    }
  }

  private func editing(stage index: Int, _ edit: (inout AttackPlan.Stage) -> Void) -> AttackPlan {
    var plan: AttackPlan = best.plan
    edit(&plan.stages[index])
    return plan
  }
}
