/// Returns the text in Unicode normalisation form C, which combines a letter and its accent into
/// one scalar where possible.
///
/// Equivalent strings then have the same bytes, and so the same digests and traces. The standard
/// library has no public normaliser, and Foundation's needs ICU on Linux.
func normalisedToNFC(_ text: String) -> String {
  // Text with only scalars below U+0300 is already composed.
  if text.utf8.allSatisfy({ $0 < 0xCC }) { return text }
  // So is most other text, which then does not need the table.
  if text.count == text.unicodeScalars.count,
    text.unicodeScalars.allSatisfy({
      $0.value <= 0xFFFF && !$0.properties.isFullCompositionExclusion
    })
  {
    return text
  }
  let scalars: [Unicode.Scalar] = text.unicodeScalars.flatMap(Normaliser.decomposed)
  return String(String.UnicodeScalarView(Normaliser.composed(Normaliser.ordered(scalars))))
}

/// The three steps of normalisation form C, as in Unicode Standard Annex 15.
private enum Normaliser {
  private static let decompositions: [Unicode.Scalar: [Unicode.Scalar]] =
    canonicalDecompositionTable.split(whereSeparator: \.isWhitespace).reduce(into: [:]) {
      table, entry in
      let scalars: [Unicode.Scalar] = entry.split(separator: ":").compactMap {
        UInt32($0, radix: 16).flatMap(Unicode.Scalar.init)
      }
      table[scalars[0]] = Array(scalars.dropFirst())
    }

  private static let compositions: [[Unicode.Scalar]: Unicode.Scalar] = Dictionary(
    uniqueKeysWithValues: decompositions.filter { !$0.key.properties.isFullCompositionExclusion }
      .map { ($0.value, $0.key) })

  /// Decomposes a scalar fully, except for a Hangul syllable, which would only be composed again.
  static func decomposed(_ scalar: Unicode.Scalar) -> [Unicode.Scalar] {
    decompositions[scalar]?.flatMap(decomposed) ?? [scalar]
  }

  /// Sorts each run of combining marks by combining class.
  static func ordered(_ scalars: [Unicode.Scalar]) -> [Unicode.Scalar] {
    var scalars: [Unicode.Scalar] = scalars
    for marks in scalars.split(whereSeparator: { combiningClass(of: $0) == 0 }) {
      scalars.replaceSubrange(
        marks.indices, with: marks.sorted { combiningClass(of: $0) < combiningClass(of: $1) })
    }
    return scalars
  }

  /// Joins each scalar to the last one of class 0, unless a mark of the same or a higher class lies
  /// between them.
  static func composed(_ scalars: [Unicode.Scalar]) -> [Unicode.Scalar] {
    var result: [Unicode.Scalar] = []
    var starterIndex: Int?
    for scalar in scalars {
      if let starterIndex, let previous = result.last,
        starterIndex == result.count - 1
          || combiningClass(of: previous) < combiningClass(of: scalar),
        let composite = composite(of: result[starterIndex], scalar)
      {
        result[starterIndex] = composite
      } else {
        if combiningClass(of: scalar) == 0 { starterIndex = result.count }
        result.append(scalar)
      }
    }
    return result
  }

  private static func composite(of first: Unicode.Scalar, _ second: Unicode.Scalar) -> Unicode
    .Scalar?
  {
    // Hangul syllables are numbered by leading consonant, vowel (of 21) and ending (of 28).
    switch (first.value, second.value) {
    case (0x1100...0x1112, 0x1161...0x1175):
      let consonant: UInt32 = first.value - 0x1100
      let vowel: UInt32 = second.value - 0x1161
      let offset: UInt32 = (consonant * 21 + vowel) * 28
      return Unicode.Scalar(0xAC00 + offset)
    case (0xAC00...0xD7A3, 0x11A8...0x11C2) where (first.value - 0xAC00).isMultiple(of: 28):
      return Unicode.Scalar(first.value + second.value - 0x11A7)
    default: return compositions[[first, second]]
    }
  }

  private static func combiningClass(of scalar: Unicode.Scalar) -> UInt8 {
    scalar.properties.canonicalCombiningClass.rawValue
  }
}
