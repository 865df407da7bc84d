internal import Evidence
internal import PBFT

/// A diagram in its final state, together with the step-by-step history of each arrow.
struct RecordedDiagram {
  /// The states of one arrow in order, each with the step at which it began; never empty.
  typealias ArrowHistory = [(step: Int, arrow: MessageDiagram.Arrow)]

  let diagram: MessageDiagram
  /// The history of each arrow, in the order of `diagram.arrows`.
  let arrowHistories: [ArrowHistory]
  /// The steps from the diagram's first message to the last change of any of its arrows.
  let steps: ClosedRange<Int>
  /// The step up to which the diagram shows crashes and restarts.
  ///
  /// This is normally the step before the next diagram begins.
  var lastShownStep: Int
  /// The view that the diagram belongs to.
  ///
  /// If the diagram is not tied to a view, this is the previous diagram's view.
  let view: View

  init(_ diagram: MessageDiagram, in log: MessageDiagramLog, view: View, emptyAt step: Int) {
    (self.diagram, self.view) = (diagram, view)
    arrowHistories = diagram.arrows.map { log.states(of: $0.id) }
    let changeSteps: [Int] = arrowHistories.joined().map(\.step)
    steps = (changeSteps.min() ?? step)...(changeSteps.max() ?? step)
    lastShownStep = steps.upperBound
  }

  func concerns(_ n: SequenceNumber) -> Bool {
    if case .sequence(n, _) = diagram.subject { return true }
    return diagram.arrows.contains { $0.message.refers(to: n) }
  }

  /// Returns whether the diagram belongs to `requestedView`.
  ///
  /// In Multi-Paxos, a bare round number such as 1 matches every ballot of that round, such as 1.2.
  func belongs(to requestedView: View, of replicationProtocol: ReplicationProtocol) -> Bool {
    view == requestedView
      || replicationProtocol == .paxos && requestedView.epoch == 0
        && view.epoch == requestedView.numberInEpoch
  }

  /// The step of the first ordering message, such as a PRE-PREPARE; the diagram's first step if it
  /// shows no ordering.
  ///
  /// Any message counts except a REQUEST, a READ or a reply to a READ.
  var proposalStep: Int {
    guard case .sequence = diagram.subject else { return steps.lowerBound }
    let firstOrderingArrow: ArrowHistory? = arrowHistories.first {
      ![.request, .read].contains($0[0].arrow.message.kind)
        && $0[0].arrow.message.replyKind != .read
    }
    return firstOrderingArrow?[0].step ?? steps.lowerBound
  }

  /// Returns the kinds of the messages that are in flight at a step, or whose status changes at
  /// that step.
  ///
  /// Messages to a node for which `isDown` returns true are left out.
  func activeMessageKinds(at step: Int, excluding isDown: (Principal) -> Bool) -> [Message.Kind] {
    arrowHistories.compactMap { arrowHistory in
      guard let state = arrowHistory.last(where: { $0.step <= step }),
        state.step == step || state.arrow.status.category == .inFlight, !isDown(state.arrow.to)
      else { return nil }
      return state.arrow.message.kind
    }
  }
}
