internal import Cells
internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// The label of a replica's lane, on every tab that draws the diagram.
///
/// It has one row, level with the lane, so that it cannot be taken for a neighbour's.
extension DiagramDrawing {
  /// The room for a name, the longest phase and a gap.
  static let laneLabelWidth: Int = 18
  /// The room for a name alone, on a narrow screen.
  static let shortLabelWidth: Int = 8
  private static let nameWidth: Int = 5

  /// Returns what follows a client's name at a stop: the letter of its request, once it has one.
  func requestLetter(of id: ClientID, in diagram: MessageDiagram, width: Int) -> [Span] {
    guard scene.followsScript else { return [] }
    let drawn: [Request] = diagram.arrows.compactMap {
      if case .request(let request) = $0.message, request.client == id { request } else { nil }
    }
    guard let request = drawn.last ?? world.clients[id.index].outstandingRequest,
      let digest = world.proposedDigest(of: request)
    else { return [] }
    let gap: Span = Span.blank(max(Self.nameWidth - id.description.columns, 0) + 1)
    return firstFitting(
      width - id.description.columns,
      [true, false].map { [gap, scene.colouredLetter(digest, padded: $0)] } + [[]])
  }

  /// Returns a replica's name and one fact; `n` is nil in the diagram of a view change.
  func laneLabel(of id: ReplicaID, _ n: SequenceNumber?, width: Int) -> [Span] {
    let title: Span =
      scene.tab == .compare && !scene.isSelected(id)
      ? scene.title(id, width: width) : scene.nameLabel(id, width: width)
    guard width >= Self.laneLabelWidth - 1 else { return [title] }
    let name: Span = scene.nameLabel(id, width: Self.nameWidth)
    let prefix: [Span] = [name, Span("".leftAligned(max(Self.nameWidth - name.columns, 1)))]
    let factWidth: Int = width - prefix.columns
    if let fact = pointedFact(of: id, n, width: factWidth) { return prefix + fact }
    let isUnusual: Bool = world.isCrashed(id) || world.isFaulty(id) || !world.members.contains(id)
    if isUnusual, title.columns > name.columns { return [title] }
    return prefix + currentFact(of: id, n, width: factWidth)
  }

  private func pointedFact(of id: ReplicaID, _ n: SequenceNumber?, width: Int) -> [Span]? {
    let pointed: LessonHighlights = scene.pointedItems
    let sequence: SequenceNumber = n ?? scene.focusedSequence
    if pointed.includes(.sequence(sequence), of: id) {
      return phase(of: id, sequence, width: width)
    }
    if pointed.includes(.timers, of: id), let timer = scene.viewChangeTimer(of: id) {
      return [Span("timer " + scene.countdown(to: timer.due), Style(.maintenanceMessage))]
        .highlighted(if: scene.highlights.includes(.timers, of: id))
    }
    return pointed.includes(.view, of: id) ? [scene.viewLabel(id, width: width)] : nil
  }

  private func currentFact(of id: ReplicaID, _ n: SequenceNumber?, width: Int) -> [Span] {
    guard let n, world.summary(of: id).isActive else {
      return scene.shownParts.views ? [scene.viewLabel(id, width: width)] : []
    }
    if world.pbftReplica(id)?.transfer != nil { return [Span("catching up", Style(.notice))] }
    if world.progress(of: n, at: id).phase == nil, scene.shownParts.timer(of: id),
      let timer = scene.viewChangeTimer(of: id)
    {
      return [Span("timer " + scene.countdown(to: timer.due), Style(.maintenanceMessage))]
    }
    return phase(of: id, n, width: width)
  }

  private func phase(of id: ReplicaID, _ n: SequenceNumber, width: Int) -> [Span] {
    let line: [Span] = scene.phaseLine(n, at: id, width: width, padsLetters: false)
    let progress: SequenceProgress = world.progress(of: n, at: id)
    let letter: Span = scene.colouredLetter(progress, padded: false)
    guard line.count == 1, letter.columns > 0, let phase = progress.phase else { return line }
    guard [nil, .discarded].contains(progress.detail) else { return line }
    // It matters more which request a replica holds than that the phase is written in full.
    let word: String = phase == .prePrepared ? "pre-prep." : phase.name
    let suffix: String = progress.earlierView == nil ? "" : LogCellDrawing.earlierViewMark
    return firstFitting(width, [[letter, " ", Span(word + suffix, line[0].style)], line])
  }
}
