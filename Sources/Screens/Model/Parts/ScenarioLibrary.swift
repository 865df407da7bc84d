internal import Scenarios

/// The scenarios that can be opened, and the one that is open.
package struct ScenarioLibrary: Sendable {
  /// The demo files; empty until the program has searched for them.
  package var demos: [DemoFile] = [] {
    didSet { lessonSearch = Lazy { [demos] in CourseSearch(demos.filter { $0.kind == .lesson }) } }
  }
  /// The index of the lessons among `demos`.
  private(set) var lessonSearch: Lazy<CourseSearch> = Lazy { CourseSearch([]) }
  var parts: PartList = PartList()
  package var solvedExercises: SolvedExercises = SolvedExercises()
  /// The path of the open file as it is shown to the user; nil for a new cluster.
  var openFilePath: String?
  /// Whether the session is saved automatically, so that it is not lost when another file is
  /// opened.
  package var isAutosaved: Bool = true
  /// Whether it is not, although the user has not turned that off.
  package var isAutosaveFailing: Bool = false

  /// The names of the demos that show why a protocol rule is needed; nil if `demos` has none.
  var ruleDemoNames: [String]? {
    let names = demos.filter { $0.kind == .rule }.map(\.name)
    return names.isEmpty ? nil : names
  }
}
