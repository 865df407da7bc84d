internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// The line below the logs that explains their colours and symbols.
extension LogGridDrawing {
  private typealias Entry = (mark: Span, meanings: [String])

  /// Returns the phases, unless the cells spell them, and then the other symbols on the screen.
  ///
  /// The rarest symbols come first, and `hints` about keys end the line if there is room.
  func legendLine(width: Int, hints: [[String]] = []) -> [Span] {
    let phases: [Span] = cells.spellsPhases ? [] : cells.phaseLegend(width: width)
    // A stop asks for the legend because of a rare symbol.
    var line: [Span] = scene.legendLabel + (scene.followsScript ? [] : phases)
    for (mark, meanings) in visibleEntries + hints.map({ (Span(""), $0) }) {
      let prefix: [Span] = (line.isEmpty ? [] : ["  "]) + (mark.text.isEmpty ? [] : [mark, " "])
      let freeWidth: Int = width - line.columns - prefix.columns
      guard let meaning = meanings.first(where: { $0.columns <= freeWidth }) else { continue }
      line += prefix + [Span(meaning, .muted)]
    }
    guard scene.followsScript else { return line }
    return firstFitting(width, [line + ["  "] + phases, line])
  }

  private var visibleEntries: [Entry] {
    let shown: [LogCell] = contents.flatMap { $0?.cells ?? [] }
    let states: [LogCell.State] = shown.map(\.state) + statesInFolds
    let disagreements: [LogGrid.Disagreement] = contents.compactMap { $0?.disagreement }
    let logs: [ReplicaLog] = scene.logGrid.logs
    var entries: [Entry] = []
    func add(_ mark: Span, _ meanings: String..., if isVisible: Bool) {
      if isVisible { entries.append((mark, meanings)) }
    }
    add(
      .symbol(glyphs.log.violation, Style(.alert)), "executed different requests", "fork",
      if: disagreements.contains(.fork))
    add(
      .symbol(glyphs.notEqualSign, Style(.alert)), "conflict",
      if: disagreements.contains(.conflict) || shown.contains { !$0.otherDigests.isEmpty })
    if let forged = forgedDigest(in: shown) {
      entries.append((scene.colouredLetter(forged, padded: false), ["forged"]))
    }
    add(
      Span(LogCellDrawing.earlierViewMark, Style(.viewChange, .bold)),
      "from an earlier \(formatter.terms.view)", "earlier \(formatter.terms.view)",
      if: shown.contains { if case .reachedInEarlierView = $0.state { true } else { false } })
    add(.symbol(glyphs.log.heldBack, .plain), "held back", if: shown.contains(where: \.isHeldBack))
    let unspelled: [LogCell.State] = cells.spellsPhases ? statesInFolds + [.incomplete] : states
    for state in Self.unusualStates where states.contains(state) && unspelled.contains(state) {
      let meanings: [String?] = [formatter.name(of: state), cells.word(for: state, width: .max)]
      entries.append((cells.symbol(of: state), meanings.compactMap(\.self)))
    }
    let abbreviatesNull: Bool = cells.width < "null +".utf8.count
    add(
      .symbol(glyphs.log.nullRequest, .plain), "null request", "null",
      if: abbreviatesNull && shown.contains { $0.digest == Batch.null.digest })
    add(
      Span(text(glyphs.log.times) + "n"), "batch of n", if: shown.contains { $0.batchSize != nil })
    add(
      Span(text(glyphs.received) + text(glyphs.incomplete)), "votes", if: size.isTall)
    add(
      scene.checkpointSymbol(isStable: false), "checkpoint not stable", "not stable yet",
      if: logs.contains { !$0.unstableCheckpoints.isEmpty })
    add(
      scene.checkpointSymbol(isStable: true), "stable checkpoint", "checkpoint",
      if: logs.contains { $0.stableCheckpoint != nil })
    add(
      Span("[ ]", Style(.focus)), "watermarks",
      if: logs[0].watermarks != nil && scene.shownParts.watermarks)
    return entries
  }

