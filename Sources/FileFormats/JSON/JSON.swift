/// A JSON value whose objects keep the order of their fields.
///
/// Two values are equal if they differ only in white space, string escapes, the order of keys or
/// the notation of numbers. Strings are compared by Unicode scalars, without normalisation.
package enum JSON: Sendable, Equatable {
  case null
  case bool(Bool)
  case decimal(JSONNumber)
  case string(String)
  case array([JSON])
  /// The names and values of the fields, in order.
  case object([(String, JSON)])

  package static func number(_ value: Int) -> JSON { .decimal(JSONNumber(value)) }

  /// The maximum nesting depth of arrays and objects that the parser accepts.
  package static let depthLimit: Int = 64

  /// The default limit on the number of values in a document, which bounds the memory needed to
  /// parse it.
  package static let valueLimit: Int = 5_000_000

  /// Parses one JSON value from UTF-8 bytes.
  ///
  /// If an object has a duplicate key, the last value is kept.
  package init(parsing bytes: [UInt8], valueLimit: Int = JSON.valueLimit) throws(JSONError) {
    var reader: JSONReader = JSONReader(bytes, maxValueCount: valueLimit)
    self = try reader.parseDocument()
  }

  package static func == (lhs: JSON, rhs: JSON) -> Bool {
    lhs.canonicalText.utf8.elementsEqual(rhs.canonicalText.utf8)
  }

  /// The value on one line, with its keys in their original order.
  package var text: String { text(sortingKeys: false) }

  /// The JSON text with `<` escaped, so that it can be embedded safely in an HTML `script` element.
  package var textForScriptElement: String {
    var bytes: [UInt8] = []
    for byte in text.utf8 {
      if byte == UInt8(ascii: "<") { bytes += "\\u003c".utf8 } else { bytes.append(byte) }
    }
    return String(decoding: bytes, as: UTF8.self)
  }

  /// The JSON text on one line, with sorted keys.
  ///
  /// Equal values have the same canonical text.
  package var canonicalText: String { text(sortingKeys: true) }

  private func text(sortingKeys: Bool) -> String {
    var output: String = ""
    write(to: &output, sortingKeys: sortingKeys)
    return output
  }

  private func write(to output: inout String, sortingKeys: Bool) {
    switch self {
    case .null: output += "null"
    case .bool(let value): output += value ? "true" : "false"
    case .decimal(let number): output += number.text
    case .string(let string): string.appendQuotedForJSON(to: &output)
    case .array(let values):
      output += "["
      for (index, value) in values.enumerated() {
        if index > 0 { output += "," }
        value.write(to: &output, sortingKeys: sortingKeys)
      }
      output += "]"
    case .object(var fields):
      if sortingKeys { fields.sort { $0.0.utf8.lexicographicallyPrecedes($1.0.utf8) } }
      output += "{"
      for (index, (name, value)) in fields.enumerated() {
        if index > 0 { output += "," }
        name.appendQuotedForJSON(to: &output)
        output += ":"
        value.write(to: &output, sortingKeys: sortingKeys)
      }
      output += "}"
    }
  }
}
