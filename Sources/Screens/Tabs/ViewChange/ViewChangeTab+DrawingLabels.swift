internal import Cells
internal import Evidence
internal import Explanations
internal import PBFT
internal import Simulation

extension ViewChangeDrawing {
  /// Returns a row's name, such as `R1 ★`, or `R3 ◆ (2)` for a Byzantine replica's second
  /// VIEW-CHANGE.
  func rowName(_ row: ViewChangeTable.Row, in table: ViewChangeTable) -> String {
    var parts: [String] = ["\(row.sender)"] + statusSymbols(of: row.sender, in: table)
    if case .viewChange(_, let viewChangeIndex) = row.id,
      table.viewChangeRows.count(where: { $0.sender == row.sender }) > 1
    {
      parts.append("(\(viewChangeIndex + 1))")
    }
    return parts.joined(separator: " ")
  }

  /// Returns the symbols that mark a replica as the new primary, crashed or faulty.
  ///
  /// The array holds a single string with all the symbols, or is empty if none applies.
  func statusSymbols(of id: ReplicaID, in table: ViewChangeTable) -> [String] {
    let faultSymbol: Unicode.Scalar? =
      world.isCrashed(id) ? glyphs.crashed : world.isFaulty(id) ? glyphs.faulty : nil
    let symbolsText: String = [id == table.primary ? glyphs.primary : nil, faultSymbol].compactMap {
      $0.map(text)
    }.joined()
    return symbolsText.isEmpty ? [] : [symbolsText]
  }

  /// Returns the symbol for a delivery; a tick is left to mean that a request was executed.
  func symbol(of delivery: ViewChangeTable.Delivery) -> String {
    if delivery.laterView != nil { return text(glyphs.delivery.rightReorderingMark) }
    let category: DeliveryStatus.Category =
      delivery.needsAcknowledgement ? .kept : delivery.record.status.category
    return text(category == .counted ? glyphs.received : scene.glyph(of: category))
  }
}
