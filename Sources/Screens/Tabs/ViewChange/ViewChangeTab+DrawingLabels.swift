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

  func symbol(of delivery: ViewChangeTable.Delivery) -> String {
    text(scene.glyph(of: delivery.needsAcknowledgement ? .kept : delivery.record.status.category))
  }

  func spans(of entry: ViewChangeTable.Entry, isWide: Bool) -> [Span] {
    func name(_ digest: Digest) -> Span {
      Span(scene.requestLabel(digest), Style(scene.requestColour(of: digest), .bold))
    }
    let gap: String = isWide ? " " : ""
    return switch entry {
    // A bogus digest is displayed as "made-up". That label is long, so omit the view number to keep
    // the column narrow.
    case .preparedOrAccepted(let digest, _) where formatter.isUnproposedBogusDigest(digest):
      [name(digest)]
    case .preparedOrAccepted(let digest, let view):
      [name(digest)] + (view.map { [Span("\(gap)(\($0.name))")] } ?? [])
    case .prePrepared(let digest):
      [
        Span(scene.requestLabel(digest), Style(scene.requestColour(of: digest))),
        Span("\(gap)(Q)", .muted),
      ]
    case .proposed(let digest):
      [
        digest == Batch.null.digest
          ? Span(scene.requestLabel(digest), .plain.bold)
          : scene.colouredLetter(digest, padded: false)
      ]
    case .wrongProposal(let digest):
      [Span((digest.map(scene.requestLabel) ?? "none") + gap + text(glyphs.rejected), .fault)]
    case .undecided: [Span("?", Style(.notice, .bold))]
    }
  }
}

extension ViewChangeDrawing {
  /// Returns a mark if the row's replica has executed the request that the row shows.
  func executionMark(_ n: SequenceNumber, in row: ViewChangeTable.Row) -> [Span] {
    guard case .viewChange = row.id, let digest = world.executedDigest(at: n, by: row.sender) else {
      return []
    }
    let mark: [Span] = [Span(text(glyphs.done), .success)]
    if case .preparedOrAccepted(digest, _)? = row.entries[n] { return mark }
    return row.hasEntries ? [] : mark
  }
}
