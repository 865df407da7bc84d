internal import Cells

/// A parser for JSON (RFC 8259) that takes linear time and bounded stack space on any input.
///
/// Unlike the standard, it accepts unescaped control characters in strings, since they are
/// unambiguous.
struct JSONReader {
  private let bytes: [UInt8]
  private let maxValueCount: Int
  private var offset: Int = 0
  private var valueCount: Int = 0

  /// The maximum number of significant digits in an exponent.
  ///
  /// The limit prevents arithmetic overflow.
  private static let maxExponentDigits: Int = 9

  /// The maximum number of keys in an object; a line of a trace has a few dozen.
  private static let maxKeysPerObject: Int = 1_000

  init(_ bytes: [UInt8], maxValueCount: Int) {
    (self.bytes, self.maxValueCount) = (bytes, maxValueCount)
  }

  /// Parses the whole input as one JSON value, and throws if anything but white space follows it.
  mutating func parseDocument() throws(JSONError) -> JSON {
    let result: JSON = try parseValue(depth: 0)
    skipWhiteSpace()
    guard nextByte == nil else { throw parseError("unexpected text after the value") }
    return result
  }

  /// Reads a value that lies inside `depth` arrays and objects.
  private mutating func parseValue(depth: Int) throws(JSONError) -> JSON {
    skipWhiteSpace()
    valueCount += 1
    guard valueCount <= maxValueCount else {
      throw parseError("the number of values exceeds the limit of \(maxValueCount)")
    }
    switch nextByte {
    case "{", "[":
      guard depth < JSON.depthLimit else {
        throw parseError("the nesting exceeds the limit of \(JSON.depthLimit) levels")
      }
      return nextByte == "{" ? try parseObject(depth: depth + 1) : try parseArray(depth: depth + 1)
    case "\"": return .string(try parseString())
    case "t": return try parseLiteral("true", .bool(true))
    case "f": return try parseLiteral("false", .bool(false))
    case "n": return try parseLiteral("null", .null)
    default:
      guard nextByte == "-" || isAtDigit else { throw parseError("expected a value") }
      return .decimal(try parseNumber())
    }
  }

  private mutating func parseObject(depth: Int) throws(JSONError) -> JSON {
    offset += 1
    var members: [(String, JSON)] = []
    // Look up keys by their bytes, because `String` would treat differently encoded but equivalent
    // Unicode text as the same key.
    var memberIndexByKey: [[UInt8]: Int] = [:]
    if consumeToken("}") { return .object(members) }
    repeat {
      skipWhiteSpace()
      guard nextByte == "\"" else { throw parseError("expected a key in double quotes") }
      let name: String = try parseString()
      guard consumeToken(":") else { throw parseError("expected a colon") }
      let member: (String, JSON) = (name, try parseValue(depth: depth))
      let key: [UInt8] = Array(name.utf8)
      if let index: Int = memberIndexByKey[key] {
        members[index] = member
      } else {
        memberIndexByKey[key] = members.count
        members.append(member)
      }
      guard members.count <= Self.maxKeysPerObject else {
        throw parseError(
          "the number of keys in an object exceeds the limit of \(Self.maxKeysPerObject)")
      }
    } while consumeToken(",")
    guard consumeToken("}") else { throw parseError("expected a comma or }") }
    return .object(members)
  }

  private mutating func parseArray(depth: Int) throws(JSONError) -> JSON {
    offset += 1
    var values: [JSON] = []
    if consumeToken("]") { return .array(values) }
    repeat { values.append(try parseValue(depth: depth)) } while consumeToken(",")
    guard consumeToken("]") else { throw parseError("expected a comma or ]") }
    return .array(values)
  }

  private mutating func parseLiteral(_ word: String, _ value: JSON) throws(JSONError) -> JSON {
    guard bytes[offset...].starts(with: word.utf8) else { throw parseError("expected a value") }
    offset += word.utf8.count
    return value
  }

  private mutating func parseNumber() throws(JSONError) -> JSONNumber {
    let isNegative: Bool = consumeIfNext("-")
    let integerPart: ArraySlice<UInt8> = consumeIfNext("0") ? [] : try parseDigits()
    let fraction: ArraySlice<UInt8> = consumeIfNext(".") ? try parseDigits() : []
    let exponent: Int = consumeIfNext("e") || consumeIfNext("E") ? try parseExponent() : 0
    return JSONNumber(
      isNegative: isNegative, digits: Array(integerPart) + fraction,
      exponent: exponent - fraction.count)
  }

