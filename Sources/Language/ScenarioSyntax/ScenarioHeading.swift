/// The title and topics of a scenario, which can be read without parsing its commands.
package struct ScenarioHeading: Hashable, Sendable {
  package let title: String
  package let topics: [CourseTopic]

  package init(title: String, topics: [CourseTopic]) { (self.title, self.topics) = (title, topics) }

  /// Reads the lines at the top of a scenario.
  ///
  /// If they have an error, the heading is empty.
  package init(reading text: String) {
    let otherKeywords: [String] = ["world", "compare", "beside"] + metadataKeywords
    var lines: [String] = []
    for line in TextLines(text) where !TextLines.isBlankOrComment(line) {
      let keyword: String = Substring(TextNormalizer.command(in: line)).prefix(while: \.isLetter)
        .lowercased()
      if keyword == "title" || keyword == "topic" {
        lines.append(line)
      } else if !otherKeywords.contains(keyword) {
        break
      }
    }
    let scenario: Scenario? = try? Scenario(parsing: (lines + ["step\n"]).joined(separator: "\n"))
    self.init(title: scenario?.title ?? "", topics: scenario?.metadata.topics ?? [])
  }
}
