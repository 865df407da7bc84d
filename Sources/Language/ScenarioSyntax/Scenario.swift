package import PBFT
package import Simulation

/// A parsed `.pbft` file: a demo, a lesson, an exercise, a saved session or a test.
package struct Scenario: Hashable, Sendable {
  /// What a line of a script says.
  package enum Statement: Hashable, Sendable {
    case command(Command)
    /// `back 12`, `goto 41 of crash-R2`: what is done with the history.
    case time(TimeCommand)
    /// `expect CONDITION`: must be true when the script comes here.
    case expect(Condition)
    /// `control CONDITION`: must be true here when the script is played with every rule on.
    case control(Condition)
    /// `say "…"`: narration; several in a row make a paragraph.
    case say(String)
    /// `stop`, `stop "caption"`: where a lesson waits for its teacher.
    case stop(String?)
    /// `ask "…"`, `point R1`: what only teaches.
    case lesson(LessonLine)
  }

  /// A statement and the line that it stands in.
  package struct Line: Hashable, Sendable {
    /// Counted from one.
    package let number: Int
    package let statement: Statement

    package init(_ number: Int, _ statement: Statement) {
      self.number = number
      self.statement = statement
    }
  }

  package var title: String?
  package var about: Metadata
  package var configuration: Configuration
  /// `beside pbft vr paxos`: the protocols after the first, whose clusters receive the same
  /// commands.
  package var otherProtocols: [ReplicationProtocol] = []
  package var lines: [Line]
  /// What was done by hand, where the page is a session that was saved.
  package var session: Session?

  package init(
    title: String? = nil, about: Metadata = Metadata(),
    configuration: Configuration = Configuration(),
    lines: [Line], session: Session? = nil
  ) {
    self.title = title
    self.about = about
    self.configuration = configuration
    self.lines = lines
    self.session = session
  }

  /// The statements, numbered as `text` writes them.
  package init(
    title: String? = nil, configuration: Configuration = Configuration(), statements: [Statement]
  ) {
    let before = title == nil ? 2 : 3
    self.init(
      title: title, configuration: configuration,
      lines: statements.enumerated().map { Line($0.offset + before, $0.element) })
  }

  package var statements: [Statement] { lines.map(\.statement) }

  package var commands: [Command] {
    lines.compactMap { line in
      if case .command(let command) = line.statement { command } else { nil }
    }
  }

  /// How many stops there are; the end of the page is one.
  package var stopCount: Int {
    let isEndAStop = statements.last { !$0.isPart }?.isStop == true
    return statements.count(where: \.isStop) + (isEndAStop ? 0 : 1)
  }

  /// The page as the language writes it; parsed again, it says the same.
  package var text: String {
    var lines: [String] = []
    if let title { lines.append("title \(quoted(title))") }
    lines += about.text
    if !otherProtocols.isEmpty {
      let names = [configuration.settings.protocol] + otherProtocols
      lines.append("beside " + names.map(\.rawValue).joined(separator: " "))
    }
    lines.append("world \(configuration.text)")
    lines += statements.map(\.text)
    if let session { lines += session.text }
    return lines.joined(separator: "\n") + "\n"
  }
}

extension Scenario.Statement {
  /// The line of the language that says this.
  package var text: String {
    switch self {
    case .command(let command): command.text
    case .time(let command): command.text
    case .expect(let condition): "expect \(condition.text)"
    case .control(let condition): "control \(condition.text)"
    case .say(let text): "say \(quoted(text))"
    case .stop(nil): "stop"
    case .stop(let caption?): "stop \(quoted(caption))"
    case .lesson(let line): line.text
    }
  }

  /// Whether a lesson waits here.
  package var isStop: Bool {
    switch self {
    case .stop: true
    case .lesson(let line): line.isStop
    case .command, .time, .expect, .control, .say: false
    }
  }

  /// Whether it belongs to the stop before it, and leads nowhere.
  package var isPart: Bool { if case .lesson(let line) = self { line.isPart } else { false } }
}
