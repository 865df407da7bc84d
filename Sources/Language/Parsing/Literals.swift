internal import PBFT

/// The keywords that can follow a condition.
///
/// To use one of these words as a value inside a condition, quote it. Otherwise, the parser ends
/// the condition at that word.
let conditionTerminators: Set<String> = ["and", "or", "within", "because", "say"]

/// Quotes the text, unless it is a single plain word that is not a keyword such as `and` or
/// `within`.
package func quotedIfNeeded(_ text: String) -> String {
  let isPlain = text.unicodeScalars.allSatisfy { scalar in
    ("a"..."z").contains(scalar) || ("A"..."Z").contains(scalar) || ("0"..."9").contains(scalar)
      || scalar == "_" || scalar == "." || scalar == "-"
  }
  return isPlain && !text.isEmpty && !conditionTerminators.contains(text.lowercased())
    ? text : quoted(text)
}

/// Wraps the text in quotation marks, escaping quotes, backslashes and control characters.
package func quoted(_ text: String) -> String {
  var result = String.UnicodeScalarView()
  result.append("\"")
  for scalar in text.unicodeScalars {
    switch scalar {
    case "\"", "\\":
      result.append("\\")
      result.append(scalar)
    case "\n": result.append(contentsOf: "\\n".unicodeScalars)
    case "\t": result.append(contentsOf: "\\t".unicodeScalars)
    default:
      if Lexer.isControl(scalar) {
        result.append(contentsOf: "\\u{\(Lexer.hexadecimal(scalar))}".unicodeScalars)
      } else {
        result.append(scalar)
      }
    }
  }
  result.append("\"")
  return String(result)
}

/// Parses and prints durations such as `2s`, `1.5s`, `500ms` and `800us`.
///
/// Minutes, as in `5m`, are accepted as input but are printed as seconds.
package enum TimeLiteral {
  /// The longest time that the language accepts, in microseconds.
  static let maxMicroseconds = 1_000_000_000_000

  private static let units = [
    (name: "us", size: 1), (name: "ms", size: 1_000), (name: "s", size: 1_000_000),
    (name: "m", size: 60_000_000),
  ]

  package static func text(microseconds: Int) -> String {
    if microseconds == 0 { return "0s" }
    let magnitude = microseconds.magnitude
    let timeUnit =
      magnitude >= 1_000_000
      ? (name: "s", size: 1_000_000 as UInt, places: 6)
      : magnitude >= 1_000 ? (name: "ms", size: 1_000, places: 3) : (name: "us", size: 1, places: 0)
    let sign = microseconds < 0 ? "-" : ""
    let decimals = fractionDigits(
      Int(magnitude % timeUnit.size), places: timeUnit.places, atLeast: 0)
    return sign + String(magnitude / timeUnit.size) + (decimals.isEmpty ? "" : "." + decimals)
      + timeUnit.name
  }

  /// Returns the digits after the decimal point of a fixed-point fraction.
  ///
  /// For example, 50 with 3 places means 0.050 and gives `05`. Trailing zeros are dropped, except
  /// those needed to keep `minimumDigits` digits.
  package static func fractionDigits(_ number: Int, places: Int, atLeast minimumDigits: Int)
    -> String
  {
    var (number, places): (Int, Int) = (number, places)
    while places > minimumDigits, number % 10 == 0 { (number, places) = (number / 10, places - 1) }
    return (number == 0 ? "" : String(number)).leftPadded(places, with: "0")
  }

  /// Parses a duration such as `1.5s` into microseconds; nil if it is malformed or exceeds
  /// `maxMicroseconds`.
  package static func microseconds(_ word: String) -> Int? {
    let word = word.lowercased()
    for unit in units {
      let name = unit.name
      guard word.hasSuffix(name) else { continue }
      let parts = word.dropLast(name.count).split(separator: ".", omittingEmptySubsequences: false)
      guard let integerDigits = parts.first, parts.count <= 2,
        let integerPart = integerValue(integerDigits),
        integerPart <= maxMicroseconds / unit.size
      else { return nil }
      var total = integerPart * unit.size
      if parts.count == 2 {
        guard let fractionalPart = fractionValue(parts[1], unit: unit.size) else { return nil }
        total += fractionalPart
      }
      return total <= maxMicroseconds ? total : nil
    }
    return nil
  }

  /// Returns whether a word has the form of a duration, but exceeds `maxMicroseconds`.
  static func isTooLong(_ word: String) -> Bool {
    let rest: Substring = word.drop { ("0"..."9").contains($0) }
    return rest.startIndex > word.startIndex && microseconds(word) == nil
      && microseconds("0" + rest) != nil
  }

  private static func integerValue(_ digits: Substring) -> Int? {
    guard digits.count <= 12, !digits.isEmpty,
      digits.unicodeScalars.allSatisfy({ ("0"..."9").contains($0) })
    else { return nil }
    return Int(digits)
  }

  /// Converts the digits after the decimal point to microseconds; nil if they are invalid or too
  /// precise.
  private static func fractionValue(_ digits: Substring, unit: Int) -> Int? {
    guard !digits.isEmpty, digits.unicodeScalars.allSatisfy({ ("0"..."9").contains($0) }) else {
      return nil
    }
    var value = 0
    var placeValue = unit
    for scalar in digits.unicodeScalars {
      let digit = Int(scalar.value) - 48
      placeValue /= 10
      if placeValue == 0, digit != 0 { return nil }
      value += digit * placeValue
    }
    return value
  }
}

extension String {
  /// The string without leading and trailing spaces.
  package var trimmed: String {
    var text: Substring = drop { $0 == " " }
    while text.last == " " { text.removeLast() }
    return String(text)
  }
}
