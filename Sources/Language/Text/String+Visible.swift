extension Unicode.Scalar {
  /// Whether it does something to a line instead of standing in it: control characters, breaks of lines and
  /// paragraphs, and what turns the direction of writing for more than itself.
  ///
  /// A tab is none of them.
  package var disturbsLine: Bool {
    if value >= 0x20, value < 0x7f { return false }
    return switch value {
    case 0x09: false
    case ..<0x20, 0x7f...0x9f, 0x2028...0x202e, 0x2066...0x2069: true
    default: false
    }
  }
}

extension String {
  /// The text as one line that no terminal obeys: what disturbs a line is written as the language writes it, `\n`
  /// or `\u{001B}`.
  package var visible: String {
    // Most lines have nothing but letters of ASCII.
    if utf8.allSatisfy({ (0x20..<0x7f).contains($0) }) { return self }
    var visible = String.UnicodeScalarView()
    for scalar in unicodeScalars {
      if scalar == "\n" {
        visible.append(contentsOf: #"\n"#.unicodeScalars)
      } else if scalar.disturbsLine {
        visible.append(contentsOf: "\\u{\(Lexer.hexadecimal(scalar))}".unicodeScalars)
      } else {
        visible.append(scalar)
      }
    }
    return String(visible)
  }
}
