internal import Cells
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// One compared property, with its value on the left and right branches.
struct ComparedValue {
  let left: Span
  let right: Span
  let differs: Bool

  init(_ left: Span, _ right: Span, differs: Bool) {
    (self.left, self.right, self.differs) = (left, right, differs)
  }

  init(_ left: String, _ right: String, differs: Bool? = nil) {
    self.init(Span(left), Span(right), differs: differs ?? (left != right))
  }
}

/// Draws two branches side by side, with their differences marked.
struct BranchComparisonDrawing: Drawing {
  let scene: Scene

  func drawBranchComparison(
    _ buffer: inout CellBuffer, _ region: Region, _ comparison: Comparison, scroll: Int
  ) {
    let branchNames = (
      scene.heading(ofBranch: comparison.left.branch),
      scene.heading(ofBranch: comparison.right.branch)
    )
    let title =
      "\(branchNames.0) and \(branchNames.1), which split after step \(comparison.lastCommonStep)"
    _ = scene.drawFrame(
      &buffer, region, WindowTitle(title),
      keys: "↑ ↓: branch  ← →: step  PgDn: more  Enter: switch  Esc: close")
    let (above, below, sideWidth) = comparisonLayout(region)
    let heading =
      [headingLine(branchNames.0, branchNames.1, sideWidth)]
      + headingEntries(comparison).map { sideBySideRows($0, sideWidth) }.joined()
    for (row, spans) in heading.prefix(above.rows).enumerated() {
      buffer.put(spans, at: above.row(row).origin, maxWidth: above.columns)
    }
    let body = replicaAndClientLines(comparison, sideWidth)
    let list: ListViewport = ListViewport(below, count: body.count, offset: scroll)
    scene.drawList(&buffer, list, usesEllipsis: false) { body[$0] }
  }

  /// Returns the regions for the heading and the list of replicas, and the width of each branch's
  /// column.
  private func comparisonLayout(_ region: Region) -> (heading: Region, body: Region, sideWidth: Int)
  {
    let contentRegion = region.inset(by: 1).inset(horizontally: 1)
    let (above, below) = contentRegion.split(top: 3)
    return (above, below, max((contentRegion.columns - 8 - 3) / 2, 1))
  }

  /// Returns the maximum scroll offset of the comparison.
  func maxScrollOffset(_ comparison: Comparison, in region: Region) -> Int {
    let (_, below, sideWidth) = comparisonLayout(region)
    return max(replicaAndClientLines(comparison, sideWidth).count - below.rows, 0)
  }

  private func headingLine(_ left: String, _ right: String, _ sideWidth: Int) -> [Span] {
    func fitToColumn(_ name: String) -> String {
      name.truncated(toColumns: sideWidth, ellipsis: text(glyphs.ellipsis)).leftAligned(sideWidth)
    }
    return [
      Span("".leftAligned(8)), Span(fitToColumn(left), Style(.focus)), divider,
      Span(fitToColumn(right), Style(.plain, .bold)),
    ]
  }

  private var divider: Span { Span(" \(text(glyphs.lightLines.vertical)) ", Style(.frame)) }

  private func headingEntries(_ comparison: Comparison) -> [(name: String, facts: [ComparedValue])]
  {
    func positionText(_ moment: Simulation.Moment, _ summary: BranchSummary) -> String {
      "step \(moment.step) (+\(moment.step - comparison.lastCommonStep)) \(summary.time.roundedSecondsText) s"
    }
    let (left, right) = (comparison.summaries.left, comparison.summaries.right)
    return [
      (
        "at",
        [
          ComparedValue(
            positionText(comparison.left, left), positionText(comparison.right, right),
            differs: false)
        ]
      ),
      (
        "all",
        [
          ComparedValue(highestViewText(left), highestViewText(right)),
          ComparedValue("exec \(left.lastExecuted.number)", "exec \(right.lastExecuted.number)"),
          ComparedValue(safetyText(left), safetyText(right)),
        ]
      ),
    ]
  }

  private func highestViewText(_ summary: BranchSummary) -> String {
    summary.view.map { "\(formatter.terms.view) \($0.name)" } ?? "no views"
  }

  private func safetyText(_ summary: BranchSummary) -> String {
    summary.violationCount == 0
      ? "safe \(text(glyphs.done))"
      : pluralised(summary.violationCount, "violation")
  }

