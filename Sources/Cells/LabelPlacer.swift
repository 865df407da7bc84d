/// Finds positions for one-row labels in a region, so that they cover neither obstacles nor each
/// other.
package struct LabelPlacer: Sendable {
  private let region: Region
  private var taken: [Region]

  package init(_ region: Region, obstacles: [Region]) { (self.region, taken) = (region, obstacles) }

  /// Takes a free place that includes the column of a cell.
  ///
  /// - Parameters:
  ///   - width: The columns of the label.
  ///   - cell: What it labels.
  ///   - lead: The share of the label that should lie left of the cell.
  ///   - rows: The distances from the row of the cell to try, in order.
  /// - Returns: The place; nil if there is none.
  package mutating func claim(width: Int, over cell: Position, lead: Double, rows: [Int]) -> Region?
  {
    let wanted: Int = Int((Double(width - 1) * lead).rounded())
    let offsets: [Int] = (0..<width).sorted { abs($0 - wanted) < abs($1 - wanted) }
    for row in rows {
      for offset in offsets {
        let place: Region = Region(x: cell.x - offset, y: cell.y + row, columns: width, rows: 1)
        guard place.intersection(region) == place,
          taken.allSatisfy({ $0.intersection(place).isEmpty })
        else { continue }
        // A column stays free on both sides.
        taken.append(Region(x: place.x - 1, y: place.y, columns: width + 2, rows: 1))
        return place
      }
    }
    return nil
  }
}
