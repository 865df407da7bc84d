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
/// Texts, styled lines and rows of the logs are often repeated, so each distinct value is stored
/// once in a pool. The comment at the top of `page.js` describes the JSON.
struct PageData {
  private var texts: InterningTable<String> = InterningTable()
  private var lines: InterningTable<[Span]> = InterningTable()
  private var styles: InterningTable<Style> = InterningTable()
  private var gridRows: InterningTable<[[Span]]> = InterningTable()
  private var gridPieces: InterningTable<[[Span]]> = InterningTable()
  private var namedMessages: InterningTable<NamedMessage> = InterningTable()
  private var frames: [JSON] = []
  private var tablesByStop: [(String, JSON)] = []
  private var stepRanges: [JSON] = []
  private var stops: [JSON] = []
  private var runs: [JSON] = []
  private var firstStopIndex: Int = 0
  private(set) var firstStepRangeIndex: Int = 0
  /// The diagrams and legends, as HTML `<template>` elements.
  var templates: [String] = []

  /// A message with its display name.
  ///
  /// The message alone does not determine the name, because each branch of the simulation's history
  /// labels its requests (A, B, …) independently.
  private struct NamedMessage: Hashable {
    let message: Message
    let name: String
  }

  var frameCount: Int { frames.count }

  /// Starts the data of another run, whose stops and ranges of steps are numbered after the earlier ones.
  mutating func beginRun(titled title: String, stops newStops: [JSON]) {
    firstStopIndex = stops.count
    firstStepRangeIndex = stepRanges.count
    stops += newStops
    runs.append(.array([.string(title), .number(frames.count)]))
  }

  var json: JSON {
    .object([
      ("texts", texts.json), ("lines", lines.json),
      ("contents", namedMessages.json), ("parts", .array(stepRanges)), ("stops", .array(stops)),
      ("styles", styles.json), ("gridRows", gridRows.json), ("gridPieces", gridPieces.json),
      ("runs", .array(runs)), ("frames", .array(frames)), ("tables", .object(tablesByStop)),
    ])
  }

  /// Returns the whole page; `links` is the markup that links to the other pages of a course.
  func page(titled title: String, links: String = "") -> String {
    Template("page.html").filled(with: [
      "signature": exportMarker, "title": title.escapedForXML, "links": links,
      "templates": templates.joined(separator: "\n"), "data": json.textForScriptElement,
    ])
  }

  /// Adds the messages that the diagrams show for one exported range of steps.
  ///
  /// `branch` is the name of the history branch that contains those steps.
  mutating func addDiagramMessages(branch: String, _ clusters: [ClusterRecording]) {
    let encodedClusters: [JSON] = clusters.map { cluster in
      var ids: Set<Int> = []
      let messages: [(String, JSON)] = (cluster.diagrams + cluster.wholeDiagrams).flatMap(
        \.arrowHistories
      ).filter { ids.insert($0[0].arrow.id).inserted }.map {
        ("\($0[0].arrow.id)", encodeMessage($0, in: cluster))
      }
      return .object(messages)
    }
    stepRanges.append(
      .object([("branch", .string(branch)), ("clusters", .array(encodedClusters))]))
  }

  mutating func add(
    _ frame: Frame, of model: Model, showing screen: ScreenSummary?, _ clusters: [ClusterRecording]
  ) {
    let step: Int = frame.moment.step
    let stepSummary: StepSummary = screen?.step ?? StepSummary(model, isLast: frame.isLast)
    let clusterStates: [JSON] = zip(stepSummary.clusters, clusters).map { summary, cluster in
      let pointed: (index: Int, messageIDs: [Int])? = cluster.pointedDiagram(
        summary.highlights, at: step)
      let ofScreen: Int? = screen.flatMap { cluster.index(of: $0.diagram) }
      return .array([
        .number(
          ofScreen ?? pointed?.index
            ?? (frame.isInAnswer ? cluster.wholeDiagramIndex(for: summary) : nil)
            ?? cluster.shownDiagramIndex(at: step, for: summary) ?? 0),
        internLine(summary.heading),
        .array(summary.clientLines.map { internLine($0) }),
        internText(summary.violationText), .array((pointed?.messageIDs ?? []).map(JSON.number)),
        .array(summary.logGridRows.map { internGridRow($0) }),
        summary.logLegend.map { internLine($0) } ?? .null,
      ])
    }
    frames.append(
      .array([
        .number(firstStepRangeIndex + frame.stepRangeIndex), .number(step),
        .number(model.world.now.microseconds / 1_000),
        frame.lessonStopIndex.map { .number(firstStopIndex + $0) } ?? .null,
        internText(stepSummary.lastEventText),
        internText(stepSummary.waitingForText),
        internText(frame.note), .array(clusterStates),
        stepSummary.network.map { encode($0) } ?? .null,
      ]))
  }

