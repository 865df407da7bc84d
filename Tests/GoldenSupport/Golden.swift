private import Foundation
public import Testing

/// Whether golden files are overwritten instead of compared.
public let isUpdatingGoldens = ProcessInfo.processInfo.environment["UPDATE_GOLDEN"] == "1"

/// Checks that a text matches a golden file in the checkout.
///
/// With `UPDATE_GOLDEN=1`, overwrites a file that does not match.
public func expectGolden(
  _ actual: String, at relativePath: String, sourceLocation: SourceLocation = #_sourceLocation
) throws {
  let expected = try? Checkout.text(of: relativePath)
  guard actual != expected else { return }
  if isUpdatingGoldens {
    return try actual.write(toFile: Checkout.path(relativePath), atomically: true, encoding: .utf8)
  }
  guard let expected else {
    Issue.record(
      "there is no \(relativePath); UPDATE_GOLDEN=1 make test writes it",
      sourceLocation: sourceLocation)
    return
  }
  Issue.record(
    "\(relativePath) has changed; UPDATE_GOLDEN=1 make test writes it:\n\(difference(expected, actual))",
    sourceLocation: sourceLocation)
}

/// Returns a line-by-line diff of two texts, limited to 60 changes.
private func difference(_ expected: String, _ actual: String) -> String {
  let expectedLines = expected.split(separator: "\n", omittingEmptySubsequences: false)
  let actualLines = actual.split(separator: "\n", omittingEmptySubsequences: false)
  return actualLines.difference(from: expectedLines).prefix(60).map { change in
    switch change {
    case .remove(let row, let line, _): "row \(row)\n- \(line)"
    case .insert(let row, let line, _): "row \(row)\n+ \(line)"
    }
  }
  .joined(separator: "\n")
}
