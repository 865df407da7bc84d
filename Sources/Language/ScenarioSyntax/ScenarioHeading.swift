/// The title and topics of a scenario, which can be read without parsing its commands.
package struct ScenarioHeading: Hashable, Sendable {
  package let title: String
  package let topics: [CourseTopic]

  /// The keywords of the lines that describe a scenario and are not statements.
  static let keywords: Set<String> = Set(
    ["title", "world", "compare", "beside"] + metadataKeywords)

  package init(title: String, topics: [CourseTopic]) { (self.title, self.topics) = (title, topics) }

  /// Reads the lines at the top of a scenario.
  ///
  /// If they have an error, the heading is empty.
  package init(reading text: String) {
    var lines: [String] = []
    for line in TextLines(text) where !TextLines.isBlankOrComment(line) {
      let keyword: String = TextLines.keyword(of: line)
      if keyword == "title" || keyword == "topic" {
        lines.append(line)
      } else if !Self.keywords.contains(keyword) {
        break
      }
    }
    let scenario: Scenario? = try? Scenario(parsing: (lines + ["step\n"]).joined(separator: "\n"))
    self.init(title: scenario?.title ?? "", topics: scenario?.metadata.topics ?? [])
  }
}
