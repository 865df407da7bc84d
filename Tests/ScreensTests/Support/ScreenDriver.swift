import Evidence
import Cells
import Language
import PBFT
@testable import Screens
import Simulation
import Testing

/// Drives a `Model` in tests: presses keys, types commands and reads the screen.
struct ScreenDriver {
  @CopyOnWrite var model: Model
  var size = Size(columns: 80, rows: 24)

  init(replicas: Int = 4, spare: Int = 0, lesson: Lesson? = nil, request: Bool = true) throws {
    var configuration = lesson?.scenario.configuration ?? Configuration(scheme: .ideal)
    configuration.scheme = .ideal
    if lesson == nil {
      configuration.settings.cluster = try #require(Cluster(replicaCount: replicas))
      configuration.settings.spare = spare
    }
    var history = History(configuration)
    if request, lesson == nil {
      try history.perform(.request(ClientID(0), .append(key: "x", value: "a")))
    }
    model = Model(history: history, lesson: lesson)
  }

  /// Presses the whole sequence of keys `times` times, and returns the effect of the last press.
  @discardableResult
  mutating func press(_ keys: Key..., times: Int = 1) -> UpdateEffect {
    var effect = UpdateEffect.none
    for _ in 0..<times { for key in keys { effect = model.update(.key(key)) } }
    return effect
  }

  mutating func type(_ text: String) {
    for character in text { press(.character(character)) }
  }

  /// Opens the prompt with `:`, and enters a command.
  mutating func command(_ line: String) {
    type(":")
    // Typing would offer completions after every character, which only some tests look at.
    if model.isPromptOpen { model.prompt.replace(with: line) } else { type(line) }
    press(.enter)
  }

  func render(_ columns: Int, _ rows: Int) -> CellBuffer {
    draw(model, Size(columns: columns, rows: rows))
  }

  var text: String { render(80, 24).text }

  /// The screen's text without the timeline row.
  ///
  /// That row changes as the history grows, so tests omit it when checking that a rewind restores
  /// an earlier screen.
  var textWithoutTimeline: String {
    let rows = text.split(separator: "\n", omittingEmptySubsequences: false)
    return (rows.prefix(22) + rows.suffix(1)).joined(separator: "\n")
  }

  /// Returns the text of the timeline row at the given screen size.
  func timeline(_ columns: Int = 80, _ rows: Int = 24) -> String {
    let lines = render(columns, rows).text.split(
      separator: "\n", omittingEmptySubsequences: false)
    return lines.count == rows ? String(lines[rows - 2]) : ""
  }

  func shows(_ words: String) -> Bool { text.contains(words) }
}

/// The states of the simulation that the golden screenshots show.
enum ScreenshotState: String, CaseIterable {
  /// The initial state, a request in progress, a view change in progress, and a completed view
  /// change.
  case start, request, changing, changed

  func driver() throws -> ScreenDriver {
    var driver = try ScreenDriver()
    switch self {
    case .start: break
    case .request: driver.press(.step, times: 12)
    case .changing, .changed:
      driver.press(.step, times: 12)
      // Crash the primary, so that the next request causes a change to view 1.
      driver.command("crash R0")
      driver.command("request bob append x b")
      driver.command("run until " + (self == .changing ? "R1 changing 1" : "bob/1 accepted"))
      driver.press(.character("1"))
    }
    return driver
  }
}

extension Key {
  /// The key that advances by a single event.
  static let step = Key.character("l")
  static let stepBack = Key.character("h")
}

extension ScreenDriver {
  /// Creates a driver with the given settings, submits one client request, then runs the commands.
  init(_ settings: String, _ commands: String...) throws {
    try self.init()
    var history = History(
      try Configuration(parsing: "scheme=ideal " + settings, base: Configuration()))
    try history.perform(.request(ClientID(0), .append(key: "x", value: "a")))
    model = Model(history: history)
    model.preferences.showsAnimations = false
    resize(80, 24)
    for line in commands {
      command(line)
      try #require(model.tabTakesKeys, "\(line): \(text)")
    }
    dismissNotice()
  }

  /// Removes the notice, as any key does.
  mutating func dismissNotice() {
    press(.function(12))
    model.notice = nil
  }

