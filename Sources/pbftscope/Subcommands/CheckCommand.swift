internal import ArgumentParser
internal import Cells
internal import Language
internal import Platform
internal import Scenarios
internal import Screens
internal import Simulation
internal import Teaching

/// `pbftscope check FILE…`: finds errors in lessons and exercises.
struct CheckCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "check",
    abstract: "Check lessons, lectures and exercises for errors.",
    discussion: """
      Each scenario is run to its end, first headless and then by pressing Space on a simulated screen. \
      Failed expectations, references to things that do not exist, and choices that do not fit the screen are \
      reported as FILE:LINE:COLUMN. The exit code is 0 if there are no problems, 1 if there are, and 2 if a file \
      cannot be read.

      A stop that takes several pages, a replaced note, a `point` at something that is not visible, \
      or an exercise that gives points for only waiting, gets a warning, which does not change \
      the exit code.

      EXAMPLES:
        pbftscope check my-lesson.pbft
        pbftscope check my-lesson.pbft --size 60x18
      """)

  @Argument(
    help: "Scenarios or lectures, or the names of demos.", completion: .scenario,
    transform: resolveScenarioPath)
  var files: [String]

  @Option(help: "The columns and rows of the simulated screen.")
  var size: String = "80x24"

  func run() throws {
    guard let screenSize = Size(ofScreen: size) else {
      throw fail("--size \(size): \(Size.invalidScreenSizeMessage)")
    }
    var output = LineWriter()
    var (problemCount, areAllFilesReadable) = (0, true)
    for file in files {
      guard let parts = try? PlayableFile(file).parts else {
        areAllFilesReadable = false
        continue
      }
      let counts: [(problems: Int, warnings: Int)] = parts.map {
        Self.check($0, at: screenSize, &output)
      }
      problemCount += counts.map(\.problems).reduce(0, +)
      guard counts.allSatisfy({ $0.problems == 0 }) else { continue }
      let warningCount: Int = counts.map(\.warnings).reduce(0, +)
      let verdict: String = warningCount == 0 ? "no problems" : pluralised(warningCount, "warning")
      output.write("\(file): \(Self.size(of: parts)): \(verdict)")
    }
    try output.finish()
    if !areAllFilesReadable { throw ExitCode(2) }
    if problemCount > 0 { throw ExitCode(1) }
  }

  private static func size(of parts: [Lecture.Part]) -> String {
    let stopCount: Int = parts.map(\.scenario.lessonStopCount).reduce(0, +)
    let questionCount: Int = parts.map(\.scenario.questions.count).reduce(0, +)
    return (parts.count > 1 ? "\(parts.count) parts, " : "")
      + "\(pluralised(stopCount, "stop")), \(pluralised(questionCount, "question"))"
  }

  /// Prints the problems and warnings of a lesson or of one part, and counts them.
  private static func check(_ part: Lecture.Part, at size: Size, _ output: inout LineWriter) -> (
    problems: Int, warnings: Int
  ) {
    let scenario: Scenario = part.scenario
    var player: ScenarioPlayer = ScenarioPlayer(scenario)
    var problems: [Problem] = Self.problems(playing: &player)
    let onScreen: (problems: [LineWarning], warnings: [LineWarning]) =
      problems.isEmpty && !scenario.lines.isEmpty ? dryRun(scenario, at: size) : ([], [])
    problems += onScreen.problems.map { Problem(line: $0.line, message: $0.text) }
    for problem in problems {
      output.write("\(part.path):\(problem.line):\(problem.column): \(problem.message)")
      for reason in problem.reasons { output.write("  \(reason)") }
    }
    let warnings: [Problem] =
      (player.warnings + onScreen.warnings).map { Problem(line: $0.line, message: $0.text) }
      + Self.warnings(scenario)
    for warning in warnings {
      output.write("\(part.path):\(warning.line):\(warning.column): warning: \(warning.message)")
    }
    return (problems.count, warnings.count)
  }

  struct Problem {
    let line: Int
    var column = 1
    let message: String
    var reasons: [String] = []
  }

  private static func problems(playing player: inout ScenarioPlayer) -> [Problem] {
    let scenario: Scenario = player.scenario
    var problems = scenario.lessonErrors.map {
      Problem(line: $0.line, column: $0.column, message: $0.message)
    }
    let lessonNames = Set(BuiltInScenario.lessons.map(\.name))
    for name in scenario.metadata.prerequisites
    where !lessonNames.contains(name) && access("\(name).pbft", F_OK) != 0 {
      problems.append(
        Problem(line: 1, message: "`needs` names the lesson \(name), which does not exist"))
    }
    do throws(LanguageError) {
      try player.play(onEvents: ProgressLine.report)
      problems += player.outcomes.filter { !$0.passed }.map {
        Problem(line: $0.line, message: "`\($0.text)`: \($0.failure ?? "")", reasons: $0.reasons)
      }
      if !player.passed, let lastProblemIndex = problems.indices.last {
        problems[lastProblemIndex].reasons += player.report.lines
      }
    } catch {
      problems.append(Problem(line: error.line, column: error.column, message: error.message))
    }
    return problems.sorted { ($0.line, $0.column) < ($1.line, $1.column) }
  }

  private static func warnings(_ scenario: Scenario) -> [Problem] {
    ((try? Exercise(scenario))?.goalsReachedByWaiting ?? []).map { line, goal in
      Problem(
        line: line,
        message: "a student who only waits gets the points for `\(goal.condition.text)`; "
          + "add a condition that needs a command")
    }
  }

  /// Steps through the lesson on a simulated screen, and returns the problems that occur.
  private static func dryRun(_ scenario: Scenario, at size: Size) -> (
    problems: [LineWarning], warnings: [LineWarning]
  ) {
    var model: Model = Model(history: History(scenario.configuration), lesson: Lesson(scenario))
    _ = model.update(.resize(size))
    model.workQueue.reportStep = ProgressLine.report(step:)
    return model.dryRunLesson()
  }
}
