internal import FileFormats

/// A table that stores each distinct value once, so that the web page's JSON can refer to values by
/// index.
struct InterningTable<Value: Hashable> {
  private var indices: [Value: Int] = [:]
  private var encodedValues: [JSON] = []

  /// The index of a value; nil if it has not been added.
  subscript(value: Value) -> JSON? { indices[value].map(JSON.number) }

  /// Adds a value that is not yet in the table, and returns its index.
  mutating func add(_ value: Value, as json: JSON) -> JSON {
    indices[value] = encodedValues.count
    encodedValues.append(json)
    return .number(encodedValues.count - 1)
  }

  var json: JSON { .array(encodedValues) }
}
