internal import Cells
internal import Evidence
internal import Explanations
internal import PBFT
internal import Simulation

/// Each replica's part in the change, the replicas that it waits for, and its timer.
extension ViewChangePresenter {
  func replicas(_ width: Int) -> ViewChangeSection {
    let ids = formatter.members
    let indent = ids.count > 10 ? 6 : 5
    func head(_ id: ReplicaID) -> Span {
      let isLeader = hasBegun ? id == primary : world.leads(id)
      let mark =
        world.isCrashed(id)
        ? text(glyphs.crashed)
        : world.isFaulty(id) ? text(glyphs.faulty) : isLeader ? text(glyphs.primary) : " "
      let isFocused = id == scene.model.replica && scene.model.focus == .replicas
      return Span(
        "\(id)".left(indent - 2) + mark + " ",
        isFocused
          ? Style(.focus, .bold) : isLeader ? Style(.leader, .bold) : Style(.label, .bold))
    }
    func line(_ id: ReplicaID, _ told: [String], isNew: Bool) -> ViewChangeLine {
      let room = width - indent
      return ViewChangeLine(
        [head(id), Span(scene.fitting(room, told), Style.plain.changed(if: isNew))],
        .replica(id))
    }
    func isNew(_ id: ReplicaID) -> Bool {
      then.viewChangeRecord.progress(of: id, in: scene.before)
        != viewChangeRecord.progress(of: id, in: world)
    }
    let long = ids.flatMap { id -> [ViewChangeLine] in
      let texts = ([formatter.sentence(id), formatter.timer(id)].filter { !$0.isEmpty }).joined(
        separator: "; ")
      let wrapped = [Span(texts, Style.plain.changed(if: isNew(id)))].wrapped(width: width - indent)
      return wrapped.enumerated().map { row, spans in
        ViewChangeLine(
          [row == 0 ? head(id) : Span("".left(indent))] + spans, .replica(id),
          isFirst: row == 0)
      } + secondCopy(id, width, indent) + opened(id, width)
    }
    let lines = ids.flatMap { id in
      [line(id, formatter.combined(id), isNew: isNew(id))] + secondCopy(id, width, indent)
        + opened(id, width)
    }
    // A user who moves from row to row needs rows.
    guard scene.model.viewChange.item == nil else {
      return ViewChangeSection([long, lines], losses: [0, 3])
    }
    // A replica and its word stay side by side.
    var together: [[Span]] = [[]]
    for id in ids {
      let told = [Span("\(id) ", Style(.label, .bold)), Span(formatter.word(id))]
      let line = together[together.count - 1]
      if line.isEmpty || line.columns + 2 + told.columns <= width {
        together[together.count - 1] += (line.isEmpty ? [] : [Span("  ")]) + told
      } else {
        together.append(told)
      }
    }
    return ViewChangeSection(
      [long, lines] + [together.map { ViewChangeLine($0) }].filter { $0.count < lines.count },
      losses: [0, 3, 16])
  }
}

/// The second copy of a replica stands apart in a change of the view.
extension ViewChangePresenter {
  /// The second of two copies changes its view for itself.
  func secondCopy(_ id: ReplicaID, _ width: Int, _ indent: Int) -> [ViewChangeLine] {
    formatter.secondCopy(id).map { told in
      let isNew = told != then.secondCopy(id)
      let text = scene.fitting(width - indent, told)
      return [
        ViewChangeLine([
          Span("\(id)'".left(indent), Style(.label, .bold)),
          Span(text, Style.plain.changed(if: isNew)),
        ])
      ]
    } ?? []
  }
}

/// The timer of a replica, opened.
extension ViewChangePresenter {
  func opened(_ id: ReplicaID, _ width: Int) -> [ViewChangeLine] {
    guard scene.model.viewChange.opened.contains(.replica(id)) else { return [] }
    return formatter.timerDetails(id).flatMap {
      ViewChangeLine.wrapping([Span($0)], width: width, indent: 7, under: .replica(id))
    }
  }
}
