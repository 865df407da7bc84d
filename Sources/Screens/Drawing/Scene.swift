internal import Cells
internal import Evidence
internal import Explanations
internal import PBFT
internal import Scenarios
internal import Simulation

/// A snapshot of the simulation and display state from which a frame is drawn, with helpers for
/// common symbols and labels.
///
/// A scene holds no state that belongs to a single tab or window. It is a class so that its lazy
/// properties are computed only once.
final class Scene: SharedState {
  let history: History
  let world: World
  private(set) var playback: Playback
  let preferences: Preferences
  let display: Display
  /// The current tab and the selections that all tabs share, such as the selected replica.
  private(set) var cursor: ScreenSelection
  let teachingAids: TeachingAids
  /// The scenarios that the user can open, and the one that is open.
  let scenarioLibrary: ScenarioLibrary
  /// Cached results of scanning the simulation's history.
  private(set) var historyCache: HistoryLookupCache
  private(set) var presentation: Presentation
  let hasWindow: Bool
  let glyphs: Glyphs
  /// Whether to highlight the selected replica.
  ///
  /// The main screen turns this off while another item, such as a message, is selected.
  let highlightsSelectedReplica: Bool

  /// The simulation one step earlier, used to highlight what the last step changed.
  ///
  /// At step 0, or if the earlier state is not cached, this equals `world`.
  private(set) lazy var previousWorld: World = historyCache.previousWorld ?? world
  private(set) lazy var formatter: EventFormatter = formatterForScreen
  private(set) lazy var inFlight: [Envelope] = world.inFlight
  private(set) lazy var pendingTimers: [PendingTimer] = world.pendingTimers
  /// The faults of the network.
  private(set) lazy var network: NetworkSummary = NetworkSummary(world)
  private(set) lazy var linkConditions: [LinkCondition] = world.linkConditions
  /// The displayed time, which lies between two events during an animation.
  private(set) lazy var now: Instant = shownInstant ?? world.now
  private(set) lazy var lessonDisplay: LessonDisplaySettings = currentLessonDisplay
  /// What the lesson points at, for which the layout makes room.
  private(set) lazy var pointedItems: LessonHighlights = LessonHighlights(
    lessonDisplay.highlights, in: world)
  /// What is drawn highlighted: `pointedItems`, or the one of them that is being checked.
  private(set) lazy var highlights: LessonHighlights =
    teachingAids.checkedHighlight.map { LessonHighlights([$0], in: world) } ?? pointedItems

  /// Whether the screen has only a title, the picture and a caption; see `isFollowingScript`.
  private(set) lazy var followsScript: Bool = isFollowingScript
  /// The stop's `screen` line, in the scene that draws the stop's tab.
  private(set) var screenOfStop: ShownScreen?
  private(set) lazy var shownParts: ShownParts = ShownParts(self, atStop: latestStopIndex)

  private(set) lazy var narration: Narration? = LessonDrawing(scene: self).narration
  private(set) lazy var mainText: MainText = currentMainText
  private(set) lazy var lessonPanel: LessonPanel? = narration.map { LessonPanel($0, in: self) }
  private(set) lazy var overview: Diagnosis = diagnosis(overviewSubject)
  private(set) lazy var statusResponseIDs: Set<Int> = history.statusResponseIDs
  private(set) lazy var logGrid: LogGrid = LogGrid(world)
  private(set) lazy var clusterView: ClusterView = world.clusterView
  private(set) lazy var forkedSequences: [SequenceNumber] = world.forkedSequences
  private(set) lazy var messageLog: MessageDiagramLog = {
    // The cached log may be out of date, so update a copy of it.
    var log = historyCache.messages
    log.update(from: history)
    return log
  }()
  /// The request that every tab and text is about.
  private(set) lazy var focus: RequestFocus = messageLog.focus(
    in: world, chosen: chosenSequence,
    explained: openOutcome?.shown.outcome.subject?.name ?? restoredScreen?.screen.followedRequest
      ?? pointedRequest ?? playback.text?.request)

  var focusedSequence: SequenceNumber { focus.sequence }

  /// The sequence number that the user, a lesson or the current round has singled out.
  var chosenSequence: SequenceNumber? {
    cursor.sequence ?? restoredScreen?.followedSequence ?? pointedItems.sequences.first
      ?? shownRound?.sequence
  }

