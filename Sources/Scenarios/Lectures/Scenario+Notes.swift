package import Language
internal import PBFT
internal import Simulation

/// Finds the lines of a part that were made from the user's notes.
extension Scenario {
  /// The texts of all lines that a note can become.
  package var noteTexts: [String] { lines.compactMap(\.statement.noteText) }

  /// The user's notes from which some of the lines were made.
  var noteIdentities: [NoteIdentity] { lines.compactMap(\.note).uniqued() }

  /// Whether the scenario is work in free play, all of whose stops are notes or outcomes.
  package var stopsAtNotes: Bool {
    let stops: [Line] = lines.filter { $0.statement.isLessonStop && !$0.statement.isAnswer }
    return !stops.isEmpty && stops.allSatisfy { $0.note != nil }
  }

  /// Returns whether two scenarios have the same notes at the same steps, and at least one.
  func hasSameNotes(as other: Scenario) -> Bool {
    let own: [Line] = lines.filter { $0.note != nil }
    let others: [Line] = other.lines.filter { $0.note != nil }
    return !own.isEmpty && configuration == other.configuration
      && own.elementsEqual(others) {
        $0.statement == $1.statement && $0.note?.position == $1.note?.position
      }
  }

  /// Returns the consecutive lines that a note has become; the last one has its words.
  func lineIndices(of note: NoteIdentity) -> Range<Int>? {
    // The search starts at the end, where a recording grows.
    guard let last = lines.lastIndex(where: { $0.note == note }) else { return nil }
    let before: Int? = lines[..<last].lastIndex { $0.note != note }
    return (before.map { $0 + 1 } ?? 0)..<last + 1
  }

  func text(of note: NoteIdentity) -> String? {
    lineIndices(of: note).flatMap { lines[$0].last?.statement.noteText }
  }

  func rewriting(_ note: NoteIdentity, as text: String) -> LineEdit? {
    guard let index = lineIndices(of: note)?.last else { return nil }
    var line: Line = lines[index]
    switch line.statement {
    case .lesson(.conditionalText(let condition, _)):
      line.statement = .lesson(.conditionalText(condition, text))
    case .lessonStop: line.statement = .lessonStop(text)
    default: line.statement = .say(text)
    }
    return LineEdit(replacing: index..<index + 1, with: [line])
  }
}

extension Scenario.Statement {
  var isFaultOrRepair: Bool {
    if case .command(let command) = self { command.role != .neither } else { false }
  }

  fileprivate var noteText: String? {
    switch self {
    case .say(let text), .lessonStop(let text?), .lesson(.conditionalText(_, let text)): text
    default: nil
    }
  }
}
