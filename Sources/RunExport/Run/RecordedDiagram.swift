internal import Evidence
internal import PBFT

/// A diagram in its final state, together with the step-by-step history of each arrow.
struct RecordedDiagram {
  /// The states of one arrow in order, each with the step at which it began; never empty.
  typealias ArrowHistory = [(step: Int, arrow: MessageDiagram.Arrow)]

  let diagram: MessageDiagram
  /// The history of each arrow, in the order of `diagram.arrows`.
  let arrowHistories: [ArrowHistory]
  /// The range of simulation steps in which the diagram's arrows appear or change.
  let steps: ClosedRange<Int>
  /// The last simulation step that the diagram covers.
  ///
  /// The diagram normally lasts until the next one begins, so that it shows any crashes and
  /// restarts in between.
  var lastShownStep: Int
  /// The protocol view that the diagram belongs to.
  ///
  /// If the diagram's subject is not tied to a view, this is the view of the previous diagram.
  let view: View
  /// The simulation step at which agreement on the diagram's sequence number begins, usually with a
  /// PRE-PREPARE.
  ///
  /// For a diagram that shows no agreement, the value is `steps.lowerBound`.
  let proposalStep: Int

  init(_ diagram: MessageDiagram, in log: MessageDiagramLog, view: View, emptyAt step: Int) {
    (self.diagram, self.view) = (diagram, view)
    arrowHistories = diagram.arrows.map { log.states(of: $0.id) }
    let arrowUpdateSteps: [Int] = arrowHistories.joined().map(\.step)
    steps = (arrowUpdateSteps.min() ?? step)...(arrowUpdateSteps.max() ?? step)
    lastShownStep = steps.upperBound
    let firstAgreementArrow: ArrowHistory? = arrowHistories.first {
      ![.request, .read].contains($0[0].arrow.message.kind)
        && $0[0].arrow.message.replyKind != .read
    }
    proposalStep =
      if case .sequence = diagram.depictedPart, let firstAgreementArrow {
        firstAgreementArrow[0].step
      } else { steps.lowerBound }
  }

  func involvesSequence(_ n: SequenceNumber) -> Bool {
    if case .sequence(n, _) = diagram.depictedPart { return true }
    return diagram.arrows.contains { $0.message.refers(to: n) }
  }

  /// Returns whether the diagram belongs to `requestedView`.
  ///
  /// In Multi-Paxos, the user may request a whole round: round 1 matches ballots 1.0, 1.1 and so
  /// on.
  func belongs(to requestedView: View, of replicationProtocol: ReplicationProtocol) -> Bool {
    view == requestedView
      || replicationProtocol == .paxos && requestedView.epoch == 0
        && view.epoch == requestedView.numberInEpoch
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
