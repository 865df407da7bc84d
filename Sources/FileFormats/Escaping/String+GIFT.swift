internal import Language

extension String {
  /// The text as a question, an answer or feedback in Moodle's GIFT format.
  ///
  /// Moodle reads unmarked text as HTML, so the result starts with `[plain]`. That also keeps a
  /// leading `[html]` or `%50%` from being read as a format or a weight.
  package var escapedForGIFT: String {
    var output: String = "[plain]"
    for scalar in unicodeScalars {
      if scalar == "\n" {
        output += "\\n"
        continue
      }
      for part in String(scalar).escapingControls.unicodeScalars {
        if "~=#{}:\\".unicodeScalars.contains(part) { output += "\\" }
        output.unicodeScalars.append(part)
      }
    }
    return output
  }
}