  /// A simulation that runs a different protocol for comparison.
  ///
  /// A scene can draw it in place of the main simulation.
  typealias ComparedSimulation = (
    history: History, messages: MessageDiagramLog, previousWorld: World?
  )

  /// Creates a scene.
  ///
  /// Requests are shown as letters: the first digest in `requestLabels` is A, the second is B, and
  /// so on. If `requestLabels` is nil, the simulation's own letters are used.
  init(
    _ state: some SharedState, highlightsSelectedReplica: Bool = true,
    showing comparedSimulation: ComparedSimulation? = nil,
    requestLabels: DigestList? = nil
  ) {
    history = comparedSimulation?.history ?? state.history
    world = history.world
    (playback, preferences, display) = (state.playback, state.preferences, state.display)
    (cursor, teachingAids, scenarioLibrary, historyCache) = (
      state.cursor, state.teachingAids, state.scenarioLibrary, state.historyCache
    )
    (glyphs, self.highlightsSelectedReplica) = (preferences.glyphs, highlightsSelectedReplica)
    presentation = state.presentation
    hasWindow = state.hasWindow
    if let requestLabels { formatter.labelledDigests = requestLabels }
    guard let comparedSimulation else { return }
    (historyCache.messages, historyCache.previousWorld) = (
      comparedSimulation.messages, comparedSimulation.previousWorld
    )
    presentation.hideRound()
    presentation.restoredScreen = nil
    historyCache.diagram = nil
    playback.animation = nil
    playback.headline = nil
    playback.text = nil
    historyCache.diagnoses.removeAll()
    // A compared simulation has its own step numbers, so it cannot look up the lesson stop.
    lessonDisplay = state.currentLessonDisplay
    followsScript = state.isFollowingScript
    shownParts = ShownParts(self, atStop: state.latestStopIndex)
    if replica.index >= totalReplicaCount { cursor.replica = ReplicaID(0) }
  }

  /// Shows the logs as in free play, and saves the replay that collects the messages.
  func prepareForLogsAlone() {
    messageLog = MessageDiagramLog()
    lessonDisplay = LessonDisplaySettings()
    followsScript = false
    pointedItems = LessonHighlights([], in: world)
    cursor.sequence = nil
    presentation.restoredScreen = nil
    shownParts = ShownParts(self, atStop: nil)
  }

  /// Returns the scene for the tab, which a stop of recorded work draws as in free play.
  var sceneOfTab: Scene {
    guard followsScript, lessonDisplay.showsWholeTab else { return self }
    let scene: Scene = Scene(self, highlightsSelectedReplica: highlightsSelectedReplica)
    scene.screenOfStop = lessonDisplay.screen
    scene.followsScript = scene.screenOfStop?.flags.contains(.atRound) ?? false
    return scene
  }

  var settings: Settings { world.settings }

  /// Returns the label of a request digest, such as `A` or `null`.
  func requestLabel(_ digest: Digest) -> String { formatter.name(of: digest) }

  /// Returns the same label as `requestLabel(_:)`, but shortens `null` to `-`.
  func shortRequestLabel(_ digest: Digest) -> String {
    digest == Batch.null.digest ? "-" : formatter.name(of: digest)
  }

  /// The labels that name the current view and its primary.
  var currentViewLabels: ViewLabels { world.viewLabels(arrow: text(glyphs.arrowRight)) }

  /// Returns a compact description of what a message is about, such as `3C` for request C at
  /// sequence number 3.
  func compactSummary(_ message: Message) -> String {
    switch message {
    case .request(let request): return request.description
    case .benign(let message):
      guard let sequence = message.sequence else { return formatter.shortLabel(message.view) }
      return "\(sequence.number)" + (message.digest.map(shortRequestLabel) ?? "")
    case .reply(let reply): return "\(reply.client)/\(reply.timestamp.number)"
    case .prePrepare, .prepare, .commit, .decided:
      let sequence: String = message.sequence.map { "\($0.number)" } ?? ""
      return sequence + (message.digest.map(shortRequestLabel) ?? "")
    case .viewChange(let viewChange):
      return "\(viewChange.view) P=\(viewChange.preparedDigests.count)"
    case .newView(let newView): return "\(newView.view) O=\(newView.prePrepares.count)"
    case .checkpoint, .fetch, .data: return message.sequence.map { "\($0.number)" } ?? ""
    case .status(let status): return status.view.description
    case .epoch(let epoch): return "\(epoch.number)"
    case .read(let read): return read.request.description
    case .viewChangeAck(let ack): return "\(ack.view) \(ack.subject)"
    case .newKey(let newKey): return "\(newKey.counter % Authenticator.keyCount)"
    }
  }

