internal import Cells
internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// Draws the replicas as table rows when there is no space for a card each.
extension ClusterDrawing {
  /// Returns the heading and the rows, in several tables side by side if the region is short.
  func replicaRowParts(_ region: Region, _ layout: ClusterLayout) -> [ScreenPart] {
    guard !region.isEmpty else { return [] }
    let ids: [ReplicaID] = world.machines
    let maxReplicasPerTable: Int = max(region.rows - 1, 1)
    let tableRegions: [Region] = region.inset(left: 1).columns(
      (ids.count + maxReplicasPerTable - 1) / maxReplicasPerTable, gap: 1)
    let replicasPerTable: Int = (ids.count + tableRegions.count - 1) / tableRegions.count
    let table: Table = replicaTable(layout, width: tableRegions.last?.columns ?? 0)
    return tableRegions.map { tableRegion in
      ScreenPart("heading", tableRegion.row(0)) {
        scene.putLines(&$0, [table.heading], in: tableRegion.row(0))
      }
    }
      + ids.map { id in
        let row: Region = tableRegions[id.index / replicasPerTable].row(
          1 + id.index % replicasPerTable)
        return ScreenPart("\(id)", row, hitTest: { _ in .replica(id) }) {
          scene.putLines(&$0, [table.row(id.index)], in: row)
        }
      }
  }

  private func replicaTable(_ layout: ClusterLayout, width: Int) -> Table {
    let n: SequenceNumber = scene.focusedSequence
    let isWide: Bool = width >= 74
    /// Outside lessons, a column has a fixed width, so that a step moves no heading.
    func column(
      _ heading: String, _ columnWidth: Int, dropPriority: Int,
      _ parts: HighlightTarget.ReplicaPart...,
      cell: (ReplicaID, Int) -> Span
    ) -> Table.Column {
      Table.Column(
        heading: heading,
        cells: world.machines.map {
          let span: Span = cell($0, columnWidth)
          return world.isCrashed($0)
            ? Span(span.text, Style(.frame).highlighted(if: span.style.isHighlighted)) : span
        },
        dropPriority: parts.contains(where: isPointedAt) ? 0 : dropPriority,
        fixedWidth: scene.isInLesson ? nil : columnWidth)
    }
    let hasEpochs: Bool = settings.spare > 0 || world.members.epoch > 0
    let nameWidth: Int = width >= 56 || hasEpochs && width >= 34 ? 17 : 5
    var columns: [Table.Column] = [
      Table.Column(
        heading: nameWidth > 5 ? "replica" : "",
        cells: world.machines.map { scene.nameLabel($0, width: nameWidth) },
        fixedWidth: scene.isInLesson ? nil : nameWidth),
      column(
        "", world.supports(.checkpoints) ? (hasEpochs ? 11 : 10) : 13, dropPriority: 2, .view,
        cell: scene.viewLabel),
      column(n.label, isWide ? 16 : 12, dropPriority: 1) {
        phaseCell(n, at: $0, width: $1, namesRequest: isWide || layout.gridRegions.isEmpty)
      },
    ]
    if scene.showsValues {
      columns.append(column("values", 16, dropPriority: 0, cell: scene.valuesLabel))
    }
    columns += [
      column("votes", isWide ? 16 : 5, dropPriority: 3, .viewChanges, .reads) {
        let label: Span = scene.replicaStatusLabel(n, at: $0, width: $1)
        return label.columns <= $1 ? label : ""
      },
      column("timer", 5, dropPriority: 4, .timers) {
        let bar: Span = scene.timerBar($0, width: $1)
        return bar.text.isEmpty && scene.highlights.includes(.timers, of: $0)
          ? Span("off").highlighted(if: true) : bar
      },
      column(
        "links", min(max(width - 70, 6), 20),
        dropPriority: 5, .links
      ) {
        scene.linkLabel($0, width: $1).first ?? ""
      },
    ]
    if !isWide, world.machines.contains(where: { scene.partitionSide(of: $0) != nil }) {
      columns.append(
        column("side", 4, dropPriority: 0) { id, _ in
          scene.partitionSide(of: id).map { Span("\($0 + 1)", scene.style(ofSide: $0)) } ?? ""
        })
    }
    if scene.pointedItems.includesAtAnyReplica(.timeout) {
      columns.append(
        column("timeout", 7, dropPriority: 0) { id, _ in scene.timeoutLabel(id) ?? "" })
    }
    if layout.gridRegions.isEmpty {
      columns.append(
        column("h-H", 7, dropPriority: 6, .watermarks) { scene.watermarkLabel($0, width: $1) })
    }
    return Table(columns, width: width, gap: width >= 90 ? 2 : 1)
  }

  private func phaseCell(_ n: SequenceNumber, at id: ReplicaID, width: Int, namesRequest: Bool)
    -> Span
  {
    let isEquivocated: Bool = !scene.equivocatedRequests(at: n, by: id).isEmpty
    let line: [Span] = scene.phaseLine(n, at: id, width: width).suffix(
      namesRequest || isEquivocated ? .max : 1)
    let text: String = line.text.split(separator: " ").joined(separator: " ")
    return Span(
      text, isEquivocated ? .fault : line[line.count - 1].style
    )
    .highlighted(if: scene.highlights.includes(.sequence(n), of: id))
  }
}
