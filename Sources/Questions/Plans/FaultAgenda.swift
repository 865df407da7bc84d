internal import PBFT
internal import Simulation

/// Begins and ends the faults of one group of a schedule, each at its time or its moment.
struct FaultAgenda {
  private struct Start {
    let due: Instant
    let index: Int
  }

  private struct Repair {
    let due: Instant
    let faults: [Command]
  }

  private struct Wait {
    let moment: FaultMoment
    let index: Int
  }

  /// The faults; one that has begun is as it was in that state.
  private(set) var items: [MenuItem]
  private var starts: [Start] = []
  private var repairs: [Repair] = []
  private var waits: [Wait] = []
  private let withSetUps: Bool
  private let context: QuestionContext

  init(_ items: [MenuItem], in world: World, withSetUps: Bool, context: QuestionContext) {
    self.items = items
    self.withSetUps = withSetUps
    self.context = context
    // A set-up may let time pass, or be needless after another fault, so it comes after the others.
    let plain = items.indices.filter { items[$0].needsNoSetUp }
    for index in plain + items.indices.filter({ !plain.contains($0) }) {
      let moment = items[index].moment?.moment
      if let moment, moment.delay == nil {
        waits.append(Wait(moment: MomentFinder(world, in: context).withTopic(moment), index: index))
      } else {
        starts.append(Start(due: world.now + (moment?.delay ?? .seconds(0)), index: index))
      }
    }
    starts.sort { $0.due < $1.due }
  }

  /// - Throws: `CommandError` if a moment never comes, or a message that a fault needs is never sent.
  mutating func add(to script: inout CommandScript) throws(CommandError) {
    while !starts.isEmpty || !repairs.isEmpty || !waits.isEmpty {
      let due = (starts.map(\.due) + repairs.map(\.due)).min()
      let isDueNow = due.map { $0 <= script.world.now } ?? false
      if !isDueNow, let index = try reachFirstMoment(by: due, in: &script) {
        try begin(index, in: &script)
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
      return try begin(starts.removeFirst().index, in: &script)
    }
    script.repair(repairs.remove(at: index).faults)
  }

  /// Runs to the first of the awaited moments, and returns the index of its fault; nil if none comes by `due`.
  private mutating func reachFirstMoment(by due: Instant?, in script: inout CommandScript)
    throws(CommandError) -> Int?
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
    guard first != nil || due == nil else { return nil }
    let wait = waits.remove(at: first ?? 0)
    let found =
      if let found = first.flatMap({ candidates[$0] }) { found } else {
        try finder.find(wait.moment)
      }
    script.add(found.commands)
    items[wait.index].moment = MenuItem.ChosenMoment(found)
    return wait.index
  }

  private mutating func begin(_ index: Int, in script: inout CommandScript) throws(CommandError) {
    if !script.commands.isEmpty, !items[index].isActive {
      items[index] = items[index].keepingValues(in: context.moved(to: script.world))
    }
    let item = items[index]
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
