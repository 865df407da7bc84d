internal import Cells
internal import PBFT
internal import Simulation

/// The contents and regions of the Why window.
struct WhyLayout {
  /// The columns of the grid.
  let milestones: [Milestone]
  let area, event, grid: Region
  /// The reasons, below a line.
  let rest: Region
  let told: [[Span]]
  let reasons: [[Span]]
  let numbers: [Int]
  let chosen: SequenceNumber
  let isCut: Bool

  /// How wide the number and its digest are.
  static let label = 9

  /// How wide a cell of the grid is.
  static func cellWidth(_ grid: Region, _ count: Int) -> Int {
    max(min((grid.columns - label) / count, 16), 3)
  }

  /// The rows of the grid below its heading, one for each sequence number.
  var numberList: ListViewport {
    ListViewport(
      grid.inset(top: 1), count: numbers.count, centring: numbers.firstIndex(of: chosen.number) ?? 0
    )
  }

  /// The cell at a place; the milestone of the chosen one where the number itself is meant.
  func cell(at position: Position, chosen cell: WhyCell) -> WhyCell? {
    guard let row = numberList.index(at: position) else { return nil }
    let column = (position.x - grid.x - Self.label) / Self.cellWidth(grid, milestones.count)
    let isCell = position.x >= grid.x + Self.label && column < milestones.count
    return WhyCell(
      SequenceNumber(numbers[row]), isCell ? milestones[column] : cell.milestone)
  }
}

extension Scene {
  /// What can be clicked in the window of reasons.
  func whyTarget(at position: Position, _ region: Region, _ cell: WhyCell) -> ClickTarget? {
    whyLayout(region, cell).cell(at: position, chosen: cell).map { .why(model.replica, $0) }
  }
}
