internal import Evidence
internal import Language
internal import PBFT
internal import Scenarios
internal import Simulation

/// What a lesson's whole run needs of the screen, so that all its stops can have one layout.
///
/// It comes from playing the lesson on a copy.
struct LessonPreview: Sendable {
  /// The first stop that changes a view or points at one.
  private(set) var firstStopWithViews: Int?
  /// The first stop that moves a watermark or points at one.
  private(set) var firstStopWithWatermarks: Int?
  /// The highest sequence number that a stop uses or points at.
  private(set) var lastSequence: SequenceNumber = .zero
  private(set) var highestWatermark: SequenceNumber = .zero
  /// The most clients that have sent a request by any one stop.
  private(set) var clientCount: Int = 0
  /// The phases of which the lesson sends no message.
  private(set) var unusedPhases: Set<Message.Kind>
  private(set) var hasTraffic: Bool = false

  /// These steps take about as long as a key may.
  ///
  /// The rest of a longer lesson is left out.
  private static let maxStepCount: Int = 3_000

  init(_ scenario: Scenario) {
    let replication = scenario.configuration.settings.protocol
    unusedPhases = Set(replication.normalCaseKinds + replication.viewChangeKinds)
    let isComplete = play(scenario)
    // The student's own run goes on from an exercise's last stop.
    if !isComplete || scenario.exercise != nil { unusedPhases = [] }
    for (stop, settings) in scenario.displaySettingsByStop.enumerated() {
      let pointed = LessonHighlights(settings.highlights, in: replication)
      lastSequence = pointed.sequences.reduce(lastSequence, max)
      if pointed.includesAtAnyReplica(.view) { noteViews(at: stop) }
      if pointed.includesAtAnyReplica(.watermarks) { noteWatermarks(at: stop) }
    }
  }

  /// Notes the state at each stop; returns false if the lesson is too long to reach them all.
  private mutating func play(_ scenario: Scenario) -> Bool {
    var configuration = scenario.configuration
    // Simulated signatures give the same events, and are much faster.
    configuration.scheme = .ideal
    var history = History(configuration)
    var stepBudget = Self.maxStepCount
    var stop = 0
    for (index, line) in scenario.lines.enumerated() {
      var operation: ResumableOperation?
      if case .command(let command) = line.statement { operation = ResumableOperation(command) }
      if case .historyCommand(let command) = line.statement {
        operation = ResumableOperation(command)
      }
      // The lesson reports a line that fails when it gets there, and then goes on.
      while (try? operation?.proceed(in: &history, for: &stepBudget)) == false {
        guard stepBudget <= 0 else { continue }
        lastSequence = max(lastSequence, history.world.lastSequence)
        return false
      }
      hasTraffic = history.world.loadInterval != nil
      if hasTraffic { return false }
      guard line.statement.isLessonStop else { continue }
      note(history.world, at: stop)
      stop += 1
      if line.statement.isAnswer, let question = try? scenario.whatIf(answeredAt: index) {
        _ = try? history.runToOutcome(of: question)
        note(history.world, at: stop)
      }
    }
    note(history.world, at: stop)
    return true
  }

  private mutating func note(_ world: World, at stop: Int) {
    lastSequence = max(lastSequence, world.lastSequence)
    highestWatermark = world.pbftReplicas.map(\.highWatermark).reduce(highestWatermark, max)
    clientCount = max(clientCount, world.clients.count { $0.lastTimestamp.number > 0 })
    unusedPhases = unusedPhases.filter { kind in
      world.copiesSent(like: LinkPattern(from: nil, to: nil, only: MessageFilter(kind))) == 0
    }
    if world.hasLeftFirstView { noteViews(at: stop) }
    if world.hasMovedWatermarks { noteWatermarks(at: stop) }
  }

  private mutating func noteViews(at stop: Int) {
    firstStopWithViews = min(firstStopWithViews ?? stop, stop)
  }

  private mutating func noteWatermarks(at stop: Int) {
    firstStopWithWatermarks = min(firstStopWithWatermarks ?? stop, stop)
  }
}

extension World {
  /// Whether a replica has left the first view, or is leaving it.
  var hasLeftFirstView: Bool {
    machines.compactMap(viewStatus).contains { !$0.isActive || $0.view > View(0) }
  }

  var hasMovedWatermarks: Bool { pbftReplicas.contains { $0.lowWatermark > .zero } }
}
