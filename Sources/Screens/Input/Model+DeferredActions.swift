internal import Evidence
internal import Simulation

/// Runs the handler of a tab or a window, and performs what it has requested.
extension Model {
  /// Does the same as `updateTabs` for the state of one tab.
  mutating func update<Owner: TabDefinition>(
    _ owner: Owner.Type, _ body: (inout Owner, inout ActionContext) -> Void
  ) {
    updateTabs { body(&$0.tabs[owner], &$1) }
  }

  /// Lets tabs follow a change that goes ahead whatever they reply.
  mutating func updateTabs(_ body: (inout Model, inout ActionContext) -> Void) {
    do throws(InputRefusal) { try withContext(body) } catch { report(error) }
  }

  /// Runs `body` with a new `ActionContext`, then applies the changes and actions that `body`
  /// requested.
  ///
  /// If `isPlain` is true, the context's `scene` has the display settings of `--plain` mode:
  /// line-based output and ASCII symbols.
  @discardableResult
  mutating func withContext(
    isPlain: Bool = false, _ body: (inout Model, inout ActionContext) -> Void
  ) throws(InputRefusal) -> UpdateEffect {
    let deferredActions: [DeferredAction]
    let refusal: InputRefusal?
    // The `Scene` holds a reference to the history. This scope releases it before the history
    // changes, which avoids a copy-on-write.
    do {
      var context = ActionContext(Scene(isPlain ? plainModeModel : self))
      context.display = display
      context.notice = notice
      body(&self, &context)
      (cursor, display, notice) = (context.cursor, context.display, context.notice)
      historyCache.recordProgress(context.lastScannedStep, in: history)
      deferredActions = context.deferredActions
      refusal = context.refusal
    }
    var effect = UpdateEffect.none
    for action in deferredActions { effect = try perform(deferredAction: action) }
    if let refusal { throw refusal }
    return effect
  }

  private mutating func perform(deferredAction: DeferredAction) throws(InputRefusal) -> UpdateEffect
  {
    switch deferredAction {
    case .action(let action): return try perform(action)
    case .command(let command): try give(.chosen([command]))
    case .applyAndClose(let commands):
      try give(.chosen(commands))
      returnToTab()
    case .ask(let question): try give(.question(question))
    case .historyCommand(let command): try performHistoryCommand(command)
    case .beginLongRunningCommand(let pendingWork): try begin(pendingWork)
    case .search(let command): try beginSearch(command)
    case .recordNearestMiss(let miss): try recordNearestMiss(miss)
    case .goToBranch(let branch): try goToBranch(at: branch)
    case .goToLessonStop(let stopIndex): try goTo(stop: stopIndex)
    case .goToPreviousLessonStop: try moveInLesson(previousLessonMove)
    case .playAnswer(let number): try playAnswer(toQuestion: number)
    case .parts(let command): return try execute(command)
    case .replaceParts(let parts): scenarioLibrary.parts = parts
    case .playChoice(let plan, let words):
      history.seek(plan.step)
      try give(.setUp(LogSetUp(choice: plan, asking: words)))
    case .showNotice(let text): notice = Notice(text)
    case .suspendRun: suspendRun()
    case .setSpeed(let speed): preferences.speed = speed
    case .open(let newWindow): window = newWindow
    case .closeWindow: returnToTab()
    case .openPrompt(let text): openPrompt(text)
    case .choose(let entry): return try choose(entry)
    case .eventLoopEffect(let effect): return effect
    }
    return .none
  }
}
