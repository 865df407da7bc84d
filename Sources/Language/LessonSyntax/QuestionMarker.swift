internal import PBFT
internal import Simulation

/// A line that says what the commands after it are to the question that the next `outcome` answers.
package enum QuestionMarker: Hashable, Sendable {
  /// They only create the situation in which the question matters.
  case setUp
  /// They are the question, which also compares these settings with their defaults.
  case whatIf([Setting])
  /// They continue the question, and the answer begins here.
  case followUp

  var text: String {
    switch self {
    case .setUp: "set-up"
    case .whatIf(let settings): "what-if" + settings.map { " setting \($0.keyword)" }.joined()
    case .followUp: "follow-up"
    }
  }
}

extension Parser {
  /// Parses a file's line about a "what if"; at the prompt, these words are commands.
  mutating func whatIfLine() throws(LanguageError) -> LessonLine? {
    if consume("outcome") { return .outcome(playsRounds: false) }
    if consume("play-answer") { return .outcome(playsRounds: true) }
    if consume("set-up") { return .questionMarker(.setUp) }
    if consume("follow-up") { return .questionMarker(.followUp) }
    guard consume("what-if") else { return nil }
    var settings: [Setting] = []
    while consume("setting") {
      settings.append(
        try expectWord(as: "a setting", "a setting such as batch") { Setting(named: $0) })
    }
    return .questionMarker(.whatIf(settings))
  }
}
