internal import Cells
internal import Scenarios
internal import Simulation

/// Predicts what a key would do, so that the footer offers only the keys that work.
extension Model {
  /// Returns whether pressing `key` now would perform `action`.
  func performs(_ action: Action, on key: Key, _ scene: Scene) -> Bool {
    guard !isPromptOpen, keys.action(for: key, on: tab) == action, hasEffect(action, scene) else {
      return false
    }
    if activeFilter?.applying(key) != nil, !isShortcutInSearch(key) { return false }
    if windowKeeps(key) { return false }
    if tabTakesKeys { return !beginsAnswer(key) }
    var copy = self
    var context: ActionContext = ActionContext(scene)
    return !copy.offerToWindowOrOutcome(key, &context)
  }

  var isBeforeLessonsFirstStep: Bool {
    history.end == 0 && lesson?.isOver == false && lesson?.isTaught == true
  }

  private func hasEffect(_ action: Action, _ scene: Scene) -> Bool {
    switch action {
    case .continueOrPause: spaceJob != nil
    case .stepToSignificantEvent(-1), .previous: history.step > 0
    case .undo: undoTarget != nil
    case .outcome: !isBeforeLessonsFirstStep
    case .stepToSignificantEvent(1), .next(.round):
      history.step < history.end || world.nextEvent != nil
    case .down: !scene.inFlight.isEmpty
    case .compareBranches where history.branches.count == 1: false
    case .onTab(QuorumsAction.selectNextVote): scene.world.supports(.certificates)
    case .enterBigMode where display.wantsBigMode: false
    case .showTab(tab): false
    default: scene.world.isAvailable(action) && tabs[tab].rejectionReason(of: action) == nil
    }
  }

  private func beginsAnswer(_ key: Key) -> Bool {
    guard case .character(let character) = key, let activeQuiz, !activeQuiz.isRevealed
    else { return false }
    return activeQuiz.question.choice(for: character) != nil
      || activeQuiz.question.answerCanBegin(
        with: character, requestLabelCount: world.requestLabels.count)
  }
}
