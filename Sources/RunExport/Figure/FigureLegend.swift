internal import Simulation
internal import Screens
internal import Cells
internal import Evidence
internal import PBFT

/// The legend of a set of diagrams, with a sample and a caption for each kind of line that needs
/// explaining.
struct FigureLegend {
  struct Entry {
    /// The SVG markup of an example line or arrow, ``sampleWidth`` units wide and 16 high.
    let sampleSVG: String
    let caption: String
  }

  static let sampleWidth: Double = 50

  let entries: [Entry]

  init(of panels: [DiagramPanel], writer: SVGWriter) {
    let (start, end): (Point, Point) = (Point(x: 0, y: 8), Point(x: Self.sampleWidth - 4, y: 8))
    func entry(
      _ ending: ArrowOutcome, conflictIndex: Int = 0, isAltered: Bool = false, _ caption: String
    )
      -> Entry
    {
      let shape: ArrowShape = ArrowShape(
        start: start, end: end, deliveryOutcome: ending, requestIndex: conflictIndex,
        isAltered: isAltered,
        progress: 0.7)
      return Entry(
        sampleSVG: writer.group(ending == .rejected ? .fault : .plain, shape.markup(writer)),
        caption: caption)
    }
    let arrows: [MessageDiagram.Arrow] = panels.flatMap {
      writer.isForWebPage
        ? $0.recordedDiagram.arrowHistories.joined().map(\.arrow) : $0.diagram.arrows
    }
    let shownOutcomes: Set<ArrowOutcome> = Set(arrows.map(ArrowOutcome.init))
    var entries: [Entry] = ArrowOutcome.allCases.filter(shownOutcomes.contains).map {
      entry($0, $0.legendCaption)
    }
    if panels.contains(where: { $0.diagram.digests.count > 1 }) {
      entries.append(entry(.delivered, conflictIndex: 1, "conflicting request"))
    }
    if panels.flatMap(\.recordedDiagram.arrowHistories).contains(where: {
      $0[0].arrow.message != $0[$0.count - 1].arrow.message
    }) {
      entries.append(entry(.delivered, isAltered: true, "altered on its way"))
    }
    if panels.contains(where: { $0.diagram.arrows.contains(where: $0.diagram.isFaint) }) {
      let shape: ArrowShape = ArrowShape(start: start, end: end, deliveryOutcome: .delivered)
      entries.append(
        Entry(
          sampleSVG: writer.group(
            .plain, attributes: DiagramPanel.faintAttribute, shape.markup(writer)),
          caption: "not used by the new primary"))
    }
    if panels.contains(where: \.showsCrash) {
      entries.append(
        Entry(
          sampleSVG: writer.group(.fault, writer.line(from: start, to: end, dashes: "5 5")),
          caption: "crashed replica"))
    }
    // Omit the legend if its only entry would be the arrow for a delivered message.
    if entries.count == 1, shownOutcomes == [.delivered] { entries = [] }
    // A time axis has no phase headings, so the legend gives the colour of each message type.
    let kinds: [Message.Kind] = panels.filter {
      !$0.layout.ticks.isEmpty && $0.diagram.digests.count < 2
    }
    .flatMap(\.diagram.arrows).map(\.message.kind).uniqued()
    let sample: String = ArrowShape(start: start, end: end, deliveryOutcome: .delivered).markup(
      writer)
    self.entries =
      kinds.map {
        Entry(sampleSVG: writer.group(FigureColour(Role($0)), sample), caption: $0.rawValue)
      } + entries
  }
}
