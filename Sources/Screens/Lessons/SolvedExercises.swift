internal import Language

/// The exercises that the user has solved, each with the number of commands in the user's shortest
/// solution.
package struct SolvedExercises: Hashable, Sendable {
  /// The fewest commands with which the user has solved each exercise, keyed by the exercise's
  /// name.
  ///
  /// A renamed exercise is stored under its new name, also if the user has an old copy of its file.
  package private(set) var fewestCommands: [String: Int] = [:]

  package init() {}

  /// Returns the fewest commands used to solve the exercise, or nil if it is unsolved.
  func fewestCommands(for exercise: DemoFile) -> Int? {
    fewestCommands[FormerNames.currentDemo(for: exercise.name)]
  }

  package mutating func recordSolution(_ name: String, commands count: Int) {
    let currentName: String = FormerNames.currentDemo(for: name)
    fewestCommands[currentName] = min(count, fewestCommands[currentName] ?? .max)
  }

  /// Repeats on this list what has turned one other list into another.
  package mutating func applyChanges(from old: SolvedExercises, to new: SolvedExercises) {
    for name in old.fewestCommands.keys where new.fewestCommands[name] == nil { markUnsolved(name) }
    for (name, count) in new.fewestCommands where old.fewestCommands[name] != count {
      recordSolution(name, commands: count)
    }
  }

  package mutating func markUnsolved(_ name: String) {
    fewestCommands[FormerNames.currentDemo(for: name)] = nil
  }
}
