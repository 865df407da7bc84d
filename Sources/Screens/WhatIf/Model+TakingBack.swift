internal import Language
internal import PBFT
internal import Search
internal import Simulation

/// Takes back a command, a question, or the session that was opened for one.
extension Model {
  mutating func takeBack() -> UpdateEffect {
    let question: AskedQuestion? = currentQuestion
    let isExercise: Bool = lesson?.taskStopIndex != nil
    if upcomingCommand != nil {
      beginSearch(.replayWithoutCommand(step: nil))
    } else if playback.hasEarlierSession,
      question?.opensSession ?? (lesson != nil || history.faults.isEmpty)
    {
      return .returnToEarlierSession
    } else if question?.opensSession == true {
      showError("this question began the session; `pbftscope resume --list` lists earlier ones")
    } else if let question, question.isTakenBackWhole || isExercise || isRepair(question) {
      takeBack(question)
    } else {
      offerToTakeBack(faultsToTakeBack)
    }
    return .none
  }

  private func isRepair(_ question: AskedQuestion) -> Bool {
    !question.words.isEmpty && !history.commands(of: question).own.contains(where: \.isFault)
  }

  /// Lets the user pick a fault to replay the run without; plain mode takes the latest.
  private mutating func offerToTakeBack(_ faults: [InjectedFault]) {
    guard let latest = faults.last else {
      return showError(
        history.faults.isEmpty
          ? "there is no fault to take back on this branch"
          : "you have given no command to take back; the faults belong to the exercise")
    }
    if display.isPlainMode { return beginSearch(.replayWithoutCommand(step: latest.step)) }
    (window, isRunning) = (UndoFaultWindow(faults: faults.reversed()), false)
  }

  /// Returns to the state before a question, on a branch that goes on without it.
  private mutating func takeBack(_ question: AskedQuestion) {
    let (own, setUp): ([Command], [Command]) = history.commands(of: question)
    let commands: [Command] = own.isEmpty ? setUp : own
    do throws(CommandError) {
      history = try history.forked(
        at: question.start, named: Branch.takenBackPrefix + (commands.first ?? .step).branchName)
    } catch { return showError(error.description) }
    (overlay, isRunning) = (nil, false)
    selectReplica(question.replica)
    if tab == .viewChange, cursor.sequence != nil, !world.clusterView.isChanging {
      cursor.tab = .cluster
    }
    let more: String = own.isEmpty || setUp.isEmpty ? "" : " and its set-up"
    let name: String =
      commands.count > 4 && !question.words.isEmpty
      ? "the question \"\(question.words.count > 60 ? question.words.prefix(57) + "..." : question.words)\""
        .escapingControlCharacters
      : "`\(commands.summary)`"
    notice = Notice("took back \(name)\(more); \(hint(.question))")
  }
}

extension SharedState {
  var stepOfLatestStop: Int {
    lesson.flatMap { lesson in
      lesson.latestStopIndex(in: history).map { lesson.reachedStops[$0].step }
    } ?? 0
  }

  /// The faults on this branch, without those that are part of an exercise's task.
  var faultsToTakeBack: [InjectedFault] {
    history.faults.filter { lesson?.taskStopIndex == nil || $0.step > stepOfLatestStop }
  }
}
