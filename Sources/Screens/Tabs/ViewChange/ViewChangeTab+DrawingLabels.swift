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

  /// Returns the selected VIEW-CHANGE or NEW-VIEW in the paper's notation, one set to a line.
  ///
  /// A stop or an outcome has a text of its own, and gets a tuple only if the user selects one.
  func tupleLines(of table: ViewChangeTable, width: Int) -> [[Span]] {
    guard scene.showsSentencesOfTab || tab.tableSelection != nil,
      let message = tab.selectedRow(in: table, scene)?.message
    else { return [] }
    let versions: [[[MessageTuple.Piece]]] = MessageTuple.Limits.all.map {
      MessageTuple(formatter, symbols: scene.tupleSymbols, limits: $0).lines(of: message)
    }
    return versions[0].indices.map { index in
      let style: Style = index == 0 ? scene.style(message).bold : .plain
      return firstFitting(width, versions.map { scene.spans(of: $0[index], in: style) })
    }
  }

  /// Returns the symbol for a delivery; a tick is left to mean that a request was executed.
  func symbol(of delivery: ViewChangeTable.Delivery) -> String {
    if delivery.laterView != nil { return text(glyphs.delivery.rightReorderingMark) }
    let category: DeliveryStatus.Category =
      delivery.needsAcknowledgement ? .kept : delivery.record.status.category
    return text(category == .counted ? glyphs.received : scene.glyph(of: category))
  }
}
