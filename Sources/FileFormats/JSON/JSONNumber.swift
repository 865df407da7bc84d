/// An exact decimal number, normalised so that equal numbers have the same text.
///
/// It is never converted to floating point, which would make distinct large integers compare equal.
package struct JSONNumber: Hashable, Sendable {
  /// The number in plain decimal notation, or in exponent notation if the plain form would need
  /// many zeros.
  package let text: String

  /// The maximum number of leading or trailing zeros in plain decimal notation.
  ///
  /// A number that needs more is written with an exponent.
  private static let maxPaddingZeros: Int = 20

  init(_ integer: Int) { text = String(integer) }

  /// The number `digits` × 10 ^ `exponent`, from ASCII digits.
  init(isNegative: Bool, digits: [UInt8], exponent: Int) {
    let zero: UInt8 = UInt8(ascii: "0")
    guard let firstNonzeroIndex: Int = digits.firstIndex(where: { $0 != zero }),
      let lastNonzeroIndex: Int = digits.lastIndex(where: { $0 != zero })
    else {
      text = "0"
      return
    }
    let significantDigits: String = String(
      decoding: digits[firstNonzeroIndex...lastNonzeroIndex], as: UTF8.self)
    let normalisedExponent: Int = exponent + (digits.count - 1 - lastNonzeroIndex)
    let integerDigitCount: Int = lastNonzeroIndex - firstNonzeroIndex + 1 + normalisedExponent
    let magnitude: String =
      if normalisedExponent > Self.maxPaddingZeros || integerDigitCount < -Self.maxPaddingZeros {
        "\(significantDigits)e\(normalisedExponent)"
      } else if normalisedExponent >= 0 {
        significantDigits + String(repeating: "0", count: normalisedExponent)
      } else if integerDigitCount > 0 {
        "\(significantDigits.prefix(integerDigitCount)).\(significantDigits.dropFirst(integerDigitCount))"
      } else {
        "0." + String(repeating: "0", count: -integerDigitCount) + significantDigits
      }
    text = isNegative ? "-" + magnitude : magnitude
  }

  /// The number as an integer, or nil if it has a fraction or is too large.
  package var integer: Int? { Int(text) }
}
