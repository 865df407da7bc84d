extension Unicode.Scalar {
  /// The mark for a byte of a damaged file that is not UTF-8.
  ///
  /// The lexer reports this scalar as an error, except in a comment.
  package static let invalidByte: Unicode.Scalar = "\u{1A}"

  /// Whether the scalar can disturb the layout of printed text.
  ///
  /// Such scalars are control characters (except the tab), line and paragraph separators, and
  /// bidirectional embeddings, overrides and isolates.
  package var canDisruptLayout: Bool {
    if value >= 0x20, value < 0x7f { return false }
    return switch value {
    case 0x09: false
    case ..<0x20, 0x7f...0x9f, 0x2028...0x202e, 0x2066...0x2069: true
    default: false
    }
  }
}

extension String {
  /// The text as one line that is safe to print to a terminal, with control characters other than
  /// the tab escaped as `\n` or `\u{001B}`.
  package var escapingControlCharacters: String {
    // Fast path: most lines contain only printable ASCII.
    if utf8.allSatisfy({ (0x20..<0x7f).contains($0) }) { return self }
    var escaped = String.UnicodeScalarView()
    for scalar in unicodeScalars {
      if scalar == "\n" {
        escaped.append(contentsOf: #"\n"#.unicodeScalars)
      } else if scalar.canDisruptLayout {
        escaped.append(contentsOf: "\\u{\(Lexer.hexadecimal(scalar))}".unicodeScalars)
      } else {
        escaped.append(scalar)
      }
    }
    return String(escaped)
  }
}
