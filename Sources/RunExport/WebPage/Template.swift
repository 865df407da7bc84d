/// A text template from the `Assets` folder.
///
/// Each `{{name}}` placeholder is replaced by a value or by another file from that folder.
struct Template {
  private let text: String

  init(_ name: String) {
    guard let file = Embedded.files.first(where: { $0.path == name }) else {
      preconditionFailure("\(name) is not in Assets")
    }
    text = file.text
  }

  /// Fills in the placeholders in a single pass, so that braces inside a value are not expanded.
  func filled(with values: [String: String]) -> String {
    var output: String = ""
    var rest: Substring = text[...]
    while let opening = rest.firstRange(of: "{{"),
      let closing = rest[opening.upperBound...].firstRange(of: "}}")
    {
      let name: String = String(rest[opening.upperBound..<closing.lowerBound])
      output += rest[..<opening.lowerBound]
      output += values[name] ?? Template(name).text
      rest = rest[closing.upperBound...]
    }
    return output + rest
  }
}
