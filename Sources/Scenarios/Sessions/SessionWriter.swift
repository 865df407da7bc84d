package import Language
internal import PBFT
package import Simulation

/// The branch and step at which a lesson stopped to wait for the user.
package struct ReachedLessonStop: Hashable, Sendable {
  /// The number of this stop within the lesson, counted from 1.
  package let number: Int
  package let historyPosition: Moment

  package init(_ number: Int, _ historyPosition: Moment) {
    self.number = number
    self.historyPosition = historyPosition
  }
}

/// Writes a history as the lines of a session file, from which a ``SessionReader`` rebuilds it.
///
/// A writer remembers what it has written, so each call writes only what is new.
package struct SessionWriter: Sendable {
  /// The maximum number of steps between two `check` lines in a session file.
  ///
  /// A `check` line holds a hash for verifying a replay. The writer also adds such a line whenever
  /// it finishes appending steps to a branch.
  package static let stepsBetweenHashChecks: Int = 1_024

  /// What has been written of a branch so far.
  struct WrittenBranch: Sendable {
    let id: Int
    let parent: Int?
    var name: String
    var endStep: Int
    var notes: [Note] = []
    var questions: [AskedQuestion] = []
  }

  /// A position in the timeline, given as a step and a branch's stable ID (not the branch's index).
  struct Cursor: Hashable, Sendable {
    let branchID: Int
    let step: Int
  }

  /// A point at which a lesson stopped to wait for the user, in the form in which it is saved.
  struct LessonStop: Hashable, Sendable {
    let number: Int
    let cursor: Cursor
  }

  /// The branches written so far, in the same order as in the history.
  var branches = [WrittenBranch(id: 0, parent: nil, name: "main", endStep: 0)]
  /// The position that a ``SessionReader`` reaches by replaying the lines written so far.
  var cursor = Cursor(branchID: 0, step: 0)
  var breakpoints: [Condition] = []
  var watchExpressions: [WatchExpression] = []
  var writtenLessonStops: [LessonStop] = []
  /// The context that a reader of the file so far would have.
  package var writtenContext: SessionContext = SessionContext()
  /// The lines produced by the current call of `lines(_:reached:)`.
  var lines: [String] = []
  private var checksum: TextChecksum = TextChecksum()
  /// A header with the current program version, to be written before the next lines.
  ///
  /// It is set when appending to a file that was saved in another format, or with another revision of
  /// the simulation engine.
  private var pendingHeader: Session.Header?

  /// Creates a writer for a new session, with nothing written yet.
  package init() {}

  /// Creates a writer that appends to an existing session file; `history` is the result of
  /// replaying that file.
  package init(
    continuing session: Session, _ history: History, reached: [ReachedLessonStop] = [],
    program: String
  ) {
    checksum = session.checksum
    if session.lastHeader.recordedEngineRevision != engineRevision
      || session.lastHeader.formatVersion != Session.currentFormatVersion
    {
      pendingHeader = Session.Header(programVersion: program, protocol: session.header.protocol)
    }
    branches = history.branches.map { branch in
      WrittenBranch(
        id: branch.id, parent: branch.parent.map { history.branches[$0].id }, name: branch.name,
        endStep: branch.end, notes: branch.notes, questions: branch.questions)
    }
    cursor = Self.currentCursor(history)
    breakpoints = history.breakpoints
    watchExpressions = history.watchExpressions
    writtenLessonStops = Self.lessonStops(reached, history)
  }

  /// Returns the lines that record all changes to the history since the previous call.
  package mutating func lines(
    _ history: History, reached: [ReachedLessonStop] = []
  ) -> [String] {
    lines = []
    writeDeletedBranches(history)
    writeBranchNames(history)
    for index in history.branches.indices {
      writeActions(of: index, history)
      writeQuestions(of: index, history)
    }
    for index in history.branches.indices { writeNotes(of: index, history) }
    writeLessonStops(Self.lessonStops(reached, history))
    writeListChanges(
      \.breakpoints, now: history.breakpoints, TimeCommand.breakAt, TimeCommand.breakOff)
    writeListChanges(
      \.watchExpressions, now: history.watchExpressions, TimeCommand.watch, TimeCommand.watchOff)
    moveCursor(to: Self.currentCursor(history))
    return finishedBlock(lines)
  }

  /// Returns the lines that record the changes to the screen and to the list of parts.
  package mutating func lines(
    _ context: SessionContext, writingPathsWith shorten: (String) -> String = { $0 }
  ) -> [String] {
    defer { writtenContext = context }
    let entries: [Session.Entry] = context.entries(since: writtenContext).map { entry in
      switch entry {
      case .partList(let line): .partList(line.mappingPath(shorten))
      case .saved(let file): .saved(Session.SavedFile(path: shorten(file.path), hash: file.hash))
      default: entry
      }
    }
    return finishedBlock(entries.map(\.text))
  }

  private mutating func finishedBlock(_ lines: [String]) -> [String] {
    guard !lines.isEmpty else { return [] }
    let header: [String] = pendingHeader.take().map { [$0.text] } ?? []
    return withChecksum(header + lines)
  }

  private mutating func withChecksum(_ lines: [String]) -> [String] {
    for line in lines { checksum.add(line) }
    return lines + [Session.Entry.checksum(checksum.finishBlock()).text]
  }

  /// Returns the text of a complete session file: the scenario, followed by the recorded history.
  package static func fileContents(
    _ scenario: Scenario, _ history: History, reached: [ReachedLessonStop] = [],
    context: SessionContext = SessionContext(), program: String,
    writingPathsWith shorten: (String) -> String = { $0 }
  ) -> String {
    var writer = SessionWriter()
    let header: String = writer.fileHeader(scenario, program: program)
    let lines: [String] =
      writer.lines(history, reached: reached) + writer.lines(context, writingPathsWith: shorten)
    return header + lines.map { $0 + "\n" }.joined()
  }

  /// Returns the start of a new session file: the scenario, a header line with the program version,
  /// and a checksum of both.
  package mutating func fileHeader(_ scenario: Scenario, program: String) -> String {
    var scenario = scenario
    let header: Session.Header = Session.Header(
      programVersion: program, protocol: scenario.configuration.settings.protocol)
    scenario.session = Session(header: header, headerLineNumber: 0)
    return withChecksum(Array(TextLines(scenario.text))).map { $0 + "\n" }.joined()
  }

  static func currentCursor(_ history: History) -> Cursor {
    Cursor(branchID: history.branches[history.branch].id, step: history.step)
  }

  /// Converts lesson stops (the points where a lesson waited for the user) to their saved form.
  ///
  /// The saved form identifies branches by ID instead of by index. A stop is omitted if its branch
  /// or step no longer exists.
  private static func lessonStops(_ reachedStops: [ReachedLessonStop], _ history: History)
    -> [LessonStop]
  {
    reachedStops.compactMap { lessonStop in
      let moment = lessonStop.historyPosition
      guard history.branches.indices.contains(moment.branch),
        (0...history.branches[moment.branch].end).contains(moment.step)
      else { return nil }
      return LessonStop(
        number: lessonStop.number,
        cursor: Cursor(branchID: history.branches[moment.branch].id, step: moment.step))
    }
  }
}
