internal import Language
internal import Scenarios
internal import Screens

/// Writes the journals, and keeps any that fails until it can be written.
extension EventLoop {
  /// Why the current session or an earlier one is not written; nil if all are.
  var autosaveProblem: String? {
    journal?.lastWriteError ?? unwrittenJournals.first?.lastWriteError
  }

  /// Whether the work is not autosaved, although the user has not turned that off.
  var cannotAutosave: Bool { autosaveProblem != nil || lacksStateFolder }

  /// Autosaves new commands and the list of solved exercises, and shows a notice when autosave
  /// fails or recovers.
  mutating func writeJournal(isLast: Bool = false) {
    writeJournals(isLast: isLast)
    if let problem = autosaveProblem, !hasReportedAutosaveFailure {
      model.showFileError("autosave is paused: \(problem)")
    } else if autosaveProblem == nil, hasReportedAutosaveFailure {
      model.showBackgroundNotice("autosave works again, and no steps were lost")
    }
    hasReportedAutosaveFailure = autosaveProblem != nil
    if let autosaveFolder,
      let problem = solvedExercisesFile?.merge(
        &model.scenarioLibrary.solvedExercises, in: autosaveFolder)
    {
      model.showFileError(problem)
    }
  }

  /// Finishes the current session's journal, or keeps it to try again.
  ///
  /// Returns text that says whether the session was saved, for the caller to append to its next
  /// notice. The text is empty if there is nothing to report.
  mutating func closeJournal() -> String {
    writeJournals(isLast: true)
    guard let journal else { return "" }
    if let problem = journal.lastWriteError {
      unwrittenJournals.append(journal)
      return "; the latest steps are not autosaved yet: \(problem)"
    }
    return journal.isFullySaved ? "; the previous session is saved (pbftscope resume --list)" : ""
  }

  /// Syncs the journal to disk, which can wait until the user has seen the reply.
  func syncJournal() { journal?.sync(isThrottled: model.tickInterval != nil) }

  mutating func writeJournals(isLast: Bool) {
    defer { model.scenarioLibrary.isAutosaveFailing = cannotAutosave }
    guard let journal else { return }
    // The user may have returned to a session that was left unwritten.
    unwrittenJournals.removeAll { $0 === journal }
    let unwrittenCount: Int = unwrittenJournals.count
    for earlier in unwrittenJournals { earlier.writePendingLines(isLast: isLast) }
    unwrittenJournals.removeAll { $0.lastWriteError == nil }
    // `resume` opens the journal that was written last.
    if unwrittenJournals.count < unwrittenCount { journal.makeNewest() }
    journal.savedFile = savedFiles.latest ?? journal.savedFile
    journal.record(model, isLast: isLast)
    model.scenarioLibrary.isAutosaved = autosaveProblem == nil
  }
}
