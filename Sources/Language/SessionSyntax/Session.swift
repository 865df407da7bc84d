package import PBFT
package import Simulation

/// A saved session: the commands that a user entered.
///
/// A session file holds the scenario, followed by these commands. Replaying the commands from the
/// start rebuilds the timeline, including its branches and notes. The article *Sessions* describes
/// the format.
package struct Session: Hashable, Sendable {
  /// The version of the session format that this program writes.
  ///
  /// Files in earlier versions can still be read.
  package static let currentFormatVersion: Int = 7

  /// The line that starts a session and records its versions and protocol, such as `session 2 "0.1"
  /// engine 2 vr`.
  package struct Header: Hashable, Sendable {
    package let formatVersion: Int
    /// The version of the program that wrote the session.
    package let programVersion: String
    /// The revision of the simulation engine; nil in session format 1.
    package let recordedEngineRevision: Int?
    package let `protocol`: ReplicationProtocol

    package init(
      formatVersion: Int = Session.currentFormatVersion, programVersion: String,
      recordedEngineRevision: Int? = engineRevision,
      protocol: ReplicationProtocol
    ) {
      (self.formatVersion, self.programVersion, self.recordedEngineRevision) = (
        formatVersion, programVersion, recordedEngineRevision
      )
      self.protocol = `protocol`
    }

    package var text: String {
      "session \(formatVersion) \(quoted(programVersion))"
        + (recordedEngineRevision.map { " engine \($0)" } ?? "")
        + (`protocol`.nameUnlessDefault.map { " \($0)" } ?? "")
    }
  }

  /// A file to which a session was saved.
  package struct SavedFile: Hashable, Sendable {
    package var path: String
    /// The hash of the text that was written, which tells whether the file has changed since.
    package let hash: StateHash

    package init(path: String, hash: StateHash) {
      self.path = path
      self.hash = hash
    }
  }

  /// The parsed content of one line of a session.
  package enum Entry: Hashable, Sendable {
    case command(Command)
    case historyCommand(TimeCommand)
    /// `skipped drop #12`: a command that could not be replayed.
    ///
    /// It still takes one step in the history, but has no effect.
    case skipped(Command)
    /// `reached 3`: the user reached the third lesson stop, a point at which the lesson waits.
    ///
    /// `reached 0` cancels all earlier `reached` lines.
    case reachedLessonStop(Int)
    /// `asked 1 2 R0 "crash R0"`: a question on the current branch, from format 3 on.
    case question(AskedQuestion)
    /// The tab, the selection and any answer in progress, from format 4 on.
    case screen(ShownScreen)
    /// `noted "Look" quorums R1`: the note on one screen of the current step, from format 7 on.
    ///
    /// An empty text removes it.
    case note(String, on: ShownScreen)
    /// `noted R1 quorums 2`: in format 6, the screen of the current step's only note.
    case screenOfNote(TabSelection, ReplicaID, askedStep: Int?)
    /// `saved "session.pbft" ~a41f09c21b7733d0`: in a journal from format 7 on, the file that the
    /// session was last saved to.
    case saved(SavedFile)
    /// A change to the list of lessons and questions, in a journal from format 4 on.
    case partList(PartListLine)
    /// `state 57 ~a41f09c21b7733d0`: the hash of the simulation's internal state at step 57, used
    /// by version 1 of the session format.
    case stateHash(step: Int, StateHash)
    /// A `check` line, which holds a hash of the events up to a given step.
    ///
    /// A replay must produce the same hash.
    case eventHash(ReplayChecksum)
    /// `checksum ~a41f09c21b7733d0`: the hash of the text that precedes this line.
    case checksum(StateHash)
    /// A further `session` line, added when a different version of the program continues the
    /// session.
    ///
    /// This header gives the format version and engine revision of the following lines. The program
    /// verifies the preceding lines before adding the header.
    case header(Header)
  }

  /// An entry with its line number.
  package struct Line: Hashable, Sendable {
    /// The line number, counted from one.
    package let number: Int
    package let entry: Entry

    package init(_ number: Int, _ entry: Entry) {
      self.number = number
      self.entry = entry
    }
  }

  package let header: Header
  /// The line number of the header, counted from one.
  package let headerLineNumber: Int
  package var lines: [Line] = []
  /// The checksum of the file's text, which reveals whether the file was edited.
  package internal(set) var checksum: TextChecksum = TextChecksum()
  /// The file's last line, if that line may be truncated and is therefore ignored.
  package internal(set) var ignoredLastLine: IgnoredLine?

  package init(header: Header, headerLineNumber: Int) {
    self.header = header
    self.headerLineNumber = headerLineNumber
  }

  /// The last `session` line in the file, which gives the format version and engine revision of the
  /// newest entries.
  package var lastHeader: Header {
    for line in lines.reversed() {
      if case .header(let newestHeader) = line.entry { return newestHeader }
    }
    return header
  }

  /// The file that the session was last saved to, if this is its journal.
  package var savedFile: SavedFile? {
    for case .saved(let file) in lines.reversed().lazy.map(\.entry) { return file }
    return nil
  }

  /// The session as lines of a file.
  package var textLines: [String] { [header.text] + lines.map(\.entry.text) }
}

extension Session.Entry {
  /// The entry as a line of a session file.
  package var text: String {
    switch self {
    case .command(let command): command.text
    case .historyCommand(let command): command.text
    case .skipped(let command): "skipped \(command.text)"
    case .reachedLessonStop(let lessonStopNumber): "reached \(lessonStopNumber)"
    case .question(let question): question.text
    case .screen(let screen): "screen " + screen.text
    case .note(let text, let screen): "noted \(quoted(text)) \(screen.text)"
    case .screenOfNote(let tab, let replica, let askedStep):
      "noted \(replica) " + (askedStep.map { "outcome \($0) " } ?? "") + tab.text
    case .saved(let file): "saved \(quoted(file.path)) \(file.hash)"
    case .partList(let line): "list " + line.text
    case .stateHash(let step, let hash): "state \(step) \(hash)"
    case .eventHash(let replayChecksum):
      "check \(replayChecksum.step) \(replayChecksum.hash) \(replayChecksum.shortStepHashes)"
    case .checksum(let hash): "checksum \(hash)"
    case .header(let header): header.text
    }
  }

  /// The step at which this entry compares a replay with the saved run; nil except for `state` and
  /// `check` lines.
  package var stepToVerify: Int? {
    switch self {
    case .stateHash(let step, _): step
    case .eventHash(let replayChecksum): replayChecksum.step
    default: nil
    }
  }
}
