package import Language
internal import PromptLanguage
package import Scenarios

/// A scenario file that can be opened from within the program.
///
/// The file is read and parsed only as far as needed, because parsing all demos would delay a key.
package struct DemoFile: Equatable, Sendable {
  /// The file name without its extension.
  package let name: String
  /// The file's path as it is shown to the user.
  package let path: String
  /// The scenario's title.
  package var title: String { heading.value.title }
  /// The number of lesson stops, the points at which the lesson waits for the user.
  ///
  /// The value is nil if the file is a saved session, or could not be read.
  package var lessonStopCount: Int? { lazyStopCount.value }
  /// The number of parts, if the file is a lecture.
  var partCount: Int? { lazyPartCount.value }
  package let kind: Kind
  /// The course topics that the scenario covers.
  package var topics: [CourseTopic] { heading.value.topics }
  /// The heading under which the scenario is listed.
  package var group: DemoGroup { lazyGroup.value }
  /// Identifies the scenario's exercise, so that saved sessions can be matched to it; nil if the
  /// scenario has no exercise.
  var exercise: ExerciseIdentity? { lazyExercise.value }
  /// The narration and the explanations of answers, for searching.
  var texts: [String] { prose.value?.searchableTexts ?? [] }
  var keywords: [String] { prose.value?.metadata.keywords ?? [] }

  private let heading: Lazy<ScenarioHeading>
  private let lazyGroup: Lazy<DemoGroup>
  private let lazyStopCount: Lazy<Int?>
  private var lazyPartCount: Lazy<Int?> = Lazy { nil }
  private let prose: Lazy<Scenario?>
  private let lazyExercise: Lazy<ExerciseIdentity?>

  /// The purpose of a scenario.
  ///
  /// The case names, such as `exercise`, also work as search terms on the Start tab.
  package enum Kind: Hashable, Sendable, CaseIterable {
    case lesson
    /// A scenario with a task for the user to solve.
    case exercise
    /// A scenario that demonstrates why a protocol rule is needed.
    case rule
    /// A series of lessons and questions.
    case lecture

    /// The subdirectory of the demos directory that holds scenarios of this kind.
    package var folder: String {
      switch self {
      case .lesson: ""
      case .exercise: "exercises"
      case .rule: "rules"
      case .lecture: "lectures"
      }
    }
  }

  package init(
    name: String, path: String, title: String, lessonStopCount: Int?, kind: Kind,
    topics: [CourseTopic] = [],
    exercise: ExerciseIdentity? = nil
  ) {
    self.init(
      name, path, kind, Lazy { ScenarioHeading(title: title, topics: topics) },
      stopCount: Lazy { lessonStopCount }, prose: Lazy { nil }, exercise: Lazy { exercise })
  }

  /// Describes a file by its text.
  ///
  /// `read` is called at most once, and returns nil if it fails.
  package init(name: String, path: String, kind: Kind, read: @escaping @Sendable () -> String?) {
    let text: Lazy<String?> = Lazy(read)
    let preview: Lazy<ScenarioPreview?> = Lazy { text.value.map(ScenarioPreview.init(reading:)) }
    self.init(
      name, path, kind, Lazy { ScenarioHeading(reading: text.value ?? "") },
      stopCount: Lazy { preview.value?.lessonStopCount },
      prose: Lazy { preview.value?.parseProse() },
      exercise: Lazy { text.value.flatMap { try? ExerciseIdentity(Scenario(reading: $0)) } })
    lazyPartCount = Lazy { preview.value.flatMap { $0.partCount > 0 ? $0.partCount : nil } }
  }

  private init(
    _ name: String, _ path: String, _ kind: Kind, _ heading: Lazy<ScenarioHeading>,
    stopCount: Lazy<Int?>, prose: Lazy<Scenario?>, exercise: Lazy<ExerciseIdentity?>
  ) {
    (self.name, self.path, self.kind) = (name, path, kind)
    (self.heading, self.prose) = (heading, prose)
    (lazyStopCount, lazyExercise) = (stopCount, exercise)
    lazyGroup = Lazy { DemoGroup(name: name, kind: kind, topics: heading.value.topics) }
  }

  package static func == (lhs: DemoFile, rhs: DemoFile) -> Bool {
    lhs.name == rhs.name && lhs.path == rhs.path && lhs.kind == rhs.kind
  }
}

extension DemoFile {
  /// Returns whether a search names this demo, as `5-what-if` and `what-if` do.
  ///
  /// Only a lesson's name may be written with spaces, so that ordinary words still find lessons first.
  func isNamed(by query: String) -> Bool {
    let text: String = query.lowercased().split(separator: " ").joined(
      separator: kind == .lesson ? "-" : " ")
    return text.contains("-") && (text == name || text == name.drop { !$0.isLetter })
  }
}
