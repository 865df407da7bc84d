internal import Evidence
internal import Scenarios
package import Simulation

/// A kind of data that a visible tab or window needs, and that is found by scanning the
/// simulation's history.
enum HistoryLookup: Sendable {
  case costs, violations, votes, watchedValues
  case expressionValues([WatchExpression])
}

/// The cached results of scanning the history, shared by tabs and windows.
///
/// Most scans proceed in small chunks of steps, so that key presses are not delayed.
package struct HistoryLookupCache: Sendable {
  /// How many chunks of the history to scan after each key press or timer tick.
  ///
  /// A chunk runs from one stored snapshot of the simulation to the next. Scanning two chunks takes
  /// about half as long as one screen frame.
  static let historyChunksPerUpdate: Int = 2

  /// The simulation one step earlier; nil at the first step or when it is not cached.
  @CopyOnWrite package internal(set) var previousWorld: World?
  /// The step that the slowest background scan of the history has reached; nil when all scans are
  /// complete.
  var scannedUpToStep: Int?
  var diagnoses: DiagnosisCache = DiagnosisCache()
  var messages: MessageDiagramLog = MessageDiagramLog()
  var diagram: CachedDiagram?
  /// What is on the screen, if that decides which of the step's notes is shown.
  @CopyOnWrite var screenOfNotes: ShownScreen?
  /// The state at the latest note of a recording, from which the lines for the next note start.
  @CopyOnWrite var stateAtLastNote: (position: HistoryPosition, world: World)?
  private(set) var messageCosts: MessageCostTracker = MessageCostTracker()
  private(set) var violations: EventArchive = EventArchive(of: .violations)
  private(set) var votes: VoteLog = VoteLog()
  /// The past values of the expressions that the user is watching.
  private(set) var watchedExpressionHistory: WatchHistory = WatchHistory()
  /// The past values of the expressions listed in the Values window.
  private(set) var valuesWindowHistory: WatchHistory = WatchHistory()

  /// Continues to scan the history for the given kind of data.
  ///
  /// One call reads at most `chunkLimit` chunks, each running from one stored snapshot to the next;
  /// nil means no limit.
  mutating func continueScan(
    _ lookup: HistoryLookup, in history: History, atMost chunkLimit: Int? = historyChunksPerUpdate
  ) {
    func scanValues(_ expressions: [WatchExpression], _ watchHistory: inout WatchHistory) -> Int {
      if watchHistory.watchExpressions != expressions { watchHistory = WatchHistory(expressions) }
      guard !expressions.isEmpty else { return history.step }
      watchHistory.follow(history, atMost: chunkLimit)
      return watchHistory.lastVisitedStep(in: history)
    }
    switch lookup {
    case .costs:
      guard history.world.supports(.certificates) else { return }
      messageCosts.follow(history, atMost: chunkLimit)
      recordProgress(messageCosts.lastVisitedStep(of: history), in: history)
    case .violations:
      violations.follow(history, atMost: chunkLimit)
      recordProgress(violations.lastVisitedStep(of: history), in: history)
    case .votes: recordProgress(votes.follow(history, atMost: chunkLimit), in: history)
    case .watchedValues:
      recordProgress(scanValues(history.watchExpressions, &watchedExpressionHistory), in: history)
    case .expressionValues(let expressions):
      recordProgress(scanValues(expressions, &valuesWindowHistory), in: history)
    }
  }

  /// Records how far an unfinished scan of the history has got, so that scanning continues on the
  /// next timer tick.
  mutating func recordProgress(_ reachedStep: Int, in history: History) {
    if reachedStep < history.step {
      scannedUpToStep = min(scannedUpToStep ?? reachedStep, reachedStep)
    }
  }
}

extension History {
  /// The simulation one step earlier; nil at the first step.
  var previousWorld: World? { step > 0 ? world(at: step - 1) : nil }
}