  /// Draws as many lines as fit in a region, starting at the top.
  ///
  /// A line that is too wide is cut off and ends in an ellipsis.
  func putLines(_ buffer: inout CellBuffer, _ lines: [[Span]], in region: Region) {
    for (row, line) in lines.prefix(region.rows).enumerated() {
      buffer.put(
        line, at: region.origin.moved(down: row), maxWidth: region.columns,
        ellipsis: glyphs.ellipsis)
    }
  }

  /// Returns the symbol that shows whether a recipient counted a message, stored it, did not need
  /// it or rejected it.
  func resultSymbol(_ result: RuleResult) -> Span {
    let mark = text(glyph(of: result.deliveryCategory))
    return switch result.deliveryCategory {
    case .counted: Span(mark, .success)
    case .rejected: Span(mark, .fault)
    default: Span(mark, .muted)
    }
  }

  /// Returns the symbol for a delivery status; `isRight` sets the direction of an in-flight
  /// arrowhead.
  func glyph(of status: DeliveryStatus.Category, isRight: Bool = true) -> Unicode.Scalar {
    let symbols = glyphs.delivery
    return switch status {
    case .inFlight: isRight ? symbols.rightArrowhead : symbols.leftArrowhead
    case .held: symbols.held
    case .counted: symbols.accepted
    case .kept: symbols.stored
    case .notNeeded: symbols.notNeeded
    case .rejected: symbols.rejected
    case .lost: symbols.lost
    case .withheld: symbols.withheld
    case .unknown: symbols.unknown
    case .unsentOrGone: glyphs.empty
    }
  }

  /// Returns a sentence that names an in-flight message, its sender and its recipient, and says
  /// when it arrives or that it is held back.
  func description(_ envelope: Envelope) -> String {
    let arrivalText: String =
      envelope.due.map { "arrives at \($0.roundedSecondsText) s" } ?? "is held back"
    let name: String = Narrator(world).name(envelope.message, sentBy: envelope.from)
    return
      "#\(envelope.id) \(name) from \(envelope.link.ends.from) to \(envelope.link.ends.to) \(arrivalText)"
  }

  func style(of status: DeliveryStatus.Category, _ style: Style) -> Style {
    switch status {
    case .rejected, .lost, .withheld: .fault
    case .held: Style(.notice)
    case .notNeeded, .unknown, .unsentOrGone: .muted
    case .inFlight, .counted, .kept: style.bold
    }
  }

  func style(_ message: Message) -> Style { Style(Role(message.kind)) }

  /// A replica's view-change timer, if it is running.
  func viewChangeTimer(of id: ReplicaID) -> PendingTimer? {
    pendingTimers.first { $0.owner == .replica(id) && $0.name == .viewChange && !$0.isTwin }
  }
}

extension String {
  /// Returns the string padded with leading spaces to a width in columns.
  func rightAligned(_ width: Int) -> String {
    String(repeating: " ", count: max(0, width - columns)) + self
  }

  /// Returns the string padded with trailing spaces to a width in columns.
  func leftAligned(_ width: Int) -> String {
    self + String(repeating: " ", count: max(0, width - columns))
  }
}

/// Returns the first text that fits the width, or the last text if none does.
func firstFitting(_ width: Int, _ texts: [String]) -> String {
  texts.first { $0.columns <= width } ?? texts.last ?? ""
}

/// Returns the first styled text that fits the width, or the last one if none does.
func firstFitting(_ width: Int, _ texts: [[Span]]) -> [Span] {
  texts.first { $0.columns <= width } ?? texts.last ?? []
}

func text(_ glyph: Unicode.Scalar) -> String { String(Character(glyph)) }
