internal import Language

extension String {
  /// The text escaped as one line of Markdown, for a paragraph, heading, list item or table cell.
  ///
  /// The escaping covers CommonMark, and GitHub's tables, strikethrough and maths. A line feed
  /// becomes `<br>`. Other control characters, except tabs, are spelt out as in `\u{001B}`.
  package var escapedForMarkdown: String {
    let blockMarkerIndex: Index? = markdownBlockMarkerIndex
    var output: String = ""
    for (index, scalar) in zip(unicodeScalars.indices, unicodeScalars) {
      switch scalar {
      case "\n": output += "<br>"
      // Indentation would start a code block.
      case " " where index == startIndex, "\t" where index == startIndex:
        output += "&#\(scalar.value);"
      case _ where scalar.canDisruptLayout:
        output += "\\" + String(scalar).escapingControlCharacters
      default:
        if index == blockMarkerIndex || "\\`*_[]<>#|&~$".unicodeScalars.contains(scalar) {
          output += "\\"
        }
        output.unicodeScalars.append(scalar)
      }
    }
    return output
  }

  /// The index of a character that could make Markdown read the line as a list item, a horizontal
  /// rule or a heading's underline.
  ///
  /// Examples are the `-` in `- a` and the `.` in `1. a`. The value is nil if there is no such
  /// character.
  private var markdownBlockMarkerIndex: Index? {
    let scalars: UnicodeScalarView = unicodeScalars
    guard let index: Index = scalars.firstIndex(where: { !("0"..."9").contains($0) }) else {
      return nil
    }
    if index == startIndex { return "-+=".unicodeScalars.contains(scalars[index]) ? index : nil }
    let next: Unicode.Scalar = scalars[index...].dropFirst().first ?? " "
    return ".)".unicodeScalars.contains(scalars[index]) && (next == " " || next == "\t")
      ? index : nil
  }
}
