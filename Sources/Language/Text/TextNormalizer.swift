/// Recognises and converts the characters that word processors, chat programs and input methods put
/// in place of ASCII.
package enum TextNormalizer {
  /// Whether a scalar separates words: a tab or any kind of space.
  static func isSpace(_ scalar: Unicode.Scalar) -> Bool {
    scalar.value < 0xA0
      ? scalar == " " || scalar == "\t" : scalar.properties.generalCategory == .spaceSeparator
  }

  /// Whether a scalar is a zero-width character that can be ignored before or after a word.
  static func isInvisible(_ scalar: Unicode.Scalar) -> Bool {
    if scalar.isASCII { return false }
    return switch scalar.value {
    case 0xAD, 0x200B, 0x200E, 0x200F, 0x202A...0x202C, 0x2060, 0xFEFF: true
    default: false
    }
  }

  static func isCurlyQuote(_ scalar: Unicode.Scalar) -> Bool {
    scalar.value >= 0x201C && scalar.value <= 0x201F
  }

  /// Returns the ASCII replacement for a symbol such as an arrow, a dash or a full-width comma; nil
  /// if there is none.
  package static func asciiPunctuation(_ scalar: Unicode.Scalar) -> String? {
    switch scalar {
    // Microsoft Word turns `-->` into U+F0E0, an arrow in the Wingdings font.
    case "→", "⟶", "⇒", "⇨", "➔", "➜", "➝", "➞", "➡", "￫", "›", "》", "\u{F0E0}": ">"
    case "↔", "⟷", "⇄", "⇆", "⇔", "⬌": "<>"
    case "‐", "‑", "‒", "–", "—", "−", "ー": "-"
    case "≥": ">="
    case "≤": "<="
    case "、": ","
    case "。": "."
    case "…", "‥": ".."
    case "│", "¦": "|"
    // Drop the variation selector U+FE0F, which only makes the preceding character display as an
    // emoji.
    case "\u{FE0F}": ""
    default: asciiFromFullWidth(scalar).flatMap { $0.isLetter || $0.isNumber ? nil : String($0) }
    }
  }

  /// Returns the ASCII equivalent of a full-width character, such as `A` for `Ａ`; nil for any other
  /// scalar.
  static func asciiFromFullWidth(_ scalar: Unicode.Scalar) -> Character? {
    guard (0xFF01...0xFF5E).contains(scalar.value) else { return nil }
    return Character(Unicode.Scalar(UInt8(scalar.value - 0xFEE0)))
  }

  /// Returns the command in a line, after removing indentation, Markdown code fences and a leading
  /// `:`.
  static func command(in line: String) -> Substring.UnicodeScalarView {
    // Most lines start with a lower-case letter, and have nothing to remove.
    if let first = line.utf8.first, first >= 0x61, first <= 0x7A {
      return Substring(line).unicodeScalars
    }
    func isPadding(_ scalar: Unicode.Scalar) -> Bool { isSpace(scalar) || isInvisible(scalar) }
    var rest: Substring.UnicodeScalarView = line[...].unicodeScalars.drop(while: isPadding)
    if let fenceCharacter = rest.first, fenceCharacter == "`" || fenceCharacter == "~" {
      let fenceLength: Int = rest.prefix { $0 == fenceCharacter }.count
      var textAfterFence: Substring.UnicodeScalarView = rest.dropFirst(fenceLength).drop(
        while: isPadding)
      while let last = textAfterFence.last, isPadding(last) {
        textAfterFence = textAfterFence.dropLast()
      }
      if textAfterFence.count > fenceLength,
        textAfterFence.suffix(fenceLength).allSatisfy({ $0 == fenceCharacter })
      {
        rest = textAfterFence.dropLast(fenceLength)
      } else if fenceLength >= 3, !textAfterFence.contains(where: isSpace) {
        // The word after an opening Markdown fence names a language and is not a command.
        rest = rest[rest.endIndex...]
      }
    }
    if rest.first == ":" || rest.first == "：" { rest = rest.dropFirst().drop(while: isPadding) }
    return rest
  }

  /// Cleans up a typed line as the lexer would, for code that inspects the line before parsing it.
  ///
  /// Removes a leading `:` and Markdown fences. Outside quoted strings, tabs and unusual spaces
  /// become ordinary spaces.
  package static func normalized(_ line: String) -> String {
    var result: String.UnicodeScalarView = String.UnicodeScalarView()
    var (isQuoted, isEscaped): (Bool, Bool) = (false, false)
    for scalar in command(in: line) {
      result.append(!isQuoted && isSpace(scalar) ? " " : scalar)
      if scalar == "\"", !isEscaped { isQuoted.toggle() }
      isEscaped = isQuoted && scalar == "\\" && !isEscaped
    }
    while !isQuoted, let last = result.last, isInvisible(last) { result.removeLast() }
    return String(result)
  }
}
