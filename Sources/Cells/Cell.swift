/// One position on the screen, which holds a style and either a whole character or half of a wide
/// one.
///
/// Up to five 21-bit Unicode scalars are stored inline, so cells need no heap storage or reference
/// counting. The two halves of a wide character together hold ten scalars, enough for the longest
/// emoji.
package struct Cell: Hashable, Sendable {
  /// Whether a cell holds a whole character or one half of a wide character.
  enum CharacterPart: UInt64 {
    case whole
    case leftHalf
    /// The right half of a wide character.
    ///
    /// If the character has more than five Unicode scalars, this cell stores the rest.
    case rightHalf
  }

  /// The maximum number of Unicode scalars in one cell.
  static let maxScalars = 5

  /// The first three scalars, 21 bits each from the lowest bit; unused slots are 0.
  private let lowBits: UInt64
  /// The rest of the cell's contents, packed into one integer.
  ///
  /// - Bits 0–41: the fourth and fifth Unicode scalars.
  /// - Bits 42–43: `characterPart`.
  /// - Bit 44: `hasAmbiguousWidth`.
  /// - Bits 48–63: `style`.
  private var highBits: UInt64

  /// Creates a cell for a glyph that is one column wide on every terminal; any other glyph becomes
  /// `?`.
  package init(_ glyph: Unicode.Scalar, _ style: Style = .plain) {
    self.init(whole: glyph.isOneColumnWide ? glyph : "?", style)
  }

  /// A cell with a scalar that is known to be one column wide.
  init(whole glyph: Unicode.Scalar, _ style: Style) {
    lowBits = UInt64(glyph.value)
    highBits = style.bits << 48
  }

  /// Creates a cell from the first five of these scalars.
  init(
    _ scalars: some Sequence<Unicode.Scalar>, _ characterPart: CharacterPart,
    hasAmbiguousWidth: Bool, _ style: Style
  ) {
    var (low, high): (UInt64, UInt64) = (0, 0)
    for (index, scalar) in scalars.prefix(Self.maxScalars).enumerated() {
      let value = UInt64(scalar.value)
      if index < 3 { low |= value << (21 * index) } else { high |= value << (21 * (index - 3)) }
    }
    self.lowBits = low
    self.highBits =
      high | characterPart.rawValue << 42 | (hasAmbiguousWidth ? 1 : 0) << 44 | style.bits << 48
  }

  /// A space in the plain style.
  package static let blank = Cell(" ")

  package var style: Style {
    get { Style(bits: highBits >> 48) }
    set { highBits = highBits & (1 << 48 - 1) | newValue.bits << 48 }
  }

  /// The base character without combining marks; a space for the right half of a wide character.
  package var glyph: Unicode.Scalar {
    isRightHalf ? " " : Unicode.Scalar(UInt32(lowBits & 0x1F_FFFF)) ?? "?"
  }

  /// The scalar at an index from 0 to 4; nil if the cell has fewer scalars.
  package subscript(index: Int) -> Unicode.Scalar? {
    let value = index < 3 ? lowBits >> (21 * index) : highBits >> (21 * (index - 3))
    let scalar = UInt32(value & 0x1F_FFFF)
    return scalar == 0 ? nil : Unicode.Scalar(scalar)
  }

  var characterPart: CharacterPart { CharacterPart(rawValue: highBits >> 42 & 3) ?? .whole }

  /// Whether the cell is the first half of a character that is two columns wide.
  package var isLeftHalf: Bool { highBits >> 42 & 3 == CharacterPart.leftHalf.rawValue }

  /// Whether the cell is the second half of a character that is two columns wide.
  package var isRightHalf: Bool { highBits >> 42 & 3 == CharacterPart.rightHalf.rawValue }

  /// Whether terminals disagree on the character's width; ``CellBuffer/withPortableWidths``
  /// replaces such characters.
  package var hasAmbiguousWidth: Bool { highBits >> 44 & 1 == 1 }

  /// Whether the cell holds just a space, in any style.
  package var isBlank: Bool { lowBits == 0x20 && highBits & (1 << 48 - 1) == 0 }

  /// Whether the cell holds more than one scalar.
  package var hasCombiningMarks: Bool { lowBits >> 21 != 0 }

  /// Whether the cell holds a single ASCII character.
  var isASCII: Bool { lowBits < 0x80 && characterPart == .whole }

  /// Appends the cell's scalars to a string.
  package func write(to text: inout String.UnicodeScalarView) {
    var index = 0
    while index < Self.maxScalars, let scalar = self[index] {
      text.append(scalar)
      index += 1
    }
  }

  /// Appends the cell's text as UTF-8 bytes.
  func write(to bytes: inout [UInt8]) {
    if isASCII { return bytes.append(UInt8(lowBits)) }
    for index in 0..<Self.maxScalars {
      guard let scalar = self[index] else { return }
      UTF8.encode(scalar) { bytes.append($0) }
    }
  }
}

extension Style {
  fileprivate var bits: UInt64 { UInt64(role.rawValue) | UInt64(emphasis.rawValue) << 8 }

  fileprivate init(bits: UInt64) {
    self.init(
      Role(UInt8(truncatingIfNeeded: bits)),
      Emphasis(rawValue: UInt8(truncatingIfNeeded: bits >> 8)))
  }
}