  /// Returns the rows of the named part of the screen, at the current size.
  func lines(of name: String) -> [String] {
    parts(of: model, size).first { $0.name == name }.map { draw(model, size).lines(of: $0.region) }
      ?? []
  }

  /// Returns the words in the named part of the screen, separated by single spaces.
  func words(of name: String) -> String {
    lines(of: name).joined(separator: " ").split(separator: " ").joined(separator: " ")
  }

  /// Whether the first 40 characters of the current status message appear on the screen.
  var showsNotice: Bool { model.notice.map { shows(String($0.text.prefix(40))) } ?? false }

  /// A copy whose Cluster tab has taller logs in place of the diagram.
  var withTallLogs: ScreenDriver {
    var copy = self
    copy.model.display.chosenPicture = .tallLogs
    return copy
  }

  /// Returns the line below the logs once the user has selected a replica, on a wide screen.
  func facts(ofReplica index: Int) -> String {
    var copy = self
    copy.model.returnToTab()
    copy.model.cursor.tab = .cluster
    copy.resize(200, 45)
    copy.model.inspectReplica(ReplicaID(index))
    return copy.words(of: "log legend")
  }

  /// The screen with taller logs, and the facts that selecting each replica would show.
  var textWithFacts: String {
    ([withTallLogs.text] + (0..<model.totalReplicaCount).map(facts)).joined(separator: "\n")
  }

  /// Returns all the words of a replica's state window.
  func state(ofReplica index: Int) -> String {
    var copy = self
    copy.command("state R\(index)")
    return copy.wholeWindowText
  }

  var scene: Scene { Scene(model) }

  var network: NetworkPicture {
    NetworkDrawing(scene: scene).networkPicture(BodyLayout(scene).tabContent)
  }

  /// Advances the playback clock until the simulation moves to another step or playback stops.
  mutating func tickToNextEvent() {
    let step = model.history.step
    _ = measurePlaybackSeconds { $0.model.history.step != step }
  }

  /// Advances the playback clock until `isDone` returns true, playback stops or the clock has
  /// advanced by a minute.
  ///
  /// Returns the elapsed playback time in seconds, without actually waiting.
  mutating func measurePlaybackSeconds(until isDone: (ScreenDriver) -> Bool) -> Double {
    var elapsedMicroseconds = 0
    while !isDone(self), let interval = model.tickInterval, elapsedMicroseconds < 60_000_000 {
      elapsedMicroseconds += interval.microseconds
      _ = model.update(.tick)
    }
    return Double(elapsedMicroseconds) / 1e6
  }
}

extension LadderDrawing {
  /// The sequence diagram of the run up to the current step, built from scratch rather than
  /// incrementally.
  var fullSequenceDiagram: SequenceDiagram {
    var chunk = SequenceDiagramChunk(from: 1)
    history.visit(1...world.step) { chunk.append($0) }
    return SequenceDiagram(
      diagramRows: display.collapsesStatusMessages
        ? chunk.diagramRows.collapsingStatusExchanges : chunk.diagramRows,
      cachedChunks: [chunk])
  }
}

extension String {
  /// Returns whether this screen text contains the words, ignoring line breaks, extra spaces,
  /// vertical borders and the padding of a cell within its brackets.
  func containsWords(_ words: String) -> Bool {
    let pieces = replacing("\n▌", with: "\n").split { $0.isWhitespace || $0 == "┃" || $0 == "│" }
    return " \(pieces.joined(separator: " ")) "
      .replacing("‹ ›", with: "‹›").replacing("‹ ", with: "‹").replacing(" ›", with: "›")
      .contains(words.replacing("‹ ›", with: "‹›"))
  }
}

extension ScreenDriver {
  /// Runs pending work for the given time, on a fake clock that advances by one millisecond each
  /// time it is read.
  @discardableResult
  mutating func runPendingWork(milliseconds: Int) -> UpdateEffect {
    var time = 0
    return model.continueWork(until: .milliseconds(milliseconds)) {
      time += 1
      return .milliseconds(time)
    }
  }

  /// Runs all pending work to completion, in time slices of the given length.
  mutating func finishPendingWork(sliceMilliseconds milliseconds: Int = 70) {
    while model.isWorking { runPendingWork(milliseconds: milliseconds) }
  }
}
