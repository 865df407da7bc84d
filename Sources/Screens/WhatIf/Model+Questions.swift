internal import Language
internal import PBFT
internal import Scenarios
internal import Search
internal import Simulation

/// Asks "what if", and records the question in the history.
extension Model {
  mutating func toggleWhatIfMenu() {
    guard !(window is WhatIfWindow) else { return overlay = nil }
    let menu: WhatIfWindow = WhatIfWindow(about: selection, in: self)
    if overlay == nil, let id = selection.replica { selectReplica(id) }
    (window, isRunning) = (menu, false)
  }

  /// The question that `O` answers and `U` takes back; a lesson's next stop ends it.
  var currentQuestion: AskedQuestion? {
    history.currentQuestion.flatMap { $0.opensSession || $0.start >= stepOfLatestStop ? $0 : nil }
  }

  /// Records a command that a key or the prompt has just given.
  mutating func recordQuestion(_ command: Command, after start: Int) {
    switch command {
    case .step, .run, .runUntil: return
    default: break
    }
    var question: AskedQuestion = AskedQuestion(
      command.isWorkload ? "" : command.text, after: start, upTo: history.step, at: replica)
    question.client = command.affectedClient
    // Choosing the VIEW-CHANGEs belongs to the question that has begun the view change.
    let isChoice: Bool =
      command.reference != nil && tab == .viewChange
      && history.latestQuestion.map { $0.isTakenBackWhole && !$0.isAnswered } == true
    record(question, isRequestOrRepair: !command.isFault || isChoice)
  }

  private mutating func record(_ question: AskedQuestion, isRequestOrRepair: Bool) {
    history.ask(question, isRequestOrRepair: isRequestOrRepair, since: stepOfLatestStop)
    playback.hasOwnWork = true
  }

  /// Performs all of a menu entry's commands or none, and closes the menu if they succeed.
  mutating func ask(_ plan: PlannedQuestion) {
    if plan.commands.count == 1, plan.commands[0].isPlanned {
      return performPlanned(plan.commands[0])
    }
    let work: PendingWork = PendingWork(plan.commands[0], in: history)
    let warning: String? = history.warning(before: .command(plan.commands[0]))
    guard var question = perform(plan) else { return }
    // A single fault can be taken back like any other.
    question.isTakenBackWhole = history.faults.last?.commands != plan.commands
    // An entry that only sends requests is a question of its own.
    record(question, isRequestOrRepair: !plan.commands.contains { $0.isFault || $0.isWorkload })
    playback.undoLog.record(from: question.start, in: history)
    for command in plan.commands { leaveTour(unlessItExpects: command) }
    (overlay, isRunning) = (nil, false)
    showCommandNotice(plan.commands.summary, warning ?? plan.remark ?? hint(.outcome), work)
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
      plan.words, after: history.step, upTo: copy.step, at: replica)
    (question.setUp, question.settings) = (setUp, plan.settings.map(\.keyword))
    question.client = plan.ownCommands.compactMap(\.affectedClient).first
    history = copy
    return question
  }

  /// Applies the first entry that accounts for a text, or lists candidates, as `what-if` does.
  mutating func ask(_ text: String, _ printLine: (String) -> Void) -> UpdateEffect {
    let menu: WhatIfWindow = WhatIfWindow(about: selection, in: self, searching: text)
    guard let item = menu.selectedItem, menu.listing.isExact else {
      let candidates: ArraySlice<MenuItem> = menu.items.prefix(menu.listing.isInvalid ? 0 : 7)
      if !candidates.isEmpty { printLine("the nearest entries:") }
      for item in candidates { printLine("  " + item.words(in: world)) }
      showError(
        "nothing was applied: "
          + (menu.listing.problem ?? "no entry accounts for all of this; `fault-menu` lists them"))
      return .none
    }
    printLine("what if: \(item.words(in: world))")
    let before: (moment: Moment, world: World) = stateSnapshot
    defer { refreshDerivedState(before) }
    return withContext { menu.apply(&$1) }
  }
}