  private mutating func parseExponent() throws(JSONError) -> Int {
    let isNegative: Bool = !consumeIfNext("+") && consumeIfNext("-")
    let start: Int = offset
    let significantDigits: ArraySlice<UInt8> = try parseDigits().drop { $0 == UInt8(ascii: "0") }
    guard significantDigits.count <= Self.maxExponentDigits else {
      throw JSONError(problem: "the exponent is too large", offset: start)
    }
    let magnitude: Int = significantDigits.reduce(0) { $0 * 10 + Int($1 - UInt8(ascii: "0")) }
    return isNegative ? -magnitude : magnitude
  }

  private mutating func parseDigits() throws(JSONError) -> ArraySlice<UInt8> {
    guard isAtDigit else { throw parseError("expected a digit") }
    let start: Int = offset
    while isAtDigit { offset += 1 }
    return bytes[start..<offset]
  }

  private mutating func parseString() throws(JSONError) -> String {
    let start: Int = offset
    offset += 1
    var content: [UInt8] = []
    while !consumeIfNext("\"") {
      guard offset < bytes.count else { throw parseError("expected a closing quote") }
      if consumeIfNext("\\") {
        content += String(try parseEscape()).utf8
      } else {
        content.append(bytes[offset])
        offset += 1
      }
    }
    guard let text: String = String(validUTF8: content) else {
      throw JSONError(problem: "invalid UTF-8 in the string", offset: start)
    }
    return text
  }

  /// Reads what follows a backslash.
  private mutating func parseEscape() throws(JSONError) -> Unicode.Scalar {
    if consumeIfNext("u") { return try parseUnicodeEscape() }
    let scalar: Unicode.Scalar =
      switch nextByte {
      case "\"": "\""
      case "\\": "\\"
      case "/": "/"
      case "b": "\u{8}"
      case "f": "\u{c}"
      case "n": "\n"
      case "r": "\r"
      case "t": "\t"
      default: throw parseError("unknown escape sequence")
      }
    offset += 1
    return scalar
  }

  /// Reads what follows `\u`, including the second half of a surrogate pair.
  private mutating func parseUnicodeEscape() throws(JSONError) -> Unicode.Scalar {
    let start: Int = offset - 2
    var codePoint: Int = try parseCodeUnit()
    if (0xd800..<0xdc00).contains(codePoint), consumeIfNext("\\"), consumeIfNext("u") {
      let lowSurrogate: Int = try parseCodeUnit()
      if (0xdc00..<0xe000).contains(lowSurrogate) {
        codePoint = 0x10000 + (codePoint - 0xd800) * 0x400 + lowSurrogate - 0xdc00
      }
    }
    guard let scalar: Unicode.Scalar = Unicode.Scalar(codePoint) else {
      throw JSONError(problem: "unpaired surrogate", offset: start)
    }
    return scalar
  }

  private mutating func parseCodeUnit() throws(JSONError) -> Int {
    var codeUnit: Int = 0
    for _ in 0..<4 {
      guard let digit: Int = nextByte.flatMap({ Character($0).hexDigitValue }) else {
        throw parseError("expected a hexadecimal digit")
      }
      codeUnit = codeUnit * 16 + digit
      offset += 1
    }
    return codeUnit
  }

  /// The next byte, or nil at the end of the input.
  ///
  /// It is a `Unicode.Scalar` so that it can be compared with literals such as `"{"`.
  private var nextByte: Unicode.Scalar? {
    offset < bytes.count ? Unicode.Scalar(bytes[offset]) : nil
  }

  private var isAtDigit: Bool { nextByte.map { $0 >= "0" && $0 <= "9" } ?? false }

  private mutating func consumeIfNext(_ scalar: Unicode.Scalar) -> Bool {
    guard nextByte == scalar else { return false }
    offset += 1
    return true
  }

  private mutating func consumeToken(_ scalar: Unicode.Scalar) -> Bool {
    skipWhiteSpace()
    return consumeIfNext(scalar)
  }

  private mutating func skipWhiteSpace() {
    while consumeIfNext(" ") || consumeIfNext("\t") || consumeIfNext("\n") || consumeIfNext("\r") {}
  }

  private func parseError(_ problem: String) -> JSONError {
    JSONError(problem: problem, offset: offset)
  }
}
