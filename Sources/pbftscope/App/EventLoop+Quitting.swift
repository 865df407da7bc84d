internal import ArgumentParser
internal import Language
internal import Scenarios
internal import Screens
internal import Simulation

/// Keeps quitting from dropping work that no file has.
extension EventLoop {
  /// The work that the user was last asked to save.
  struct OfferedWork: Equatable {
    let session: SessionWork
    let parts: [PartList.Entry]
  }

  /// Whether the user has notes or edits of the list that are neither in a journal nor in another file.
  var hasUnsavedWords: Bool { cannotAutosave && model.parts.unsavedWork != nil }

  private var hasUnsavedSteps: Bool {
    let saved: SessionWork? = savedFiles.latest.flatMap { savedFiles.contents(of: $0.path)?.work }
    return cannotAutosave && model.playback.hasOwnWork && saved != SessionWork(model.history)
  }

  /// Offers to save elsewhere if autosave fails, once for the same work; returns whether it does.
  mutating func offerToSaveBeforeQuitting() -> Bool {
    writeJournal(isLast: true)
    let work = OfferedWork(session: SessionWork(model.history), parts: model.parts.entries)
    guard hasUnsavedWords || hasUnsavedSteps, work != offeredWork else { return false }
    offeredWork = work
    let command: String = FileCommand.save(nameToOffer).text
    if model.display.isPlainMode {
      model.showNotice("your work is not autosaved; give `\(command)`, or `quit` again to drop it")
    } else {
      model.suggest(
        command,
        because:
          "Your work is not autosaved. Enter saves it here. To drop it, press Esc and quit again."
      )
    }
    return true
  }

  /// Autosaves the sessions for the last time, prunes the journals, and says on stderr where the work is.
  ///
  /// The message appears once the terminal has been restored.
  mutating func autosaveBeforeExit() {
    writeJournals(isLast: true)
    autosaveFolder?.prune()
    if let messageAtExit { StandardStreams.writeMessage("pbftscope: \(messageAtExit)") }
  }

  /// Ends the program with exit code 2 if words of the user's are in no file.
  func requireSavedWords() throws { if hasUnsavedWords { throw ExitCode(2) } }

  var messageAtExit: String? {
    if hasUnsavedWords { return messageWithUnsavedNotes }
    if let autosaveProblem { return "the latest steps were not autosaved: \(autosaveProblem)" }
    guard let work = model.parts.unsavedWork, let path = journal?.pathInFolder else { return nil }
    return """
      your work is in a journal: \(work). To continue, run
        \(resumeCommand(for: path))
      There, `:export NAME.pbft` keeps it as a lecture.
      """
  }

  /// The terminal is the last place in which the words can be kept.
  private var messageWithUnsavedNotes: String {
    let problem: String = autosaveProblem ?? "there is no folder for journals"
    let words: [String] = model.parts.unsavedWords.map { "  " + $0.escapingControlCharacters }
    return
      (["the latest steps were not autosaved: \(problem)", "These words are in no file:"] + words)
      .joined(separator: "\n")
  }
}