  /// Returns the comparison lines for each replica, followed by those for each client.
  private func replicaAndClientLines(_ comparison: Comparison, _ sideWidth: Int) -> [[Span]] {
    let replicaRows = comparison.replicas.flatMap { pair in
      sideBySideRows(
        (pair.left.id.description, compareStates(pair)), sideWidth, isHeading: true,
        pair.left != pair.right)
        + sideBySideRows(("log", compareLogs(pair, comparison)), sideWidth)
        + sideBySideRows(("keys", compareKeyValueStores(pair)), sideWidth)
    }
    let clientRows = comparison.clients.flatMap { pair in
      sideBySideRows(
        (
          pair.left.id.description,
          [
            ComparedValue(
              clientStatusLabel(pair.left), clientStatusLabel(pair.right),
              differs: pair.left != pair.right)
          ]
        ),
        sideWidth, isHeading: true, pair.left != pair.right)
    }
    return replicaRows + clientRows
  }

  private func compareStates(_ pair: Comparison.Pair<ReplicaFacts>) -> [ComparedValue] {
    let (left, right) = (pair.left, pair.right)
    func roleLabel(_ facts: ReplicaFacts) -> Span {
      if facts.isCrashed { return Span("\(text(glyphs.crashed)) crashed", .fault) }
      if facts.isFaulty { return Span("\(text(glyphs.faulty)) faulty", .fault) }
      if facts.isLeader {
        return Span("\(text(glyphs.primary)) \(formatter.terms.primary)", Style(.leader))
      }
      return Span(formatter.terms.backup)
    }
    func viewText(_ facts: ReplicaFacts) -> String {
      (facts.isActive ? "" : "to ") + "v\(facts.view.name)"
    }
    var comparedValues = [
      ComparedValue(
        roleLabel(left), roleLabel(right), differs: roleLabel(left).text != roleLabel(right).text),
      ComparedValue(viewText(left), viewText(right)),
      ComparedValue("exec \(left.lastExecuted.number)", "exec \(right.lastExecuted.number)"),
    ]
    if world.supports(.checkpoints) {
      comparedValues.append(
        ComparedValue(
          "h\(left.lowWatermark.number)-\(left.highWatermark.number)",
          "h\(right.lowWatermark.number)-\(right.highWatermark.number)"))
    }
    // Two states with equal key-value entries can still differ in data that this window omits, such
    // as cached replies. Show their digests to reveal the difference.
    if left.stateDigest != right.stateDigest, left.lastExecuted == right.lastExecuted,
      left.storeEntries == right.storeEntries
    {
      func stateDigestText(_ facts: ReplicaFacts) -> String {
        "state \(facts.stateDigest.description.prefix(4))"
      }
      comparedValues.append(
        ComparedValue(stateDigestText(left), stateDigestText(right), differs: true))
    }
    // Show the stable checkpoint only if it differs from the low watermark, as it can when a
    // protocol rule is disabled.
    if left.stableSequence != left.lowWatermark || right.stableSequence != right.lowWatermark {
      comparedValues.append(
        ComparedValue(
          "stable \(left.stableSequence.number)", "stable \(right.stableSequence.number)"))
    }
    return comparedValues
  }

  /// Compares the phase of each sequence number.
  ///
  /// Consecutive numbers that both branches executed identically are shown as one range.
  private func compareLogs(
    _ pair: Comparison.Pair<ReplicaFacts>, _ comparison: Comparison
  ) -> [ComparedValue] {
    let sequenceNumbers = Set((pair.left.slots + pair.right.slots).map(\.sequence)).sorted()
    var comparedValues: [ComparedValue] = []
    var matchingSequenceNumbers: [Int] = []
    func appendMatchingRange() {
      guard let first = matchingSequenceNumbers.first, let last = matchingSequenceNumbers.last
      else { return }
      let rangeText = (first == last ? "\(first)" : "\(first)-\(last)") + " X"
      comparedValues.append(ComparedValue(rangeText, rangeText))
      matchingSequenceNumbers = []
    }
    for n in sequenceNumbers {
      let left = pair.left.slots.first { $0.sequence == n }
      let right = pair.right.slots.first { $0.sequence == n }
      if let left, left == right, left.isExecuted {
        matchingSequenceNumbers.append(n.number)
        continue
      }
      appendMatchingRange()
      comparedValues.append(
        ComparedValue(
          slotLabel(n, left, comparison.requestLabels.left),
          slotLabel(n, right, comparison.requestLabels.right),
          differs: left != right))
    }
    appendMatchingRange()
    return comparedValues
  }

