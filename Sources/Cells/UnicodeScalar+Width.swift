extension Unicode.Scalar {
  /// Whether the scalar is printable and occupies exactly one terminal column.
  ///
  /// False for scalars classed as `Width.ambiguous`, because a wrong guess at the width would
  /// garble the row.
  package var isOneColumnWide: Bool { width == .one }

  /// The number of columns that a scalar occupies on its own.
  enum Width {
    case one
    case two
    /// The width depends on the terminal.
    case ambiguous
    /// The scalar is not printable on its own, as with a control character, a combining mark or an
    /// unassigned code point.
    case unprintable
  }

  @inline(__always)
  var width: Width { isPrintableASCII ? .one : widthFromRanges }

  var isPrintableASCII: Bool { value >= 0x20 && value < 0x7F }

  private var widthFromRanges: Width {
    switch value {
    case 0xA0..<0xAD, 0xAE..<0x300, 0x2500..<0x25FD, Braille.codePoints: return .one
    // Dashes, dots, arrows, stars and ticks; the ranges leave out the emoji that lie between them.
    case 0x2010..<0x2028, 0x2190..<0x231A, 0x2605..<0x2614, 0x270C..<0x2728: return .one
    case 0x3041..<0x3097, 0x30A0..<0x3100, 0x3400..<0x4DC0, 0x4E00..<0xA000, 0xAC00..<0xD7A4:
      return .two
    case ..<0xA0: return .unprintable
    // Hangul vowels and final consonants merge into the preceding syllable. The Yijing hexagram
    // symbols were one column wide until 2024, so terminals disagree on them.
    case 0x1160..<0x1200, 0xD7B0..<0xD800, 0x3248..<0x3250, 0x4DC0..<0x4E00, 0x303F:
      return .ambiguous
    default: break
    }
    if properties.isDefaultIgnorableCodePoint { return .unprintable }
    switch properties.generalCategory {
    case .control, .format, .surrogate, .privateUse, .unassigned, .nonspacingMark, .enclosingMark,
      .lineSeparator, .paragraphSeparator:
      return .unprintable
    case .spacingMark: return .ambiguous
    default: return isWide ? .two : .one
    }
  }

  /// Whether the scalar is in one of the wide East Asian ranges listed here, or is shown as an
  /// emoji by default.
  ///
  /// The ranges follow Unicode's East Asian Width annex.
  private var isWide: Bool {
    switch value {
    case 0x1100..<0x1160, 0x2329..<0x232B, 0x2E80..<0xA4D0, 0xA960..<0xA980: true
    case 0xF900..<0xFB00, 0xFE10..<0xFE20, 0xFE30..<0xFE70, 0xFF01..<0xFF61, 0xFFE0..<0xFFE7: true
    case 0x16FE0..<0x18D80, 0x1AFF0..<0x1B300, 0x20000..<0x40000: true
    default: properties.isEmojiPresentation
    }
  }

  /// Whether the scalar is a zero-width mark or joiner that attaches to the preceding character.
  var isCombiningMark: Bool {
    guard value >= 0x300 else { return false }
    switch properties.generalCategory {
    case .nonspacingMark, .enclosingMark: return true
    // The zero-width non-joiner and joiner control how adjacent letters connect.
    case .format: return value == 0x200C || value == 0x200D
    default: return false
    }
  }

  /// A quick test for common scalars, such as Latin letters and Chinese characters, that never
  /// combine with each other.
  ///
  /// It does not cover all such scalars, so false means "unknown".
  var isKnownNonCombining: Bool {
    if isPrintableASCII { return true }
    return switch value {
    case 0xA0..<0xAD, 0xAE..<0x300, 0x370..<0x483, 0x2010..<0x2028: true
    case 0x2100..<0x2C00, 0x3001..<0x302A, 0x3041..<0x3097, 0x30A0..<0x3100: true
    case 0x4E00..<0xA000, 0xAC00..<0xD7A4, 0xFF01..<0xFF9E: true
    default: false
    }
  }

  var isRegionalIndicator: Bool { (0x1F1E6..<0x1F200).contains(value) }

  /// Whether the scalar is a Hangul vowel or final consonant, which merges into the preceding
  /// syllable.
  var isHangulVowelOrFinalConsonant: Bool {
    (0x1160..<0x1200).contains(value) || (0xD7B0..<0xD800).contains(value)
  }

  /// Whether the scalar extends a preceding emoji: a joiner, emoji selector, skin tone, tag or half
  /// of a flag emoji.
  var extendsEmoji: Bool {
    switch value {
    case 0x200D, 0xFE0F, 0x1F3FB..<0x1F400, 0xE0020..<0xE0080: true
    default: isRegionalIndicator
    }
  }

  /// Whether a terminal may merge the scalar with an adjacent scalar.
  ///
  /// Examples are half of a flag emoji, a skin tone and the initial consonant of a Hangul syllable.
  var joinsNeighbours: Bool {
    extendsEmoji || (0x1100..<0x1160).contains(value) || (0xA960..<0xA980).contains(value)
  }
}
