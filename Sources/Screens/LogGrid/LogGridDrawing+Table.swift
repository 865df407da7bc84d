internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// The log grid for a web page.
extension LogGridDrawing {
  /// The heading and the rows as the cells of a table; each gap of the axis is a column too.
  var tableRows: [[[Span]]] {
    let heading: [[Span]] =
      [[Span("logs", .label)], [Span(viewHeading, .label)], []]
      + axis.columns.indices.flatMap { [[self.heading(at: $0)], []] }
      + [
        [
          Span(
            world.supports(.checkpoints) && scene.shownParts.watermarks ? "watermarks" : " ", .label
          )
        ], [" "],
      ]
    return [heading] + scene.logGrid.logs.map(tableRow)
  }

  private func tableRow(of log: ReplicaLog) -> [[Span]] {
    let row: LogRowDrawing = row(of: log)
    let columns: [[Span]] = axis.columns.indices.flatMap {
      [row.lines(at: $0).first ?? [], row.marks(after: $0)]
    }
    let notes: [Span] = LogRowLabels(scene: scene, log: log).notes(isTall: false)
    let facts: ReplicaFactList = ReplicaFactList(scene: scene, id: log.id)
    let remarks: [[Span]] =
      notes.prefix(1).map { [$0] } + facts.pointed
      + (scene.followsScript ? facts.background(showsVotes: true) : facts.inProgress)
    return [[name(of: log)], [view(of: log)], row.marksBeforeAxis()] + columns
      + [[row.watermarksLabel], Array(remarks.joined(separator: [ReplicaFactList.gap]))]
  }
}
