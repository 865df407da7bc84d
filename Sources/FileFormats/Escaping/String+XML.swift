internal import Language

extension String {
  /// The text escaped for use inside an XML, HTML or SVG element, or in a double-quoted attribute.
  ///
  /// XML 1.0 cannot represent most control characters, even as character references, so they are
  /// spelt out as in `\u{001B}`. XML also forbids U+FFFE and U+FFFF, which become U+FFFD.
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
