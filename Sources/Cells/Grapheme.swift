/// A user-perceived character, stored in one cell or, if it is wide, in two.
struct Grapheme {
  let firstCell: Cell
  /// The second cell of a wide character; nil for a narrow one.
  let secondCell: Cell?

  var columns: Int { secondCell == nil ? 1 : 2 }

  /// Creates a grapheme from a single scalar; a scalar that has no width is shown as `?`.
  init(_ scalar: Unicode.Scalar, _ style: Style) {
    switch scalar.width {
    case .one: self.init(whole: Cell(whole: scalar, style))
    case .unprintable: self.init(whole: Cell(whole: "?", style))
    case .ambiguous:
      self.init(whole: Cell(CollectionOfOne(scalar), .whole, hasAmbiguousWidth: true, style))
    case .two:
      self.init(wide: CollectionOfOne(scalar), hasAmbiguousWidth: scalar.joinsNeighbours, style)
    }
  }

  init(whole cell: Cell) { (firstCell, secondCell) = (cell, nil) }

  init(wide scalars: some Collection<Unicode.Scalar>, hasAmbiguousWidth: Bool, _ style: Style) {
    firstCell = Cell(scalars, .leftHalf, hasAmbiguousWidth: hasAmbiguousWidth, style)
    secondCell = Cell(
      scalars.dropFirst(Cell.maxScalars), .rightHalf, hasAmbiguousWidth: hasAmbiguousWidth, style)
  }
}

/// The graphemes of a text from left to right.
///
/// A letter keeps at most four combining marks, and an emoji at most ten scalars; the rest are
/// dropped.
struct Graphemes: Sequence, IteratorProtocol {
  private let text: String
  private let style: Style
  private var scalarIterator: String.UnicodeScalarView.Iterator
  /// The UTF-8 offset of the next grapheme.
  private var offset = 0
  /// The scalar at `offset`; nil at the end of the text.
  private var lookahead: Unicode.Scalar?
  private var isLookaheadNonCombining = true

  init(_ text: String, _ style: Style = .plain) {
    (self.text, self.style) = (text, style)
    scalarIterator = text.unicodeScalars.makeIterator()
    readLookahead()
  }

  /// The string index of the next grapheme.
  var index: String.Index { text.utf8.index(text.startIndex, offsetBy: offset) }

  mutating func next() -> Grapheme? {
    guard let first = lookahead else { return nil }
    let (isFirstNonCombining, start) = (isLookaheadNonCombining, offset)
    advance(over: first)
    guard let second = lookahead, !(isFirstNonCombining && isLookaheadNonCombining) else {
      return Grapheme(first, style)
    }
    if first.properties.isEmoji, second.value >= 0x300, let emoji = emojiSequence(from: start) {
      return emoji
    }
    let width = first.width
    guard width != .unprintable else { return Grapheme(first, style) }
    let isHangulSyllable = width == .two && second.isHangulVowelOrFinalConsonant
    guard isHangulSyllable || second.isCombiningMark else { return Grapheme(first, style) }
    return combiningSequence(first, width, isHangulSyllable: isHangulSyllable)
  }

  private mutating func advance(over scalar: Unicode.Scalar) {
    offset += UTF8.width(scalar)
    readLookahead()
  }

  private mutating func readLookahead() {
    lookahead = scalarIterator.next()
    isLookaheadNonCombining = lookahead?.isKnownNonCombining ?? true
  }

  /// Reads a multi-scalar emoji at the UTF-8 offset `start`, or returns nil if there is none.
  private mutating func emojiSequence(from start: Int) -> Grapheme? {
    let start = text.utf8.index(text.startIndex, offsetBy: start)
    let emoji = text.unicodeScalars[start..<text.index(after: start)]
    guard emoji.dropFirst().contains(where: \.extendsEmoji) else { return nil }
    for scalar in emoji.dropFirst() { advance(over: scalar) }
    var keptScalars = Array(emoji.prefix(2 * Cell.maxScalars))
    while keptScalars.count > 1, keptScalars.last == "\u{200D}" { keptScalars.removeLast() }
    return Grapheme(wide: keptScalars, hasAmbiguousWidth: true, style)
  }

  /// Reads the combining marks or Hangul jamo that follow `first`, and returns the combined
  /// grapheme.
  private mutating func combiningSequence(
    _ first: Unicode.Scalar, _ width: Unicode.Scalar.Width, isHangulSyllable: Bool
  ) -> Grapheme {
    var scalars = [first]
    while let mark = lookahead,
      mark.isCombiningMark || isHangulSyllable && mark.isHangulVowelOrFinalConsonant
    {
      if scalars.count < Cell.maxScalars { scalars.append(mark) }
      advance(over: mark)
    }
    let hasAmbiguousWidth =
      width == .ambiguous || isHangulSyllable
      || scalars.contains(where: \.properties.isDefaultIgnorableCodePoint)
    if width == .two { return Grapheme(wide: scalars, hasAmbiguousWidth: hasAmbiguousWidth, style) }
    return Grapheme(whole: Cell(scalars, .whole, hasAmbiguousWidth: hasAmbiguousWidth, style))
  }
}

extension String {
  /// Whether each byte of the text is a character that takes one cell.
  var isPrintableASCII: Bool {
    var text: String = self
    return text.withUTF8 { $0.allSatisfy { Unicode.Scalar($0).isPrintableASCII } }
  }

  /// The number of terminal columns that the text occupies.
  package var columns: Int {
    if isPrintableASCII { return utf8.count }
    return Graphemes(self).reduce(0) { $0 + $1.columns }
  }

  /// Returns the longest prefix of the text that is at most `columns` wide.
  package func prefix(columns: Int) -> String {
    var graphemes = Graphemes(self)
    var (end, usedColumns) = (startIndex, 0)
    while let next = graphemes.next(), usedColumns + next.columns <= columns {
      usedColumns += next.columns
      end = graphemes.index
    }
    return String(self[..<end])
  }

  /// Returns the longest suffix of the text that is at most `columns` wide.
  package func suffix(columns: Int) -> String {
    var graphemes = Graphemes(self)
    var remainingColumns = self.columns
    while remainingColumns > columns, let first = graphemes.next() {
      remainingColumns -= first.columns
    }
    return String(self[graphemes.index...])
  }

  /// Truncates the text to a number of columns, ending it with an ellipsis if it does not fit.
  package func truncated(toColumns: Int, ellipsis: String) -> String {
    self.columns <= toColumns ? self : prefix(columns: toColumns - ellipsis.columns) + ellipsis
  }
}
