internal import Explanations
internal import FileFormats
internal import PBFT
internal import Simulation

/// The JSON fields of one line of a trace file, in the order in which they appear.
struct TraceFields {
  private let orderedFields: [(name: String, value: JSON)]
  /// The field values, keyed by the UTF-8 bytes of the field names.
  private let values: [[UInt8]: JSON]

  /// Parses one trace line; if the line is JSON but not an object, the result has no fields.
  init(parsing line: [UInt8]) throws(JSONError) {
    if case .object(let fields) = try JSON(parsing: line) {
      orderedFields = fields.map { ($0, $1) }
    } else {
      orderedFields = []
    }
    values = Dictionary(uniqueKeysWithValues: orderedFields.map { (Array($0.name.utf8), $0.value) })
  }

  subscript(name: String) -> JSON? { values[Array(name.utf8)] }

  /// Returns the named field as an integer; nil if the field is missing or is not an integer.
  func number(_ name: String) -> Int? {
    if case .decimal(let number)? = self[name] { number.integer } else { nil }
  }

  /// Returns a field's value as JSON text, without the quotation marks if the value is a string.
  func text(_ name: String) -> String? { self[name].map { Self.unquoted($0.text) } }

  /// Returns the names of the fields whose values differ.
  ///
  /// The names keep the order that they have in `first`. Fields that `first` lacks come last.
  static func differingNames(_ first: TraceFields, _ second: TraceFields) -> [String] {
    let names: [String] =
      first.orderedFields.filter { second[$0.name] != $0.value }.map(\.name)
      + second.orderedFields.filter { first[$0.name] == nil }.map(\.name)
    // Older traces lack the header field `quorum` and the event field `clock`. Ignore their
    // absence, because both can be derived from other fields.
    let derivedFieldName: String = first["format"] == nil ? "clock" : "quorum"
    return names.filter {
      $0 != derivedFieldName || (first[derivedFieldName] != nil && second[derivedFieldName] != nil)
    }
  }

  /// A readable form of the line: its step, time and kind, then the other fields with long values
  /// shortened.
  var summary: String {
    let otherFields: [String] = orderedFields.filter { !["step", "t", "kind"].contains($0.name) }
      .map { "\($0.name)=\(Self.abbreviated($0.value.text))" }
    let time: String =
      number("t").map { ", " + EventFormatter.secondsText(Instant(microseconds: $0)) } ?? ""
    let summaryPrefix: String = "step \(number("step") ?? 0)\(time): \(text("kind") ?? "?")"
    return ([summaryPrefix] + otherFields).joined(separator: " ")
  }

  private static func unquoted(_ json: String) -> String {
    let scalars: String.UnicodeScalarView = json.unicodeScalars
    return scalars.first == "\"" ? String(scalars.dropFirst().dropLast()) : json
  }

  /// Shortens a value to at most 40 characters, or a digest to its first four digits.
  static func abbreviated(_ json: String) -> String {
    let text: String = unquoted(json)
    if text.count == 64, text.allSatisfy(\.isHexDigit) { return String(text.prefix(4)) }
    return text.count <= 40 ? text : String(text.prefix(38)) + "…"
  }
}
