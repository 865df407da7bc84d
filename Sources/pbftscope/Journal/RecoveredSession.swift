internal import Language
internal import Scenarios
internal import Screens
internal import Simulation

/// A session to resume, read from a saved file or an autosave journal.
///
/// A truncated or unparsable last line is ignored with a warning.
struct RecoveredSession {
  let loadedRun: SessionFile.LoadedRun
  /// Warnings about a damaged last line or a replay that differs from the recording.
  let warnings: [String]
  /// Whether new steps can be appended to the session's file.
  ///
  /// If not, that file is left unchanged and the steps go into a new autosave file.
  let isAppendable: Bool

  init(of file: JournalFile, limit: Int, by read: SessionReadFunction = readWithoutScreen)
    throws(FileError)
  {
    let input: InputFile = try InputFile(file.path, expected: "a session")
    let decodedFile: FileText = try FileText(reading: input)
    let loadedSession: SessionReader.LoadedSession?
    var damageWarnings: [String] = []
    do throws(SessionProblem) {
      var reader: SessionReader = SessionReader(decodedFile.text, stepLimit: limit)
      loadedSession = try read(&reader) ? reader.loadedSession : nil
    } catch {
      // Tolerate a syntax error in the last line. A power cut may have corrupted that line, even
      // though it ends in a newline and so looks complete.
      guard let validPart = error.loadedPart, error.column != nil,
        error.line == decodedFile.text.utf8.count(where: { $0 == 0x0A })
      else {
        throw SessionFile.fileError(file.path, error) {
          "`pbftscope \(shellQuoted(file.path)) --to-line \($0)`"
        }
      }
      loadedSession = validPart
      damageWarnings = ["line \(error.line): ignored the last line: \(error.problem)"]
    }
    guard let loadedSession else { throw SessionFile.cancelledError(file.path) }
    loadedRun = SessionFile.LoadedRun(loadedSession)
    warnings = damageWarnings + loadedRun.report.lines
    // New steps can be appended only if replaying the file reproduced the saved run. Otherwise the
    // step numbers in the file would not match those in memory.
    isAppendable =
      input.isStoredAsUTF8 && !decodedFile.hasInvalidBytes && damageWarnings.isEmpty
      && loadedRun.session?.ignoredLastLine == nil
      && loadedRun.report.matchesSavedRun
    file.endsMidLine = decodedFile.text.utf8.last != 0x0A
  }

  /// Whether the file contains the complete `session` heading, which separates the scenario from
  /// the user's recorded steps.
  ///
  /// Without that heading, appended steps would be read as part of the scenario.
  static func hasSessionHeader(_ file: JournalFile) throws(FileError) -> Bool {
    let input: InputFile = try InputFile(file.path, expected: "a session")
    return Session.hasSessionHeader(
      in: String(decoding: try input.peek(TextLimits.maxFileSize), as: UTF8.self))
  }
}
