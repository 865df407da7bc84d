internal import FileFormats
package import Language
package import Screens

/// A static website with one page for each lesson, links between the lessons, and an index page.
package struct CourseSite {
  /// One lesson of the site.
  package struct Entry {
    /// The lesson's name, which needs no escaping in a URL.
    package let name: String
    package let scenario: Scenario
    let group: DemoGroup

    package init(name: String, scenario: Scenario, group: DemoGroup) {
      (self.name, self.scenario, self.group) = (name, scenario, group)
    }

    package var fileName: String { "\(name).html" }
    var escapedTitle: String { (scenario.title ?? name).escapedForXML }
  }

  package static let indexFile: String = "index.html"

  /// The lessons, in the order in which the Start tab lists them.
  package let entries: [Entry]

  package init(_ lessons: [Entry]) {
    entries = DemoGroup.allCases.flatMap { group in lessons.filter { $0.group == group } }
  }

  /// Returns the web page of the lesson at a position in ``entries``.
  package func page(at position: Int, _ exporter: RunExporter) throws(ExportError) -> String {
    let neighbours: [(index: Int, label: String)] = [
      (position - 1, "Previous lesson"), (position + 1, "Next lesson"),
    ]
    let links: [String] =
      ["<a href=\"\(Self.indexFile)\">All lessons</a>"]
      + neighbours.filter { entries.indices.contains($0.index) }.map {
        "<a href=\"\(entries[$0.index].fileName)\" title=\"\(entries[$0.index].escapedTitle)\">\($0.label)</a>"
      }
    return try exporter.webPage(
      ExportPlan(followingLessonOf: exporter.model, exporter.options), links: links.joined()
    ).text
  }

  /// One redirect page for each renamed lesson, so that old links keep working.
  package var redirects: [(file: String, text: String)] {
    entries.compactMap { entry in
      guard let formerFileName = RenamedDemos.formerName(for: entry.fileName) else { return nil }
      let templateValues: [String: String] = [
        "signature": exportMarker, "file": entry.fileName, "title": entry.escapedTitle,
      ]
      return (formerFileName, Template("redirect.html").filled(with: templateValues))
    }
  }

  package var indexPageHTML: String {
    let sections: [String] = DemoGroup.allCases.compactMap { group in
      let items: [String] = entries.filter { $0.group == group }.map(listItemHTML)
      return items.isEmpty
        ? nil
        : "<h2>\(group.title.escapedForXML)</h2>\n<ul>\n\(items.joined(separator: "\n"))\n</ul>"
    }
    return Template("index.html").filled(with: [
      "signature": exportMarker, "lessons": sections.joined(separator: "\n"),
    ])
  }

  private func listItemHTML(for entry: Entry) -> String {
    let sections: [String] = entry.scenario.metadata.sections
    let detailTexts: [String?] = [
      entry.scenario.metadata.minutes.map { "\($0) minutes" },
      sections.isEmpty
        ? nil
        : "\(sections.count == 1 ? "section" : "sections") \(sections.joined(separator: ", "))",
    ]
    return "<li><a href=\"\(entry.fileName)\">\(entry.escapedTitle)</a> "
      + "<span class=\"quiet\">\(detailTexts.compactMap { $0 }.joined(separator: "; ").escapedForXML)</span></li>"
  }
}
