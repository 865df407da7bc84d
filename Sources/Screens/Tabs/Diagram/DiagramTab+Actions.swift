internal import Evidence
internal import Language
internal import PBFT
internal import Scenarios
internal import Simulation

enum DiagramAction: TabAction {
  case moveSelection(Int)
  case switchAxis

  func perform(on tab: inout DiagramTab, _ context: inout ActionContext) {
    switch self {
    case .switchAxis:
      context.display.diagramAxis = context.display.diagramAxis == .phases ? .time : .phases
    case .moveSelection(let distance):
      let drawing: DiagramDrawing = DiagramDrawing(
        scene: context.scene, selectedSubject: tab.selectedSubject)
      let diagramCatalogue: DiagramIndex = drawing.diagramCatalogue
      // From the diagram of a whole request, the first move back goes to its current part.
      let part: MessageDiagram.Subject = drawing.shownPart.depictedPart
      let isWhole: Bool = drawing.shownDiagram.depictedPart != part
      let newIndex: Int =
        (diagramCatalogue.diagramSubjects.firstIndex(of: part) ?? 0)
        + (isWhole && distance < 0 ? 0 : distance)
      if diagramCatalogue.diagramSubjects.indices.contains(newIndex) {
        tab.selectedSubject = diagramCatalogue.diagramSubjects[newIndex]
        context.cursor.sequence = tab.selectedSubject?.sequence
      } else if distance > 0 {
        (tab.selectedSubject, context.cursor.sequence) = (nil, nil)
        context.notice = Notice("this is the latest diagram; now following the run")
      } else {
        context.showError("there is no earlier diagram near this step; step back to see older ones")
      }
    }
  }
}

extension DiagramDrawing {
  var diagramCatalogue: DiagramIndex { DiagramIndex(log, in: world) }

  var log: MessageDiagramLog { scene.messageLog }

  /// Returns the message diagram for sequence number `n`, in the latest view that used `n`; nil if
  /// no recent message concerns `n`.
  func diagram(of n: SequenceNumber) -> MessageDiagram? {
    let catalogue: DiagramIndex = diagramCatalogue
    return catalogue.diagramSubjects.last { if case .sequence(n, _) = $0 { true } else { false } }
      .map {
        catalogue.diagram(of: $0, in: world)
      }
  }

  /// The whole way of the followed request, unless the user or a lesson has chosen one part.
  var shownDiagram: MessageDiagram {
    let pointed: LessonHighlights = scene.pointedItems
    guard selectedSubject == nil, pointed.isEmpty || scene.lessonDisplay.tabSelection != .diagram
    else { return shownPart }
    guard let whole = wholeDiagram?.diagram,
      !pointed.includesArrow || whole.arrows.contains(where: pointed.includes)
    else { return shownPart }
    return whole
  }

  /// The diagram of one sequence number in one view, or of one view change.
  var shownPart: MessageDiagram {
    let catalogue: DiagramIndex = diagramCatalogue
    let subjectToShow: MessageDiagram.Subject? =
      catalogue.diagramSubjects.first { $0 == selectedSubject } ?? focusedSubject(in: catalogue)
    return catalogue.diagram(
      of: subjectToShow
        ?? .sequence(scene.focusedSequence, world.summary(of: scene.replica).view),
      in: world
    )
  }
}

extension DiagramDrawing {
  /// Returns the diagram of the focused sequence number, unless something without one is under way.
  fileprivate func focusedSubject(in catalogue: DiagramIndex) -> MessageDiagram.Subject? {
    let focused: MessageDiagram.Subject? = catalogue.diagramSubjects.last {
      if case .sequence(scene.focusedSequence, _) = $0 { true } else { false }
    }
    if scene.cursor.sequence != nil { return focused }
    if let pointed = pointedSubject(in: catalogue) { return pointed }
    guard scene.isFocusUnsettled else { return catalogue.currentSubject }
    let isOrdering: Bool = if case .sequence = catalogue.currentSubject { true } else { false }
    return (isOrdering || world.sequenceInViolation != nil ? focused : nil)
      ?? catalogue.currentSubject
  }

  /// Returns the latest diagram with a message, or else a sequence number, that the lesson points at.
  private func pointedSubject(in catalogue: DiagramIndex) -> MessageDiagram.Subject? {
    let items: LessonHighlights = scene.pointedItems
    guard !items.isEmpty else { return nil }
    return catalogue.diagramSubjects.last {
      catalogue.diagram(of: $0, in: world).arrows.contains(where: items.includes)
    }
      ?? items.sequences.first.flatMap { n in catalogue.diagramSubjects.last { $0.sequence == n } }
  }
}
