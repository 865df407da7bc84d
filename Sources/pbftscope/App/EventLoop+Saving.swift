internal import Language
internal import Platform
internal import Scenarios
internal import Screens
internal import Simulation
internal import Teaching

extension EventLoop {
  /// Runs the `:save` command.
  mutating func save(_ path: String) {
    let resolvedPath: String = SessionFile.absolutePath(of: path)
    do throws(FileError) {
      let backupRemark: String? = try SessionFile.save(
        model, on: scenario, to: resolvedPath, mayReplace: overwritableFiles.contains(resolvedPath))
      overwritableFiles.record(resolvedPath)
      model.recordSaveOfSession()
      let grade: Grade? = gradeOfSession
      if let grade, grade.hasFullMarks { model.recordSolution(commands: grade.commandCount) }
      let clauses: [String?] = [
        "saved: \(path), \(pluralised(model.history.stepCount, "step"))",
        grade.map(remark), backupRemark,
        "pbftscope \(shellQuoted(ScenarioName.argument(forFile: path))) opens it",
        remarkOnOtherParts,
      ]
      model.showNotice(clauses.compactMap(\.self).joined(separator: "; "))
    } catch {
      model.showFileError(error.message)
    }
  }

  /// Opens the prompt with the first of `session.pbft`, `session-2.pbft` and so on that is free.
  mutating func promptToSave() {
    var name: String = "session.pbft"
    var number: Int = 1
    var status = stat()
    while lstat(name, &status) == 0 {
      number += 1
      name = "session-\(number).pbft"
    }
    model.openPrompt(example: FileCommand.save(name).text)
  }

  /// What `grade` gives the session, if that is an exercise.
  private var gradeOfSession: Grade? {
    guard let exercise = try? Exercise(scenario) else { return nil }
    let text: String = SessionFile.text(of: model, on: scenario)
    return exercise.grade(Submission("", parsing: text, in: exercise.history.world))
  }

  private func remark(on grade: Grade) -> String {
    let branch: String =
      model.history.branches.count > 1 ? grade.branch.map { " on branch \($0)" } ?? "" : ""
    let problem: String = grade.submissionError.map { " (\($0.text))" } ?? ""
    return "it scores \(grade.points) of \(pluralised(grade.maxPoints, "point"))\(branch)\(problem)"
  }

  /// Warns that a file holds one session, if the list of parts holds more.
  private var remarkOnOtherParts: String? {
    let count: Int = model.partCountBeyondSession
    return count == 0
      ? nil : "it lacks \(pluralised(count, "part")) of the list, which `export NAME.pbft` keeps"
  }
}
