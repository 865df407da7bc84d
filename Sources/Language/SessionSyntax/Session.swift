package import PBFT
package import Simulation

/// The commands that a user gave, as a file stores them after the scenario.
///
/// Replayed from the start they rebuild the history, with its branches, names and notes. The article
/// *Sessions* describes the format.
package struct Session: Hashable, Sendable {
  /// The format that this program writes; it reads all earlier ones too.
  package static let version: Int = 2

  /// The line that starts a session and records its versions and protocol, such as `session 2 "0.1"
  /// engine 2 vr`.
  package struct Heading: Hashable, Sendable {
    package let version: Int
    /// The version of the program that wrote the session.
    package let program: String
    /// The revision of the simulation engine; nil in session format 1.
    package let engine: Int?
    package let `protocol`: ReplicationProtocol

    package init(
      version: Int = Session.version, program: String, engine: Int? = engineRevision,
      protocol: ReplicationProtocol
    ) {
      (self.version, self.program, self.engine) = (version, program, engine)
      self.protocol = `protocol`
    }

    package var text: String {
      "session \(version) \(quoted(program))" + (engine.map { " engine \($0)" } ?? "")
        + (`protocol`.formatTag.map { " \($0)" } ?? "")
    }
  }

  /// The parsed content of one line of a session.
  package enum Entry: Hashable, Sendable {
    case command(Command)
    case time(TimeCommand)
    /// `skipped drop #12`: an empty step in place of a command that no longer applied.
    case skipped(Command)
    /// `reached 3`: the lesson reached its third stop at this point.
    ///
    /// `reached 0` means no stop.
    case reached(Int)
    /// `state 57 ~a41f09c21b7733d0`: the hash of the internal state, in format 1.
    case state(step: Int, StateHash)
    case check(EventCheck)
    /// `checksum ~a41f09c21b7733d0`: the hash of the text before it.
    case checksum(StateHash)
    /// A further `session` line, from a program with another format or engine revision.
    ///
    /// That program verified the earlier lines and wrote the later ones.
    case heading(Heading)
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

  package let heading: Heading
  /// The line number of the heading, counted from one.
  package let number: Int
  package var lines: [Line] = []
  /// The state of the checksum at the end of the file.
  package internal(set) var checksum: TextChecksum = TextChecksum()
  package internal(set) var ignoredLine: IgnoredLine?

  package init(heading: Heading, number: Int) {
    self.heading = heading
    self.number = number
  }

  /// The heading of the program that wrote to the file last.
  package var lastHeading: Heading {
    for line in lines.reversed() {
      if case .heading(let later) = line.entry { return later }
    }
    return heading
  }

  /// The session as lines of a file.
  package var text: [String] { [heading.text] + lines.map(\.entry.text) }
}

extension Session.Entry {
  /// The entry as a line of a session file.
  package var text: String {
    switch self {
    case .command(let command): command.text
    case .time(let command): command.text
    case .skipped(let command): "skipped \(command.text)"
    case .reached(let stop): "reached \(stop)"
    case .state(let step, let hash): "state \(step) \(hash)"
    case .check(let check): "check \(check.step) \(check.hash) \(check.stepCodes)"
    case .checksum(let hash): "checksum \(hash)"
    case .heading(let heading): heading.text
    }
  }

  /// The step at which this entry compares a replay with the saved run; nil if the entry is not a
  /// check.
  package var checkedStep: Int? {
    switch self {
    case .state(let step, _): step
    case .check(let check): check.step
    default: nil
    }
  }
}
