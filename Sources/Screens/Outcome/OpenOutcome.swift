internal import Cells
internal import Simulation

/// An outcome that is on the screen, as a caption (`OutcomeCaption`) that covers nothing.
struct OpenOutcome: Sendable {
  let shown: ShownOutcome
  /// Whether the user has swapped the two quorums with the tab's picture.
  let isSwapped: Bool

  /// The keys for the stops of its answer, for its picture, for its evidence and for a note act on the outcome.
  static func staysOpen(for action: Action) -> Bool {
    switch action {
    case .addNote, .continueOrPause, .pageUpOrDown, .goBackInLesson, .explainProgress,
      .enterBigMode, .leaveBigMode, .listTurningPoints, .swapQuorums,
      .onTab(ClusterAction.swapDiagram):
      true
    default: action.isGlobal
    }
  }

  /// Handles a key; returns false if the outcome does not use it.
  func handle(_ key: Key, _ context: inout ActionContext) -> Bool {
    switch key {
    case .enter: context.request(.action(.listTurningPoints))
    case .left:
      context.request(.closeWindow, .historyCommand(.goTo(step: shown.questionStep, branch: nil)))
    case .character("/") where shown.overlap != nil: context.request(.action(.swapQuorums))
    case .character("O"): context.showError("this is the outcome already")
    default: return false
    }
    return true
  }
}
