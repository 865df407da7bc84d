internal import Language
internal import Simulation

/// An error that stops a session from loading completely, with its position and the part that did
/// load.
package struct SessionProblem: Error, Sendable, CustomStringConvertible {
  /// The line of the file, counted from one.
  package let line: Int
  /// The column, counted from one; nil if the problem concerns the whole line.
  package let column: Int?
  /// The step that the replay had reached; nil if a parse error kept the replay from starting.
  package internal(set) var step: Int?
  /// What is wrong, in a few words.
  package let problem: String
  /// Optional advice on how to fix the problem.
  package let help: String?
  /// The number of the first line that cannot be loaded.
  package let firstUnloadableLine: Int
  /// The part of the file that was loaded; nil if nothing could be loaded.
  package internal(set) var loadedPart: SessionReader.LoadedSession?

  /// The error message: the position, the problem and any advice.
  ///
  /// If part of the file can be loaded, the message also says how much.
  package var description: String {
    var text = "line \(line)"
    if let column { text += ", column \(column)" }
    if let step { text += ", step \(step)" }
    text += ": \(problem)"
    if let help { text += "; \(help)" }
    guard let loadedPart else { return text }
    if loadedPart.history.stepCount == 0 {
      return text + ". Only the scenario can be loaded, without its session"
    }
    let location = firstUnloadableLine == line ? "this line" : "line \(firstUnloadableLine)"
    let loadablePartSummary =
      "\(firstUnloadableLine - 1) lines, up to step \(loadedPart.history.step)"
    return text + ". Everything before \(location) can be loaded (\(loadablePartSummary))"
  }
}

extension SessionProblem {
  /// Creates the error for the line at which a replay failed.
  init(
    _ failure: SessionReplay.Failure, in replay: SessionReplay, _ session: Session, isPartial: Bool
  ) {
    let line: Session.Line = replay.currentLine
    var advice: [String?] = [session.damageDescription(isPartial: isPartial)]
    var firstUnloadableLine: Int = line.number
    switch failure {
    case .commandRejected(let rejection):
      advice.insert(rejection.help.isEmpty ? nil : rejection.help, at: 0)
    case .unknownLessonStop: break
    case .wrongStep, .hashMismatch:
      let keyword: Substring = line.entry.text.prefix { $0 != " " }
      advice.append("to keep an edit, delete the `\(keyword)` lines from here on")
      firstUnloadableLine =
        (replay.verifier.lastMatchingLine?.number ?? session.headerLineNumber) + 1
    }
    let help: String = advice.compactMap { $0 }.joined(separator: "; ")
    self.init(
      line: line.number, column: nil, step: replay.history.step, problem: failure.text(in: replay),
      help: help.isEmpty ? nil : help, firstUnloadableLine: firstUnloadableLine)
  }
}

extension SessionReplay.Failure {
  func text(in replay: SessionReplay) -> String {
    switch self {
    case .commandRejected(let rejection): "`\(replay.currentLine.entry.text)`: \(rejection.reason)"
    case .wrongStep(let savedStep):
      "the replay is at step \(replay.history.step), but the saved run was at step \(savedStep)"
    case .hashMismatch(let difference): difference.text
    case .unknownLessonStop(let lessonStopNumber):
      "the scenario has no stop \(lessonStopNumber); its last is stop \(replay.lessonStopCount)"
    }
  }
}
