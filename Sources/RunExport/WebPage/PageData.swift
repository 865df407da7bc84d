internal import Cells
internal import Evidence
internal import Explanations
internal import FileFormats
internal import Language
internal import PBFT
internal import Scenarios
internal import Screens
internal import Simulation

/// The precomputed data that the web page's script displays.
///
/// Most texts, styled lines and replica summaries (cards) recur, so each is stored once in a pool.
/// The comment at the top of `page.js` describes the JSON.
struct PageData {
  private var texts: Pool<String> = Pool()
  private var lines: Pool<[Span]> = Pool()
  private var cards: Pool<ClusterSummary.Card> = Pool()
  private var contents: Pool<Content> = Pool()
  private var frames: [JSON] = []
  private var parts: [JSON] = []

  /// A message with its display name.
  ///
  /// The name includes the letter (A, B, …) that labels the request, and that letter can differ
  /// between branches of the history.
  private struct Content: Hashable {
    let message: Message
    let name: String
  }

  var frameCount: Int { frames.count }

  func json(stops: [JSON]) -> JSON {
    .object([
      ("texts", texts.json), ("lines", lines.json), ("cards", cards.json),
      ("contents", contents.json), ("parts", .array(parts)), ("stops", .array(stops)),
      ("frames", .array(frames)),
    ])
  }

  /// Adds one exported range of steps: the name of its branch, and the messages in each cluster's
  /// diagrams.
  mutating func addPart(branch: String, _ clusters: [RecordedCluster]) {
    let encodedClusters: [JSON] = clusters.map { cluster in
      let messages: [(String, JSON)] = cluster.diagrams.flatMap(\.tracks).map {
        ("\($0[0].arrow.id)", message($0, in: cluster))
      }
      return .object(messages)
    }
    parts.append(.object([("branch", .string(branch)), ("clusters", .array(encodedClusters))]))
  }

  mutating func add(_ frame: Frame, of model: Model, _ clusters: [RecordedCluster]) {
    let step: Int = frame.moment.step
    let screen: StepSummary = StepSummary(model)
    let states: [JSON] = zip(screen.clusters, clusters).map { summary, cluster in
      .array([
        .number(cluster.shownDiagram(at: step) ?? 0), line(summary.heading),
        .array(summary.cards.map { card($0) }), .array(summary.clients.map { line($0) }),
        text(summary.violation),
      ])
    }
    frames.append(
      .array([
        .number(frame.part), .number(step), .number(model.world.now.microseconds / 1_000),
        frame.stop.map(JSON.number) ?? .null, text(screen.lastEvent), text(screen.waitingText),
        text(frame.note), .array(states),
      ]))
  }

  private mutating func message(_ track: RecordedDiagram.Track, in cluster: RecordedCluster) -> JSON
  {
    let first: MessageDiagram.Arrow = track[0].arrow
    let states: [JSON] = track.map { step, arrow in
      let verdict: String =
        arrow == first && arrow.status.arrivalTime != nil
        ? "\(arrow.from) sends the message."
        : cluster.formatter.sentence(arrow.status, from: arrow.from, to: arrow.to)
      return .array([.number(step), content(arrow.message, in: cluster), text(verdict)])
    }
    return .array([text("\(first.from)"), text("\(first.to)"), .array(states)])
  }

  private mutating func content(_ message: Message, in cluster: RecordedCluster) -> JSON {
    let formatter: EventFormatter = cluster.formatter
    let content: Content = Content(message: message, name: formatter.short(message))
    if let existing = contents[content] { return existing }
    let fields: [JSON] = formatter.fields(message).map { field in
      let meaning: String? = formatter.meaning(
        of: field, in: message, under: cluster.world.settings)
      return .array([text(field.name), text(field.value), text(meaning)])
    }
    let name: JSON = text(content.name)
    return contents.add(content, as: .array([name, .array(fields)]))
  }

  private mutating func card(_ card: ClusterSummary.Card) -> JSON {
    if let existing = cards[card] { return existing }
    let sections: [JSON] = [card.status, card.sequences, card.log].map {
      .array($0.map { line($0) })
    }
    let title: JSON = line([card.title])
    return cards.add(card, as: .array([title, .bool(card.isCrashed)] + sections))
  }

  private mutating func line(_ spans: [Span]) -> JSON {
    if let existing = lines[spans] { return existing }
    let encoded: [JSON] = spans.filter { !$0.text.isEmpty }.map {
      .array([.string($0.text), .string(Self.classes(of: $0.style))])
    }
    return lines.add(spans, as: .array(encoded))
  }

  private mutating func text(_ text: String?) -> JSON {
    text.map { texts[$0] ?? texts.add($0, as: .string($0)) } ?? .null
  }

  private static func classes(of style: Style) -> String {
    FigureColour(style.role).name + (style.emphasis.contains(.bold) ? " bold" : "")
      + (style.emphasis.contains(.reverse) ? " badge" : "")
  }
}
