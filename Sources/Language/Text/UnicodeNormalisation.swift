// The normaliser with which the standard library compares texts; the one of Foundation needs ICU.
@_spi(_Unicode) internal import Swift

/// A text in Unicode's normalisation form C: an e and its accent are one scalar where there is one.
///
/// Texts that look the same thus have the same bytes, and with them the same digests and traces.
func composed(_ text: String) -> String {
  // All below U+0300 is composed.
  if text.utf8.allSatisfy({ $0 < 0xCC }) { return text }
  var composed = String.UnicodeScalarView()
  for scalar in text._nfc { composed.append(scalar) }
  return String(composed)
}
