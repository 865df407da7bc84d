internal import Language
internal import Scenarios
internal import Screens
internal import Simulation

extension EventLoop {
  /// Runs the `:save` command.
  mutating func save(_ path: String) {
    let resolvedPath: String = SessionFile.absolutePath(of: path)
    do throws(FileError) {
      let backupRemark: String? = try SessionFile.save(
        model, on: scenario, to: resolvedPath, mayReplace: overwritableFiles.contains(resolvedPath))
      overwritableFiles.record(resolvedPath)
      model.recordSaveOfSession()
      let clauses: [String?] = [
        "saved: \(path), \(pluralised(model.history.stepCount, "step"))", backupRemark,
        "pbftscope \(shellQuoted(path)) opens it", remarkOnOtherParts,
      ]
      model.showNotice(clauses.compactMap(\.self).joined(separator: "; "))
    } catch {
      model.showFileError(error.message)
    }
  }

  /// Warns that a file holds one session, if the list of parts holds more.
  private var remarkOnOtherParts: String? {
    let count: Int = model.partCountBeyondSession
    return count == 0
      ? nil : "it lacks \(pluralised(count, "part")) of the list, which `export NAME.pbft` keeps"
  }
}
