internal import Evidence
internal import PBFT
internal import Simulation

/// The state of the Diagram tab: the message log, the subject that is shown, and the axis.
struct DiagramTabState: Sendable {
  var log: MessageLog = MessageLog()
  /// Nil follows the run.
  var subject: MessageDiagram.Subject?
  var axis: MessageDiagram.Axis = .phases
}

enum DiagramAction: TabAction {
  case move(Int)
  case switchAxis

  func perform(on model: inout Model) -> UpdateEffect {
    switch self {
    case .switchAxis: model.diagram.axis = model.diagram.axis == .phases ? .time : .phases
    case .move(let distance):
      let index: DiagramIndex = model.diagramIndex
      let place: Int = (index.subjects.firstIndex(of: model.shownDiagram.subject) ?? 0) + distance
      if index.subjects.indices.contains(place) {
        model.diagram.subject = index.subjects[place]
      } else if distance > 0 {
        model.diagram.subject = nil
        model.notice = Notice("this is the latest diagram; now following the run")
      } else {
        model.notice = Notice(
          refusal: "there is no earlier diagram near this step; step back to see older ones")
      }
    }
    return .none
  }
}

extension Model {
  var diagramIndex: DiagramIndex {
    // This costs nothing once the tab has brought its log up to date.
    var log: MessageLog = diagram.log
    log.follow(history)
    return DiagramIndex(log, in: world)
  }

  /// The diagram of a sequence number in its latest view; nil if no recent message is about it.
  func diagram(of n: SequenceNumber) -> MessageDiagram? {
    let index: DiagramIndex = diagramIndex
    return index.subjects.last { if case .sequence(n, _) = $0 { true } else { false } }.map {
      index.diagram(of: $0, in: world)
    }
  }

  var shownDiagram: MessageDiagram {
    let index: DiagramIndex = diagramIndex
    let subject: MessageDiagram.Subject? =
      index.subjects.first { $0 == diagram.subject } ?? index.current
    return index.diagram(
      of: subject ?? .sequence(world.sequenceInProgress, world.summary(of: replica).view), in: world
    )
  }
}
