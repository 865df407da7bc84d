internal import ArgumentParser
internal import Language
internal import Platform
internal import Teaching

/// `pbftscope grade EXERCISE SUBMISSION…`: grades what students have handed in.
struct GradeCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "grade",
    abstract: "Grade submissions for an exercise.",
    discussion: """
      A submission is a text file with one command on each line, or a saved session of the exercise. In both, the \
      best branch counts. The commands count up to the first that the task forbids. Each submission runs in its own \
      simulation, in parallel with the others, and cannot read or write files.

      Each student gets one result. An unpacked download from Canvas, Moodle, Blackboard or Brightspace is \
      recognised by its names; otherwise each file or subfolder is one student. The layout, the number of students \
      and the files that are not graded are listed on stderr. If it is unclear who submitted what, nothing is graded.

      If a line could be a command or other text, and that changes the points, the result is marked for review. It \
      gets full marks if its plain commands solve the task, and otherwise the lower score.

      The exit code is 0 if every submission reached every goal, 1 if not (0 with --format exercism), and 2 for \
      an error in the exercise or the arguments, or an ambiguous layout.

      EXAMPLE:
        pbftscope grade exercises/02-two-two-partition submissions/
      """)

  @Argument(help: "An exercise file, or the name of a built-in exercise.", completion: .scenario)
  var exercise: String

  @Argument(
    help: "Submission files, or folders of them. Each student may have a subfolder.",
    completion: .file())
  var submissions: [String]

  @Option(help: "The format of the report.")
  var format = GradeReport.Format.text

  @Option(help: "How the files are named. Default: recognised from the names.")
  var layout: DownloadLayout?

  @Option(
    help: "Derive the seed from this name. Pass `file` to use each file's name.")
  var seedFrom: String?

  @Option(
    name: [.short, .long],
    help: "The file to write, or a folder if the format has one file per submission.",
    completion: .file())
  var output: String?

  func run() throws {
    let named: ScenarioName = ScenarioName(exercise, isOtherFile: couldBeSubmission)
    printNotes([named.remark].compactMap(\.self))
    let scenario: Scenario =
      try named.builtIn.map { try parseScenario($0.text, of: $0.path) } ?? readScenario(named.path)
    let localFiles: [String] = named.builtIn == nil ? [named.path] : []
    let startMilliseconds: Int = Self.unixTimeMilliseconds
    let original: Exercise
    let baseExercise: Exercise
    do throws(LanguageError) {
      original = try Exercise(scenario)
      baseExercise =
        if let seedFrom, seedFrom != "file" {
          try Exercise(scenario, seed: Seed.derivedFromName(seedFrom))
        } else { original }
    } catch { throw fail("\(named.path): \(error)") }
    let students: [Student] = try students(of: baseExercise, ignoring: localFiles)
    let scenarioToReseed: Scenario? = seedFrom == "file" ? scenario : nil
    let results: [StudentResult] = [Int].concurrently(students.count) {
      index in
      ProgressLine.report("grading student \(index + 1) of \(students.count)")
      return Self.grade(
        students[index], baseExercise, seeding: scenarioToReseed, original: original)
    }
    printNotes(results.flatMap(\.notes))
    for grade in results.map(\.grade) where !format.includesWarnings {
      printNotes(grade.warnings.map { "\(grade.submissionName): \($0)" })
    }
    let report: GradeReport = GradeReport(
      exerciseTitle: baseExercise.title,
      exerciseFile: named.builtIn.map { "\($0.path) (built in)" } ?? pathFromHome(named.path),
      grades: results.map(\.grade), startTime: startMilliseconds,
      endTime: Self.unixTimeMilliseconds)
    try write(report, fileStems: results.map(\.resultFileStem), sparing: localFiles + submissions)
    if format != .text || output != nil { printNotes([report.reviewSummary].compactMap(\.self)) }
    if format != .exercism, !report.grades.allSatisfy(\.hasFullMarks) { throw ExitCode(1) }
  }

  /// Returns whether a file that has the name of a built-in exercise may be a student's.
  private func couldBeSubmission(_ path: String) -> Bool {
    if ScenarioName.isSavedSession(path) { return true }
    guard path != exercise || !exercise.hasSuffix(scenarioExtension) else { return false }
    let file: String = SessionFile.absolutePath(of: path) + "/"
    return submissions.contains { file.hasPrefix(SessionFile.absolutePath(of: $0) + "/") }
  }

  /// Assigns the submitted files to students, and says how; throws if that is ambiguous.
  private func students(of baseExercise: Exercise, ignoring files: [String]) throws -> [Student] {
    var roster: Roster = try Roster(
      submissions, ignoring: files + [output].compactMap(\.self), layout: layout, for: baseExercise
    )
    printNotes(roster.warnings)
    if try mustGradeAsOneStudent(roster.students, baseExercise) {
      guard output == nil || !roster.hasSeveralNamedStudents else {
        throw fail("nothing was graded")
      }
      roster.mergeIntoOneStudent()
    }
    guard roster.ambiguities.isEmpty else {
      printNotes(roster.ambiguities)
      throw fail("nothing was graded")
    }
    guard !roster.students.isEmpty else {
      throw fail("\(submissions.joined(separator: ", ")): no submissions found")
    }
    if submissions.count > 1 || isFolder(submissions[0]) { printNotes(roster.summaryLines) }
    return roster.students
  }

  private static var unixTimeMilliseconds: Int { Int(Date().timeIntervalSince1970 * 1_000) }

  private func printNotes(_ notes: [String]) {
    StandardStreams.writeMessage(notes.map { "pbftscope: \($0)" }.joined(separator: "\n"))
  }

  /// Returns whether all files must be graded as one student's submission.
  ///
  /// This is necessary when the output, such as a Gradescope results file, can hold only one
  /// result.
  ///
  /// - Throws: If the single result would go to stdout, but several students submitted answers.
  private func mustGradeAsOneStudent(_ students: [Student], _ exercise: Exercise) throws -> Bool {
    guard format.isSingleSubmission else { return false }
    if let output {
      let isFile: Bool = output.lowercased().hasSuffix(".json") || FileIdentity(of: output) != nil
      guard isFile, !Self.isFolderPath(output) else { return false }
      if students.count > 1 {
        printNotes(["\(output) holds one result; to grade several students, give --output a folder"]
        )
      }
    } else if students.count(where: {
      $0.chooseSubmission(for: exercise).submissionKind == .answer
    }) > 1 {
      throw fail(
        "--format \(format.rawValue): this format has one file per submission; add --output FOLDER")
    }
    return true
  }

  private struct StudentResult: Sendable {
    let grade: Grade
    let resultFileStem: String
    let notes: [String]
  }

  /// Grades one student's submission.
  ///
  /// Pass the exercise's `scenario` to give the student a random seed of their own, derived from
  /// the submitted file's name. With nil, `baseExercise` is used unchanged.
  private static func grade(
    _ student: Student, _ baseExercise: Exercise, seeding scenario: Scenario?, original: Exercise
  )
    -> StudentResult
  {
    let chosenSubmission: Student.ChosenSubmission = student.chooseSubmission(for: baseExercise)
    var grade: Grade
    do throws(LanguageError) {
      var exercise: Exercise = baseExercise
      if let scenario {
        exercise = try Exercise(scenario, seed: Seed.derivedFromName(chosenSubmission.resultName))
      }
      grade = exercise.grade(
        chosenSubmission.submission, comparedWith: chosenSubmission.alternatives, and: original)
    } catch {
      let problem: String = "the exercise does not run with this submission's seed: \(error)"
      grade = baseExercise.grade(Submission(chosenSubmission.submission.name, unreadable: problem))
    }
    grade.student = student.name
    return StudentResult(
      grade: grade, resultFileStem: chosenSubmission.resultName, notes: chosenSubmission.notes)
  }

  private func write(_ report: GradeReport, fileStems: [String], sparing inputs: [String]) throws {
    guard format.isSingleSubmission, let output,
      report.grades.count > 1 || Self.isFolderPath(output)
    else {
      return try write(report, to: output, sparing: inputs)
    }
    try makeFolder(output)
    var fileNamer: ResultFileNamer = ResultFileNamer(
      in: output, submissionNames: fileStems,
      students: report.grades.map { $0.student ?? $0.submissionName })
    var failures: [String] = []
    for (index, grade) in report.grades.enumerated() {
      do throws(FileError) {
        try fileNamer.withUniquePath(forResultAt: index) { path throws(FileError) in
          let single = GradeReport(
            exerciseTitle: report.exerciseTitle, exerciseFile: report.exerciseFile, grades: [grade])
          try write(single, to: path, sparing: inputs)
        }
      } catch { failures.append(error.message) }
    }
    printNotes(failures)
    if !failures.isEmpty { throw ExitCode(2) }
  }

  private static func isFolderPath(_ path: String) -> Bool {
    path.hasSuffix("/") || isFolder(path)
  }

  private func write(_ report: GradeReport, to path: String?, sparing inputs: [String])
    throws(FileError)
  {
    let text: String = report.text(format, context: classroomMetadata)
    // Do not escape control characters in CSV output: its fields are already escaped, and its CR LF
    // line endings must stay intact.
    let escapedText: String = format == .csv ? text : escapingControlsExceptNewlines(text)
    guard let path else {
      guard let problem = StandardStreams.write(Array(escapedText.utf8), to: STDOUT_FILENO) else {
        return
      }
      throw FileError("stdout: the output is incomplete: \(problem)")
    }
    let file: OutputFile = try OutputFile(path, sparing: inputs)
    file.write(escapedText)
    try file.finishAndReport()
  }

  /// The submission's metadata for a `classroom50` report; empty for other formats.
  ///
  /// "Classroom 50" is an autograding service, which passes the metadata in environment variables.
  private var classroomMetadata: GradeReport.SubmissionMetadata {
    guard format == .classroom50 else { return [] }
    let environment = ProcessInfo.processInfo.environment
    func environmentValue(_ name: String, _ fallback: String) -> String {
      environment[name].flatMap { $0.isEmpty ? nil : $0 } ?? fallback
    }
    let commitURL = environmentValue("COMMIT_URL", "unknown")
    return [
      ("classroom", environmentValue("CLASSROOM", "unknown")),
      ("assignment", environmentValue("ASSIGNMENT", "unknown")),
      ("assignment_type", environmentValue("ASSIGNMENT_TYPE", "individual")),
      ("owner", environmentValue("OWNER", environmentValue("USERNAME", "unknown"))),
      ("submission", environmentValue("SUBMISSION_TAG", "submit/unknown")), ("commit", commitURL),
      ("release", environmentValue("RELEASE_URL", commitURL)),
      ("review", environmentValue("REVIEW_URL", commitURL)),
      ("datetime", StateFolder.utcTimestamp),
    ]
  }
}

extension GradeReport.Format: ExpressibleByArgument {}
