internal import FileFormats
internal import Language
package import Scenarios

/// The plan of a lecture: its contents, and then the outline of each part.
package struct LectureOutline: Sendable {
  private let lecture: Lecture
  private var outlines: [LessonOutline] = []

  package init(_ lecture: Lecture) throws(LectureError) {
    self.lecture = lecture
    for (index, part) in lecture.parts.enumerated() {
      var scenario: Scenario = part.scenario
      scenario.title = "Part \(index + 1): \(part.title)"
      do throws(LanguageError) { outlines.append(try LessonOutline(scenario)) } catch {
        throw LectureError("\(part.path): \(error)")
      }
    }
  }

  private var contents: [String] {
    lecture.parts.map { $0.title + Self.duration($0.scenario.metadata) }
  }

  private var title: String { lecture.title + Self.duration(lecture.metadata) }

  private static func duration(_ metadata: Scenario.Metadata) -> String {
    metadata.minutes.map { " (\(pluralised($0, "minute")))" } ?? ""
  }

  package var markdown: String {
    let list: String = contents.enumerated().map { "\($0 + 1). \($1.escapedForMarkdown)\n" }
      .joined()
    let sections: [String] = outlines.map { $0.markdown(level: 2) }
    return (["# \(title.escapedForMarkdown)\n", list] + sections).joined(separator: "\n")
  }

  package var html: String {
    let list: String = contents.map { "<li>\($0.escapedForXML)</li>" }.joined()
    let heading: [String] = ["<h1>\(title.escapedForXML)</h1>", "<ol>\(list)</ol>"]
    return LessonOutline.page(titled: lecture.title, body: heading + outlines.flatMap(\.htmlLines))
  }
}
