internal import Language

extension String {
  /// The text escaped for use as a question, an answer or feedback in Moodle's GIFT format.
  ///
  /// The result starts with `[plain]`, because Moodle otherwise reads the text as HTML. The prefix
  /// also stops a leading `[html]` or `%50%` from being read as a format tag or an answer's weight.
  package var escapedForGIFT: String {
    var output: String = "[plain]"
    for scalar in unicodeScalars {
      if scalar == "\n" {
        output += "\\n"
        continue
      }
      for escapedScalar in String(scalar).escapingControlCharacters.unicodeScalars {
        if "~=#{}:\\".unicodeScalars.contains(escapedScalar) { output += "\\" }
        output.unicodeScalars.append(escapedScalar)
      }
    }
    return output
  }
}
