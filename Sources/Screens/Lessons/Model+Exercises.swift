internal import Language
internal import Scenarios

/// Records solved exercises, and finds the next one.
extension Model {
  /// Whether the open scenario is an exercise that the user has not solved, either now or earlier.
  var isExerciseUnsolved: Bool {
    lesson?.taskStopIndex != nil && !hasSolvedTask
      && openExercise.flatMap { scenarioLibrary.solvedExercises.fewestCommands(for: $0) } == nil
  }

  private var exercises: [DemoFile] { scenarioLibrary.demos.filter { $0.kind == .exercise } }

  /// The library's entry for the exercise that the user has opened or resumed; nil if the library
  /// has no such entry.
  private var openExercise: DemoFile? {
    if let file = exercises.first(where: { $0.path == openFilePath }) { return file }
    guard let identity = lesson.flatMap({ ExerciseIdentity($0.scenario) }) else { return nil }
    return exercises.first { $0.exercise == identity }
  }

  /// The exercise selected on the Start tab.
  private var selectedExercise: DemoFile? {
    guard case .demo(let index) = tabs[StartTab.self].selectedRow(in: Scene(self)),
      scenarioLibrary.demos[index].kind == .exercise
    else { return nil }
    return scenarioLibrary.demos[index]
  }

  /// The first unsolved exercise after the open one, wrapping around to the start of the list.
  var nextExercise: DemoFile? {
    let unsolvedExercises = exercises.filter {
      scenarioLibrary.solvedExercises.fewestCommands(for: $0) == nil
    }
    let currentIndex = openExercise.flatMap { scenarioLibrary.demos.firstIndex(of: $0) } ?? -1
    return unsolvedExercises.first {
      (scenarioLibrary.demos.firstIndex(of: $0) ?? 0) > currentIndex
    }
      ?? unsolvedExercises.first
  }

  /// Shows a success message and, if an exercise is open, records the user's solution.
  ///
  /// Does nothing if the attempt is not graded.
  mutating func recordSolvedTask(_ attempt: Attempt) {
    guard attempt.assignment.isGraded else { return }
    recordSolution(commands: attempt.commands.count)
    let solution: String = shortestSolutionText(attempt.assignment).map { " (\($0))" } ?? ""
    notice = Notice(
      "solved with \(pluralised(attempt.commands.count, "command"))" + solution
        + overallProgressSuffix)
  }

  /// Marks the open exercise as solved.
  package mutating func recordSolution(commands count: Int) {
    guard let openExercise else { return }
    scenarioLibrary.solvedExercises.recordSolution(openExercise.name, commands: count)
  }

  /// Text to append to a status message, saying how many exercises are solved; empty until the
  /// exercise list is loaded.
  private var overallProgressSuffix: String {
    if exercises.isEmpty || playingPartID != nil { return "" }
    if nextExercise == nil { return "; you have solved every exercise" }
    let solvedCount: Int = exercises.count {
      scenarioLibrary.solvedExercises.fewestCommands(for: $0) != nil
    }
    return "; \(solvedCount) of \(exercises.count) exercises solved; \(hint(.nextExercise))"
  }

  /// Returns nil for a copy without the solution, such as a handout.
  private func shortestSolutionText(_ assignment: Assignment) -> String? {
    guard !assignment.solution.isEmpty else { return nil }
    let commands = assignment.solution.filter(\.countsTowardsCommandLimit).map(\.text)
    return commands.isEmpty
      ? "no command is needed"
      : "shortest known solution: \(commands.joined(separator: ", "))"
  }

  /// Shows the reference solution, but only once the user has solved the task.
  mutating func showSolution() throws(InputRefusal) {
    guard let attempt = lesson?.assignmentProgress?.attempt else {
      throw InputRefusal("there is nothing to solve here")
    }
    guard !attempt.assignment.solution.isEmpty else {
      throw InputRefusal("this file has no solution to show")
    }
    guard attempt.isSolved else {
      throw InputRefusal("solve the task first to see the solution; \(hint(.hints))")
    }
    notice = Notice(attempt.assignment.solution.map(\.text).joined(separator: "; "), .lasting)
  }

  /// Restarts the current run or, on the Start tab, marks the selected exercise as unsolved.
  mutating func resetExercise() throws(InputRefusal) -> UpdateEffect {
    guard tab == .start else {
      if playingPartID == nil, let openExercise { return .open(openExercise.path) }
      return execute(FileCommand.openAgain)
    }
    guard let exercise = selectedExercise else {
      throw InputRefusal("no exercise is open; \(hint(.openDemo))")
    }
    scenarioLibrary.solvedExercises.markUnsolved(exercise.name)
    notice = Notice("\(exercise.name) is now marked as unsolved")
    return .none
  }

  /// Opens the Start tab and selects the next unsolved exercise, or the first exercise if all are
  /// solved.
  mutating func showExercises() throws(InputRefusal) {
    cursor.tab = .start
    guard let exercise = nextExercise ?? exercises.first else {
      throw InputRefusal("no exercises were found with the demos")
    }
    update(StartTab.self) {
      $0.select(demoAt: exercise.path, in: $1.scene)
      $0.hasSelectedNextDemo = $1.scene.lesson?.isFinished == true
    }
  }
}
