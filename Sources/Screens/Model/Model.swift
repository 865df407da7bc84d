package import Cells
internal import Evidence
package import PBFT
package import Simulation

/// The whole state of the user interface, including the history of the simulation.
///
/// It is a value: the same model always draws the same screen.
package struct Model: Sendable {
  /// What happened and what could have.
  package internal(set) var history: History
  /// The world one step before the present moment, on the way that led here; nil at the beginning.
  @CopyOnWrite package internal(set) var before: World?
  /// Where the world opened: the lasting number of the branch that has the step, and the step.
  let opened: (branch: Int, step: Int)
  /// The page with its words, if one is open.
  package internal(set) var lesson: Lesson?

  /// The tab that is shown.
  package internal(set) var tab = Tab.cluster
  package internal(set) var overlay: Overlay?
  package internal(set) var focus = Focus.replicas
  /// The focused replica.
  package internal(set) var replica = ReplicaID(0)
  /// The number of the selected message; the next to arrive when it is gone.
  package internal(set) var message: Int?
  /// The tab from which the Message tab was opened; Esc returns to it.
  var previousTab = Tab.cluster
  package internal(set) var ladder = LadderTabState()
  package internal(set) var quorums = QuorumsTabState()
  package internal(set) var viewChange = ViewChangeTabState()
  package internal(set) var messageTab = MessageTabState()
  /// How far the background look-up for the page has come; nil when nothing is pending.
  var lookedUp: Int?
  /// A log that the wheel has moved; nil where every log begins with the present.
  var logScroll: LogScroll?
  package internal(set) var startTab = StartTabState()
  /// Questions about this moment, while they are asked.
  @CopyOnWrite var quizSession: QuizSession?
  /// The tour for new users.
  package internal(set) var tour: Tour?
  /// Only the pane that has the focus is shown.
  package internal(set) var isZoomed = false
  /// The user wants fewer things, larger; see ``isBig`` for screens that have room for nothing else.
  package internal(set) var isLarge = false
  /// The last question of the window of reasons, while it is open, and its answer.
  @CopyOnWrite var answered: (question: WhyQuestion, answer: WhyAnswer)?
  /// STATUS messages and what answers them are one line wherever they follow one another.
  package internal(set) var foldsStatus = true
  /// Messages and timer bars move between events.
  package var hasMotion = true
  /// The way to the next event while time runs; after a pause, how far it had got.
  var motion: Motion?
  /// The short movement after a step by hand.
  var stepAnimation: StepAnimation?
  /// How many housekeeping events the last key has passed over.
  var skipped: Int = 0
  /// The user's choice; without one, details are shown where there is room.
  var wantsDetails: Bool?
  /// The link that is selected on the Network tab.
  var link: NodePair?
  var diagram: DiagramTabState = DiagramTabState()
  /// A large Cluster tab with room for one picture shows the diagram instead of the network.
  var prefersDiagram: Bool = false
  /// The mouse is ours; the terminal selects no text.
  package var hasMouse = true
  /// Whether plain mode prints one sentence for each step.
  var printsBriefly = true
  /// The selected rule of the page Rules, by its place in the catalogue.
  package internal(set) var rule = 0
  /// What has been typed on the Rules tab.
  var ruleFilter: TypedFilter = TypedFilter() { didSet { ruleMatches = searchRules() } }
  /// The result of `ruleFilter`, kept because a search takes longer than a frame; nil without a search.
  private(set) var ruleMatches: [Rule]?
  /// False when a lesson has shown the Rules tab: the presenter's keys then keep their meaning.
  var searchesRules: Bool = true
  var compareTab = CompareTabState()
  /// The chosen branch of the page Timeline.
  package internal(set) var branchChoice = 0
  /// The lasting number of the branch that was present when that was chosen.
  var followedBranch = 0
  /// The summary of each branch, for the branches shown so far.
  var summaries: [CachedBranchSummary?] = []
  /// What the watched values have been, and those of the window of values while it is open.
  var watched = WatchHistory()
  var valuesWindowHistory = WatchHistory()
  /// What has been violated, while the window of invariants is open.
  var violations = EventArchive(of: .violations)
  /// What the window of comparison shows.
  @CopyOnWrite var compared: Comparison?

  /// Which way time moves by itself; nil while it is paused.
  package internal(set) var run: PlaybackDirection?
  package internal(set) var speed = Speed.normal
  package internal(set) var prompt = Prompt()
  var undoLog: UndoLog = UndoLog()
  /// What is done piece by piece, while it lasts.
  @CopyOnWrite var work: PendingWork?
  /// The `search` or `needed` command in progress.
  var search: SearchWork?
  /// The lines that were pasted, until all are done.
  var pasted: PastedLines?
  /// How many steps have been gone since something began that lasts.
  var effort = 0
  /// How far that is; it stands where answers do.
  package internal(set) var progress: Notice?
  /// What may take long goes on only with ``proceed(until:clock:)``; else every update does all of it.
  package var runsWorkInSlices = false
  /// Whether the user wants to stop; work that is not done in pieces asks this now and then.
  package var isStopped: @Sendable () -> Bool = { false }
  /// What the program answered last; gone with the next key.
  package internal(set) var notice: Notice?

  /// Whether the program runs in plain mode, where hints name commands instead of keys.
  package var isPlainMode = false
  /// Whether the screen is drawn for a recording, whose viewer has no key to start the lesson.
  var isRecorded: Bool = false

  package internal(set) var theme: Theme
  /// The theme follows the background of the terminal until the user chooses one.
  package var followsTerminal = false
  package var glyphs: Glyphs
  /// What each key does.
  package internal(set) var keys = KeyMap.standard
  /// The button was pressed on the bar of time and is still held.
  var isScrubbing = false
  /// As last told.
  package internal(set) var size = Size.zero

  package init(
    history: History, lesson: Lesson? = nil, theme: Theme = Themes.dark,
    glyphs: Glyphs = .unicode
  ) {
    self.history = history
    opened = (history.branches[history.owner(of: history.step)].id, history.step)
    self.lesson = lesson
    self.theme = theme
    self.glyphs = glyphs
    before = Self.world(before: history)
    // Who names several worlds wants to see them together.
    if comparesProtocols { tab = .compare }
  }

  package var world: World { history.world }
  package var cluster: Cluster { world.cluster }

  /// How many machines there are, members or not.
  var machineCount: Int { world.settings.machineCount }

  /// How long to wait for the next ``Input/tick``; nil while nothing moves by itself.
  package var tickInterval: Duration? {
    if isWorking { return .seconds(0) }
    if isRunning { return motionInterval }
    if stepAnimation != nil { return Motion.frame }
    return isLookingUp ? .milliseconds(1) : nil
  }

  /// What the page is to show has not all been found in the history yet: that goes on little by little.
  package var isLookingUp: Bool { lookedUp != nil || (tab == .ladder && ladder.isLookingUp) }
}

