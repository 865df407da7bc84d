internal import Cells
internal import Evidence
internal import PBFT
internal import Simulation

/// A keyboard or mouse action specific to the Cluster tab.
enum ClusterAction: TabAction {
  /// Switches between the diagram and taller logs.
  case swapDiagram
  /// Selects the next (1) or previous (-1) sequence number in the log grid.
  case moveInLog(Int)

  func perform(on tab: inout ClusterTab, _ context: inout ActionContext) {
    switch self {
    case .moveInLog(let direction): Self.moveInLog(direction, &context)
    case .swapDiagram:
      let layout: ClusterLayout = ClusterLayout(context.layout.tabContent, context.scene)
      let scene: Scene = context.scene
      guard !scene.showsTitle, scene.stopPicture == nil, scene.pointedOverlap == nil,
        scene.restoredQuorums == nil
      else {
        return context.showError("this stop has no diagram")
      }
      guard layout.fitsDiagram else {
        let key: String = scene.keys.name(of: .showTab(.diagram))
        return context.showError("the diagram has no room below the logs; \(key) shows it alone")
      }
      context.display.chosenPicture = layout.diagramRegion.isEmpty ? .diagram : .tallLogs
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

/// The mouse wheel moves through the list or the logs under the pointer, and elsewhere steps in time.
extension ClusterTab {
  mutating func handleWheel(by distance: Int, at position: Position, _ context: inout ActionContext)
    -> Bool
  {
    let layout: BodyLayout = context.layout
    let grids: [Region] = ClusterLayout(layout.tabContent, context.scene).gridRegions
    if layout.inFlightList.contains(position) {
      context.request(.action(distance < 0 ? .up : .down))
    } else if grids.contains(where: { $0.contains(position) }) {
      context.request(.action(.onTab(ClusterAction.moveInLog(distance))))
    } else {
      context.request(.action(.stepToSignificantEvent(distance)))
    }
    return true
  }
}
