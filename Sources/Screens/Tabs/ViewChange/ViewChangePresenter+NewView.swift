internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Scenarios
internal import Simulation

/// V, min-s and max-s; where the NEW-VIEW has arrived, and who has refused it.
extension ViewChangePresenter {
  func title(
    _ derivation: NewViewDerivation, _ index: Int, _ width: Int
  ) -> (long: [ViewChangeLine], short: [ViewChangeLine]) {
    let selection = derivation.selection
    let item: ViewChangeItem? = derivation.newView.map { _ in .newView(index) }
    let members = derivation.members.map(\.replica)
    let isNew =
      derivation.newView.map { $0.step == world.step }
      ?? (members != then.viewChangeRecord.gathered(in: scene.before).map(\.replica))
    let style = Style(.viewChange, .bold).changed(if: isNew)
    var (lead, short): (String, String)
    if let newView = derivation.newView {
      let differs = viewChangeRecord.newViews.count > 1 ? " \(index + 1)" : ""
      lead =
        newView.isKeptBack
        ? "NEW-VIEW\(differs) withheld by \(newView.sender)"
        : "NEW-VIEW\(differs) from \(newView.sender) at \(scene.time(newView.time)) s"
      short =
        newView.isKeptBack
        ? "NEW-VIEW\(differs) withheld" : "NEW-VIEW\(differs) at \(scene.time(newView.time))"
    } else if members.isEmpty, !viewChangeRecord.heldByPrimary(in: world).isEmpty {
      let text: String = "The new primary \(primary) has no acknowledged VIEW-CHANGE yet."
      let line = ViewChangeLine([Span(text, .quiet)])
      return ([line], [line])
    } else if members.isEmpty {
      let text =
        world.isCrashed(primary)
        ? "\(primary), which would send the NEW-VIEW, has crashed."
        : "The new primary \(primary) has no VIEW-CHANGE for \(name) yet."
      let line = ViewChangeLine([Span(text, Style.quiet.changed(if: isNew))])
      return ([line], [line])
    } else if !derivation.isDecided {
      (lead, short) = ("No NEW-VIEW yet", "So far")
    } else {
      lead =
        world.isCrashed(primary) || world.summary(of: primary).view > view
        ? "If \(primary) had sent NEW-VIEW" : "If \(primary) sent NEW-VIEW now"
      short = "If sent"
    }
    let set = "V = {\(names(members.sorted()))}"
    let isFiltered: Bool = derivation.decision != nil && derivation.newView == nil
    let explained: String =
      ":  V = \(isFiltered ? "acknowledged " : "")VIEW-CHANGEs of \(names(members.sorted()))"
    let leadLines: [[Span]] = [
      [Span(lead, style), Span(explained + ", O = PRE-PREPAREs")],
      [Span(lead, style), Span(explained)], [Span(lead, style), Span(":  \(set)")],
      [Span(short, style), Span(":  \(set)")],
    ]
    let leadLine: [Span] = scene.fitting(width, leadLines)
    let (minS, maxS) = (selection.minS.number, selection.maxS.number)
    let minMeaning = "min-s = \(minS), the latest stable checkpoint in V"
    let isEmpty = maxS == minS
    let maxMeaning =
      isEmpty
      ? "max-s = \(maxS), as nothing above min-s is prepared"
      : "max-s = \(maxS), the highest prepared seq in V"
    let highest: String = isEmpty ? "nothing prepared" : "highest prepared"
    let meaning = scene.fitting(
      width,
      [
        "\(minMeaning)    \(maxMeaning)", "\(minMeaning); \(maxMeaning)",
        "min-s = \(minS) (latest stable checkpoint), max-s = \(maxS) (\(highest))",
        "min-s = \(minS) (checkpoint), max-s = \(maxS) (\(highest))",
      ])
    let start: [String] =
      derivation.decision.map { decision in
        formatter.checkpointChoice(decision, of: members.count).map { scene.fitting(width, $0) }
      } ?? [meaning]
    var long: [ViewChangeLine] =
      [ViewChangeLine(leadLine, item)]
      + start.map { ViewChangeLine([Span($0)], item, isFirst: false) }
    var openedLines: [ViewChangeLine] = []
    if let item,
      scene.model.viewChange.opened.contains(item)
    {
      openedLines = opened(derivation, item, width)
    }
    long += openedLines
    let bounds: String =
      derivation.decision.map { decision in
        decision.checkpoint.map { "from checkpoint \($0.entry.sequence.number)" }
          ?? "no checkpoint yet"
      } ?? "min-s = \(minS)  max-s = \(maxS)"
    let shortLine = scene.fitting(
      width,
      [
        [Span(lead, style), Span(":  \(set)  \(bounds)")],
        [Span(short, style), Span("  \(set)  \(bounds)")],
        [Span(short, style), Span("  |V| = \(members.count)  \(bounds)")],
      ])
    var brief = [ViewChangeLine(shortLine, item)]
    let refusals = refusals(derivation, item, width)
    long += refusals
    brief += refusals + openedLines
    return (long, brief)
  }

