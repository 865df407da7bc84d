internal import Cells
internal import Evidence
internal import Explanations
internal import PBFT
internal import Simulation

/// What the page View change shows, in lines that can be read aloud: one fact each.
extension ViewChangePresenter {
  var plainModeLines: [String] {
    let title =
      "the primary of \(name) is \(primary) (\(formatter.order)), which needs \(need(.newView)) VIEW-CHANGEs"
    let replicas = formatter.members.map { id in
      "\(id) "
        + [formatter.sentence(id), formatter.timer(id)].filter { !$0.isEmpty }.joined(
          separator: "; ")
    }
    guard hasBegun else { return [title, formatter.states()] + formatter.explanation + replicas }
    return [title, formatter.states()]
      + story.viewChanges.flatMap(plainModeLines) + formatter.refusedAsks.map(\.text)
      + derivations.indices.flatMap { plainModeLines(derivations[$0], $0) } + replicas
  }

  /// A VIEW-CHANGE: why it was sent, its h, C and P, and where it has arrived.
  private func plainModeLines(_ sent: TrackedMessage<ViewChange>) -> [String] {
    let whose = "VIEW-CHANGE from \(formatter.sender(sent))"
    let asked = asking(behind: sent).map { asking in
      let why = asking.byTimer ? "after its timer expired" : "to join a view change in progress"
      return "sent at \(scene.time(asking.time)) s, \(why)"
    }
    let places = formatter.members.map { "\($0) \(formatter.words(sent.arrival(at: $0)))" }
    let content = content(sent, nil, .max).map { $0.words }
    let early: String = "sent at \(scene.time(sent.time)) s" + (isForged(sent) ? ", forged" : "")
    return ["\(whose): \(asked ?? early)"]
      + (content + [places.joined(separator: ", ")]).map { "\(whose): \($0)" }
  }

  /// V, min-s, max-s, where the NEW-VIEW has arrived, and each number of O with the reason of its choice.
  private func plainModeLines(_ derivation: NewViewDerivation, _ index: Int) -> [String] {
    let newView = derivation.newView
    let places = newView.map { sent in
      let others = formatter.members.filter { $0 != sent.sender }
      return "NEW-VIEW: "
        + others.map { "\($0) \(formatter.words(sent.arrival(at: $0)))" }.joined(separator: ", ")
    }
    let rows = derivation.rows.map { row in
      let digest = newView == nil ? row.computed?.digest : row.proposed
      let outcome = digest.map(scene.formatter.name) ?? "nothing"
      let proofs: String =
        row.proofs.isEmpty ? "no certificate" : "certificates \(self.proofs(row, byName: true))"
      return
        "O has \(outcome) at \(row.sequence.label) (\(proofs)): \(formatter.reasons(row, derivation)[0])"
    }
    let empty =
      rows.isEmpty && !derivation.members.isEmpty
      ? ["O is empty: V has no prepared certificate above min-s"] : []
    let title = title(derivation, index, .max).long.prefix(2).map(\.spans.text)
    return title.flatMap { $0.split(separator: "    ") }.map {
      ViewChangeLine([Span(String($0))]).words
    }
      + [places].compactMap { $0 } + formatter.refusals(derivation).map(\.text) + empty + rows
  }
}

extension ViewChangeLine {
  /// Its text, with commas where only blanks set apart what it tells.
  fileprivate var words: String {
    let parts = spans.map(\.text).joined().split(separator: "  ").map { $0.drop { $0 == " " } }
    return parts.reduce("") { text, part in
      text.isEmpty || part.isEmpty ? text + part : text + (text.hasSuffix(":") ? " " : ", ") + part
    }
  }
}
