import PBFT
import Simulation

/// The kind of result that some commands lead to, read from their trace alone.
struct TraceVerdict: Equatable {
  private(set) var isWaiting = false
  private(set) var invariant: Invariant?
  private(set) var hasViewChanged = false

  /// Gives the commands, and runs until nothing is left to do or a long time passes without a result.
  ///
  /// A new view counts from the start of `period` until a minute after the last progress, or the end of `period`.
  init(_ commands: [Command], _ configuration: Configuration, period: ClosedRange<Instant>) {
    var world = World(configuration)
    var reader = Reader(settings: configuration.settings, period: period)
    for command in commands { reader.read((try? world.perform(command)) ?? []) }
    while world.nextEvent?.due != nil, reader.violation?.invariant != .agreement,
      world.now < reader.end
        || reader.waitingCount > 0 && world.now < reader.end + .seconds(240) && world.step < 20_000
    {
      reader.read((try? world.perform(.run(.seconds(10)))) ?? [])
    }
    invariant = reader.violation?.invariant
    isWaiting = invariant == nil && reader.waitingCount > 0
    hasViewChanged =
      reader.firstNewView.map { $0.time <= reader.end && $0.step <= reader.violation?.step ?? .max }
      ?? false
  }

  private struct Reader {
    let settings: Settings
    let period: ClosedRange<Instant>
    var waitingCount = 0
    var lastProgress = Instant.start
    var violation: (invariant: Invariant, step: Int)?
    var firstNewView: TraceEvent?
    var view = View(0)
    var byzantine: Set<Principal> = []

    var end: Instant { max(lastProgress + .seconds(60), period.upperBound) }

    mutating func read(_ events: [TraceEvent]) {
      func rank(_ invariant: Invariant) -> Int {
        invariant == .agreement ? 2 : invariant.isProtocolIndependent ? 1 : 0
      }
      for event in events {
        switch event.kind {
        case .command(let command):
          lastProgress = event.time
          if case .request = command { waitingCount += 1 }
        case .observed(_, .accepted): (waitingCount, lastProgress) = (waitingCount - 1, event.time)
        case .violation(let new)
        where event.time <= end && rank(new.invariant) > violation.map({ rank($0.invariant) }) ?? -1:
          violation = (new.invariant, event.step)
        case .fault(.restartEmpty) where settings.protocol == .vr: break
        case .fault: if let node = event.kind.participant { byzantine.insert(node) }
        case .observed(.replica(let id), .view(let entered, true, _))
        where entered > view
          && (settings.protocol == .paxos
            ? settings.primary(of: entered) == id : !byzantine.contains(.replica(id))):
          view = entered
          if event.time >= period.lowerBound { firstNewView = firstNewView ?? event }
        default: break
        }
      }
    }
  }
}
