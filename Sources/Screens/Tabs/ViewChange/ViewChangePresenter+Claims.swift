internal import Cells
internal import Evidence
internal import Explanations
internal import PBFT
internal import Simulation

/// The view change with MACs: the claims in each VIEW-CHANGE, and the choice for each sequence number.
extension ViewChangePresenter {
  // MARK: The VIEW-CHANGEs

  /// The entries of P or Q; the higher `detail` is, the less is shown.
  func entries(_ entries: [Claims.Entry], _ detail: Int) -> String {
    if entries.isEmpty { return detail < 2 ? "empty" : "-" }
    if detail == 3 { return "\(entries.count)" }
    let hasOneView: Bool = entries.allSatisfy { $0.view == entries[0].view }
    return entries.map { entry in
      "\(entry.sequence.number):\(scene.formatter.name(of: entry.digest))"
        + (detail < 2 ? " \(entry.view)" : hasOneView ? "" : "/\(entry.view)")
    }.joined(separator: detail < 2 ? "  " : " ")
  }

  /// The columns Q and ACKs, with a cell for each VIEW-CHANGE; none without MACs.
  func claimColumns(_ detail: Int, hasLongHeading: Bool) -> [(heading: String, cells: [String])] {
    guard world.settings.usesMACs else { return [] }
    let all: [ViewChange] = viewChangeRecord.viewChanges.map(\.content)
    let sets: [String] = all.map { viewChange in
      guard let claims = viewChange.claims else { return "-" }
      // Q usually repeats P, so only the difference is shown.
      guard detail < 3, !claims.prepared.isEmpty,
        claims.prepared.allSatisfy(claims.prePrepared.contains)
      else { return entries(claims.prePrepared, detail) }
      let more: [Claims.Entry] = claims.prePrepared.filter { !claims.prepared.contains($0) }
      return more.isEmpty ? "as P" : "P + \(entries(more, detail))"
    }
    let heading: String = "Q (pre-prepared)"
    let hasRoom: Bool = hasLongHeading || sets.contains { $0.columns >= heading.columns }
    return [(hasRoom ? heading : "Q", sets), ("ACKs", all.map(formatter.acknowledgementTally))]
  }

  // MARK: The choice

  /// One line of the table: a claim for a sequence number, or null.
  private struct ClaimLine {
    var claim: String
    var digest: Digest?
    var unopposed: Span = Span("")
    var vouchers: Span = Span("")
    var reasons: [String]
  }

  /// The checkpoint and the table of claims, in several lengths.
  func claimSection(
    _ derivation: NewViewDerivation, _ decision: ClaimDecision, _ index: Int,
    title: (long: [ViewChangeLine], short: [ViewChangeLine]), arrivals: [ViewChangeLine],
    _ width: Int
  ) -> ViewChangeSection {
    guard !derivation.rows.isEmpty else {
      let empty: [ViewChangeLine] =
        derivation.isDecided ? [ViewChangeLine([Span(Self.nothingClaimed + ".", .quiet)])] : []
      // Without a checkpoint, its counts are the reason to wait.
      let isStuck: Bool = decision.checkpoint == nil && derivation.members.count >= decision.quorum
      return ViewChangeSection(
        [
          title.long + arrivals + empty + [.blank], title.long + empty,
          (isStuck ? title.long : title.short) + empty,
        ], losses: [0, 2, 6])
    }
    let table: [ViewChangeLine] = claimTable(derivation, decision, index, width)
    let legend: [ViewChangeLine] = [
      [
        "no conflict = prepared nothing else in that view or later (condition A1); for null, nothing at all (condition B)",
        "no conflict = replicas that prepared nothing else in that view or a later one",
        "no conflict = prepared nothing else in that view or later",
      ],
      [
        "vouched for = replicas that pre-prepared the request in that view or later (condition A2)",
        "vouched for = replicas that pre-prepared the request in that view or later",
        "vouched for = pre-prepared it in that view or later",
      ],
    ].map { ViewChangeLine([Span(scene.fitting(width, $0), .quiet)]) }
    return ViewChangeSection(
      [
        title.long + arrivals + table + legend + [.blank], title.long + table + legend,
        title.long + table, title.short + table,
      ], losses: [0, 2, 6, 9])
  }

  private static var nothingClaimed: String {
    "O is empty: V claims nothing as prepared above the checkpoint"
  }

