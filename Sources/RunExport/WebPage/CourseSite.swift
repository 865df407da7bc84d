internal import FileFormats
package import Language
internal import Questions
package import Screens

/// A static website with one page for each lesson, links between the lessons, and an index page.
package struct CourseSite {
  /// One lesson of the site.
  package struct Entry {
    let demo: DemoFile
    package let scenario: Scenario
    fileprivate var group: DemoGroup

    package init(_ demo: DemoFile, scenario: Scenario) {
      (self.demo, self.scenario, group) = (demo, scenario, demo.group)
    }

    package var name: String { demo.name }

    package var fileName: String { "\(name).html" }
    var escapedTitle: String { (scenario.title ?? name).escapedForXML }
  }

  package static let indexFile: String = "index.html"

  /// The lessons in the order of the course.
  package let entries: [Entry]
  /// The lessons in the order in which the program searches them.
  private let demos: [DemoFile]

  /// Orders the lessons by group.
  ///
  /// One that needs a lesson from a later group moves to that group.
  ///
  /// - Parameter lessons: The lessons, each after its prerequisites.
  package init(_ lessons: [Entry]) {
    let groups: [DemoGroup] = DemoGroup.allCases
    var lessons: [Entry] = lessons
    for (index, lesson) in lessons.enumerated() {
      let needed: [Entry] = lessons.filter {
        lesson.scenario.metadata.prerequisites.contains($0.name)
      }
      lessons[index].group =
        groups.last(where: ([lesson] + needed).map(\.group).contains) ?? lesson.group
    }
    entries = groups.flatMap { group in lessons.filter { $0.group == group } }
    demos = lessons.map(\.demo)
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
      ExportPlan(following: exporter.stopPositions, in: exporter.model.history, exporter.options),
      links: links.joined()
    ).text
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
      "first": entries.first?.fileName ?? "", "data": searchData.textForScriptElement,
    ])
  }

  /// The index and the word lists that `search.js` needs.
  private var searchData: JSON {
    let postings: [(String, JSON)] = CourseSearch(demos).postings.sorted { $0.key < $1.key }.map {
      term, entries in
      (term, .array(entries.map { .array([.number($0.demo), .number($0.points)]) }))
    }
    return .object([
      ("names", .array(demos.map { .string($0.name) })), ("postings", .object(postings)),
      ("ignoredWords", .array(SearchTerms.ignoredWords.sorted().map(JSON.string))),
      ("endings", .array(SearchTerms.endings.map(JSON.string))),
      ("prefixes", .array(SearchTerms.prefixes.map(JSON.string))),
      (
        "synonyms",
        .object(SearchTerms.synonyms.sorted { $0.key < $1.key }.map { ($0.key, .string($0.value)) })
      ),
      (
        "translations",
        .array(ChineseTerms.translations.map { .array([.string($0.name), .string($0.term)]) })
      ),
      ("minimumPercent", .number(CourseSearch.minimumPercent)),
      ("maxResults", .number(CourseSearch.maxResults)),
    ])
  }

  private func listItemHTML(for entry: Entry) -> String {
    let sections: [String] = entry.scenario.metadata.sections
    let detailTexts: [String?] = [
      entry.scenario.metadata.minutes.map { "\($0) minutes" },
      sections.isEmpty
        ? nil
        : "\(noun("section", for: sections.count)) \(sections.joined(separator: ", "))",
    ]
    return
      "<li data-name=\"\(entry.name)\">\(entry.name.prefix(while: \.isNumber)). <a href=\"\(entry.fileName)\">\(entry.escapedTitle)</a> "
      + "<span class=\"quiet\">\(detailTexts.compactMap { $0 }.joined(separator: "; ").escapedForXML)</span></li>"
  }
}
