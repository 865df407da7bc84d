internal import Cells
internal import Evidence
internal import Explanations
internal import PBFT
internal import Simulation

/// Where a message has arrived, and what it holds, opened.
extension ViewChangePresenter {
  /// A mark, and beside it since when, until when, or what happened.
  func cell(_ arrival: DeliveryRecord, _ showsTime: Bool) -> Span {
    let (words, style) = parts(arrival)
    let mark = text(scene.glyph(of: arrival.fate.mark))
    return Span(
      showsTime && !words.isEmpty ? "\(mark) \(words)" : mark,
      style.changed(if: arrival.step == world.step && arrival.fate != .unsent))
  }

  private func parts(_ arrival: DeliveryRecord) -> (String, Style) {
    let time = scene.time(arrival.time)
    return switch arrival.fate {
    case .unsent, .unknown: ("", .quiet)
    case .own: ("own", .plain)
    case .onItsWay(let arrives): (scene.time(arrives), .plain)
    case .held: ("held", .plain)
    case .lost(let loss): (word(loss), .fault)
    case .gone: ("gone", .quiet)
    case .judged(let finding):
      switch finding.mark {
      case .refused: (time, .fault)
      // It had entered the view before, or gone on.
      case .late: ("late", .quiet)
      case .kept where finding.rule == .ownWords: ("unverified", .plain)
      default: (time, .done)
      }
    }
  }

  private func word(_ loss: TraceEvent.Loss) -> String {
    switch loss {
    case .dropped, .lossy: "lost"
    case .cut: "cut"
    case .crashed: "down"
    case .withheld: "unsent"
    case .stopped: "lost"
    }
  }

  func legend(_ width: Int) -> String {
    let marks = glyphs.delivery
    let parts = [
      (marks.counts, "counted at"), (marks.comingRight, "arrives at"), (marks.held, "held"),
      (marks.refused, "rejected"), (marks.lost, "lost"), (marks.late, "not needed"),
      (glyphs.empty, "not sent"), (marks.withheld, "withheld"),
    ]
    let all = parts.map { "\(text($0.0)) \($0.1)" }
    return scene.fitting(
      width,
      [
        all.joined(separator: "   "), all.joined(separator: "  "),
        all.dropLast().joined(separator: "  "),
        all[0...4].joined(separator: " "),
      ])
  }

  // MARK: Opened

  /// C and P in full.
  func content(
    _ sent: TrackedMessage<ViewChange>, _ item: ViewChangeItem?, _ width: Int
  ) -> [ViewChangeLine] {
    if let claims = sent.content.claims {
      return formatter.details(of: sent, claims).flatMap {
        ViewChangeLine.wrapping(
          [Span($0.label, .label), Span($0.text)], width: width, indent: 7, under: item)
      }
    }
    let stable = sent.content.stable
    let signers = stable.checkpoints.map(\.replica).sorted()
    var lines: [[Span]] = [
      [
        Span("h = \(stable.sequence.number)  ", .label),
        Span(
          signers.isEmpty
            ? "C is empty, because the initial state needs no proof"
            : "C has CHECKPOINTs from \(list(signers)) for state digest "
              + "\(stable.digest.map { String($0.description.prefix(8)) } ?? "(none)")"),
      ]
    ]
    if sent.content.prepared.isEmpty {
      lines.append([Span("P is empty", .label), Span(", because no request above h has prepared")])
    }
    for proof in sent.content.prepared {
      lines.append([
        Span("P has \(proof.sequence.label) = ", .label),
        Span(
          "\(scene.formatter.name(of: proof.digest)), prepared in view \(proof.view.name) (PRE-PREPARE from "
            + "\(proof.prePrepare.replica), PREPAREs from \(list(proof.prepares.map(\.replica).sorted())))"
        ),
      ])
    }
    if sent.content.signature.signedBy != .replica(sent.sender) {
      let signer = sent.content.signature.signedBy.map(\.description) ?? "no known key"
      let verb: String = sent.content.signature.authenticator.isEmpty ? "signed" : "authenticated"
      lines.append([
        Span("the message claims to be from \(sent.sender) but is \(verb) by \(signer)", .fault)
      ])
    }
    return lines.flatMap { ViewChangeLine.wrapping($0, width: width, indent: 7, under: item) }
  }

  /// To each replica the copy that tells most, to be looked at on the page Message.
  func journeys<Content>(_ sent: TrackedMessage<Content>) -> [ViewChangeLine] {
    formatter.members.compactMap { id in
      let arrival = sent.arrival(at: id)
      guard let copy = arrival.id ?? sent.copies.last(where: { $0.to == id })?.id else {
        return nil
      }
      return ViewChangeLine(
        [
          Span("       "), Span("#\(copy)", .quiet),
          Span(" to \(id) \(cell(arrival, true).text)"), Span("  Enter: inspect", .quiet),
        ], .copy(copy))
    }
  }
}
