internal import Language
internal import Simulation

/// Why a session cannot be loaded to its end, where that is, and what could be loaded.
package struct SessionProblem: Error, Sendable, CustomStringConvertible {
  /// The line of the file, counted from one.
  package let line: Int
  /// Where in the line, counted from one; nil where the whole line is meant.
  package let column: Int?
  /// The step of the history there; nil for a mistake in the page.
  package internal(set) var step: Int?
  /// What is wrong, in a few words.
  package let problem: String
  /// What would help, or what could have stood there instead.
  package let help: String?
  /// What comes before this line can be loaded.
  package let upTo: Int
  /// What was loaded of it; nil where there is not even a page.
  package internal(set) var loaded: SessionReader.Loaded?

  /// The problem in one sentence, with what can be loaded all the same.
  package var description: String {
    var text = "line \(line)"
    if let column { text += ", column \(column)" }
    if let step { text += ", step \(step)" }
    text += ": \(problem)"
    if let help { text += "; \(help)" }
    guard let loaded else { return text }
    if loaded.history.stepCount == 0 {
      return text + ". Only the scenario can be loaded, without its session"
    }
    let place = upTo == line ? "this line" : "line \(upTo)"
    let count = "\(upTo - 1) lines, up to step \(loaded.history.step)"
    return text + ". Everything before \(place) can be loaded (\(count))"
  }
}

extension SessionProblem {
  /// The problem at the line where a replay has stopped.
  init(
    _ failure: SessionReplay.Failure, in replay: SessionReplay, _ session: Session, isPartial: Bool
  ) {
    let line: Session.Line = replay.line
    var advice: [String?] = [session.damage(isPartial: isPartial)]
    var end: Int = line.number
    switch failure {
    case .refused(let refusal): advice.insert(refusal.help.isEmpty ? nil : refusal.help, at: 0)
    case .missingStop: break
    case .wrongStep, .differs:
      let word: Substring = line.entry.text.prefix { $0 != " " }
      advice.append("to keep an edit, delete the `\(word)` lines from here on")
      end = (replay.verifier.lastMatch?.number ?? session.number) + 1
    }
    let help: String = advice.compactMap { $0 }.joined(separator: "; ")
    self.init(
      line: line.number, column: nil, step: replay.history.step, problem: failure.text(in: replay),
      help: help.isEmpty ? nil : help, upTo: end)
  }
}

extension SessionReplay.Failure {
  func text(in replay: SessionReplay) -> String {
    switch self {
    case .refused(let refusal): "`\(replay.line.entry.text)`: \(refusal.reason)"
    case .wrongStep(let saved):
      "the replay is at step \(replay.history.step), but the saved run was at step \(saved)"
    case .differs(let difference): difference.text
    case .missingStop(let stop):
      "the scenario has no stop \(stop); its last is stop \(replay.stopCount)"
    }
  }
}
