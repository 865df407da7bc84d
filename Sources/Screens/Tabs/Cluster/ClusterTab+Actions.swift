internal import Cells
internal import Evidence
internal import PBFT
internal import Simulation

/// A keyboard or mouse action specific to the Cluster tab.
enum ClusterAction: TabAction {
  /// Shows the next picture below the logs: the diagram, the cards or, if it fits, the network.
  case swapDiagram
  /// A click on a message in a replica's log.
  ///
  /// The click opens the message if the replica already has the focus, and otherwise selects the
  /// replica.
  case clickLogLine(ReplicaID, message: Int)
  /// Selects the next (1) or previous (-1) sequence number in the log grid.
  case moveInLog(Int)

  func perform(on tab: inout ClusterTab, _ context: inout ActionContext) {
    switch self {
    case .moveInLog(let direction): Self.moveInLog(direction, &context)
    case .swapDiagram where context.display.isZoomed:
      context.showError(
        "a zoomed pane has no other picture; press \(context.scene.keys.name(of: .togglePaneZoom)) to zoom out"
      )
    case .swapDiagram:
      let layout: ClusterLayout = ClusterDrawing(scene: context.scene).clusterLayout(
        context.layout.tabContent)
      context.display.chosenPicture = layout.nextPicture
    case .clickLogLine(context.cursor.replica, let messageID)
    where context.cursor.focus == .replicas:
      context.request(.action(.inspectMessage(messageID)))
    case .clickLogLine(let id, let messageID):
      context.cursor.select(id)
      context.notice = Notice("\(id) selected; click again to open message #\(messageID)")
    }
  }

  /// The first press selects the sequence number that is shown.
  private static func moveInLog(_ direction: Int, _ context: inout ActionContext) {
    let grid: LogGrid = context.scene.logGrid
    var n: SequenceNumber = context.scene.focusedSequence
    if context.cursor.sequence != nil {
      guard direction > 0 ? n < grid.end : n.number > 1 else {
        return context.showError("\(n.label) is the \(direction > 0 ? "end" : "start") of the logs")
      }
      // Cross a long run in which no log holds a request in one move.
      let run: ClosedRange<SequenceNumber> =
        grid.runs().first { $0.sequences.contains(n) }?.sequences ?? n...n
      let farEnd: SequenceNumber = direction > 0 ? run.upperBound : run.lowerBound
      let isEmpty: Bool = grid.column(n).cells.allSatisfy { $0.digest == nil }
      n = isEmpty && abs(farEnd.number - n.number) > 10 ? farEnd : n + direction
    }
    context.selectCell(n, at: context.cursor.replica)
  }
}

extension ActionContext {
  mutating func selectCell(_ n: SequenceNumber, at id: ReplicaID) {
    cursor.select(id)
    cursor.sequence = n
    notice = Notice(
      "\(n.label) selected; \(scene.keys.name(of: .explainProgress)) explains it, "
        + "\(scene.keys.name(of: .showTab(.quorums))) shows its votes, Esc follows the run"
    )
  }
}

/// Maps a click inside a replica's box to a sequence number, a phase, a log line or the replica
/// itself.
extension ClusterDrawing {
  func target(at position: Position, in card: ReplicaCard) -> ClickTarget {
    let n: SequenceNumber = scene.focusedSequence
    if card.progressRegion.split(top: 2).top.contains(position), world.lastSequence > .zero {
      guard
        position.x >= card.progressRegion.x
          + sequencePrefix(n, width: card.progressRegion.columns).columns,
        world.supports(.inspection),
        world.queryableSequences(at: card.id).contains(n.number)
      else { return .sequence(n, at: card.id) }
      return .phaseCell(card.id, PhaseGridCell(n, at: card.id, in: world))
    }
    guard card.logRegion.contains(position),
      let id = visibleLog(of: .replica(card.id), card.logRegion).lines.dropFirst(
        position.y - card.logRegion.y
      )
      .first?.messageID
    else { return .replica(card.id) }
    return .action(.onTab(ClusterAction.clickLogLine(card.id, message: id)))
  }
}

/// How far the user has scrolled a replica's log.
///
/// The position is reset when the simulation moves to another step or history branch.
struct LogScrollPosition: Hashable {
  let replica: ReplicaID
  /// The number of lines by which the log is scrolled up from its end.
  let offset: Int
  /// The ID (not the array index) of the history branch on which the log was scrolled.
  let branchID: Int
  let step: Int
}

/// Mouse wheel handling, which scrolls the list under the pointer, and elsewhere steps in time.
extension ClusterTab {
  mutating func handleWheel(by distance: Int, at position: Position, _ context: inout ActionContext)
    -> Bool
  {
    let (layout, display, replica) = (context.layout, context.display, context.cursor.replica)
    let drawing: ClusterDrawing = ClusterDrawing(scene: context.scene)
    if layout.inFlightList.contains(position)
      || display.isZoomed && context.cursor.focus == .messages
    {
      context.request(.action(distance < 0 ? .up : .down))
    } else if !display.isZoomed,
      drawing.clusterLayout(layout.tabContent).gridRegions.contains(where: { $0.contains(position) }
      )
    {
      context.request(.action(.onTab(ClusterAction.moveInLog(distance))))
    } else if display.isBigMode, display.isZoomed {
      context.request(.action(.onTab(ClusterAction.moveInLog(distance))))
    } else if display.isZoomed {
      scrollLog(
        of: replica, drawing.zoomLayout(layout.tabContent.inset(by: 1), replica).logRegion,
        by: distance,
        &context)
    } else if let card = drawing.cards(in: drawing.clusterLayout(layout.tabContent))
      .first(
        where: {
          $0.region.contains(position)
        })
    {
      scrollLog(of: card.id, card.logRegion, by: distance, &context)
    } else {
      context.request(.action(.stepToSignificantEvent(distance)))
    }
    return true
  }

  private mutating func scrollLog(
    of id: ReplicaID, _ region: Region, by distance: Int, _ context: inout ActionContext
  ) {
    let drawing: ClusterDrawing = ClusterDrawing(scene: context.scene, logScroll: logScroll)
    let lineCount = drawing.logLines(of: .replica(id), width: region.columns, atMost: .max).count
    let maxOffset = max(lineCount - region.rows, 0)
    let newOffset = drawing.visibleLog(of: .replica(id), region).first - distance
    if newOffset < 0 {
      context.showError("this is the newest event at \(id)")
    } else if newOffset > maxOffset {
      context.showError(
        maxOffset == 0
          ? "all recent events at \(id) are already on the screen"
          : "the card lists only recent events at \(id); "
            + "\(context.scene.keys.name(of: .showTab(.ladder))) shows the full history in the Ladder tab"
      )
    } else {
      logScroll =
        newOffset == 0
        ? nil
        : LogScrollPosition(
          replica: id, offset: newOffset,
          branchID: context.history.branches[context.history.branch].id,
          step: context.history.step)
    }
  }
}
