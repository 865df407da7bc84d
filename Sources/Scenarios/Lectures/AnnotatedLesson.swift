package import Language
package import PBFT
internal import Simulation

/// Where a note goes in a lesson, by the index of a stop.
package enum NotePlace: Sendable {
  /// It becomes the last sentence of the stop's caption.
  case caption(ofStop: Int)
  /// It becomes a stop among the rounds of the stop's answer.
  case round(ofStop: Int, at: Instant)
  /// These lines become a stop of their own; the index -1 puts that before the first stop.
  case ownStop([Scenario.Statement], after: Int)
}

/// A lesson in the list of parts, to which notes may have added stops that the screen's lesson lacks.
struct AnnotatedLesson {
  private let lines: [Scenario.Line]
  /// The indices of all lines that stop.
  private let allStops: [Int]
  /// The indices of those that the screen's lesson has too.
  private var playedStops: [Int] = []

  init(_ listed: Scenario, played: Scenario) {
    lines = listed.lines
    allStops = listed.lessonStopLineIndices
    var remaining: ArraySlice<Int> = played.lessonStopLineIndices[...]
    for index in allStops {
      let next: Scenario.Statement? = remaining.first.map { played.lines[$0].statement }
      guard lines[index].note == nil || lines[index].statement == next else { continue }
      playedStops.append(index)
      remaining = remaining.dropFirst()
    }
  }

  func adding(_ note: ListedNote, at place: NotePlace) -> LineEdit {
    switch place {
    case .caption(let stop): return addingSentence(note, toStop: stop)
    case .round(let stop, let time):
      let remark: Scenario.Statement = .lesson(.conditionalText(.time(time), note.text))
      let index: Int = endOfDetails(from: lineIndex(ofStop: stop) + 1)
      return LineEdit(inserting: [remark], of: note.identity, at: index)
    case .ownStop(let statements, let stop) where stop >= playedStops.count:
      // The lesson's end has been a stop without a line.
      let stopOfNote = LineEdit(inserting: statements, of: note.identity, at: lines.count)
      return LineEdit(
        replacing: stopOfNote.range, with: [Scenario.Line(0, .lessonStop(nil))] + stopOfNote.lines)
    case .ownStop(let statements, let stop):
      let next: Int = lineIndex(ofStop: stop + 1)
      let previous: Int? = allStops.last { $0 < next }
      let index: Int = previous.map { endOfDetails(from: $0 + 1) } ?? 0
      return LineEdit(inserting: statements, of: note.identity, at: index)
    }
  }

  private func addingSentence(_ note: ListedNote, toStop stop: Int) -> LineEdit {
    let index: Int = lineIndex(ofStop: stop)
    guard index < lines.count, case .lessonStop(let caption?) = lines[index].statement else {
      return LineEdit(inserting: [.say(note.text)], of: note.identity, at: index)
    }
    return LineEdit(
      replacing: index..<index + 1,
      with: [
        Scenario.Line(0, .say(caption), note: lines[index].note),
        Scenario.Line(0, .say(note.text), note: note.identity), Scenario.Line(0, .lessonStop(nil)),
      ])
  }

  private func lineIndex(ofStop stop: Int) -> Int {
    playedStops.dropFirst(stop).first ?? lines.count
  }

  /// Returns the first index from `start` on whose line does not belong to the stop above it.
  private func endOfDetails(from start: Int) -> Int {
    lines.indices.dropFirst(start).first { !lines[$0].statement.belongsToPreviousLessonStop }
      ?? lines.count
  }
}
