internal import Language

extension String {
  /// The text as the content of an XML, HTML or SVG element, or as an attribute in double quotes.
  ///
  /// XML 1.0 cannot represent most control characters, even by reference, so they are spelt out
  /// as in `\u{001B}`. The two non-characters that it forbids become U+FFFD.
  package var escapedForXML: String {
    var output: String = ""
    for scalar in unicodeScalars {
      switch scalar {
      case "&": output += "&amp;"
      case "<": output += "&lt;"
      case ">": output += "&gt;"
      case "\"": output += "&quot;"
      // Escape tabs and line feeds, because an XML parser would turn them into spaces inside an
      // attribute.
      case "\t": output += "&#9;"
      case "\n": output += "&#10;"
      case "\u{fffe}", "\u{ffff}": output += "\u{fffd}"
      case _ where scalar.canDisruptLayout: output += String(scalar).escapingControlCharacters
      default: output.unicodeScalars.append(scalar)
      }
    }
    return output
  }
}
