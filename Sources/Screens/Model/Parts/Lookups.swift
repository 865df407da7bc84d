internal import Evidence
package import Simulation

/// A scan of the history that a tab or a window needs while it is shown.
enum Lookup: Sendable {
  case messages, costs, violations, watched
  case values([WatchExpression])
}

/// The cached results of scanning the history, shared by tabs and windows.
///
/// The history is scanned a few chunks at a time, so that key presses are not delayed.
package struct Lookups: Sendable {
  /// The number of history chunks that each scan covers per input; two take about half a frame.
  static let partsAtOnce: Int = 2

  /// The simulation one step earlier; nil at the first step.
  @CopyOnWrite package internal(set) var previousWorld: World?
  /// The step that the slowest scan has reached; nil when all are complete.
  var lookedUp: Int?
  var messages: MessageLog = MessageLog()
  private(set) var costs: MessageCostTracker = MessageCostTracker()
  private(set) var violations: EventArchive = EventArchive(of: .violations)
  private(set) var watched: WatchHistory = WatchHistory()
  private(set) var values: WatchHistory = WatchHistory()

  /// Continues a scan by at most `chunkLimit` chunks of the history, or to the end if that is nil.
  mutating func follow(_ lookup: Lookup, in history: History, atMost parts: Int? = partsAtOnce) {
    func follow(_ expressions: [WatchExpression], _ found: inout WatchHistory) -> Int {
      if found.watchExpressions != expressions { found = WatchHistory(expressions) }
      guard !expressions.isEmpty else { return history.step }
      found.follow(history, atMost: parts)
      return found.known(of: history)
    }
    switch lookup {
    case .messages: messages.follow(history)
    case .costs:
      guard history.world.supports(.certificates) else { return }
      costs.follow(history, atMost: parts)
      note(costs.known(of: history), in: history)
    case .violations:
      violations.follow(history, atMost: parts)
      note(violations.known(of: history), in: history)
    case .watched: note(follow(history.watched, &watched), in: history)
    case .values(let expressions): note(follow(expressions, &values), in: history)
    }
  }

  /// Records how far a scan has got; a scan that is behind the current step continues on the next
  /// tick.
  mutating func note(_ reached: Int, in history: History) {
    if reached < history.step { lookedUp = min(lookedUp ?? reached, reached) }
  }
}

extension History {
  /// The simulation one step earlier; nil at the first step.
  var previousWorld: World? { step > 0 ? world(at: step - 1) : nil }
}
