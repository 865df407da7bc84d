/// The answer of a terminal about its background colour.
extension InputDecoder {
  /// Whether the colour is a light one; nil for what is no such answer, or not a whole one.
  ///
  /// `]11;rgb:ffff/ffff/ffff`: red, green and blue in one to four digits each. Some put `rgba` before it, and how
  /// opaque it is behind it.
  static func isLightBackground(_ answer: [UInt8]) -> Bool? {
    let parts = String(decoding: answer, as: UTF8.self)
      .split(separator: ":", omittingEmptySubsequences: false)
    let counts = ["]11;rgb": 3, "]11;rgba": 4]
    guard parts.count == 2, let count = counts[String(parts[0])] else { return nil }
    let shares = parts[1].split(separator: "/", omittingEmptySubsequences: false).map(share)
    guard shares.count == count, !shares.contains(nil) else { return nil }
    // The eye takes green for brighter than red, and red for brighter than blue.
    let light = zip(shares, [299, 587, 114]).reduce(0) { $0 + ($1.0 ?? 0) * $1.1 }
    return light > 500 * 1_000
  }

  /// How much of a colour there is, in thousandths.
  private static func share(_ digits: Substring) -> Int? {
    guard (1...4).contains(digits.utf8.count), digits.allSatisfy(\.isHexDigit),
      let number = Int(digits, radix: 16)
    else { return nil }
    return number * 1_000 / ((1 << (4 * digits.utf8.count)) - 1)
  }
}
