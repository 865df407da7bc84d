/// A remark on a line of a file that was accepted, but may not do what its author expects.
package struct LineWarning: Hashable, Sendable, CustomStringConvertible {
  /// The line number, counted from one.
  package let line: Int
  package let text: String

  package init(line: Int, text: String) { (self.line, self.text) = (line, text) }

  package var description: String { "line \(line): \(text)" }
}
