internal import Platform
internal import Screens

/// A scenario that is embedded in the executable, so that it can be opened from any folder.
///
/// The build puts the files under `demos` into `Embedded`.
struct BuiltInScenario {
  /// What it is called below `demos`: `2-primary-crash.pbft`, `rules/committed.pbft`.
  let file: String
  let text: String

  /// Every one of them: the lessons first, then what each rule is for.
  static let all: [BuiltInScenario] = {
    let pages = Embedded.files.map { BuiltInScenario(file: $0.path, text: $0.text) }
      .sorted { comesBefore($0.file, $1.file) }
    return DemoFile.Kind.allCases.flatMap { kind in pages.filter { $0.kind == kind } }
  }()

  /// The course, in its order.
  static var lessons: [BuiltInScenario] { all.filter { $0.kind == .lesson } }
  static var exercises: [BuiltInScenario] { all.filter { $0.kind == .exercise } }

  /// How it is opened: `2-primary-crash`, `rules/committed`.
  var word: String { String(file.dropLast(ending.count)) }
  /// Its name among the others of its kind.
  var name: String { word.split(separator: "/").last.map(String.init) ?? word }
  /// Where it lies in the project; the program finds it by this, too.
  var path: String { "demos/\(file)" }
  /// The folder in which it lies says what it is.
  var kind: DemoFile.Kind {
    DemoFile.Kind.allCases.first { !$0.folder.isEmpty && file.hasPrefix("\($0.folder)/") }
      ?? .lesson
  }

  /// The page that somebody means who writes `2-primary-crash`, `rules/committed`, `committed` or
  /// `demos/rules/committed.pbft`; nil where there is none.
  init?(named name: String) {
    let word = name.trimming("demos/", ending)
    guard let page = Self.all.first(where: { $0.word == word || $0.name == word }) else {
      return nil
    }
    self = page
  }

  /// The lesson `6`, or the exercise `exercises/2`; nil for any other name.
  fileprivate init?(numbered name: String) {
    let folder: String = "\(DemoFile.Kind.exercise.folder)/"
    let isExercise: Bool = name.hasPrefix(folder)
    let digits: Substring = name.dropFirst(isExercise ? folder.count : 0)
    guard digits.allSatisfy(\.isNumber), let number = Int(digits),
      let page = (isExercise ? Self.exercises : Self.lessons).first(where: {
        Int($0.name.prefix(while: \.isNumber)) == number
      })
    else { return nil }
    self = page
  }

  private init(file: String, text: String) {
    self.file = file
    self.text = text
  }
}

private let ending = ".pbft"

/// Whether one name stands before another in a list: `2-x` before `10-y`.
func comesBefore(_ one: String, _ other: String) -> Bool {
  let numbers = [one, other].map { Int($0.prefix { $0.isNumber }) ?? 0 }
  return numbers[0] == numbers[1] ? one < other : numbers[0] < numbers[1]
}

extension String {
  /// Without what it may begin and end with.
  fileprivate func trimming(_ start: String, _ end: String) -> Substring {
    let rest = hasPrefix(start) ? dropFirst(start.count) : self[...]
    return rest.hasSuffix(end) ? rest.dropLast(end.count) : rest
  }
}

/// The path of a scenario that the user names: a file by its path, or a demo by its name or number.
///
/// A file takes precedence over a built-in scenario, and a file in the current folder or in `demos`
/// can be abbreviated in the same way.
func resolveScenarioPath(_ name: String) -> String {
  let files = [name, name + ending, "demos/\(name)\(ending)"]
  if let file = files.first(where: { access($0, F_OK) == 0 }) { return file }
  return (BuiltInScenario(named: name) ?? BuiltInScenario(numbered: name))?.path ?? name
}
