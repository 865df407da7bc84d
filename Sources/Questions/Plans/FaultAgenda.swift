internal import PBFT
internal import PromptLanguage
internal import Simulation

/// Begins and ends the faults of one group of a schedule, each at its time or its moment.
struct FaultAgenda {
  private struct Start {
    let due: Instant
    let item: MenuItem
  }

  private struct Repair {
    let due: Instant
    let faults: [Command]
  }

  private struct Wait {
    let moment: FaultMoment
    let item: MenuItem
  }

  private var starts: [Start] = []
  private var repairs: [Repair] = []
  private var waits: [Wait] = []
  private let withSetUps: Bool
  private let context: QuestionContext

  init(_ parts: [FaultSchedule.Part], in world: World, withSetUps: Bool, context: QuestionContext) {
    self.withSetUps = withSetUps
    self.context = context
    // A set-up may let time pass, or be needless after another fault, so it comes after the others.
    let ordered = parts.filter(\.item.needsNoSetUp) + parts.filter { !$0.item.needsNoSetUp }
    for part in ordered {
      let moment = part.item.moment?.moment
      if let moment, moment.delay == nil {
        let finder = MomentFinder(world, in: context)
        waits.append(Wait(moment: finder.withTopic(moment), item: part.item))
      } else {
        let delay = part.delay ?? moment?.delay ?? .seconds(0)
        starts.append(Start(due: world.now + delay, item: part.item))
      }
    }
    starts.sort { $0.due < $1.due }
  }

  /// - Throws: `CommandError` if a moment never comes, or a message that a fault needs is never sent.
  mutating func add(to script: inout CommandScript) throws(CommandError) {
    while !starts.isEmpty || !repairs.isEmpty || !waits.isEmpty {
      let due = (starts.map(\.due) + repairs.map(\.due)).min()
      let isDueNow = due.map { $0 <= script.world.now } ?? false
      if !isDueNow, let item = try reachFirstMoment(by: due, in: &script) {
        try begin(item, in: &script)
      } else if let due {
        script.run(to: due)
        try performTask(dueAt: due, in: &script)
      }
    }
  }

  private mutating func performTask(dueAt due: Instant, in script: inout CommandScript)
    throws(CommandError)
  {
    guard let index = repairs.firstIndex(where: { $0.due == due }) else {
      return try begin(starts.removeFirst().item, in: &script)
    }
    script.repair(repairs.remove(at: index).faults)
  }

  /// Runs to the first of the awaited moments, and returns its fault; nil if none comes by `due`.
  private mutating func reachFirstMoment(by due: Instant?, in script: inout CommandScript)
    throws(CommandError) -> MenuItem?
  {
    let finder = MomentFinder(script.world, in: context)
    let candidates = waits.map { wait in
      // An arranged moment takes no time, so it need not wait for anything that is due.
      if let due, !wait.moment.isArranged { return finder.find(wait.moment, by: due) }
      return try? finder.find(wait.moment)
    }
    let first = candidates.indices.filter { candidates[$0] != nil }.min {
      candidates[$0]?.world.step ?? 0 < candidates[$1]?.world.step ?? 0
    }
    if let first, let found = candidates[first] {
      script.add(found.commands)
      return waits.remove(at: first).item
    }
    guard due == nil else { return nil }
    let wait = waits.removeFirst()
    // "The new primary" supposes a view change, which no earlier fault has brought about.
    if withSetUps, wait.item.situation == .startedViewChange {
      Situation.viewChangeWithRequest.setUp([], in: &script)
    }
    script.add(try MomentFinder(script.world, in: context).find(wait.moment).commands)
    return wait.item
  }

  private mutating func begin(_ item: MenuItem, in script: inout CommandScript) throws(CommandError)
  {
    let situation = withSetUps ? item.neededSituation(in: script.world) : nil
    try item.addFault(to: &script, with: situation, in: context)
    guard let period = item.period else { return }
    let client = item.commands.compactMap(\.affectedClient).first
    if !context.countsCommands, !script.world.hasWaitingRequest(of: client) {
      script.add(script.world.newRequests(of: [client ?? script.world.clients[0].id]))
    }
    repairs.append(Repair(due: script.world.now + period, faults: item.commands))
  }
}

extension MenuItem {
  fileprivate var needsNoSetUp: Bool { situation == nil && !commands.isEmpty }
}
