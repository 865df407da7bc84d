/// An error in parsing JSON.
package struct JSONError: Error, Hashable, CustomStringConvertible {
  /// What is wrong, such as `expected a value`.
  package let problem: String
  /// The byte offset at which parsing failed, counted from 0.
  package let offset: Int

  package var description: String { "\(problem) at byte \(offset + 1)" }
}
