internal import Cells
internal import Evidence
internal import Explanations
internal import PBFT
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
      ?? (members != then.story.gathered(in: scene.before).map(\.replica))
    let style = Style(.viewChange, .bold).changed(if: isNew)
    var (lead, short): (String, String)
    if let newView = derivation.newView {
      let differs = story.newViews.count > 1 ? " \(index + 1)" : ""
      lead =
        newView.isKeptBack
        ? "NEW-VIEW\(differs) withheld by \(newView.sender)"
        : "NEW-VIEW\(differs) from \(newView.sender) at \(scene.time(newView.time)) s"
      short =
        newView.isKeptBack
        ? "NEW-VIEW\(differs) withheld" : "NEW-VIEW\(differs) at \(scene.time(newView.time))"
    } else if members.isEmpty {
      let text =
        world.isCrashed(primary)
        ? "\(primary), which would send the NEW-VIEW, has crashed."
        : "The new primary \(primary) has no VIEW-CHANGE for \(name) yet."
      let line = ViewChangeLine([Span(text, Style.quiet.changed(if: isNew))])
      return ([line], [line])
    } else {
      lead =
        world.isCrashed(primary) || world.summary(of: primary).view > view
        ? "If \(primary) had sent NEW-VIEW" : "If \(primary) sent NEW-VIEW now"
      short = "If sent"
    }
    let set = "V = {\(names(members.sorted()))}"
    let explained: String = ":  V = VIEW-CHANGEs of \(names(members.sorted()))"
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
    var long = [
      ViewChangeLine(leadLine, item), ViewChangeLine([Span(meaning)], item, isFirst: false),
    ]
    var openedLines: [ViewChangeLine] = []
    if let item,
      scene.model.viewChange.opened.contains(item)
    {
      openedLines = opened(derivation, item, width)
    }
    long += openedLines
    let bounds = "min-s = \(minS)  max-s = \(maxS)"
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
