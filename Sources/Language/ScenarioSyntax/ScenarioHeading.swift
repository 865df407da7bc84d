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
  /// A line with an error is skipped.
  package init(reading text: String) {
    var parser: ScenarioParser = ScenarioParser()
    for line in TextLines(text) {
      let keyword: String = TextLines.keyword(of: line)
      if keyword == "title" || keyword == "topic" {
        try? parser.read(line, number: 1, hasEnding: true)
      } else if !keyword.isEmpty, !Self.keywords.contains(keyword) {
        break
      }
    }
    self.init(title: parser.scenario.title ?? "", topics: parser.scenario.metadata.topics)
  }
}
