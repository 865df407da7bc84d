internal import Cells
internal import Evidence
internal import Explanations
internal import PBFT
internal import Simulation

/// Lays out the facts about one view change as the lines of the View change tab.
struct ViewChangePresenter {
  let scene: Scene
  /// What is to be said, now and one step before.
  let formatter, then: ViewChangeFormatter
  /// Every view that anybody has asked for.
  let views: [View]

  init(
    _ scene: Scene, story: ViewChangeRecord, then: ViewChangeRecord, views: [View], hasBegun: Bool
  ) {
    let marks = ViewChangeFormatter.Symbols(
      done: scene.text(scene.glyphs.done), refused: scene.text(scene.glyphs.refused),
      onItsWay: scene.text(scene.glyph(of: .onItsWay)), faulty: scene.text(scene.glyphs.faulty))
    self.scene = scene
    formatter = ViewChangeFormatter(
      story, in: scene.world, hasBegun: hasBegun, scene.formatter, marks)
    self.then = ViewChangeFormatter(
      then, in: scene.before, hasBegun: hasBegun, scene.formatter, marks)
    self.views = views
  }

  var world: World { scene.world }
  var viewChangeRecord: ViewChangeRecord { formatter.viewChangeRecord }
  var view: View { formatter.view }
  var primary: ReplicaID { formatter.primary }
  var hasBegun: Bool { formatter.hasBegun }
  /// The view as it is said in a sentence.
  var name: String { formatter.name }
  var glyphs: Glyphs { scene.glyphs }
  func text(_ glyph: Unicode.Scalar) -> String { scene.text(glyph) }
  func need(_ step: VoteRequirement.Step) -> VoteRequirement { formatter.need(step) }
  func names(_ replicas: [ReplicaID]) -> String { formatter.names(replicas) }
  func list(_ replicas: [ReplicaID]) -> String { formatter.list(replicas) }

  func sections(_ width: Int) -> [ViewChangeSection] {
    guard hasBegun else { return [explanation(width), replicas(width)] }
    return [viewChangeTable(width)] + derivations.indices.map { derivation($0, width) } + [
      replicas(width)
    ]
  }

  /// Two lines at most: which view, whose, how many it takes; and how far it has come.
  func heading(_ width: Int) -> [ViewChangeLine] {
    let last = view.place > 0 ? View(view.number - 1).name : "?"
    let change = "VIEW CHANGE \(last) \(text(glyphs.arrowRight)) \(view.name)"
    let quorum = need(.newView)
    let facts = [
      "   new primary \(primary) (\(formatter.order))   needs \(quorum) VIEW-CHANGEs",
      "   new primary \(primary) (\(formatter.order))   needs \(quorum)",
      "   primary \(primary) (\(formatter.order))  needs \(quorum.now)", "   primary \(primary)",
      "",
    ]
    let choice = viewChoice(max(width / 4, 12))
    let room = width - change.columns - (choice.isEmpty ? 0 : choice.spans.columns + 2)
    let told = scene.fitting(room, facts)
    var line = ViewChangeLine([Span(change, Style(.viewChange, .bold)), Span(told)])
    if !choice.isEmpty {
      let start = width - choice.spans.columns
      line.spans += [Span("".left(start - line.spans.columns))]
      let shift = line.spans.columns
      line.spans += choice.spans
      line.links = choice.links.map {
        ($0.columns.lowerBound + shift..<$0.columns.upperBound + shift, $0.action)
      }
    }
    let isNew = formatter.states() != then.states()
    // Where their names take too much room, the replicas are counted.
    let texts = [formatter.states(), formatter.states(byName: false)].map {
      [Span($0, Style.plain.changed(if: isNew))].wrapped(width: width)
    }
    let state = texts[0].count <= 2 ? texts[0] : texts[1]
    return [line] + state.prefix(2).map { ViewChangeLine($0) }
  }

  /// The views that there are to look at, those near the shown one if there are many.
  private func viewChoice(
    _ width: Int
  ) -> (spans: [Span], links: [(columns: Range<Int>, action: ViewChangeAction)], isEmpty: Bool) {
    guard views.count > 1, let here = views.firstIndex(of: view) else { return ([], [], true) }
    var range = here...here
    func length(_ range: ClosedRange<Int>) -> Int {
      10 + range.reduce(0) { $0 + "\(views[$1].name)".columns + 1 }
    }
    while true {
      if range.lowerBound > 0, length(range.lowerBound - 1...range.upperBound) <= width {
        range = range.lowerBound - 1...range.upperBound
      } else if range.upperBound < views.count - 1,
        length(range.lowerBound...range.upperBound + 1) <= width
      {
        range = range.lowerBound...range.upperBound + 1
      } else {
        break
      }
    }
    var spans = [Span("/ ", Style(.key)), Span("views", .label)]
    var links: [(columns: Range<Int>, action: ViewChangeAction)] = []
    if range.lowerBound > 0 { spans.append(Span(" \(text(glyphs.ellipsis))", .quiet)) }
    for place in range {
      let start = spans.columns
      let isHere = place == here
      spans.append(
        Span(
          isHere ? "[\(views[place].name)]" : " \(views[place].name)",
          isHere ? Style(.focus) : .plain))
      links.append((start..<spans.columns, .show(views[place])))
    }
    if range.upperBound < views.count - 1 {
      spans.append(Span(" \(text(glyphs.ellipsis))", .quiet))
    }
    return (spans, links, false)
  }
}

/// An explanation of view changes, shown until one has begun.
extension ViewChangePresenter {
  func explanation(_ width: Int) -> ViewChangeSection {
    let focused = scene.model.replica
    let isDown = world.isCrashed(focused)
    let key: String = scene.model.keys.translated(
      isDown
        ? "\(focused) has crashed. Select another replica, then press f to expire its timer."
        : "Press f to expire the timer of \(focused) now, or select another replica first.")
    let short: [String] = [formatter.summary, key]
    func lines(_ texts: [String], gap: Bool) -> [ViewChangeLine] {
      texts.flatMap { text in
        (gap ? [.blank] : []) + ViewChangeLine.wrapping([Span(text)], width: width)
      } + [.blank]
    }
    let long = formatter.explanation + [key]
    return ViewChangeSection(
      [
        lines(long, gap: true), lines(long, gap: false), lines(short, gap: false),
      ], losses: [0, 1, 9])
  }
}
