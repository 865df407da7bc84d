internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// The lines for what follows a PBFT NEW-VIEW: the backups' check, and the resumed requests.
extension ViewChangeGrid {
  /// The index of the NEW-VIEW that is selected or was checked last; nil if none has been sent.
  var checkedNewViewIndex: Int? {
    if case .delivery(.newView(let index), _)? = selectedItem, index < table.derivations.count {
      return index
    }
    return table.derivations.indices.filter { table.newViewRows[$0].status == .sent }.max {
      table.newViewRows[$0].check?.step ?? 0 < table.newViewRows[$1].check?.step ?? 0
    }
  }

  /// Returns the line with the O that the backups compute from a NEW-VIEW's V (§4.4).
  func checkLine(at index: Int) -> ViewChangeLine {
    let check: NewViewCheck? = table.newViewRows[index].check
    let name: Span = Span(
      firstFitting(columns.senderColumnRange.count, captions.names(of: check)),
      check == nil ? .muted : Style.plain.bold.markedAsChanged(if: check?.step == scene.world.step))
    let label: [TextSegment] = [TextSegment(columns: columns.senderColumnRange, spans: [name])]
    guard let verdict = check?.verdict else {
      let status: Span = Span(table.isAbandoned ? "none" : "not yet", .muted)
      return ViewChangeLine(
        label + [divider, TextSegment(columns: columns.deliveryRange, spans: [status])])
    }
    let symbol: Unicode.Scalar = verdict == .agrees ? scene.glyphs.done : scene.glyphs.rejected
    let words: String = captions.text(of: verdict)
    let status: Span = Span(
      firstFitting(columns.deliveryRange.count, ["\(Screens.text(symbol)) \(words)", words]),
      verdict == .agrees ? .success : .fault)
    let computed: [Selection.Row] = table.derivations[index].expectedProposals.rows
    let entries: [TextSegment] = columns.sequenceColumns.map { n, span in
      let digest: Digest? = computed.first { $0.sequence == n }?.digest
      let isWrong: Bool = table.derivations[index].rows.contains {
        $0.sequence == n && $0.hasWrongProposal
      }
      let names: [String] =
        (digest == Batch.null.digest ? ["null request"] : [])
        + [digest.map(scene.requestLabel) ?? Screens.text(scene.glyphs.empty)]
      let name: Span = Span(firstFitting(span.count, names), isWrong ? .fault : .success.bold)
      return TextSegment(
        columns: span, spans: centred(name, in: span), target: clickTarget(.sequence(n)))
    }
    return ViewChangeLine(
      label + (verdict == .agrees || verdict == .differs ? entries : [])
        + [divider, TextSegment(columns: columns.deliveryRange, spans: [status])])
  }

  /// The line with the phase that each request has reached in the new view, and what comes next.
  var resumptionLine: ViewChangeLine? {
    guard let resumption = table.resumption, table.showsResumption else { return nil }
    let name: Span = Span("log in view \(table.view.name)", .plain.bold)
    let texts: [String] =
      resumption.nextMessages?.kind.map { ["next: \($0.pluralName)", $0.pluralName, "next"] }
      ?? [resumption.isComplete ? "done" : "waiting"]
    let status: Span = Span(
      firstFitting(columns.deliveryRange.count, texts),
      resumption.isComplete ? .success : .plain.bold)
    let entries: [TextSegment] = boxes { n, width in
      cells.box(resumption.cells[n] ?? LogCell(state: .unused), width)
    }
    return ViewChangeLine(
      [TextSegment(columns: columns.senderColumnRange, spans: [name])] + entries + [
        divider,
        TextSegment(
          columns: columns.deliveryRange, spans: [status], target: clickTarget(.resumption),
          isSelected: selectedItem == .resumption),
      ])
  }
}

extension ViewChangeTable {
  /// The resumed requests get their line once the backups have had the NEW-VIEW.
  var showsResumption: Bool {
    guard let resumption, !isNewViewInFlight || resumption.hasBegun else { return false }
    return !resumption.cells.isEmpty || resumption.nextMessages != nil
  }
}
