internal import Language

extension String {
  /// Appends the text as a JSON string, in quotation marks.
  ///
  /// Terminal controls and text-direction overrides are escaped too, so the result is safe to
  /// print.
  func appendQuotedForJSON(to output: inout String) {
    output += "\""
    defer { output += "\"" }
    // Most strings need no escapes, and can be appended whole.
    guard
      unicodeScalars.contains(where: { $0 < " " || $0 == "\"" || $0 == "\\" || $0.canDisruptLayout }
      )
    else { return output += self }
    for scalar in unicodeScalars {
      switch scalar {
      case "\"": output += "\\\""
      case "\\": output += "\\\\"
      case "\n": output += "\\n"
      case "\t": output += "\\t"
      case "\r": output += "\\r"
      case _ where scalar.canDisruptLayout:
        output += "\\u" + String(scalar.value, radix: 16).leftPadded(4, with: "0")
      default: output.unicodeScalars.append(scalar)
      }
    }
  }
}
