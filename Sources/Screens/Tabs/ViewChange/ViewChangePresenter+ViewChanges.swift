internal import Cells
internal import Evidence
internal import Explanations
internal import PBFT
internal import Simulation

/// Every VIEW-CHANGE with its h, C and P, and where it has arrived.
extension ViewChangePresenter {
  /// How much of each column is shown.
  private struct Columns {
    let showsWhy: Bool
    /// The signers of C by name; otherwise how many.
    let namesSigners: Bool
    /// 0: whose PREPAREs; 1: the view of each proof; 2: digests alone.
    let proofs: Int
    let showsTimes: Bool
    /// Many recipients stand close together: by name, or by number where even that is too wide.
    var crowding = Crowding.none
    /// With MACs: the headings explain P and Q even if their cells are narrow.
    var hasLongHeadings: Bool = false

    enum Crowding { case none, names, numbers }
  }

  private static let choices = [
    Columns(showsWhy: true, namesSigners: true, proofs: 0, showsTimes: true),
    Columns(showsWhy: true, namesSigners: false, proofs: 0, showsTimes: true),
    Columns(showsWhy: true, namesSigners: false, proofs: 0, showsTimes: false),
    Columns(showsWhy: true, namesSigners: false, proofs: 1, showsTimes: true),
    Columns(showsWhy: true, namesSigners: false, proofs: 1, showsTimes: false),
    Columns(showsWhy: false, namesSigners: false, proofs: 1, showsTimes: false),
    Columns(showsWhy: false, namesSigners: false, proofs: 2, showsTimes: false),
    Columns(showsWhy: false, namesSigners: false, proofs: 3, showsTimes: false),
    Columns(showsWhy: false, namesSigners: false, proofs: 3, showsTimes: false, crowding: .names),
    Columns(showsWhy: false, namesSigners: false, proofs: 3, showsTimes: false, crowding: .numbers),
  ]

  /// The table in several lengths.
  func viewChangeTable(_ width: Int) -> ViewChangeSection {
    func fits(_ columns: Columns) -> Bool {
      table(columns, width).allSatisfy { $0.spans.columns <= width }
    }
    var columns: Columns = Self.choices.first(where: fits) ?? Self.choices[Self.choices.count - 1]
    if world.settings.usesMACs {
      columns.hasLongHeadings = true
      if !fits(columns) { columns.hasLongHeadings = false }
    }
    let rows = table(columns, width)
    let silent = silentLines(width)
    let rollbacks: [ViewChangeLine] = formatter.rollbacks.map { texts, isNew in
      ViewChangeLine([Span(scene.fitting(width, texts), Style.plain.changed(if: isNew))])
    }
    let notes = refusals(width)
    let legend = ViewChangeLine([Span(self.legend(width), .quiet)])
    let meanings: [String] =
      world.settings.usesMACs
      ? [
        "h = last stable checkpoint, C = checkpoints held, P = prepared, Q = pre-prepared, "
          + "ACKs = VIEW-CHANGE-ACKs at \(primary)",
        "h = stable checkpoint, C = checkpoints held, P = prepared, Q = pre-prepared",
        "C = checkpoints, P = prepared, Q = pre-prepared",
      ]
      : [
        "h = last stable checkpoint, C = its proof, P = prepared certificates",
        "h = stable checkpoint, C = its proof, P = prepared requests",
      ]
    let symbols: ViewChangeLine = ViewChangeLine([Span(scene.fitting(width, meanings), .quiet)])
    func opened(_ all: Bool) -> [ViewChangeLine] {
      rows.flatMap { line -> [ViewChangeLine] in
        guard case .viewChange(let sender, let number)? = line.item,
          let sent = viewChangeRecord.viewChanges.first(where: {
            $0.sender == sender && $0.number == number
          })
        else { return [line] }
        let isOpened = line.item.map { scene.model.viewChange.opened.contains($0) } ?? false
        let details = content(sent, line.item, width)
        return [line] + (isOpened ? details + journeys(sent) : all ? details : [])
      }
    }
    let together = silentTogether.map { [ViewChangeLine([Span($0, .quiet)])] } ?? []
    let rest: [ViewChangeLine] = silent + rollbacks + notes
    let end: [ViewChangeLine] = [symbols, legend]
    let all: [ViewChangeLine] = opened(true) + rest + end
    let chosen: [ViewChangeLine] = opened(false)
    let shortest: [ViewChangeLine] = chosen + (together.isEmpty ? silent : together) + rollbacks
    // With MACs, the headings have more symbols, so their legend gets its row early.
    let losses: [Int] = world.settings.usesMACs ? [0, 2, 4, 11, 16] : [0, 2, 5, 6, 11]
    return ViewChangeSection(
      [
        all, chosen + rest + end, chosen + rest + [symbols], chosen + rest, shortest,
      ], losses: losses)
  }