  private func claimTable(
    _ derivation: NewViewDerivation, _ decision: ClaimDecision, _ index: Int, _ width: Int
  ) -> [ViewChangeLine] {
    let groups: [[ClaimLine]] = derivation.rows.map { claimLines($0, derivation, decision) }
    let all: [ClaimLine] = groups.flatMap(\.self)
    let outcomes: [String] = derivation.rows.map { outcome($0, derivation) ?? text(glyphs.empty) }
    let headings: [String] = ["seq", "O", "claim", "no conflict", "vouched for"]
    let contents: [[String]] = [
      derivation.rows.map { "\($0.sequence.number)" }, outcomes, all.map(\.claim),
      all.map(\.unopposed.text), all.map(\.vouchers.text),
    ]
    let widths: [Int] = zip(headings, contents).map { ([$0] + $1).map(\.columns).max() ?? 0 }
    let room: Int = width - widths.reduce(0) { $0 + $1 + 2 }
    let head: String = zip(headings, widths).map { $0.left($1 + 2) }.joined() + "reason"
    var lines: [ViewChangeLine] = [ViewChangeLine([Span(head, Style(.label, .bold))])]
    let earlier: [NewViewRow] = previousRows(index)
    for (place, row) in derivation.rows.enumerated() {
      let item: ViewChangeItem = .number(newView: index, row.sequence)
      let style: Style =
        row.isWrong ? .fault : Style(scene.role(of: row.proposed ?? row.computed?.digest), .bold)
      for (number, line) in groups[place].enumerated() {
        let isFirst: Bool = number == 0
        var spans: [Span] = [
          Span((isFirst ? "\(row.sequence.number)" : "").right(widths[0]) + "  ", .label),
          Span(
            (isFirst ? outcomes[place] : "").left(widths[1]),
            style.changed(if: isFirst && !earlier.contains(row))),
        ]
        spans += scene.colouring(
          line.digest.map { [$0] } ?? [], in: Span("  " + line.claim.left(widths[2] + 2)))
        spans += [
          Span(line.unopposed.text.left(widths[3] + 2), line.unopposed.style),
          Span(line.vouchers.text.left(widths[4] + 2), line.vouchers.style),
          Span(scene.fitting(room, line.reasons), row.isWrong ? .fault : .plain),
        ]
        lines.append(ViewChangeLine(spans, item, isFirst: isFirst))
      }
      guard scene.model.viewChange.opened.contains(item) else { continue }
      let details: [String] =
        (row.claims.map { formatter.counts($0, decision) } ?? [])
        + [formatter.executed(row)].compactMap(\.self)
      lines += details.flatMap {
        ViewChangeLine.wrapping([Span($0)], width: width, indent: 5, under: item)
      }
    }
    if let last = decision.rows.last, decision.rows.count > derivation.rows.count {
      lines.append(ViewChangeLine([Span("and so on up to \(last.sequence.label)", .quiet)]))
    }
    return lines
  }

  /// A line for each claim, and one for null unless a claim is chosen.
  private func claimLines(
    _ row: NewViewRow, _ derivation: NewViewDerivation, _ decision: ClaimDecision
  ) -> [ClaimLine] {
    let reasons: [String] = formatter.reasons(row, derivation)
    guard let claims = row.claims else { return [ClaimLine(claim: "none", reasons: reasons)] }
    func count(_ replicas: [ReplicaID], _ need: Int) -> Span {
      let isMet: Bool = replicas.count >= need
      return Span(
        "\(text(isMet ? glyphs.done : glyphs.refused)) \(ViewChangeFormatter.tally(replicas.count, need))",
        isMet ? .done : .fault)
    }
    let lines: [ClaimLine] = ViewChangeFormatter.candidates(claims).map { candidate in
      ClaimLine(
        claim: "\(scene.formatter.name(of: candidate.entry.digest)) \(candidate.entry.view)",
        digest: candidate.entry.digest, unopposed: count(candidate.unopposed, decision.quorum),
        vouchers: count(candidate.vouchers, decision.weak),
        reasons: claims.outcome == .chosen(candidate.entry)
          ? reasons : formatter.objection(to: candidate, in: derivation))
    }
    if case .chosen = claims.outcome { return lines }
    return lines + [
      ClaimLine(
        claim: "null", unopposed: count(claims.unprepared, decision.quorum), reasons: reasons)
    ]
  }

  /// What the NEW-VIEW proposes for a sequence number, or would; nil if nothing.
  private func outcome(_ row: NewViewRow, _ derivation: NewViewDerivation) -> String? {
    if derivation.newView != nil { return row.proposed.map(scene.formatter.name) }
    if derivation.isDecided { return row.computed.map { scene.formatter.name(of: $0.digest) } }
    return switch row.claims?.outcome {
    case .chosen(let entry): scene.formatter.name(of: entry.digest)
    case .null: scene.formatter.name(of: Batch.null.digest)
    case .waits, nil: "waits"
    }
  }

  /// Each sequence number with its outcome and its counts, for plain mode.
  func plainModeClaims(_ derivation: NewViewDerivation, _ decision: ClaimDecision) -> [String] {
    if derivation.rows.isEmpty { return derivation.isDecided ? [Self.nothingClaimed] : [] }
    return derivation.rows.flatMap { row -> [String] in
      let label: String = row.sequence.label
      let lead: String =
        row.claims?.outcome == .waits && derivation.newView == nil
        ? "\(label) is undecided" : "O has \(outcome(row, derivation) ?? "nothing") at \(label)"
      let counts: [String] = row.claims.map { formatter.counts($0, decision) } ?? []
      return ["\(lead): \(formatter.reasons(row, derivation)[0])"]
        + counts.map { "\(label): \($0)" }
    }
  }
}
