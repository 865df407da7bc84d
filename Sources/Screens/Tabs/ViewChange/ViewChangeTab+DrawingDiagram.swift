internal import Cells
internal import Evidence
internal import PBFT
internal import Simulation

/// Draws the messages of the view change below its table, on a large screen.
extension ViewChangeDrawing {
  /// Returns the rows that the table and its sentences leave; 0 if they are too few for a diagram.
  ///
  /// The table keeps rows for all its optional lines, so that the diagram stays in place.
  func diagramRowCount(below table: ViewChangeTable, in region: Region) -> Int {
    guard display.isLarge else { return 0 }
    let rowSize: LogRowSize = ViewChangePage.rowSize(of: table, rows: region.rows, in: world)
    // VR and Multi-Paxos have no check, tuple or resumed requests.
    let sentenceRows: Int = scene.showsSentencesOfTab || tab.tableSelection != nil ? 4 : 0
    let otherRows: Int =
      world.supports(.certificates) ? ViewChangePage.rowsBesideReplicas : 9 + sentenceRows
    let rows: Int = region.rows - rowSize.gridRows(logCount: table.viewChangeRows.count) - otherRows
    return rows > 2 * scene.totalReplicaCount ? rows : 0
  }

  /// Returns no part if the view change has not begun, or if its messages are too long ago.
  func diagramParts(of table: ViewChangeTable, in region: Region) -> [ScreenPart] {
    guard !region.isEmpty else { return [] }
    let drawing: DiagramDrawing = DiagramDrawing(scene: scene)
    let catalogue: DiagramIndex = drawing.diagramCatalogue
    guard catalogue.diagramSubjects.contains(.viewChange(table.view)) else { return [] }
    let (caption, area): (Region, Region) = region.inset(horizontally: 1).split(bottom: 1)
    let (diagram, layout): (MessageDiagram, DiagramLayout) = drawing.fitted(
      catalogue.diagram(of: .viewChange(table.view), in: world), in: area, clientRows: 0)
    return [
      ScreenPart(
        "diagram", region, hitTest: { target(drawing.target(at: $0, diagram, layout), in: table) }
      ) { buffer in
        drawing.drawDiagram(&buffer, diagram, layout)
        let line: [Span] = drawing.diagramCaption(diagram, layout, width: caption.columns)
        scene.putLines(&buffer, [line], in: caption)
      }
    ]
  }

  /// A click on a message selects its delivery in the table.
  private func target(_ clicked: ClickTarget?, in table: ViewChangeTable) -> ClickTarget? {
    guard case .message(let id)? = clicked else { return clicked }
    for row in table.rows {
      for column in table.deliveryColumns where row.deliveries[column]?.record.id == id {
        return .selectableItem(.onTab(ViewChangeAction.choose(.delivery(row.id, column))))
      }
    }
    return nil
  }
}
