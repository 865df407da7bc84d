package import Language
package import PBFT
internal import Simulation

/// Turns the user's notes into the narration of a part.
extension Scenario {
  /// Where a note stands, by the index of a stop.
  package enum NotePlace: Sendable {
    case stop(Int)
    case duringAnswer(ofStop: Int, at: Instant)
    case afterAnswer(ofStop: Int)
  }

  /// The texts of all lines that a note can become.
  package var noteTexts: [String] { lines.compactMap(\.statement.noteText) }

  /// Replaces a note, or removes it if `text` is empty.
  package mutating func replaceNote(_ old: String, with text: String) {
    guard let index = lines.lastIndex(where: { $0.statement.noteText == old }) else { return }
    let statement: Statement =
      switch lines[index].statement {
      case .lesson(.conditionalText(let condition, _)): .lesson(.conditionalText(condition, text))
      case .lessonStop: .lessonStop(text)
      default: .say(text)
      }
    lines.replaceSubrange(
      index...index, with: text.isEmpty ? [] : [Line(lines[index].number, statement)])
  }

  /// Adds a note without changing the index of any stop.
  package mutating func addNote(_ text: String, at place: NotePlace) {
    switch place {
    case .stop(let stop):
      let index: Int = lineIndex(ofStop: stop)
      guard index < lines.count, case .lessonStop(let caption?) = lines[index].statement else {
        return insert([.say(text)], at: index)
      }
      lines.remove(at: index)
      insert([.say(caption), .say(text), .lessonStop(nil)], at: index)
    case .duringAnswer(let stop, let time):
      insert([.lesson(.conditionalText(.time(time), text))], at: lineIndex(afterStop: stop))
    case .afterAnswer(let stop): addNote(text, at: .stop(stop + 1))
    }
  }

  private func lineIndex(ofStop stop: Int) -> Int {
    lessonStopLineIndices.dropFirst(stop).first ?? lines.count
  }

  private func lineIndex(afterStop stop: Int) -> Int {
    lines.indices.dropFirst(lineIndex(ofStop: stop) + 1).first {
      !lines[$0].statement.belongsToPreviousLessonStop
    } ?? lines.count
  }

  private mutating func insert(_ statements: [Statement], at index: Int) {
    let number: Int = lines[..<index].last?.number ?? 1
    lines.insert(contentsOf: statements.map { Line(number, $0) }, at: index)
  }
}

extension Scenario.Statement {
  fileprivate var noteText: String? {
    switch self {
    case .say(let text), .lessonStop(let text?), .lesson(.conditionalText(_, let text)): text
    default: nil
    }
  }
}