  /// Who has refused the NEW-VIEW, by which rule and with which values; what is wrong with it, before anybody has.
  private func refusals(
    _ derivation: NewViewDerivation, _ item: ViewChangeItem?, _ width: Int
  ) -> [ViewChangeLine] {
    formatter.refusals(derivation).flatMap { said, isNew in
      [
        Span("\(text(glyphs.refused)) ", .fault),
        Span(said, Style(.fault).changed(if: isNew)),
      ].wrapped(width: width).map { ViewChangeLine($0, item, isFirst: false) }
    }
  }

  /// Where the NEW-VIEW has arrived.
  func arrivals(_ newView: TrackedMessage<NewView>, _ item: ViewChangeItem?) -> ViewChangeLine {
    var line = ViewChangeLine([Span("delivery", .label)], item, isFirst: false)
    for id in formatter.members where id != newView.sender {
      line.spans.append(Span("  \(id) "))
      let span = cell(newView.arrival(at: id), true)
      let start = line.spans.columns
      if let copy = newView.arrival(at: id).id {
        line.links.append((start..<start + span.columns, .choose(.copy(copy))))
      }
      line.spans.append(span)
    }
    return line
  }

  /// V member by member, and the copies of the NEW-VIEW.
  private func opened(
    _ derivation: NewViewDerivation, _ item: ViewChangeItem, _ width: Int
  ) -> [ViewChangeLine] {
    var lines: [ViewChangeLine] = []
    for member in derivation.members {
      let text = scene.formatter.short(.viewChange(member))
      lines += ViewChangeLine.wrapping(
        [Span("  V  \(member.replica)  \(text)")], width: width, under: item)
    }
    lines += derivation.newView.map { journeys($0) } ?? []
    return lines
  }
}

/// The derivation of O, row by row, with the reason for each choice (§4.4).
extension ViewChangePresenter {
  /// One for each NEW-VIEW; before there is one, what it would be now.
  ///
  /// None while the lesson asks for O: the learner is to compute it.
  var derivations: [NewViewDerivation] {
    let isAsked = scene.model.activeQuestion.map {
      !$0.isRevealed && $0.question.kind == .proposals
    }
    return isAsked == true ? [] : viewChangeRecord.derivations(in: world)
  }

  func derivation(_ index: Int, _ width: Int) -> ViewChangeSection {
    let derivation = derivations[index]
    let title = self.title(derivation, index, width)
    guard !derivation.members.isEmpty else {
      return ViewChangeSection([title.long + [.blank], title.long], losses: [0, 1])
    }
    let arrivals = derivation.newView.map { [self.arrivals($0, .newView(index))] } ?? []
    if let decision = derivation.decision {
      return claimSection(derivation, decision, index, title: title, arrivals: arrivals, width)
    }
    let rows = self.rows(derivation, index, width)
    let short = title.short + rows.lines
    return ViewChangeSection(
      [
        title.long + arrivals + rows.heading + rows.lines + [.blank],
        title.long + rows.heading + rows.lines + [.blank], title.long + rows.heading + rows.lines,
        title.short + rows.heading + rows.lines, short,
      ], losses: [0, 1, 2, 6, 9])
  }