  // MARK: The rows

  private func table(_ columns: Columns, _ width: Int) -> [ViewChangeLine] {
    let ids = formatter.members
    let cells = viewChangeRecord.viewChanges.map { sent in
      ids.map { cell(sent.arrival(at: $0), columns.showsTimes) }
    }
    let senders = viewChangeRecord.viewChanges.map(formatter.sender)
    let whens = viewChangeRecord.viewChanges.map { when($0, columns.showsWhy) }
    let lows = viewChangeRecord.viewChanges.map { "\($0.content.low.number)" }
    let signers = viewChangeRecord.viewChanges.map {
      self.signers($0.content, columns.namesSigners)
    }
    let proofs = viewChangeRecord.viewChanges.map { self.proofs($0.content, columns.proofs) }
    let isLong: Bool = world.settings.usesMACs && (columns.proofs < 2 || columns.hasLongHeadings)
    let widths = (
      sender: widest(senders, "from"), when: widest(whens, "sent"),
      low: widest(lows, "h"), signers: widest(signers, "C"),
      proofs: widest(proofs, isLong ? "P (prepared)" : "P")
    )
    let names = ids.map { id in
      columns.crowding == .numbers ? "\(id.index)" : columns.showsTimes ? "at \(id)" : "\(id)"
    }
    let gap = columns.crowding == .none ? "  " : " "
    let cellWidth = max(
      cells.joined().map(\.text.columns).max() ?? 1, names.map(\.columns).max() ?? 1)
    let heading = scene.fitting(widths.proofs, proofsHeading(columns.proofs))
    var head = [
      "from".left(widths.sender), "sent".left(widths.when), "h".left(widths.low),
      "C".left(widths.signers), heading.left(widths.proofs),
    ].joined(separator: " ")
    let extras: [(heading: String, cells: [String], width: Int)] = claimColumns(
      columns.proofs, hasLongHeading: isLong
    ).map {
      ($0.heading, $0.cells, widest($0.cells, $0.heading))
    }
    for extra in extras { head += "  " + extra.heading.left(extra.width) }
    for name in names { head += gap + name.left(cellWidth) }
    var lines = [ViewChangeLine([Span(head, Style(.label, .bold))])]
    for (row, sent) in viewChangeRecord.viewChanges.enumerated() {
      let isNew = sent.step == world.step
      let digests: [Digest] =
        sent.content.claims.map { ($0.prepared + $0.prePrepared).map(\.digest) }
        ?? sent.content.prepared.map(\.digest)
      let rest: String = extras.map { "  " + $0.cells[row].left($0.width) }.joined()
      var line = ViewChangeLine(
        [
          Span(senders[row].left(widths.sender), Style(.viewChange, .bold).changed(if: isNew)),
          Span(" " + whens[row].left(widths.when)), Span(" " + lows[row].left(widths.low)),
          Span(" " + signers[row].left(widths.signers)),
        ]
          + scene.colouring(
            digests, in: Span(" " + proofs[row].left(widths.proofs) + rest)),
        .viewChange(sent.sender, sent.number))
      for (place, id) in ids.enumerated() {
        let span = cells[row][place]
        line.spans.append(Span(gap))
        if let copy = sent.arrival(at: id).id {
          let start = line.spans.columns
          line.links.append((start..<start + span.columns, ViewChangeAction.choose(.copy(copy))))
        }
        line.spans.append(Span(span.text, span.style))
        line.spans.append(Span("".left(cellWidth - span.columns)))
      }
      lines.append(line.trimmed)
    }
    return lines
  }

  private func widest(_ texts: [String], _ heading: String) -> Int {
    max(texts.map(\.columns).max() ?? 0, heading.columns)
  }

