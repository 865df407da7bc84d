internal import Screens

/// A scenario that is embedded in the executable, so that it can be opened from any folder.
///
/// The build copies the `.pbft` files under `demos` into `Embedded.files`.
struct BuiltInScenario {
  /// The file's path relative to `demos`, such as `2-primary-crash.pbft` or `rules/committed.pbft`.
  let relativePath: String
  let text: String

  /// All built-in scenarios, grouped by kind, with the lessons first.
  static let all: [BuiltInScenario] = {
    let scenarios = Embedded.files.map { BuiltInScenario(relativePath: $0.path, text: $0.text) }
      .sortedByNumber { $0.relativePath }
    return DemoFile.Kind.allCases.flatMap { kind in scenarios.filter { $0.kind == kind } }
  }()

  /// The lessons, ordered by number.
  static var lessons: [BuiltInScenario] { all.filter { $0.kind == .lesson } }
  static var exercises: [BuiltInScenario] { all.filter { $0.kind == .exercise } }

  /// The name that opens the scenario, such as `2-primary-crash` or `rules/committed`.
  let qualifiedName: String
  /// The file name without its folder and extension.
  let name: String
  /// The scenario's path in the repository.
  ///
  /// Users can also open the scenario by this path.
  var path: String { "demos/\(relativePath)" }
  /// The kind of scenario, determined by its folder.
  let kind: DemoFile.Kind

  /// Looks up a built-in scenario by a name such as `committed`, `rules/committed` or
  /// `demos/rules/committed.pbft`.
  init?(named name: String) {
    let trimmedName = name.removing(prefix: "demos/", suffix: scenarioExtension)
    guard
      let scenario = Self.all.first(where: {
        $0.qualifiedName == trimmedName || $0.name == trimmedName
      })
    else {
      return nil
    }
    self = scenario
  }

  /// Looks up a lesson by a number such as `6`, or an exercise by a name such as `exercises/2`.
  init?(numbered name: String) {
    let folder: String = "\(DemoFile.Kind.exercise.folder)/"
    let isExercise: Bool = name.hasPrefix(folder)
    let digits: Substring = name.dropFirst(isExercise ? folder.count : 0)
    guard digits.allSatisfy(\.isNumber), let number = Int(digits),
      let scenario = (isExercise ? Self.exercises : Self.lessons).first(where: {
        Int($0.name.prefix(while: \.isNumber)) == number
      })
    else { return nil }
    self = scenario
  }

  init?(namedOrNumbered name: String) {
    guard let scenario = Self(named: name) ?? Self(numbered: name) else { return nil }
    self = scenario
  }

  private init(relativePath: String, text: String) {
    self.relativePath = relativePath
    self.text = text
    qualifiedName = String(relativePath.dropLast(scenarioExtension.count))
    kind =
      [DemoFile.Kind.exercise, .rule, .lecture].first { relativePath.hasPrefix($0.folder + "/") }
      ?? .lesson
    name = kind == .lesson ? qualifiedName : String(qualifiedName.dropFirst(kind.folder.count + 1))
  }
}

let scenarioExtension: String = ".pbft"

extension Array {
  /// Orders files by the leading number of their name and then alphabetically, so that `2-x` sorts
  /// before `10-y`.
  func sortedByNumber(_ name: (Element) -> String) -> [Element] {
    func key(_ file: Element) -> (number: Int, name: String) {
      (Int(name(file).prefix(while: \.isNumber)) ?? 0, name(file))
    }
    return zip(map(key), self).sorted { $0.0 < $1.0 }.map { $0.1 }
  }
}

extension String {
  /// Returns the string with the prefix `start` and the suffix `end` removed, if present.
  fileprivate func removing(prefix start: String, suffix end: String) -> Substring {
    let rest = hasPrefix(start) ? dropFirst(start.count) : self[...]
    return rest.hasSuffix(end) ? rest.dropLast(end.count) : rest
  }
}
