internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

extension LogGridDrawing {
  private typealias Entry = (mark: Span, meaning: String)

  /// Returns a line that explains the symbols on the screen, leaving out the common ones if it must.
  func legendLine(width: Int, keys: [(action: ClusterAction, meaning: String)] = []) -> [Span] {
    let keyEntries: [Entry] = keys.filter {
      scene.keys.binding(.onTab($0.action))?.keys.isEmpty == false
    }
    .map { (Span("press " + scene.keyLabel(.onTab($0.action)), .muted), $0.meaning) }
    var line: [Span] = []
    var freeWidth: Int = width + 2
    for (mark, meaning) in visibleEntries + keyEntries
    where mark.columns + meaning.columns + 3 <= freeWidth {
      line += [mark, Span(" \(meaning)  ", .muted)]
      freeWidth -= mark.columns + meaning.columns + 3
    }
    if !line.isEmpty { line[line.count - 1].text.removeLast(2) }
    return line
  }

  private var visibleEntries: [Entry] {
    var states: [LogCell.State] = []
    var (hasEarlierView, hasBatch, hasOtherRequest): (Bool, Bool, Bool) = (false, false, false)
    for cell in axis.columns.lazy.flatMap(\.column.cells) {
      var state: LogCell.State = cell.state
      if case .reachedInEarlierView(let phase) = state {
        (state, hasEarlierView) = (.reached(phase), true)
      }
      if !states.contains(state) { states.append(state) }
      hasOtherRequest = hasOtherRequest || !cell.otherDigests.isEmpty
      hasBatch = hasBatch || cell.batchSize != nil
    }
    var entries: [Entry] = []
    func add(_ mark: Span, _ meaning: String, if isVisible: Bool) {
      if isVisible { entries.append((mark, meaning)) }
    }
    func add(_ candidates: [LogCell.State]) {
      entries += candidates.filter(states.contains).map {
        (symbols.symbol(of: $0), formatter.name(of: $0))
      }
    }
    let logs: [ReplicaLog] = scene.logGrid.logs
    let disagreements: [LogGrid.Disagreement] = axis.columns.compactMap(\.column.disagreement)
    add(
      .symbol(glyphs.log.violation, Style(.alert)), "executed different requests",
      if: disagreements.contains(.fork))
    add(
      .symbol(glyphs.notEqualSign, Style(.alert)), "conflict",
      if: disagreements.contains(.conflict) || hasOtherRequest
    )
    if !world.forgedDigests.isEmpty,
      let forged = axis.columns.flatMap(\.column.cells).flatMap({
        [$0.digest].compactMap(\.self) + $0.otherDigests
      })
      .first(where: world.forgedDigests.contains)
    {
      entries.append((scene.colouredLetter(forged, padded: false), "forged"))
    }
    add(Milestone.all(in: settings.protocol).dropLast().map { .reached($0) })
    add(
      Span(LogColumnDrawing.earlierViewMark, Style(.viewChange, .bold)),
      "old \(formatter.terms.view)", if: hasEarlierView)
    add(
      symbols.heldMark, "held back",
      if: axis.columns.contains { $0.column.cells.contains(where: \.isHeldBack) })
    add([.tentative, .rolledBack, .incomplete, .gap, .fetched, .withheld])
    add(Span(text(glyphs.log.times) + "n"), "batch of n", if: hasBatch)
    add(
      symbols.checkpointSymbol(isStable: false), "checkpoint not stable",
      if: logs.contains { !$0.unstableCheckpoints.isEmpty })
    let discardedText: String = states.contains(.checkpointed) ? text(glyphs.log.checkpointed) : ""
    add(
      Span(discardedText + text(glyphs.log.stableCheckpoint), Style(.maintenanceMessage)),
      "stable checkpoint", if: logs.contains { $0.stableCheckpoint != nil })
    add([.reached(.executed)])
    add(Span("[ ]", Style(.focus)), "watermarks", if: logs[0].watermarks != nil)
    return entries
  }
}

extension LogColumnDrawing {
  /// The section of the help that explains every symbol of the log grid.
  var legendSection: LegendSection {
    var lines: [(mark: Span, meaning: String)] = Milestone.all(in: settings.protocol).map {
      (symbol(of: .reached($0)), "after a request's letter: \($0.name)")
    }
    lines += [
      (
        .symbol(word: Self.earlierViewMark),
        "the phase was reached in an earlier \(formatter.terms.view)"
      ),
      (.symbol(word: "A" + text(glyphs.faulty)), "a forged request, which no client sent"),
      (symbol(of: .unused), "unused so far"),
      (symbol(of: .gap), "a gap: the replica has missed this proposal"),
      (symbol(of: .withheld), "logged by a faulty \(formatter.terms.primary), but not sent"),
      (.symbol(word: "A\(text(glyphs.log.times))3"), "a batch of three requests"),
      (.symbol(glyphs.notEqualSign), "different requests were proposed for this sequence number"),
      (
        .symbol(glyphs.log.violation, .fault),
        "a fork: correct replicas executed different requests"
      ),
      (.symbol(word: "1-10"), "ten columns that are alike, folded into one"),
    ]
    if world.supports(.checkpoints) {
      lines += [
        (.symbol(word: "[ ]"), "the window between the watermarks"),
        (checkpointSymbol(isStable: true), "the replica's stable checkpoint"),
        (checkpointSymbol(isStable: false), "a checkpoint that is not stable yet"),
        (symbol(of: .checkpointed), "executed, then discarded at a stable checkpoint"),
        (symbol(of: .fetched), "not executed, but part of a fetched state"),
        (symbol(of: .incomplete), "the proposal's request is missing or cannot be verified"),
        (heldMark, "the messages for this entry are held back from the replica"),
        (
          .symbol(word: text(glyphs.log.reportStart) + " " + text(glyphs.log.reportEnd)),
          "a VIEW-CHANGE reports the entry as prepared"
        ),
        (symbol(of: .tentative), "executed before it committed"),
        (symbol(of: .rolledBack), "such an execution was undone"),
      ]
    }
    return LegendSection(title: "Symbols in the logs", lines: lines)
  }
}
