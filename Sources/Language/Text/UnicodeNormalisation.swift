// Imports the standard library's own Unicode normaliser, because Foundation's needs ICU.
@_spi(_Unicode) internal import Swift

/// Returns the text in Unicode normalisation form C, which combines a letter and its accent into
/// one scalar where possible.
///
/// Equivalent strings then have the same bytes, and so the same digests and traces.
func normalisedToNFC(_ text: String) -> String {
  // Text with only scalars below U+0300 is already composed.
  if text.utf8.allSatisfy({ $0 < 0xCC }) { return text }
  var composed = String.UnicodeScalarView()
  for scalar in text._nfc { composed.append(scalar) }
  return String(composed)
}