  private mutating func encode(_ network: NetworkSnapshot) -> JSON {
    func ends(_ link: Link) -> [JSON] {
      [link.from, link.to].map { end in
        .number(network.nodes.firstIndex { $0.principal == end } ?? 0)
      }
    }
    let nodes: [JSON] = network.nodes.map { node in
      let isClient: Bool = if case .client = node.principal { true } else { false }
      return .array([.bool(isClient), .array(node.lines.map { internLine($0) })])
    }
    let messages: [JSON] = network.messages.map { envelope, label in
      let times: [JSON] = [envelope.sent, envelope.due].map {
        $0.map { .number($0.microseconds / 1_000) } ?? .null
      }
      return .array(ends(envelope.link) + [internLine(label)] + times)
    }
    return .array([
      .array(nodes), .array(network.links.map { .array(ends($0)) }), .array(messages),
      .array(network.captionLines.map { internLine($0) }), .bool(network.omitsDetails),
    ])
  }

  /// Adds the tables that a lesson stop shows.
  mutating func add(_ summary: TabSummary, atStop stopIndex: Int) {
    let grids: [JSON] = summary.grids.map { grid in
      .array([grid.headings, grid.rows].map { rows in .array(rows.map { encodeRow($0) }) })
    }
    let texts: [JSON] = [summary.titleLines, summary.notes].map { lines in
      .array(lines.map { internLine($0) })
    }
    let fields: [JSON] = texts + [.array(grids), .bool(summary.replacesCluster)]
    tablesByStop.append(("\(firstStopIndex + stopIndex)", .array(fields)))
  }

  private mutating func encodeRow(_ cells: [TabSummary.TableCell]) -> JSON {
    .array(cells.map { .array([internLine($0.spans), .number($0.columnCount)]) })
  }

  private mutating func encodeMessage(
    _ arrowHistory: RecordedDiagram.ArrowHistory, in cluster: ClusterRecording
  ) -> JSON {
    let initialArrow: MessageDiagram.Arrow = arrowHistory[0].arrow
    let states: [JSON] = arrowHistory.map { step, arrow in
      let statusSentence: String =
        arrow == initialArrow && arrow.status.arrivalTime != nil
        ? "\(arrow.from) sends the message."
        : cluster.formatter.sentence(arrow.status, from: arrow.from, to: arrow.to)
      return .array([
        .number(step), internMessage(arrow.message, in: cluster), internText(statusSentence),
      ])
    }
    return .array([
      internText("\(initialArrow.from)"), internText("\(initialArrow.to)"), .array(states),
    ])
  }

  private mutating func internMessage(_ message: Message, in cluster: ClusterRecording) -> JSON {
    let formatter: EventFormatter = cluster.formatter
    let namedMessage: NamedMessage = NamedMessage(
      message: message, name: formatter.shortLabel(message))
    if let existing = namedMessages[namedMessage] { return existing }
    let fields: [JSON] = formatter.fields(message).map { field in
      let meaning: String? = formatter.meaning(
        of: field, in: message, under: cluster.world.settings)
      return .array([internText(field.name), internText(field.value), internText(meaning)])
    }
    let name: JSON = internText(namedMessage.name)
    return namedMessages.add(namedMessage, as: .array([name, .array(fields)]))
  }

  /// Stores a row in pieces, because a step changes few of its cells.
  private mutating func internGridRow(_ cells: [[Span]]) -> JSON {
    if let existing = gridRows[cells] { return existing }
    let pieceLength: Int = 5
    let pieces: [JSON] = stride(from: 0, to: cells.count, by: pieceLength).map { start in
      let piece: [[Span]] = Array(cells[start...].prefix(pieceLength))
      if let existing = gridPieces[piece] { return existing }
      let encodedCells: [JSON] = piece.map { internLine($0) }
      return gridPieces.add(piece, as: .array(encodedCells))
    }
    return gridRows.add(cells, as: .array(pieces))
  }

  private mutating func internLine(_ spans: [Span]) -> JSON {
    if let existing = lines[spans] { return existing }
    let encodedSpans: [JSON] = spans.filter { !$0.text.isEmpty }.map {
      .array([
        .string($0.text),
        styles[$0.style] ?? styles.add($0.style, as: .string(Self.cssClasses(of: $0.style))),
      ])
    }
    return lines.add(spans, as: .array(encodedSpans))
  }

  private mutating func internText(_ text: String?) -> JSON {
    text.map { texts[$0] ?? texts.add($0, as: .string($0)) } ?? .null
  }

  private static func cssClasses(of style: Style) -> String {
    FigureColour(style.role).cssClass + (style.emphasis.contains(.bold) ? " bold" : "")
      + (style.isHighlighted ? " pointed" : style.emphasis.contains(.reverse) ? " badge" : "")
  }
}