  private func rows(
    _ derivation: NewViewDerivation, _ index: Int, _ width: Int
  ) -> (heading: [ViewChangeLine], lines: [ViewChangeLine]) {
    guard !derivation.rows.isEmpty else {
      return (
        [],
        [ViewChangeLine([Span("O is empty: V has no prepared certificate above min-s.", .quiet)])]
      )
    }
    // Whose proofs, or how many, whichever leaves room for the reasons.
    let byName = derivation.rows.map { self.proofs($0, byName: true) }
    let counted = derivation.rows.map { self.proofs($0, byName: false) }
    let isRoomy = (byName.map(\.columns).max() ?? 0) <= max(width * 2 / 5, 20)
    let proofs = isRoomy ? byName : counted
    let outcomes = derivation.rows.map { row in
      derivation.newView != nil
        ? row.proposed.map(scene.formatter.name) ?? text(glyphs.empty)
        : row.computed.map { scene.formatter.name(of: $0.digest) } ?? text(glyphs.empty)
    }
    let number = max(derivation.rows.map { "\($0.sequence.number)".columns }.max() ?? 1, 3)
    let proofWidth = max(proofs.map(\.columns).max() ?? 0, 12)
    let outcomeWidth = max(outcomes.map(\.columns).max() ?? 1, 1)
    let head =
      "seq".right(number) + "  " + "certificates".left(proofWidth) + "  " + "O".left(outcomeWidth)
      + "  reason"
    let earlier = previousRows(index)
    var lines: [ViewChangeLine] = []
    for (place, row) in derivation.rows.enumerated() {
      let item = ViewChangeItem.number(newView: index, row.sequence)
      let isNew = !earlier.contains(row)
      let style: Style =
        row.isWrong ? .fault : Style(scene.role(of: row.proposed ?? row.computed?.digest), .bold)
      let room = width - number - 2 - proofWidth - 2 - outcomeWidth - 2
      let because = scene.fitting(room, formatter.reasons(row, derivation))
      lines.append(
        ViewChangeLine(
          [
            Span("\(row.sequence.number)".right(number) + "  ", .label)
          ]
            + scene.colouring(
              row.proofs.map(\.digest), in: Span(proofs[place].left(proofWidth) + "  ")) + [
              Span(outcomes[place].left(outcomeWidth), style.changed(if: isNew)),
              Span("  " + because, row.isWrong ? .fault : .plain),
            ], item))
      if scene.model.viewChange.opened.contains(item) {
        lines += opened(row, derivation, item, width)
      }
    }
    if derivation.selection.omitted > 0 || derivation.selection.rows.count > derivation.rows.count {
      lines.append(
        ViewChangeLine([
          Span("and so on up to max-s = \(derivation.selection.maxS.number)", .quiet)
        ]))
    }
    return ([ViewChangeLine([Span(head, Style(.label, .bold))])], lines)
  }

  func previousRows(_ index: Int) -> [NewViewRow] {
    let earlier = then.viewChangeRecord.derivations(in: scene.before)
    return earlier[min(index, earlier.count - 1)].rows
  }

  func proofs(_ row: NewViewRow, byName: Bool) -> String {
    if row.proofs.isEmpty { return "none" }
    return row.proofs.map { proof in
      let holders = byName ? names(proof.holders) : "x\(proof.holders.count)"
      return "\(scene.formatter.name(of: proof.digest)) \(proof.view) \(holders)"
    }.joined(separator: "; ")
  }

  /// Each proof of a number in full.
  private func opened(
    _ row: NewViewRow, _ derivation: NewViewDerivation, _ item: ViewChangeItem, _ width: Int
  ) -> [ViewChangeLine] {
    var texts: [String] = []
    for member in derivation.members {
      for proof in member.prepared where proof.sequence == row.sequence {
        texts.append(
          "\(member.replica) prepared \(scene.formatter.name(of: proof.digest)) in view "
            + "\(proof.view.name), with the PRE-PREPARE from \(proof.prePrepare.replica) and PREPAREs from "
            + "\(list(proof.prepares.map(\.replica).sorted()))")
      }
    }
    let without = derivation.members.filter { member in
      !member.prepared.contains { $0.sequence == row.sequence }
    }
    if !without.isEmpty {
      texts.append(
        "\(list(without.map(\.replica).sorted())) \(without.count == 1 ? "has" : "have") no prepared certificate for \(row.sequence.label)"
      )
    }
    if let told = formatter.executed(row) { texts.append(told) }
    return texts.flatMap {
      ViewChangeLine.wrapping([Span($0)], width: width, indent: 5, under: item)
    }
  }
}
