internal import Language

extension String {
  /// The text, escaped for use as one line of a Mermaid title, label or note.
  ///
  /// Mermaid gives special meaning to `;`, `#`, HTML, directives, formulas and `wrap:`. Most
  /// punctuation is therefore escaped: for example, `;` becomes `#59;`.
  package var escapedForMermaid: String {
    escapingScalars(keeping: " .,-/()'!?=+", andNonASCII: true) { "#\($0.value);" }
  }

  /// The text, escaped for use as one line of a PlantUML title, label or note.
  ///
  /// PlantUML reads doubled punctuation as markup and `%` as a function. Its older versions read
  /// files in the system's encoding, so the result is pure ASCII.
  package var escapedForPlantUML: String {
    escapingScalars(keeping: " .,-/()", andNonASCII: false) {
      "<U+\(String($0.value, radix: 16, uppercase: true).leftPadded(4, with: "0"))>"
    }
  }

  /// Replaces each scalar with the escape that `code` returns, except for letters, digits and the
  /// given punctuation.
  ///
  /// That punctuation is escaped too if it starts the text or repeats the previous scalar.
  /// Non-ASCII letters are kept only if `keepsNonASCII` is true.
  private func escapingScalars(
    keeping punctuation: String, andNonASCII keepsNonASCII: Bool,
    code: (Unicode.Scalar) -> String
  ) -> String {
    var output: String = ""
    var previousScalar: Unicode.Scalar?
    for scalar in escapingControlCharacters.unicodeScalars {
      let isAlphanumeric: Bool = scalar.properties.isAlphabetic || ("0"..."9").contains(scalar)
      let isSafeUnescaped: Bool =
        isAlphanumeric
        ? scalar.isASCII || keepsNonASCII
        : punctuation.unicodeScalars.contains(scalar) && previousScalar != nil
          && previousScalar != scalar
      if isSafeUnescaped { output.unicodeScalars.append(scalar) } else { output += code(scalar) }
      previousScalar = scalar
    }
    return output
  }
}