/// A message from the program in response to a key or a command.
package struct Notice: Hashable, Sendable {
  package let text: String
  /// It says why something could not be done.
  package let isRefusal: Bool
  /// The keys in it stay as the user wrote them, whatever they do now.
  let isQuoting: Bool

  init(_ text: String) {
    self.text = text
    (isRefusal, isQuoting) = (false, false)
  }

  init(refusal text: String, isQuoting: Bool = false) {
    self.text = text
    (isRefusal, self.isQuoting) = (true, isQuoting)
  }
}

/// How fast a run goes.
package enum Speed: Int, Hashable, Sendable, CaseIterable {
  case slowest, slow, normal, fast, faster, fastest

  /// The least real time between two events.
  var interval: Duration {
    switch self {
    case .slowest: .milliseconds(1_500)
    case .slow: .milliseconds(700)
    case .normal: .milliseconds(300)
    case .fast: .milliseconds(120)
    case .faster: .milliseconds(50)
    case .fastest: .milliseconds(40)
    }
  }

  /// How many events happen at a tick.
  var stepsPerTick: Int { self == .fastest ? 10 : 1 }

  /// As the screen tells it, relative to the ordinary one.
  var word: String {
    switch self {
    case .slowest: "x1/5"
    case .slow: "x1/2"
    case .normal: "x1"
    case .fast: "x2"
    case .faster: "x6"
    case .fastest: "x75"
    }
  }

  var next: Speed? { Speed(rawValue: rawValue + 1) }
  var previous: Speed? { Speed(rawValue: rawValue - 1) }
}
