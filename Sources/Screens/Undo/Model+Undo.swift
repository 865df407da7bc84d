internal import Explanations
internal import Language
internal import PBFT
internal import Questions
internal import Scenarios
internal import Search
internal import Simulation

/// Undoes the user's last command or question, and redoes it.
extension Model {
  mutating func undo() throws(InputRefusal) -> UpdateEffect {
    guard let target = undoTarget else {
      throw InputRefusal(nothingToUndoReason)
    }
    beginUndo()
    switch target {
    case .commands(.nextCommand): try beginSearch(.replayWithoutCommand(step: nil))
    case .commands(.steps(let steps)): try undo(steps)
    case .notes(let removal): try restoreNotes(removal)
    case .session: return .returnToEarlierSession
    }
    return .none
  }

  private var nothingToUndoReason: String {
    if history.branches[0].questions.first?.opensSession == true { return Self.firstQuestionReason }
    let isTask: Bool = lesson?.taskStopIndex != nil
    return "there is nothing to undo" + (isTask ? "; the faults belong to the exercise" : "")
  }

  private mutating func undo(_ steps: ActionLog<UndoableScreen>.Steps) throws(InputRefusal) {
    var name: String = self.name(of: steps)
    let branchCount: Int = history.branches.count
    do throws(CommandError) { try actionLog.undo(steps, in: &history) } catch {
      throw InputRefusal(error)
    }
    if history.branches.count == branchCount, case .action(let ownName?)? = steps.action?.activity {
      name = ownName
    }
    notice = Notice("undid \(name)")
    let screenBefore: UndoableScreen? = steps.action?.before.screen
    if let screenBefore { restore(screenBefore) }
    guard let question = steps.answeredQuestion else { return }
    // The next question should not inherit the replica that the user selected for this one.
    let earlierReplica: ReplicaID = screenBefore?.replicaBeforeSelecting ?? question.replica
    if screenBefore == nil || replica != earlierReplica { selectReplica(earlierReplica) }
  }

  private func name(of steps: ActionLog<UndoableScreen>.Steps) -> String {
    let (own, hasSetUp): ([Command], Bool) = actionLog.userCommands(of: steps, in: history)
    let question: AskedQuestion? = history.latestQuestion.flatMap {
      $0.start == steps.start ? $0 : nil
    }
    guard display.isPlainMode else {
      let parts = question.flatMap { $0.end <= steps.end && !$0.parts.isEmpty ? $0.parts : nil }
      let words = history.world(at: steps.start).phrase(
        for: parts ?? own.withoutSupportingRequests.map(QuestionPart.init))
      return "\"\(words)\"" + (hasSetUp ? " and its set-up" : "")
    }
    return Self.name(of: own, asking: question?.words ?? "", hasSetUp: hasSetUp)
  }

  /// Returns what plain mode calls some commands: the commands themselves, or else their question.
  static func name(of commands: [Command], asking words: String, hasSetUp: Bool) -> String {
    let setUp: String = hasSetUp ? " and its set-up" : ""
    guard commands.count > 4, !words.isEmpty else { return "`\(commands.summary)`" + setUp }
    let shortWords: String = words.count > 60 ? words.prefix(57) + "..." : words
    return "the question \"\(shortWords.escapingControlCharacters)\"" + setUp
  }

  private mutating func restore(_ screen: UndoableScreen) {
    cursor = screen.cursor
    display.isZoomed = screen.isZoomed
    if let tabState = screen.tabState { tabs[tab] = tabState }
  }

  // MARK: Redo

  /// Pauses, and notes the state that `redo` returns to.
  mutating func beginUndo() {
    isRunning = false
    if window?.showsCurrentStep != true { returnToTab() }
    actionLog.beginUndo(from: undoableState, in: history)
  }

  /// Whether `redo` would return to the session that the user has just left.
  package var canReturnToLaterSession: Bool { actionLog.undos.contains { $0.undoneState == nil } }

  mutating func redo() throws(InputRefusal) -> UpdateEffect {
    let undo: ActionLog<UndoableScreen>.Undo
    do throws(CommandError) { undo = try actionLog.takeLatestUndo(in: history) } catch {
      throw InputRefusal(error)
    }
    returnToTab()
    isRunning = false
    guard let state = undo.undoneState else { return .returnToLaterSession }
    if let (old, new) = undo.undoneEdit { try replace(old, with: new) }
    let deletion: TimeCommand?
    do throws(CommandError) { deletion = try undo.reverse(in: &history) } catch {
      throw InputRefusal(error)
    }
    if let deletion { try performHistoryCommand(deletion) }
    restore(state.screen)
    notice = Notice("the undo is reversed")
    return .none
  }

  mutating func listFaults() throws(InputRefusal) {
    guard !faultsToTakeBack.isEmpty else { throw InputRefusal(noFaultToTakeBackReason) }
    guard !display.isPlainMode else {
      throw InputRefusal("`faults` lists them, and `retract` removes one")
    }
    let items = faultsToTakeBack.reversed().map {
      FaultListWindow.Item(fault: $0, words: description(of: $0.commands))
    }
    window = FaultListWindow(items: items)
    suspendRun()
  }
}