  /// Returns a log slot's label, such as `12B PC·`.
  ///
  /// It consists of the sequence number (12), the request's label (B), and flags for prepared,
  /// committed and executed. VR and Multi-Paxos show the name of the phase instead of flags.
  private func slotLabel(
    _ n: SequenceNumber, _ slot: ReplicaFacts.LogSlot?, _ requestLabels: DigestList
  ) -> String {
    guard let slot else { return "\(n.number) -" }
    var labelFormatter = formatter
    labelFormatter.labelledDigests = requestLabels
    let name = slot.digest == Batch.null.digest ? "-" : labelFormatter.name(of: slot.digest)
    guard world.supports(.certificates) else {
      return "\(n.number)\(name) \(slot.isExecuted ? "executed" : slot.phase.name)"
    }
    let notReachedSymbol = text(glyphs.empty)
    let isPrepared = slot.phase == .prepared || slot.phase == .committed
    return "\(n.number)\(name) " + (isPrepared ? "P" : notReachedSymbol)
      + (slot.phase == .committed ? "C" : notReachedSymbol)
      + (slot.isExecuted ? "X" : notReachedSymbol)
  }

  private func compareKeyValueStores(_ pair: Comparison.Pair<ReplicaFacts>) -> [ComparedValue] {
    func value(_ key: String, _ facts: ReplicaFacts) -> String? {
      facts.storeEntries.first { $0.key == key }?.value
    }
    let keys = Set((pair.left.storeEntries + pair.right.storeEntries).map(\.key)).sorted()
    return keys.map { key in
      let (left, right) = (value(key, pair.left), value(key, pair.right))
      return ComparedValue(
        left.map { "\(key)=\($0)" } ?? "\(key) unset",
        right.map { "\(key)=\($0)" } ?? "\(key) unset",
        differs: left != right)
    }
  }

  private func clientStatusLabel(_ client: ClientFacts) -> String {
    if let request = client.outstandingRequest {
      let retrySuffix = client.retryCount > 0 ? ", sent \(client.retryCount + 1)x" : ""
      let laterCount: Int = client.pipelinedCount + client.queuedCount
      return "\(request) waiting\(retrySuffix)" + (laterCount > 0 ? " +\(laterCount)" : "")
    }
    guard let acceptedTimestamp = client.acceptedTimestamp, let result = client.acceptedResult
    else {
      return "idle"
    }
    return "\(client.id)/\(acceptedTimestamp.number) accepted \(result)"
  }
}

/// Lays out a comparison row: a name, followed by the left and right values.
extension BranchComparisonDrawing {
  /// Lays out an entry's left and right values side by side, on as many rows as needed; returns no
  /// rows if it has no values.
  func sideBySideRows(
    _ entry: (name: String, facts: [ComparedValue]), _ sideWidth: Int, isHeading: Bool = false,
    _ differs: Bool? = nil
  ) -> [[Span]] {
    guard !entry.facts.isEmpty else { return [] }
    let left = wrappedRows(entry.facts, sideWidth) { $0.left }
    let right = wrappedRows(entry.facts, sideWidth) { $0.right }
    let differs = differs ?? entry.facts.contains(where: \.differs)
    return (0..<max(left.count, right.count)).map { row in
      let mark = Span(
        (row == 0 && differs ? text(glyphs.notEqualSign) : " ") + " ", Style(.notice, .bold))
      let name = Span(
        (row == 0 ? String(entry.name.prefix(6)) : "").leftAligned(6),
        isHeading ? Style(.plain, .bold) : .label)
      let leftSpans = row < left.count ? left[row] : []
      let rightSpans = row < right.count ? right[row] : []
      return [mark, name] + leftSpans + [
        Span("".leftAligned(sideWidth - leftSpans.columns)),
        Span(" \(text(glyphs.lightLines.vertical)) ", Style(.frame)),
      ] + rightSpans
    }
  }

  /// Wraps one branch's values into rows of `width` columns, marking those that differ from the
  /// other branch.
  private func wrappedRows(
    _ comparedValues: [ComparedValue], _ width: Int, _ side: (ComparedValue) -> Span
  ) -> [[Span]] {
    var rows: [[Span]] = [[]]
    for comparedValue in comparedValues {
      let span = side(comparedValue)
      let mark = comparedValue.differs ? text(glyphs.notEqualSign) : ""
      let style =
        comparedValue.differs
        ? Style(span.style.role == .plain ? .notice : span.style.role, .bold) : span.style
      let valueText = (mark + span.text).truncated(
        toColumns: width, ellipsis: text(glyphs.ellipsis))
      let usedWidth = rows[rows.count - 1].columns
      if usedWidth > 0, usedWidth + 1 + valueText.columns > width {
        rows.append([])
      } else if usedWidth > 0 {
        rows[rows.count - 1].append(" ")
      }
      rows[rows.count - 1].append(Span(valueText, style))
    }
    return rows
  }
}
