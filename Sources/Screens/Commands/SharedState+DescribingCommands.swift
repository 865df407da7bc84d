internal import Cells
internal import Explanations
internal import Language
internal import Questions
internal import Simulation

/// Names earlier commands: in words on the screen, and as they are typed in plain mode.
extension SharedState {
  func description(of parts: [QuestionPart]) -> String {
    (display.isPlainMode ? parts.text : world.formatter.words(for: parts)).escapingControlCharacters
  }

  func description(of commands: [Command]) -> String {
    display.isPlainMode ? commands.summary : description(of: commands.map(QuestionPart.init))
  }

  /// Returns the description with the quotation marks that it needs within a sentence.
  func quotedDescription(of commands: [Command]) -> String {
    let mark = display.isPlainMode ? "`" : "\""
    return mark + description(of: commands) + mark
  }
}
