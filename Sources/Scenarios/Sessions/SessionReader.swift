package import Language
internal import PBFT
internal import PromptLanguage
package import Simulation

/// Loads a scenario file and replays its saved session, which is the record of what a user did.
///
/// ``read(_:limit:upTo:playedBy:)`` does this in one call. A long session can instead be loaded
/// incrementally, so that the caller can show progress:
///
/// ```swift
/// var reader = SessionReader(text)
/// while try !reader.continueLoading(steps: 1_000) { show(reader.history) }
/// open(reader.loadedSession)
/// ```
package struct SessionReader: Sendable {
  /// A scenario together with the history rebuilt from its saved session.
  package struct LoadedSession: Sendable {
    /// The parsed scenario file, without any session lines that were not loaded.
    package internal(set) var scenario: Scenario
    package internal(set) var history: History
    /// The lesson stops (points where a lesson waits for the student) that the saved session
    /// reached.
    package internal(set) var reachedLessonStops: [ReachedLessonStop] = []
    /// The number of session lines that were replayed.
    package internal(set) var replayedLineCount = 0
    /// Whether the text had comments, which are lost if the session is saved again.
    package internal(set) var hasComments = false
    package internal(set) var report: ReplayReport = ReplayReport()
  }

  private var lines: TextLines
  /// An estimate of how many lines there are to read, for a progress report.
  package let lineCount: Int
  /// Whether parsing stopped because it reached `endLine`.
  private var hasReachedEndLine: Bool = false
  /// The maximum number of steps that the rebuilt history may hold.
  private let stepLimit: Int
  /// The replica implementation to use if the session runs a custom protocol; nil for a built-in
  /// protocol.
  private let nodeType: (any Node.Type)?
  /// The line number at which to stop reading the session; that line is excluded.
  private let endLine: Int
  private var parser = ScenarioParser(translating: ScenarioParser.promptWordings)
  /// Replays the session, once it has been parsed.
  @CopyOnWrite private var loader: SessionLoader?
  /// An error found in the session.
  ///
  /// The reader first replays the lines that can be loaded, and then throws this error.
  private var pendingProblem: SessionProblem?

  /// Parses a scenario and replays its session, if any, into a history of at most `limit` steps.
  ///
  /// If `line` is given, only the session's lines before it are replayed.
  ///
  /// - Throws: `SessionProblem`, which includes the part that could be loaded, if any.
  package static func read(
    _ text: String, limit: Int = History.defaultLimit, upTo line: Int? = nil,
    playedBy nodeType: (any Node.Type)? = nil
  ) throws(SessionProblem) -> LoadedSession {
    var reader = SessionReader(text, stepLimit: limit, upTo: line, playedBy: nodeType)
    while !(try reader.continueLoading(steps: .max)) {}
    return reader.loadedSession
  }

  /// Creates a reader positioned at the start of `text`.
  package init(
    _ text: String, stepLimit: Int = History.defaultLimit, upTo line: Int? = nil,
    playedBy nodeType: (any Node.Type)? = nil
  ) {
    self.stepLimit = stepLimit
    self.nodeType = nodeType
    endLine = line ?? .max
    lines = TextLines(text)
    lineCount = min(text.utf8.count { $0 == 0x0A } + 1, endLine - 1)
  }

  /// The history rebuilt so far.
  package var history: History {
    loader?.replay.history
      ?? History(parser.scenario.configuration, limit: stepLimit, playedBy: nodeType)
  }

  /// The number of the line that is being parsed or replayed.
  package var currentLineNumber: Int {
    guard let replay = loader?.replay, replay.startedLineCount > 0 else { return lines.lineNumber }
    return replay.currentLine.number
  }

  /// The result, once ``continueLoading(steps:)`` has returned true.
  package var loadedSession: LoadedSession {
    var result: LoadedSession = LoadedSession(
      scenario: parser.scenario, history: history, hasComments: parser.hasComments)
    guard let loader else { return result }
    result.history.recogniseDefaultNames()
    result.scenario = loader.scenario
    result.scenario.configuration = result.history.world.configuration
    result.reachedLessonStops = loader.replay.reachedLessonStops
    result.replayedLineCount = loader.replay.startedLineCount
    result.report = loader.report
    if let ignoredLine = loader.scenario.session?.ignoredLastLine {
      result.report.lines.insert(ignoredLine.warning, at: 0)
    }
    return result
  }

  /// Continues loading, and returns whether loading has finished.
  ///
  /// One call does roughly as much work as `steps` simulation steps.
  ///
  /// - Throws: `SessionProblem`, which includes the part that could be loaded, if any.
  package mutating func continueLoading(steps: Int) throws(SessionProblem) -> Bool {
    var steps: Int = steps
    if loader == nil {
      guard try parse(for: &steps) else { return false }
      let isPartial: Bool = pendingProblem != nil || hasReachedEndLine
      loader = SessionLoader(
        parser.scenario, limit: stepLimit, isPartialFile: isPartial, playedBy: nodeType)
    }
    do throws(SessionProblem) {
      if try loader?.continueLoading(for: &steps) == false { return false }
    } catch {
      // The failed line may have partly run, so start again and replay only the lines that are
      // known to load.
      pendingProblem = error
      var scenario: Scenario = parser.scenario
      scenario.session?.lines.removeAll { $0.number >= error.firstUnloadableLine }
      loader = SessionLoader(scenario, limit: stepLimit, isPartialFile: true, playedBy: nodeType)
      return false
    }
    guard var pendingProblem else { return true }
    pendingProblem.step = pendingProblem.step ?? loader?.replay.history.step
    pendingProblem.loadedPart = loadedSession
    throw pendingProblem
  }

  /// Parses more lines, and returns whether parsing is finished.
  ///
  /// `count` limits the number of lines, and is decremented for each one. An error in a line of the
  /// saved session is stored in `pendingProblem`, so that the earlier lines can still be replayed.
  ///
  /// - Throws: `SessionProblem` for any other parse error.
  private mutating func parse(for count: inout Int) throws(SessionProblem) -> Bool {
    while pendingProblem == nil, !hasReachedEndLine {
      guard count > 0 else { return false }
      count -= 1
      let line: String? = lines.next()
      hasReachedEndLine = lines.lineNumber >= endLine && line.map(isInSession) == true
      if hasReachedEndLine { break }
      do throws(LanguageError) {
        guard let line else {
          _ = try parser.finish()
          break
        }
        try parser.read(line, number: lines.lineNumber, hasEnding: lines.hadLineEnding)
      } catch {
        let parseProblem: SessionProblem = SessionProblem(
          line: error.line, column: error.column, problem: error.message, help: nil,
          firstUnloadableLine: error.line)
        guard let line, isInSession(line) else { throw parseProblem }
        pendingProblem = parseProblem
      }
    }
    return true
  }

  private func isInSession(_ line: String) -> Bool {
    parser.scenario.session != nil || ScenarioParser.isSessionHeading(line)
  }
}
