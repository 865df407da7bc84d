internal import ArgumentParser
internal import Language
internal import Platform
internal import Scenarios
internal import Teaching

/// `pbftscope outline [LESSON]`: prints a lesson plan or the course index.
struct OutlineCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "outline",
    abstract: "Print a lesson plan, or the plan of the whole course.",
    discussion: """
      A lesson plan lists the text, speaker notes, questions and answers at each pause. Without a lesson, this \
      command lists all lessons in order, with an index of common course questions.

      EXAMPLE:
        pbftscope outline 6-why-3f-1 --html > plan.html
      """)

  @Argument(
    help: "A scenario or a lecture, or the name of a lesson.", completion: .scenario,
    transform: resolveScenarioPath)
  var lesson: String?

  @Flag(help: "Print HTML instead of Markdown.")
  var html = false

  func run() throws { try LineWriter.print(text: text().dropLast()) }

  private func text() throws -> String {
    guard let lesson else {
      guard !html else {
        throw fail("--html: the course plan is only available as Markdown; expected a lesson")
      }
      return Self.courseIndex.markdown
    }
    let file: PlayableFile = try PlayableFile(lesson)
    if case .lecture(let lecture) = file {
      do throws(LectureError) {
        let outline: LectureOutline = try LectureOutline(lecture)
        return html ? outline.html : outline.markdown
      } catch { throw fail(error.description) }
    }
    do throws(LanguageError) {
      let outline = try LessonOutline(file.parts[0].scenario)
      return html ? outline.html : outline.markdown
    } catch { throw fail("\(lesson): \(error)") }
  }

  /// The index of the built-in lessons and exercises.
  static var courseIndex: CourseIndex {
    func parseScenarios(_ builtIns: [BuiltInScenario]) -> [(String, Scenario)] {
      builtIns.compactMap { builtIn in
        (try? Scenario(parsing: builtIn.text)).map { (builtIn.qualifiedName, $0) }
      }
    }
    return CourseIndex(
      lessons: parseScenarios(BuiltInScenario.lessons),
      exercises: parseScenarios(BuiltInScenario.exercises))
  }
}
