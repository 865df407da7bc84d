internal import Language
internal import PBFT
internal import Scenarios
internal import Search
internal import Simulation

/// Asks "what if", and records the question in the history.
extension Model {
  mutating func toggleWhatIfMenu() {
    guard !(window is WhatIfWindow) else { return returnToTab() }
    let menu: WhatIfWindow = WhatIfWindow(
      about: selection, in: self, afterQuestionAt: stepOfAnsweredQuestion)
    if tabTakesKeys, let id = selection.replica { selectReplica(id) }
    window = menu
    suspendRun()
  }

  /// The step at which the question of the shown outcome had all its commands.
  private var stepOfAnsweredQuestion: Int? {
    guard shownOutcome != nil else { return nil }
    let lastCommand: Int = history.stepOfLastCommand(upTo: history.step) ?? 0
    let step: Int = max(currentQuestion?.end ?? 0, lastCommand, stepOfLatestStop)
    return step < history.step ? step : nil
  }

  /// Records a command that a key or the prompt has just given.
  mutating func recordQuestion(_ command: Command, after start: Int) {
    guard command.role != .neither || command.isWorkload else { return }
    var question: AskedQuestion = AskedQuestion(
      command.isWorkload ? [] : [QuestionPart(command)], after: start, upTo: history.step,
      at: replica)
    question.client = command.affectedClient
    // Choosing the VIEW-CHANGEs belongs to the question that has begun the view change.
    let isChoice: Bool =
      command.reference != nil && tab == .viewChange
      && history.latestQuestion.map { $0.isTakenBackWhole && !$0.isAnswered } == true
    record(question, isFollowUp: !command.isFault || isChoice)
  }

  private mutating func record(_ question: AskedQuestion, isFollowUp: Bool) {
    history.ask(question, isRequestOrRepair: isFollowUp, since: stepOfLatestStop)
    noteUserAction()
  }

  /// Performs all of a menu entry's commands or none, and closes the menu if they succeed.
  mutating func ask(_ plan: PlannedQuestion) {
    if let step = plan.joinsQuestionAt { history.seek(step) }
    if plan.commands.count == 1, plan.commands[0].isPlanned {
      return performPlanned(plan.commands[0])
    }
    let work: PendingWork = PendingWork(plan.commands[0], in: history)
    let warning: String? = history.warning(before: .command(plan.commands[0]))
    guard var question = perform(plan) else { return }
    // A single fault can be taken back like any other.
    question.isTakenBackWhole = history.faults.last?.commands != plan.commands
    // An entry that only sends requests is a question of its own.
    let isRepair: Bool = !plan.commands.contains { $0.isFault || $0.isWorkload }
    record(question, isFollowUp: isRepair || plan.joinsQuestionAt != nil)
    playback.undoLog.record(from: question.start, in: history)
    for command in plan.commands { leaveTour(unlessItExpects: command) }
    returnToTab()
    let remark: String? = warning ?? plan.remark ?? (playback.isSuspended ? nil : hint(.outcome))
    showCommandNotice(plan.commands.summary, remark, work)
    pauseIfCommandsStopRun(after: question.start)
  }

  /// Gives a plan's commands and returns the question to record, or shows why one is rejected.
  mutating func perform(_ plan: PlannedQuestion) -> AskedQuestion? {
    var (copy, setUp): (History, [ClosedRange<Int>]) = (history, [])
    for (index, command) in plan.commands.enumerated() {
      var first: Int = copy.step + 1
      // The plan was tried without the breakpoints and the commands that lie ahead.
      var operation: ResumableOperation = ResumableOperation(
        command, ignoring: copy.breakpoints, onOwnWay: true)
      do throws(CommandError) { try operation.finish(in: &copy) } catch {
        showError(error.description)
        return nil
      }
      guard !plan.ownIndices.contains(index), first <= copy.step else { continue }
      if setUp.last?.upperBound == first - 1 { first = setUp.removeLast().lowerBound }
      setUp.append(first...copy.step)
    }
    // If a longer question begins with the same commands, its others must not be replayed.
    if copy.latestQuestion?.end ?? 0 > copy.step {
      copy = (try? copy.forked(at: copy.step, named: nil)) ?? copy
    }
    var question: AskedQuestion = AskedQuestion(
      plan.parts, after: history.step, upTo: copy.step, at: replica)
    (question.setUp, question.settings) = (setUp, plan.settings.map(\.keyword))
    question.client = plan.ownCommands.compactMap(\.affectedClient).first
    history = copy
    return question
  }

  /// In plain mode, these words take the place of the menu's field for when a fault happens.
  static let duringQuestionSuffix: String = "during the last question"

  /// Applies the first entry that accounts for a text, or lists candidates, as `what-if` does.
  mutating func ask(_ text: String, _ printLine: (String) -> Void) -> UpdateEffect {
    let isDuringQuestion: Bool = text.lowercased().hasSuffix(" " + Self.duringQuestionSuffix)
    let words: String =
      isDuringQuestion ? String(text.dropLast(Self.duringQuestionSuffix.count + 1)) : text
    var menu: WhatIfWindow = WhatIfWindow(
      about: selection, in: self, searching: words, afterQuestionAt: stepOfAnsweredQuestion)
    if isDuringQuestion {
      guard stepOfAnsweredQuestion != nil else {
        showError("nothing was applied: no question has just been answered; \(hint(.outcome))")
        return .none
      }
      withContext { menu.change(.when, by: 1, &$1) }
      _ = menu.refresh(from: self)
    }
    guard let item = menu.selectedItem, menu.listing.isExact else {
      let candidates: ArraySlice<MenuItem> = menu.items.prefix(menu.listing.isInvalid ? 0 : 7)
      if !candidates.isEmpty { printLine("the nearest entries:") }
      for item in candidates { printLine("  " + item.words(in: world)) }
      let advice: String = "`fault-menu` lists the entries"
      let remark: String = menu.listing.unreadWordsRemark ?? "no entry accounts for all of this"
      showError("nothing was applied: " + (menu.listing.problem ?? "\(remark); \(advice)"))
      return .none
    }
    printLine("what if: \(item.words(in: menu.earlierWorld ?? world))")
    let before: (moment: Moment, world: World) = stateSnapshot
    defer { refreshDerivedState(before) }
    return withContext { menu.apply(&$1) }
  }
}
