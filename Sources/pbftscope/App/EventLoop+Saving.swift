internal import Language
internal import Platform
internal import Scenarios
internal import Screens
internal import Simulation
internal import Teaching

/// Saves the session, and chooses the name that Ctrl-S offers.
extension EventLoop {
  /// Runs the `:save` command.
  mutating func save(_ path: String) {
    let resolvedPath: String = SessionFile.absolutePath(of: path)
    do throws(FileError) {
      let remarks: FileRemarks =
        try flushJournal(at: resolvedPath) ? FileRemarks() : writeSession(to: resolvedPath)
      let grade: Grade? = gradeOfSession
      if let grade, grade.hasFullMarks { model.recordSolution(commands: grade.commandCount) }
      let clauses: [String?] = [
        "saved: \(path), \(pluralised(model.history.stepCount, "step"))",
        grade.map(remark), remarks.onBackup,
        "pbftscope \(shellQuoted(ScenarioName.argument(forFile: path))) opens it", remarks.onList,
      ]
      model.showNotice(clauses.compactMap(\.self).joined(separator: "; "))
    } catch {
      model.showFileError(error.message)
    }
  }

  /// What the user should know of a file that has just been saved.
  private struct FileRemarks {
    var onBackup: String?
    var onList: String?
  }

  /// Returns false unless the path is that of a resumed file, which is the session's journal.
  private mutating func flushJournal(at path: String) throws(FileError) -> Bool {
    guard let journal, journal.pathOfUsersFile == path else { return false }
    journal.flush(model)
    // The file may have been deleted, and the journal has then moved to the state folder.
    guard journal.pathOfUsersFile == path else { return false }
    if let problem = journal.lastWriteError { throw FileError(problem) }
    model.recordSaveOfList()
    savedFiles.forgetLatest()
    return true
  }

  private mutating func writeSession(to path: String) throws(FileError) -> FileRemarks {
    let old: SavedFiles.Contents? = savedFiles.contents(of: path)
    // While autosave fails, no journal has the notes of the earlier sessions.
    let hasList: Bool = old?.list != nil || (cannotAutosave && model.parts.hasUsersWords)
    let text: String = SessionFile.text(of: model, on: scenario, withList: hasList)
    let losesNothing: Bool = old?.isPart(of: model.history, model.parts) ?? false
    let backupRemark: String? = try SessionFile.save(
      text, to: path, mayReplace: old != nil, keepsOldFile: !losesNothing)
    let contents = SavedFiles.Contents(
      work: SessionWork(model.history), list: hasList ? model.parts : nil)
    savedFiles.record(path, text: text, contents)
    if hasList { model.recordSaveOfList() } else { model.recordSaveOfSession() }
    return FileRemarks(onBackup: backupRemark, onList: hasList ? nil : remarkOnOtherParts)
  }

  mutating func promptToSave() { model.openPrompt(example: FileCommand.save(nameToOffer).text) }

  /// The file that the session was last saved to or was resumed from, or else a free name.
  var nameToOffer: String {
    let latest: String? = savedFiles.latest.map(\.path).flatMap {
      let isUsable: Bool = savedFiles.contents(of: $0) != nil || access($0, F_OK) != 0
      return isUsable && !(StateFolder()?.contains(path: $0) ?? false) ? $0 : nil
    }
    let resumed: String? = journal?.lastWriteError == nil ? journal?.pathOfUsersFile : nil
    return (latest ?? resumed).map { pathFromHome(relativePath(of: $0)) } ?? Self.freeName
  }

  /// The first of `session.pbft`, `session-2.pbft` and so on that no file has.
  private static var freeName: String {
    var name: String = "session.pbft"
    var number: Int = 1
    var status = stat()
    while lstat(name, &status) == 0 {
      number += 1
      name = "session-\(number).pbft"
    }
    return name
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

  /// Warns that a file holds one session, if the user has made a list of parts that holds more.
  private var remarkOnOtherParts: String? {
    let count: Int = model.parts.hasUsersWords ? model.partCountBeyondSession : 0
    return count == 0
      ? nil : "it lacks \(pluralised(count, "part")) of the list, which `export NAME.pbft` keeps"
  }
}
