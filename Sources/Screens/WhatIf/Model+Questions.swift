internal import Evidence
internal import Language
internal import PBFT
internal import Search
internal import Simulation

/// The commands of one "what if", which are taken back together.
struct AskedQuestion: Sendable {
  let steps: ClosedRange<Int>
  /// The ID of the branch that stores the last of the steps.
  let branchID: Int
  let selectedReplica: ReplicaID
  /// Once its outcome has been asked for, later requests are no part of the question.
  let isClosed: Bool
}

/// Asks "what if", and takes the question back.
extension Model {
  mutating func toggleWhatIfMenu() {
    guard !(window is WhatIfWindow) else { return overlay = nil }
    let menu: WhatIfWindow = WhatIfWindow(about: selection, in: self)
    if overlay == nil, let id = selection.replica { selectReplica(id) }
    (window, isRunning) = (menu, false)
  }

  /// Performs all of a menu item's commands or none, and closes the menu if they succeed.
  mutating func ask(_ commands: [Command], explanation: String?) {
    let start: Int = history.step
    guard performCommands(commands, explaining: explanation ?? hint(.outcome)) else { return }
    overlay = nil
    // A single fault can be taken back like any other.
    if history.faults.last?.commands != commands, commands.count > 1 {
      rememberQuestion(after: start, isClosed: false)
    }
  }

  /// Applies the menu's best match for a text, as `what-if` does in plain mode.
  mutating func ask(_ text: String, _ printLine: (String) -> Void) -> UpdateEffect {
    let menu: WhatIfWindow = WhatIfWindow(about: selection, in: self, searching: text)
    if let item = menu.selectedItem { printLine("what if: \(item.text(in: world))") }
    let before: (moment: Moment, world: World) = stateSnapshot
    defer { refreshDerivedState(before) }
    return withContext { menu.apply(&$1) }
  }

  /// Sends a request if the latest command would otherwise show nothing, and notes the question.
  ///
  /// Returns a remark on any request that it has sent.
  mutating func prepareOutcome() -> String? {
    var remark: String?
    let start: Int? =
      currentQuestion.map { $0.steps.lowerBound - 1 }
      ?? history.faults.last.flatMap { playback.undoLog.start(ofCommandAt: $0.step, in: history) }
    let followsCommand: Bool = history.recordedAction(after: history.step - 1)?.isCommand == true
    if followsCommand || history.step == 0, history.step == history.end, world.isAtRest,
      world.loadInterval == nil,
      lesson == nil || start != nil && lesson?.taskStopIndex == nil, world.violations.isEmpty
    {
      sendNewRequest()
      remark = "no request was waiting, so a client has sent one"
    }
    if let start, currentQuestion?.isClosed != true {
      rememberQuestion(after: start, isClosed: true)
    }
    return remark
  }

  private mutating func rememberQuestion(after start: Int, isClosed: Bool) {
    guard let last = history.recordedCommands(upTo: history.step).last?.step, last > start else {
      return
    }
    let question: AskedQuestion = AskedQuestion(
      steps: (start + 1)...last,
      branchID: history.branches[history.indexOfBranch(storing: last)].id,
      selectedReplica: currentQuestion?.selectedReplica ?? replica, isClosed: isClosed)
    playback.questions.append(question)
  }

  /// The latest question on this branch, unless the user has injected another fault since.
  var currentQuestion: AskedQuestion? {
    let question: AskedQuestion? = playback.questions.last {
      $0.steps.upperBound <= history.step
        && history.branches[history.indexOfBranch(storing: $0.steps.upperBound)].id == $0.branchID
    }
    return question.flatMap { history.faults.last?.step ?? 0 <= $0.steps.upperBound ? $0 : nil }
  }

  /// The steps of the current question, unless a later request is what an outcome is now about.
  var stepsToAnswer: ClosedRange<Int>? {
    guard let steps = currentQuestion?.steps,
      history.recordedCommands(upTo: history.step).last?.step == steps.upperBound
    else { return nil }
    return steps
  }

  /// Returns the current step, unless a question's set-up or its outcome has just let time pass.
  func stepOfQuestion(answeredAt step: Int) -> Int {
    guard let steps = stepsToAnswer, steps.upperBound == history.step || step == history.step
    else { return history.step }
    return steps.first { history.recordedAction(after: $0)?.isCommand != true } ?? history.step
  }

  /// Returns to the state before a question, on a branch that goes on without it.
  mutating func takeBack(_ question: AskedQuestion) {
    let commands: [Command] = history.recordedCommands(upTo: history.step).filter {
      $0.step >= question.steps.lowerBound
    }.map(\.command)
    var builder: BranchBuilder = BranchBuilder(
      [.run(Duration(microseconds: 1))], named: "no-\(commands[0].branchName)",
      from: question.steps.lowerBound - 1, of: history)
    do throws(CommandError) {
      _ = try builder.build(maxSteps: .max)
    } catch { return showError(error.description) }
    (history, overlay, isRunning) = (builder.history, nil, false)
    selectReplica(question.selectedReplica)
    notice = Notice("took back `\(commands.summary)`; \(hint(.question))")
  }
}
