package import Language
package import Simulation

/// A saved session that a student submits as the solution to an exercise.
package struct SubmittedSession: Sendable {
  /// A line of the session that advanced the simulation by one or more steps.
  package struct StudentMove: Sendable {
    package let line: Int
    package let action: RecordedAction
    /// The step number that the simulation had reached when this move ended.
    package let endStep: Int

    package init(line: Int, action: RecordedAction, endStep: Int) {
      self.line = line
      self.action = action
      self.endStep = endStep
    }

    /// Returns the part of this move that lies in a range of steps, or nil if no part does.
    ///
    /// The range excludes `startStep` and includes `lastStep`.
    func trimmed(after startStep: Int, upTo lastStep: Int) -> StudentMove? {
      guard case .steps(let count) = action else {
        return startStep < endStep && endStep <= lastStep ? self : nil
      }
      let stepsInRange: Int = min(endStep, lastStep) - max(endStep - count, startStep)
      return stepsInRange > 0
        ? StudentMove(line: line, action: .steps(stepsInRange), endStep: min(endStep, lastStep))
        : nil
    }
  }

  /// A branch of the session, from the start of the task on.
  package struct Branch: Sendable {
    /// A phrase such as `main`, or `main up to step 80`.
    package let name: String
    package let moves: [StudentMove]

    package init(name: String, moves: [StudentMove]) {
      self.name = name
      self.moves = moves
    }

    /// Returns the branch, and also its beginning if the student has gone back on it to a step.
    package func withBeginning(upTo step: Int) -> [Branch] {
      guard step < moves.last?.endStep ?? 0 else { return [self] }
      let beginning: Branch = Branch(
        name: "\(name) up to step \(step)",
        moves: moves.compactMap { $0.trimmed(after: 0, upTo: step) })
      return [self, beginning]
    }
  }

  /// The submitted copy of the scenario, which is never run because the student may have edited it.
  package let scenario: Scenario
  private var tree: SessionTree
  /// The branch and step at which the student's task began; nil if it never did.
  private var taskStart: Moment?
  /// What is wrong with the submission, if anything.
  ///
  /// Either a line could not be read, or the saved timeline does not include the start of the task.
  package private(set) var problem: LanguageError?

  /// The maximum size in bytes of the scenario text that precedes the `session` line.
  private static let maxScenarioSize: Int = 200_000

  /// Parses a submitted session; nil if the text has no `session` header line.
  ///
  /// The header must start within the first `maxScenarioSize` bytes. Replica and client names are
  /// resolved against `configuration`, the original exercise's cluster.
  ///
  /// - Throws: `LanguageError` if the scenario or the `session` line cannot be read.
  package init?(_ text: String, in configuration: Configuration) throws(LanguageError) {
    guard let headerLineNumber = Self.sessionLineNumber(of: text) else { return nil }
    var lines: TextLines = TextLines(text)
    var scenarioText: String = ""
    while lines.lineNumber < headerLineNumber, let line = lines.next() {
      scenarioText += line + "\n"
    }
    scenario = try Scenario(parsing: scenarioText)
    guard let sessionHeader = scenario.session?.header else { return nil }
    tree = SessionTree(clientCount: configuration.clientCount)
    let vocabulary: Vocabulary = Vocabulary(configuration)
    do throws(LanguageError) {
      while let line = lines.next() {
        // Skip `check` and `checksum` lines. They make up most of an autosaved file, and cannot
        // reveal tampering because a student could recompute them.
        if line.utf8.starts(with: "check".utf8) || TextLines.isBlankOrComment(line) { continue }
        guard
          let entry = try sessionHeader.entry(in: line, number: lines.lineNumber, vocabulary).entry
        else {
          continue
        }
        // Ignore a last line that may have been cut short, because it could parse as a different
        // command. For example, `heal R1>R2` could become `heal`.
        guard lines.hadLineEnding || entry.isComplete(as: line, in: vocabulary) else { break }
        try tree.apply(entry, line: lines.lineNumber)
      }
    } catch { problem = error }
    taskStart = findTaskStart()
    let hasTask: Bool =
      taskStart.flatMap { tree.recordedActions(on: tree.position.branch, after: $0) } != nil
    if !hasTask, problem == nil {
      problem = LanguageError(
        line: headerLineNumber, column: 1,
        problem: "the session was saved on a branch where the task has not started; "
          + "start the exercise with Space (Enter in plain mode), solve it, and save again")
    }
  }

  /// The branches that could be the student's solution; those without the task's start have no moves.
  ///
  /// The one on the screen comes first. If the student had gone back on it, its beginning up to that
  /// step follows as a branch of its own.
  package var branches: some Sequence<Branch> {
    tree.keptBranches.lazy.flatMap { index -> [Branch] in
      let moves: [StudentMove] =
        taskStart.flatMap { tree.recordedActions(on: index, after: $0) } ?? []
      let whole = Branch(name: tree.name(of: index), moves: moves)
      return index == tree.position.branch ? whole.withBeginning(upTo: tree.position.step) : [whole]
    }
  }

  private static func sessionLineNumber(of text: String) -> Int? {
    var lines: TextLines = TextLines(text)
    var bytesRead: Int = 0
    while bytesRead <= maxScenarioSize, let line = lines.next() {
      bytesRead += line.utf8.count + 1
      let lineBytes: String.UTF8View = TextNormalizer.normalized(line).utf8
      if lineBytes.starts(with: "session ".utf8), lineBytes.dropFirst(8).first.map(isDigit) == true
      {
        return lines.lineNumber
      }
    }
    return nil
  }

  private static func isDigit(_ byte: UInt8) -> Bool { (0x30...0x39).contains(byte) }

  private func findTaskStart() -> Moment? {
    guard let taskLineIndex = scenario.exercise?.line,
      let lessonStopIndex = scenario.lessonStopLineIndices.firstIndex(of: taskLineIndex)
    else {
      return nil
    }
    // If the student skipped the exercise's introduction, the session does not record when the task
    // began. Assume step 0, unless the exercise has setup commands that had to run first.
    return tree.lessonStopPositions[lessonStopIndex + 1]
      ?? (scenario.commands.isEmpty ? Moment(branch: 0, step: 0) : nil)
  }
}
