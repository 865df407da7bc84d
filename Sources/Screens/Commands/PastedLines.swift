internal import Language

/// Lines pasted at the `:` prompt; each runs as if it had been typed.
struct PastedLines: Hashable, Sendable {
  var totalLineCount: Int
  /// What the notices call one of the lines.
  var noun: String = "pasted line"
  /// The number of lines that have been submitted to the prompt so far.
  var submittedLineCount = 0
  var remainingLines: ArraySlice<String>
  /// Why the last submitted line has failed, which may be known only after its work or its effect.
  var refusal: InputRefusal?

  /// Splits a text into lines, and drops the blank lines and comment lines.
  init(_ text: String) {
    remainingLines =
      TextLines(text).filter { !TextLines.isBlankOrComment($0) }.map {
        TextNormalizer.normalized($0).trimmed
      }[...]
    totalLineCount = remainingLines.count
  }
}
