internal import Language
internal import Search
internal import Simulation

/// The `take-back` command of plain mode, on whose exact meaning scripts depend.
///
/// Unlike the undo key, it takes back a question with all its follow-ups, and replays the run
/// without a single fault.
extension Model {
  static let firstQuestionReason: String =
    "this question began the session; `pbftscope resume --list` lists earlier ones"

  mutating func takeBack() throws(InputRefusal) -> UpdateEffect {
    let question: AskedQuestion? = currentQuestion
    let isExercise: Bool = lesson?.taskStopIndex != nil
    beginUndo()
    if upcomingCommand != nil {
      try beginSearch(.replayWithoutCommand(step: nil))
    } else if playback.hasEarlierSession,
      question?.opensSession ?? (lesson != nil || history.faults.isEmpty)
    {
      return .returnToEarlierSession
    } else if question?.opensSession == true {
      throw InputRefusal(Self.firstQuestionReason)
    } else if let question, question.isTakenBackWhole || isExercise || hasNoFault(question) {
      try takeBack(question)
    } else if let fault = faultsToTakeBack.last {
      try beginSearch(.replayWithoutCommand(step: fault.step))
    } else {
      throw InputRefusal(noFaultToTakeBackReason)
    }
    return .none
  }

  private func hasNoFault(_ question: AskedQuestion) -> Bool {
    !question.parts.isEmpty && !history.commands(of: question).own.contains(where: \.isFault)
  }

  /// Returns to the state before a question, on a branch that goes on without it.
  private mutating func takeBack(_ question: AskedQuestion) throws(InputRefusal) {
    let (own, setUp): ([Command], [Command]) = history.commands(of: question)
    let commands: [Command] = own.isEmpty ? setUp : own
    do throws(CommandError) {
      history = try history.forked(
        at: question.start, named: .without(commands.first ?? .step))
    } catch { throw InputRefusal(error) }
    selectReplica(question.replica)
    if tab == .viewChange, cursor.sequence != nil, !world.clusterView.isChanging {
      cursor.tab = .cluster
    }
    let hasSetUp: Bool = !own.isEmpty && !setUp.isEmpty
    notice = Notice(
      "took back " + Self.name(of: commands, asking: question.words, hasSetUp: hasSetUp))
  }
}

extension SharedState {
  var noFaultToTakeBackReason: String {
    history.faults.isEmpty
      ? "there is no fault to take back on this branch"
      : "you have given no command to take back; the faults belong to the exercise"
  }

  /// The faults on this branch, without those that are part of an exercise's task.
  var faultsToTakeBack: [InjectedFault] {
    history.faults.filter { lesson?.taskStopIndex == nil || $0.step > stepOfLatestStop }
  }
}
