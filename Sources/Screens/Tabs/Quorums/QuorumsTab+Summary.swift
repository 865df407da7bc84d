internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

extension QuorumsTab {
  func summary(in scene: Scene) -> TabSummary? {
    let drawing: QuorumsDrawing = drawing(scene)
    guard scene.world.supports(.certificates) else {
      let tables: [TextTable] = drawing.tallyTables
      return TabSummary(
        titleLines: tables.map { [Span($0.title, .plain.bold)] },
        grids: tables.map {
          TabSummary.Grid(
            heading: $0.headings.map { Span($0) }, rows: $0.rows.map { $0.map { [Span($0)] } })
        },
        notes: tables.flatMap(\.remarks).map { [Span($0)] })
    }
    let content: QuorumsContent = drawing.quorumsContent
    let table: QuorumTable = content.table
    let names: [Span] = table.columns.map {
      Span("at \($0.name)").highlighted(if: scene.highlights.includes(.name, of: $0.replica))
    }
    let rows: [[[Span]]] = content.lines(.max, selected: nil).map { line in
      [drawing.label(line, table, width: 20)]
        + table.columns.indices.map { [drawing.cell(line, column: $0, table, width: 13)] }
    }
    let cost: Span = Span("Cost: " + firstFitting(100, drawing.messageCountTexts(content)))
    let predicates: [[Span]] =
      drawing.showsPredicates(content)
      ? [[Span(drawing.predicateSentence(at: replicaOfPredicates(in: scene)).sentenceCased)]] : []
    return TabSummary(
      titleLines: drawing.plainModeTitle(content).map { [Span($0, .plain.bold)] },
      grids: [TabSummary.Grid(heading: ["from"] + names, rows: rows)],
      notes: predicates + [[cost.highlighted(if: scene.highlights.includes(.cluster(.cost)))]])
  }
}
