internal import Cells
internal import Evidence
internal import PBFT
internal import Simulation

/// What can be clicked on the page Quorums.
extension Scene {
  func quorumsTarget(at position: Position, _ region: Region) -> ClickTarget? {
    let content = quorumsContent
    let places = quorumsLayout(region, content)
    guard
      let index = places.shown.first(where: {
        (places.x($0)..<places.x($0) + places.cell).contains(position.x)
      })
    else { return nil }
    let column = content.table.columns[index]
    let id = column.replica
    if column.isTwin { return .replica(id) }
    if places.heading.contains(position) { return .replica(id) }
    let row = position.y - places.list.y
    guard places.list.contains(position), places.lines.indices.contains(row) else { return nil }
    switch places.lines[row] {
    case .lamps(let row): return .action(.onTab(QuorumsAction.lamp(row, at: id)))
    case .head(let kind):
      let n = content.table.sequence
      guard let milestone = kind.milestone, world.askedNumbers(at: id).contains(n.number) else {
        return .replica(id)
      }
      return .why(id, WhyCell(n, milestone))
    }
  }
}

extension VoteKind {
  /// How far enough of these votes bring a number; nil for those that are not about the number alone.
  fileprivate var milestone: Milestone? {
    switch self {
    case .prePrepare: .prePrepared
    case .prepare: .prepared
    case .commit: .committed
    case .checkpoint: nil
    }
  }
}
