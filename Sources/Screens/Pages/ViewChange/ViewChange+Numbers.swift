internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Scenarios
internal import Simulation

/// V, min-s, max-s, and O row by row with the reason of each choice (§4.4).
extension ViewChangePresenter {
  /// One for each NEW-VIEW; before there is one, what it would be now.
  ///
  /// None while the lesson asks for O: the learner is to compute it.
  var derivations: [NewViewDerivation] {
    let isAsked = scene.model.activeQuestion.map {
      !$0.isRevealed && $0.question.kind == .proposals
    }
    return isAsked == true ? [] : story.derivations(in: world)
  }

  func derivation(_ index: Int, _ width: Int) -> ViewChangeSection {
    let derivation = derivations[index]
    let title = self.title(derivation, index, width)
    guard !derivation.members.isEmpty else {
      return ViewChangeSection([title.long + [.blank], title.long], losses: [0, 1])
    }
    let rows = self.rows(derivation, index, width)
    let short = title.short + rows.lines
    let arrivals = derivation.newView.map { [self.arrivals($0, .newView(index))] } ?? []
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

  private func previousRows(_ index: Int) -> [NewViewRow] {
    let earlier = then.story.derivations(in: scene.before)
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
