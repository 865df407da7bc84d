extension [Span] {
  /// Wraps the text to fit `width` columns, breaking between words where possible.
  ///
  /// A word longer than a line is split, and Chinese and Japanese break between characters. The
  /// space at a break is dropped; other spaces, such as indentation, and all styles are kept.
  ///
  /// - Parameter width: The line width. At width 1, a two-column character overflows its line.
  /// - Returns: The lines from top to bottom; empty if the text is empty or `width` is less than 1.
  package func wrapped(width: Int) -> [[Span]] {
    guard width > 0 else { return [] }
    if count == 1, (1...width).contains(self[0].text.utf8.count), self[0].text.isPrintableASCII {
      return [self]
    }
    var lines: [[Span]] = []
    var rest = flatMap { span in Graphemes(span.text, span.style) }[...]
    while !rest.isEmpty {
      let lineBreak = Self.nextBreak(of: rest, width: width)
      lines.append(Self.spans(of: rest.prefix(lineBreak.line)))
      rest = rest.dropFirst(lineBreak.line + lineBreak.blanks)
    }
    return lines
  }

  /// Returns the number of characters on the next line, and the number of spaces to drop after that
  /// line.
  private static func nextBreak(
    of graphemes: ArraySlice<Grapheme>, width: Int
  ) -> (line: Int, blanks: Int) {
    let start = graphemes.startIndex
    var (end, usedColumns) = (start, 0)
    while end < graphemes.endIndex, usedColumns + graphemes[end].columns <= width {
      usedColumns += graphemes[end].columns
      end += 1
    }
    guard end < graphemes.endIndex else { return (graphemes.count, 0) }
    // Search backwards for a place to break the line: at a space, or next to a two-column (CJK)
    // character.
    var position = end
    var breakInFormula: Int?
    while position > start {
      if graphemes[position].firstCell.isBlank, isInFormula(position, of: graphemes) {
        breakInFormula = breakInFormula ?? position
      } else if graphemes[position].firstCell.isBlank {
        if graphemes[start..<position].contains(where: { !$0.firstCell.isBlank }) {
          return (position - start, 1)
        }
        break
      }
      if canBreak(graphemes[position - 1], graphemes[position]) { return (position - start, 0) }
      position -= 1
    }
    if let breakInFormula { return (breakInFormula - start, 1) }
    // Take at least one character per line, even if it is wider than the line.
    return (Swift.max(end - start, 1), 0)
  }

  /// Whether the space at `position` is next to a `+` or `=` that stands between two words.
  ///
  /// Such a space is part of a formula like `2f + 1 = 3`, which should stay on one line. So is
  /// the space before a unit of time.
  private static func isInFormula(_ position: Int, of graphemes: ArraySlice<Grapheme>) -> Bool {
    func isNonBlank(_ index: Int) -> Bool {
      graphemes.indices.contains(index) && !graphemes[index].firstCell.isBlank
    }
    func isOperator(_ operatorIndex: Int) -> Bool {
      guard isNonBlank(operatorIndex - 2), !isNonBlank(operatorIndex - 1),
        isNonBlank(operatorIndex), !isNonBlank(operatorIndex + 1), isNonBlank(operatorIndex + 2)
      else { return false }
      return ["+", "="].contains(graphemes[operatorIndex].firstCell.glyph)
    }
    return isOperator(position - 1) || isOperator(position + 1)
      || isBeforeSeconds(position, of: graphemes)
  }

  /// Whether the space at `position` stands between a number and its unit, as in `0.4 s`.
  private static func isBeforeSeconds(_ position: Int, of graphemes: ArraySlice<Grapheme>) -> Bool {
    func glyph(at index: Int) -> Unicode.Scalar {
      graphemes.indices.contains(index) ? graphemes[index].firstCell.glyph : " "
    }
    return ("0"..."9").contains(glyph(at: position - 1)) && glyph(at: position + 1) == "s"
      && !glyph(at: position + 2).properties.isAlphabetic
  }

  /// Whether a line may break between two characters that have no space between them.
  ///
  /// Chinese and Japanese may break anywhere, except before closing punctuation or after opening
  /// punctuation.
  private static func canBreak(_ previous: Grapheme, _ next: Grapheme) -> Bool {
    guard previous.columns == 2 || next.columns == 2 else { return false }
    return !previous.firstCell.glyph.isOpeningPunctuation
      && !next.firstCell.glyph.isClosingPunctuation
  }

  private static func spans(of graphemes: ArraySlice<Grapheme>) -> [Span] {
    var runs: [(bytes: [UInt8], style: Style)] = []
    for grapheme in graphemes {
      if runs.last?.style != grapheme.firstCell.style {
        runs.append(([], grapheme.firstCell.style))
      }
      grapheme.firstCell.write(to: &runs[runs.count - 1].bytes)
      grapheme.secondCell?.write(to: &runs[runs.count - 1].bytes)
    }
    return runs.map { Span(String(decoding: $0.bytes, as: UTF8.self), $0.style) }
  }
}

extension Unicode.Scalar {
  fileprivate var isOpeningPunctuation: Bool {
    value == 0x2018 || value == 0x201C || properties.generalCategory == .openPunctuation
  }

  fileprivate var isClosingPunctuation: Bool {
    switch properties.generalCategory {
    case .closePunctuation, .finalPunctuation, .otherPunctuation: true
    default: false
    }
  }
}
