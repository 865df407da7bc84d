/// Finds positions for one-row labels in a region, so that they cover neither obstacles nor each
/// other.
package struct LabelPlacer: Sendable {
  private let region: Region
  private var occupiedRegions: [Region]

  /// The minimum number of empty columns between two labels on the same row.
  private let gap: Int

  package init(_ region: Region, obstacles: [Region], gap: Int = 1) {
    (self.region, occupiedRegions, self.gap) = (region, obstacles, gap)
  }

  /// Reserves free space for a label on top of the given cell.
  ///
  /// - Parameters:
  ///   - width: The label's width in columns.
  ///   - cell: The cell that the label must cover.
  ///   - leftFraction: The preferred alignment: 0 starts the label at `cell`, and 1 ends it there.
  /// - Returns: The label's region, or nil if there is no free position.
  package mutating func reserve(width: Int, over cell: Position, leftFraction: Double) -> Region? {
    let preferredOffset: Int = Int((Double(width - 1) * leftFraction).rounded())
    let obstaclesInRow: [Region] = occupiedRegions.filter { ($0.y..<$0.endY).contains(cell.y) }
    guard !obstaclesInRow.contains(where: { $0.contains(cell) }) else { return nil }
    for offset in (0..<width).sorted(by: { abs($0 - preferredOffset) < abs($1 - preferredOffset) })
    {
      let candidate: Region = Region(x: cell.x - offset, y: cell.y, columns: width, rows: 1)
      guard candidate.intersection(region) == candidate,
        obstaclesInRow.allSatisfy({ $0.intersection(candidate).isEmpty })
      else { continue }
      occupiedRegions.append(
        Region(x: candidate.x - gap, y: candidate.y, columns: width + 2 * gap, rows: 1))
      return candidate
    }
    return nil
  }
}
