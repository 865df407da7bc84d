internal import Cells
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// One compared property, with its value on the left and right branches.
struct ComparedFact {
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

/// Two branches side by side, with their differences marked.
struct BranchComparisonDrawing: Drawing {
  let scene: Scene

  func drawBranchComparison(
    _ buffer: inout CellBuffer, _ region: Region, _ comparison: Comparison, scroll: Int
  ) {
    let names = (
      history.branches[comparison.left.branch].name,
      history.branches[comparison.right.branch].name
    )
    let title = "\(names.0) and \(names.1), which split after step \(comparison.parting)"
    _ = scene.drawFrame(
      &buffer, region, title,
      keys: "↑ ↓: branch  ← →: step  PgDn: more  Enter: switch  Esc: close")
    let (above, below, half) = comparePlaces(region)
    let heading =
      [headingLine(names.0, names.1, half)]
      + headingFacts(comparison).map { line($0, half) }.joined()
    for (row, spans) in heading.prefix(above.rows).enumerated() {
      buffer.put(spans, at: above.row(row).origin, maxWidth: above.columns)
    }
    let body = replicaLines(comparison, half)
    let list: ListViewport = ListViewport(below, count: body.count, offset: scroll)
    scene.drawList(&buffer, list, usesEllipsis: false) { body[$0] }
  }

  /// Returns the regions for the heading and the replicas, and the width of each side.
  private func comparePlaces(_ region: Region) -> (above: Region, below: Region, half: Int) {
    let room = region.inset(by: 1).inset(horizontally: 1)
    let (above, below) = room.split(top: 3)
    return (above, below, max((room.columns - 8 - 3) / 2, 1))
  }

  /// Returns the maximum scroll offset of the comparison.
  func mostScroll(_ comparison: Comparison, in region: Region) -> Int {
    let (_, below, half) = comparePlaces(region)
    return max(replicaLines(comparison, half).count - below.rows, 0)
  }

  private func headingLine(_ left: String, _ right: String, _ half: Int) -> [Span] {
    func cut(_ name: String) -> String {
      name.cut(columns: half, ellipsis: text(glyphs.ellipsis)).left(half)
    }
    return [
      Span("".left(8)), Span(cut(left), Style(.focus)), divider,
      Span(cut(right), Style(.plain, .bold)),
    ]
  }

  private var divider: Span { Span(" \(text(glyphs.light.vertical)) ", Style(.frame)) }

  private func headingFacts(_ comparison: Comparison) -> [(name: String, facts: [ComparedFact])] {
    func place(_ moment: Simulation.Moment, _ summary: BranchSummary) -> String {
      "step \(moment.step) (+\(moment.step - comparison.parting)) \(summary.time.rounded) s"
    }
    let (one, other) = (comparison.summaries.left, comparison.summaries.right)
    return [
      (
        "at",
        [ComparedFact(place(comparison.left, one), place(comparison.right, other), differs: false)]
      ),
      (
        "all",
        [
          ComparedFact(highestView(one), highestView(other)),
          ComparedFact("exec \(one.executed.number)", "exec \(other.executed.number)"),
          ComparedFact(verdict(one), verdict(other)),
        ]
      ),
    ]
  }

  private func highestView(_ summary: BranchSummary) -> String {
    summary.view.map { "\(formatter.terms.view) \($0.name)" } ?? "no views"
  }

  private func verdict(_ summary: BranchSummary) -> String {
    summary.violations == 0
      ? "safe \(text(glyphs.done))"
      : pluralised(summary.violations, "violation")
  }

  /// Returns the comparison lines for each replica, followed by those for each client.
  private func replicaLines(_ comparison: Comparison, _ half: Int) -> [[Span]] {
    let replicas = comparison.replicas.flatMap { side in
      line(
        (side.left.id.description, stateFacts(side)), half, isHead: true, side.left != side.right)
        + line(("log", numberFacts(side, comparison)), half)
        + line(("keys", valueFacts(side)), half)
    }
    let clients = comparison.clients.flatMap { side in
      line(
        (
          side.left.id.description,
          [
            ComparedFact(
              comparedLabel(side.left), comparedLabel(side.right), differs: side.left != side.right)
          ]
        ),
        half, isHead: true, side.left != side.right)
    }
    return replicas + clients
  }

  private func stateFacts(_ side: Comparison.Side<ReplicaFacts>) -> [ComparedFact] {
    let (one, other) = (side.left, side.right)
    func word(_ facts: ReplicaFacts) -> Span {
      if facts.isCrashed { return Span("\(text(glyphs.crashed)) crashed", .fault) }
      if facts.isFaulty { return Span("\(text(glyphs.faulty)) faulty", .fault) }
      if facts.leads {
        return Span("\(text(glyphs.primary)) \(formatter.terms.primary)", Style(.leader))
      }
      return Span(formatter.terms.backup)
    }
    func view(_ facts: ReplicaFacts) -> String {
      (facts.isActive ? "" : "to ") + "v\(facts.view.name)"
    }
    var facts = [
      ComparedFact(word(one), word(other), differs: word(one).text != word(other).text),
      ComparedFact(view(one), view(other)),
      ComparedFact("exec \(one.executed.number)", "exec \(other.executed.number)"),
    ]
    if world.supports(.checkpoints) {
      facts.append(
        ComparedFact(
          "h\(one.low.number)-\(one.high.number)", "h\(other.low.number)-\(other.high.number)"))
    }
    // The state includes the last replies to clients, which are not listed; show the state digest
    // if nothing listed explains a difference.
    if one.state != other.state, one.executed == other.executed, one.values == other.values {
      func name(_ facts: ReplicaFacts) -> String { "state \(facts.state.description.prefix(4))" }
      facts.append(ComparedFact(name(one), name(other), differs: true))
    }
    // The low watermark is the last stable checkpoint, unless a rule is off.
    if one.stable != one.low || other.stable != other.low {
      facts.append(ComparedFact("stable \(one.stable.number)", "stable \(other.stable.number)"))
    }
    return facts
  }

