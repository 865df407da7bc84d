internal import Evidence
internal import PBFT
internal import Simulation

enum DiagramAction: TabAction {
  case move(Int)
  case switchAxis

  func perform(on tab: inout DiagramTab, _ context: inout ActionContext) {
    switch self {
    case .switchAxis:
      context.display.diagramAxis = context.display.diagramAxis == .phases ? .time : .phases
    case .move(let distance):
      let drawing: DiagramDrawing = DiagramDrawing(
        scene: context.scene, selectedSubject: tab.selectedSubject)
      let diagramIndex: DiagramIndex = drawing.diagramIndex
      let newIndex: Int =
        (diagramIndex.subjects.firstIndex(of: drawing.shownDiagram.subject) ?? 0) + distance
      if diagramIndex.subjects.indices.contains(newIndex) {
        tab.selectedSubject = diagramIndex.subjects[newIndex]
      } else if distance > 0 {
        tab.selectedSubject = nil
        context.notice = Notice("this is the latest diagram; now following the run")
      } else {
        context.showError("there is no earlier diagram near this step; step back to see older ones")
      }
    }
  }
}

extension DiagramDrawing {
  var diagramIndex: DiagramIndex {
    // The cached message log may be out of date, so update a copy of it.
    var log: MessageDiagramLog = scene.historyCache.messages
    log.update(from: history)
    return DiagramIndex(log, in: world)
  }

  /// Returns the message diagram for sequence number `n`, in the latest view that used `n`; nil if
  /// no recent message concerns `n`.
  func diagram(of n: SequenceNumber) -> MessageDiagram? {
    let index: DiagramIndex = diagramIndex
    return index.subjects.last { if case .sequence(n, _) = $0 { true } else { false } }.map {
      index.diagram(of: $0, in: world)
    }
  }

  var shownDiagram: MessageDiagram {
    let index: DiagramIndex = diagramIndex
    let subject: MessageDiagram.Subject? =
      index.subjects.first { $0 == selectedSubject } ?? index.currentSubject
    return index.diagram(
      of: subject ?? .sequence(world.sequenceInProgress, world.summary(of: scene.replica).view),
      in: world
    )
  }
}