  /// The states in the folded windows of the replicas that are not up to date.
  private var statesInFolds: [LogCell.State] {
    let grid: LogGrid = scene.logGrid
    return grid.logs.filter { $0.status != nil }.flatMap { log in
      axis.columns.filter {
        $0.isFolded && log.watermarks?.lowerBound ?? .zero < $0.sequences.upperBound
      }
      .flatMap { grid.stretches(of: log, in: $0.sequences) }
      .map(\.lastCell.state)
    }
  }

  private static let unusualStates: [LogCell.State] = [
    .tentative, .rolledBack, .incomplete, .gap, .fetched, .withheld,
  ]

  private func forgedDigest(in shown: [LogCell]) -> Digest? {
    guard !world.forgedDigests.isEmpty else { return nil }
    return shown.flatMap { [$0.digest].compactMap(\.self) + $0.otherDigests }
      .first(where: world.forgedDigests.contains)
  }
}

extension LogCellDrawing {
  /// Returns each phase of the protocol with its mark, on its fill.
  func phaseLegend(width: Int) -> [Span] {
    let phases: [Milestone] = Milestone.all(in: settings.protocol)
    func line(margin: String, name: (Milestone) -> String) -> [Span] {
      let samples: [[Span]] = phases.map { phase in
        let symbol: Span = symbol(of: .reached(phase))
        return [Span("\(margin)\(symbol.text) \(name(phase))\(margin)", symbol.style)]
      }
      return Array(samples.joined(separator: [" "]))
    }
    let padded: [Span] = line(margin: " ", name: \.name)
    guard padded.columns + Self.roomForOtherSymbols > width else { return padded }
    let abbreviations: [Milestone: String] = [
      .prePrepared: "pre-prep.", .prepared: "prep.", .committed: "comm.", .executed: "exec.",
    ]
    return firstFitting(
      width,
      [line(margin: "", name: \.name), line(margin: "") { abbreviations[$0] ?? $0.name }])
  }

  /// The columns that the legend keeps for the entries after the phases before it pads them.
  private static let roomForOtherSymbols: Int = 32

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
      (.symbol(glyphs.log.nullRequest), "the null request"),
      (symbol(of: .unused), "unused so far"),
      (symbol(of: .gap), "a gap: the replica has missed this proposal"),
      (symbol(of: .withheld), "logged by a faulty \(formatter.terms.primary), but not sent"),
      (.symbol(word: "A\(text(glyphs.log.times))3"), "a batch of three requests"),
      (.symbol(glyphs.notEqualSign), "different requests were proposed for this sequence number"),
      (
        .symbol(glyphs.log.violation, .fault),
        "a fork: correct replicas executed different requests"
      ),
      (
        .symbol(word: "1-10"), "ten columns folded into one, with narrow cells that have no letters"
      ),
      (
        .symbol(word: "\(formatter.terms.viewLetter)0\(text(glyphs.arrowRight))1"),
        "the replica is changing from \(formatter.terms.view) 0 to 1"
      ),
    ]
    if world.supports(.checkpoints) {
      lines += [
        (.symbol(word: "[ ]"), "the window between the watermarks"),
        (scene.checkpointSymbol(isStable: true), "the replica's stable checkpoint"),
        (scene.checkpointSymbol(isStable: false), "a checkpoint that is not stable yet"),
        (symbol(of: .checkpointed), "executed, then discarded at a stable checkpoint"),
        (symbol(of: .fetched), "not executed, but part of a fetched state"),
        (symbol(of: .incomplete), "the proposal's request is missing or cannot be verified"),
        (
          .symbol(glyphs.log.heldBack), "the messages for this entry are held back from the replica"
        ),
        (symbol(of: .tentative), "executed before it committed"),
        (symbol(of: .rolledBack), "such an execution was undone"),
      ]
    }
    return LegendSection(title: "Symbols in the logs", lines: lines)
  }
}
