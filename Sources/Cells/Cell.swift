/// One column of one row: a character with its marks, or half of one that is two columns wide, and its style.
///
/// The text is in the cell itself, up to five scalars of 21 bits, so that a picture is plain memory and nothing in it
/// is counted. Both halves of a wide character hold ten, which the longest emoji need.
package struct Cell: Hashable, Sendable {
  /// What of a character stands in the cell.
  enum Part: UInt64 {
    case whole
    case left
    /// Has only what did not fit into the left half.
    case right
  }

  /// The most scalars in one cell.
  static let most = 5

  /// Three scalars, the first lowest; 0 where there is none.
  private let low: UInt64
  /// Two scalars; then from bit 42 the part, from 44 whether terminals disagree, from 48 role and emphasis.
  private var high: UInt64

  /// A cell; a glyph that is not one column wide everywhere becomes `?`.
  package init(_ glyph: Unicode.Scalar, _ style: Style = .plain) {
    self.init(whole: glyph.isOneColumnWide ? glyph : "?", style)
  }

  /// A cell with a scalar that is known to be one column wide.
  init(whole glyph: Unicode.Scalar, _ style: Style) {
    low = UInt64(glyph.value)
    high = style.bits << 48
  }

  /// A cell with as many of these scalars as it has room for.
  init(
    _ scalars: some Sequence<Unicode.Scalar>, _ part: Part, isDisputed: Bool, _ style: Style
  ) {
    var (low, high): (UInt64, UInt64) = (0, 0)
    for (place, scalar) in scalars.prefix(Self.most).enumerated() {
      let value = UInt64(scalar.value)
      if place < 3 { low |= value << (21 * place) } else { high |= value << (21 * (place - 3)) }
    }
    self.low = low
    self.high = high | part.rawValue << 42 | (isDisputed ? 1 : 0) << 44 | style.bits << 48
  }

  /// Nothing, on the ordinary background.
  package static let blank = Cell(" ")

  package var style: Style {
    get { Style(bits: high >> 48) }
    set { high = high & (1 << 48 - 1) | newValue.bits << 48 }
  }

  /// The character without its marks; a blank in the right half of a wide one.
  package var glyph: Unicode.Scalar {
    isRightHalf ? " " : Unicode.Scalar(UInt32(low & 0x1F_FFFF)) ?? "?"
  }

  /// The scalar at a place from 0 to 4; nil where there are no more.
  package subscript(place: Int) -> Unicode.Scalar? {
    let value = place < 3 ? low >> (21 * place) : high >> (21 * (place - 3))
    let scalar = UInt32(value & 0x1F_FFFF)
    return scalar == 0 ? nil : Unicode.Scalar(scalar)
  }

  var part: Part { Part(rawValue: high >> 42 & 3) ?? .whole }

  /// Whether it is the beginning of a character that is two columns wide.
  package var isLeftHalf: Bool { high >> 42 & 3 == Part.left.rawValue }

  /// Whether it belongs to the character that begins in the cell before it.
  package var isRightHalf: Bool { high >> 42 & 3 == Part.right.rawValue }

  /// Whether terminals show the character in different widths; ``CellBuffer/portable`` has what they agree on.
  package var isDisputed: Bool { high >> 44 & 1 == 1 }

  /// Whether there is nothing but the background.
  package var isBlank: Bool { low == 0x20 && high & (1 << 48 - 1) == 0 }

  /// Whether there is more than one scalar.
  package var hasMarks: Bool { low >> 21 != 0 }

  /// Whether there is one character below 128.
  var isASCII: Bool { low < 0x80 && part == .whole }

  /// Adds what is written in the cell to a text.
  package func write(to text: inout String.UnicodeScalarView) {
    var place = 0
    while place < Self.most, let scalar = self[place] {
      text.append(scalar)
      place += 1
    }
  }

  /// Appends the cell's text as UTF-8 bytes.
  func write(to bytes: inout [UInt8]) {
    for place in 0..<Self.most {
      guard let scalar = self[place] else { return }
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
