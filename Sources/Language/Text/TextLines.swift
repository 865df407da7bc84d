/// The lines of a text, produced one at a time and without their line endings.
package struct TextLines: Sequence, IteratorProtocol, Sendable {
  private var splitter: LineSplitter = LineSplitter()

  package init(_ text: String) {
    splitter.append(Array(text.utf8))
    splitter.finish()
  }

  /// The number of the line that was returned last, counted from one.
  package var lineNumber: Int { splitter.lineNumber }

  /// Whether the line that was returned last had a line ending.
  ///
  /// Only the last line can lack one.
  package var hadLineEnding: Bool { splitter.hadLineEnding }

  package mutating func next() -> String? {
    splitter.nextLine().map { String(decoding: $0, as: UTF8.self) }
  }

  /// Returns the ASCII letters with which a line's command starts, in lower case.
  static func keyword(of line: String) -> String {
    var letters: String.UnicodeScalarView = String.UnicodeScalarView()
    for scalar in TextNormalizer.command(in: line) {
      guard scalar.isASCII, scalar.properties.isAlphabetic else { break }
      letters.append(scalar)
    }
    return String(letters).lowercased()
  }

  /// Whether a line holds no command: it is empty, a comment or a Markdown fence.
  package static func isBlankOrComment(_ line: String) -> Bool {
    let command: Substring.UnicodeScalarView = TextNormalizer.command(in: line)
    return command.isEmpty || command.first == "#" || command.first == "＃"
  }
}
