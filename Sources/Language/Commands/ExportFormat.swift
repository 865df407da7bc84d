/// A format that a run can be exported in.
package enum ExportFormat: String, Hashable, Sendable, CaseIterable {
  /// The space-time diagram as a vector figure.
  case svg
  /// A single web page that steps through the run.
  case html
  case mermaid
  /// A Markdown file that contains the Mermaid diagram in a fenced code block, for use in wikis.
  case markdown
  case plantuml
  /// A recording of the screen in asciicast v2.
  case cast
  /// A recording of the screen as an animated SVG image.
  case animation

  /// The file extensions that select this format, the usual one first.
  package var extensions: [String] {
    switch self {
    case .svg: ["svg"]
    case .html: ["html", "htm"]
    case .mermaid: ["mmd", "mermaid"]
    case .markdown: ["md"]
    case .plantuml: ["puml", "plantuml", "pu"]
    case .cast: ["cast"]
    case .animation: []
    }
  }

  /// Whether the format can play a lesson from start to finish.
  ///
  /// A lesson may rewind and try another branch of the history, and a static diagram can show only
  /// one branch.
  package var canReplayLesson: Bool { self == .html || self == .cast || self == .animation }

  /// The format that a file's extension selects.
  package init?(path: String) {
    let lowercasedPath: String = path.lowercased()
    guard
      let format = Self.allCases.first(where: {
        $0.extensions.contains { lowercasedPath.hasSuffix(".\($0)") }
      })
    else { return nil }
    self = format
  }

  /// Returns whether a file's extension asks for a lecture, which is no picture of one run.
  package static func isLecture(path: String) -> Bool { path.lowercased().hasSuffix(".pbft") }

  /// The advice shown when a file's extension matches no format.
  package static var unknownExtensionHelp: String {
    let usualExtensions: [String] = allCases.compactMap(\.extensions.first).map { ".\($0)" }
    return "expected a name that ends in \(usualExtensions.dropLast().joined(separator: ", ")) or "
      + "\(usualExtensions[usualExtensions.count - 1]), or the option --format"
  }
}