  private func when(_ sent: TrackedMessage<ViewChange>, _ showsWhy: Bool) -> String {
    guard let asking = asking(behind: sent) else {
      return scene.time(sent.time) + (showsWhy && isForged(sent) ? " forged" : "")
    }
    let why = asking.byTimer ? " timer" : " joined"
    return scene.time(asking.time) + (showsWhy ? why : "")
  }

  /// When and why the sender left its view; nil if the VIEW-CHANGE was sent before that.
  func asking(behind sent: TrackedMessage<ViewChange>) -> ViewChangeRecord.Initiation? {
    // With MACs, a new primary can invent the VIEW-CHANGE of a replica that has really sent another.
    if world.settings.usesMACs, !sent.content.isOfAuthor { return nil }
    return viewChangeRecord.asked[sent.sender.index].flatMap { $0.step <= sent.step ? $0 : nil }
  }

  /// Whether a VIEW-CHANGE was sent before the replica that it names left its view.
  ///
  /// The second copy of a replica leaves its view separately, so its messages are not forgeries.
  func isForged(_ sent: TrackedMessage<ViewChange>) -> Bool {
    guard asking(behind: sent) == nil else { return false }
    return !sent.content.isOfAuthor || world.twin(of: sent.sender) == nil
  }

  private func signers(_ content: ViewChange, _ byName: Bool) -> String {
    if let claims = content.claims {
      return claims.checkpoints.map { "\($0.sequence.number)" }.joined(separator: ",")
    }
    let signers = content.stable.checkpoints.map(\.replica).sorted()
    if signers.isEmpty { return "-" }
    return byName ? names(signers) : "\(signers.count)"
  }

  private func proofsHeading(_ detail: Int) -> [String] {
    switch detail {
    case 0 where !world.settings.usesMACs:
      [
        "P = seq:request (view, PREPAREs from)", "P = seq:request (view, senders)", "P (prepared)",
        "P",
      ]
    case 0, 1: ["P = seq:request view", "P (prepared)", "P"]
    case 2: ["P = seq:request", "P (prepared)", "P"]
    default: world.settings.usesMACs ? ["P (prepared)", "P"] : ["P"]
    }
  }

  private func proofs(_ content: ViewChange, _ detail: Int) -> String {
    if let claims = content.claims { return entries(claims.prepared, detail) }
    if content.prepared.isEmpty { return detail < 2 ? "empty" : "-" }
    if detail == 3 { return "\(content.prepared.count)" }
    let views = Set(content.prepared.map(\.view))
    return content.prepared.map { proof in
      let name = "\(proof.sequence.number):\(scene.formatter.name(of: proof.digest))"
      switch detail {
      case 0: return "\(name) (\(proof.view) \(names(proof.prepares.map(\.replica).sorted())))"
      case 1: return "\(name) \(proof.view)"
      default: return views.count > 1 ? "\(name)/\(proof.view)" : name
      }
    }.joined(separator: detail < 2 ? "  " : " ")
  }

  // MARK: Those without

  private func silentLines(_ width: Int) -> [ViewChangeLine] {
    formatter.silent.map {
      ViewChangeLine([
        Span("\($0.id) ".left(5), Style(.viewChange)),
        Span(scene.fitting(width - 5, $0.why), .quiet),
      ])
    }
  }

  /// All of them in one line.
  private var silentTogether: String? {
    let silent = formatter.silent
    guard silent.count > 1 else { return nil }
    let down = silent.map(\.id).filter(world.isCrashed)
    let others = silent.map(\.id).filter { !world.isCrashed($0) }
    return
      ([(down, "crashed"), (others, "no VIEW-CHANGE from")].compactMap { ids, word in
        ids.isEmpty ? nil : "\(word): \(names(ids))"
      }).joined(separator: "   ")
  }

  /// Which rule has refused which VIEW-CHANGE where.
  private func refusals(_ width: Int) -> [ViewChangeLine] {
    formatter.refusedAsks.flatMap { note in
      [
        Span("\(text(glyphs.refused)) ", .fault),
        Span(note.text, Style.plain.changed(if: note.isNew)),
      ].wrapped(width: width).map { ViewChangeLine($0) }
    }
  }
}

extension ViewChangeLine {
  /// Without blanks at its end.
  var trimmed: ViewChangeLine {
    var line = self
    while let last = line.spans.last, last.text.allSatisfy({ $0 == " " }) {
      line.spans.removeLast()
    }
    return line
  }
}
