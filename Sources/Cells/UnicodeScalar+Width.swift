extension Unicode.Scalar {
  /// Whether every terminal shows this scalar in exactly one column.
  ///
  /// Errs on the side of no: a scalar that is wide on one terminal and narrow on another would garble the row.
  package var isOneColumnWide: Bool { width == .one }

  /// How many columns a scalar takes that stands for itself.
  enum Width {
    case one
    case two
    /// One column or another number of them, depending on the terminal.
    case disputed
    /// It is no character: a control, something about the text around it, or nobody knows what.
    case none
  }

  var width: Width {
    switch value {
    case 0x20..<0x7F, 0xA0..<0xAD, 0xAE..<0x300, 0x2500..<0x25FD, Braille.block: return .one
    // Dashes, dots, arrows, stars and ticks, between which there are emoji.
    case 0x2010..<0x2028, 0x2190..<0x231A, 0x2605..<0x2614, 0x270C..<0x2728: return .one
    case 0x3041..<0x3097, 0x30A0..<0x3100, 0x3400..<0x4DC0, 0x4E00..<0xA000, 0xAC00..<0xD7A4:
      return .two
    case ..<0xA0: return .none
    // Vowels and finals are drawn into the syllable before them, the figures were one column wide until 2024.
    case 0x1160..<0x1200, 0xD7B0..<0xD800, 0x3248..<0x3250, 0x4DC0..<0x4E00, 0x303F:
      return .disputed
    default: break
    }
    if properties.isDefaultIgnorableCodePoint { return .none }
    switch properties.generalCategory {
    case .control, .format, .surrogate, .privateUse, .unassigned, .nonspacingMark, .enclosingMark,
      .lineSeparator, .paragraphSeparator:
      return .none
    case .spacingMark: return .disputed
    default: return isWide ? .two : .one
    }
  }

  /// Whether it is wide by the standard's annex on East Asian width, or an emoji.
  private var isWide: Bool {
    switch value {
    case 0x1100..<0x1160, 0x2329..<0x232B, 0x2E80..<0xA4D0, 0xA960..<0xA980: true
    case 0xF900..<0xFB00, 0xFE10..<0xFE20, 0xFE30..<0xFE70, 0xFF01..<0xFF61, 0xFFE0..<0xFFE7: true
    case 0x16FE0..<0x18D80, 0x1AFF0..<0x1B300, 0x20000..<0x40000: true
    default: properties.isEmojiPresentation
    }
  }

  /// Whether it is written into the character before it.
  var isMark: Bool {
    guard value >= 0x300 else { return false }
    switch properties.generalCategory {
    case .nonspacingMark, .enclosingMark: return true
    // They say how letters join.
    case .format: return value == 0x200C || value == 0x200D
    default: return false
    }
  }

  /// Whether two such scalars side by side are two characters for certain; no for many of which it is true.
  var standsAlone: Bool {
    switch value {
    case 0x20..<0x7F, 0xA0..<0xAD, 0xAE..<0x300, 0x370..<0x483, 0x2010..<0x2028: true
    case 0x2100..<0x2C00, 0x3001..<0x302A, 0x3041..<0x3097, 0x30A0..<0x3100: true
    case 0x4E00..<0xA000, 0xAC00..<0xD7A4, 0xFF01..<0xFF9E: true
    default: false
    }
  }

  var isRegionalIndicator: Bool { (0x1F1E6..<0x1F200).contains(value) }

  /// A vowel or a final of Hangul, which is drawn into the syllable before it.
  var isJoiningJamo: Bool { (0x1160..<0x1200).contains(value) || (0xD7B0..<0xD800).contains(value) }

  /// Whether it makes a picture of an emoji before it, or another picture.
  var makesPicture: Bool {
    switch value {
    case 0x200D, 0xFE0F, 0x1F3FB..<0x1F400, 0xE0020..<0xE0080: true
    default: isRegionalIndicator
    }
  }

  /// Half a flag, the colour of a skin, the beginning of a syllable: a terminal may join it to what stands beside it.
  var joinsNeighbours: Bool {
    makesPicture || (0x1100..<0x1160).contains(value) || (0xA960..<0xA980).contains(value)
  }
}