  /// Compares the phase of each sequence number, merging runs that both branches executed
  /// identically into one range.
  private func numberFacts(
    _ side: Comparison.Side<ReplicaFacts>, _ comparison: Comparison
  ) -> [ComparedFact] {
    let all = Set((side.left.numbers + side.right.numbers).map(\.sequence)).sorted()
    var facts: [ComparedFact] = []
    var alike: [Int] = []
    func tellAlike() {
      guard let first = alike.first, let last = alike.last else { return }
      let name = (first == last ? "\(first)" : "\(first)-\(last)") + " X"
      facts.append(ComparedFact(name, name))
      alike = []
    }
    for n in all {
      let one = side.left.numbers.first { $0.sequence == n }
      let other = side.right.numbers.first { $0.sequence == n }
      if let one, one == other, one.isExecuted {
        alike.append(n.number)
        continue
      }
      tellAlike()
      facts.append(
        ComparedFact(
          comparedLabel(n, one, comparison.letters.left),
          comparedLabel(n, other, comparison.letters.right),
          differs: one != other))
    }
    tellAlike()
    return facts
  }

  /// Returns a label such as `12b PC·`: the sequence number, the request's label on that branch,
  /// and flags for prepared, committed and executed.
  private func comparedLabel(
    _ n: SequenceNumber, _ number: ReplicaFacts.Number?, _ letters: DigestList
  ) -> String {
    guard let number else { return "\(n.number) -" }
    var there = formatter
    there.digests = letters
    let name = number.digest == Batch.null.digest ? "-" : there.name(of: number.digest)
    guard world.supports(.certificates) else {
      return "\(n.number)\(name) \(number.isExecuted ? "executed" : number.phase.word)"
    }
    let missing = text(glyphs.empty)
    let isPrepared = number.phase == .prepared || number.phase == .committed
    return "\(n.number)\(name) " + (isPrepared ? "P" : missing)
      + (number.phase == .committed ? "C" : missing) + (number.isExecuted ? "X" : missing)
  }

  private func valueFacts(_ side: Comparison.Side<ReplicaFacts>) -> [ComparedFact] {
    func value(_ key: String, _ facts: ReplicaFacts) -> String? {
      facts.values.first { $0.key == key }?.value
    }
    let keys = Set((side.left.values + side.right.values).map(\.key)).sorted()
    return keys.map { key in
      let (one, other) = (value(key, side.left), value(key, side.right))
      return ComparedFact(
        one.map { "\(key)=\($0)" } ?? "\(key) unset",
        other.map { "\(key)=\($0)" } ?? "\(key) unset",
        differs: one != other)
    }
  }

  private func comparedLabel(_ client: ClientFacts) -> String {
    if let request = client.outstanding {
      let again = client.retries > 0 ? ", sent \(client.retries + 1)x" : ""
      return "\(request) waiting\(again)" + (client.queued > 0 ? " +\(client.queued)" : "")
    }
    guard let accepted = client.accepted, let result = client.result else { return "idle" }
    return "\(client.id)/\(accepted.number) accepted \(result)"
  }
}

/// Lays out a comparison row: a name, followed by the left and right values.
extension BranchComparisonDrawing {
  /// Returns as many rows as the longer side needs, or none if the entry has no facts.
  func line(
    _ entry: (name: String, facts: [ComparedFact]), _ half: Int, isHead: Bool = false,
    _ differs: Bool? = nil
  ) -> [[Span]] {
    guard !entry.facts.isEmpty else { return [] }
    let left = packed(entry.facts, half) { $0.left }
    let right = packed(entry.facts, half) { $0.right }
    let differs = differs ?? entry.facts.contains(where: \.differs)
    return (0..<max(left.count, right.count)).map { row in
      let mark = Span(
        (row == 0 && differs ? text(glyphs.differs) : " ") + " ", Style(.notice, .bold))
      let name = Span(
        (row == 0 ? String(entry.name.prefix(6)) : "").left(6),
        isHead ? Style(.plain, .bold) : .label)
      let one = row < left.count ? left[row] : []
      let other = row < right.count ? right[row] : []
      return [mark, name] + one + [
        Span("".left(half - one.columns)), Span(" \(text(glyphs.light.vertical)) ", Style(.frame)),
      ] + other
    }
  }

  /// Wraps one side's facts into rows of `width` columns, marking those that differ.
  private func packed(
    _ facts: [ComparedFact], _ width: Int, _ side: (ComparedFact) -> Span
  ) -> [[Span]] {
    var rows: [[Span]] = [[]]
    for fact in facts {
      let own = side(fact)
      let mark = fact.differs ? text(glyphs.differs) : ""
      let style =
        fact.differs ? Style(own.style.role == .plain ? .notice : own.style.role, .bold) : own.style
      let told = (mark + own.text).cut(columns: width, ellipsis: text(glyphs.ellipsis))
      let used = rows[rows.count - 1].columns
      if used > 0, used + 1 + told.columns > width {
        rows.append([])
      } else if used > 0 {
        rows[rows.count - 1].append(" ")
      }
      rows[rows.count - 1].append(Span(told, style))
    }
    return rows
  }
}
