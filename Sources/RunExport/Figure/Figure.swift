internal import Evidence
internal import Explanations
internal import FileFormats
internal import Language
internal import PBFT
internal import Simulation

/// The diagrams of a run as one SVG figure, with a title, a legend and footnotes.
struct Figure {
  /// The maximum number of diagrams in a figure; a larger figure would be unreadable on one page.
  static let diagramLimit: Int = 24
  /// The maximum width of a row of diagrams, which fits about two normal-case diagrams.
  private static let maxRowWidth: Double = 1_260
  private static let margin: Double = 16

  let title: String
  let recordings: [ClusterRecording]
  let notes: [Note]
  private let writer: SVGWriter = SVGWriter(isForWebPage: false)

  /// The SVG elements laid out so far, with their total width and the y position for the next
  /// element.
  private struct Layout {
    var elements: [String] = []
    var width: Double = 0
    var y: Double = 0

    /// Places boxes from left to right, and starts a new row where one does not fit.
    mutating func placeInRows(
      _ boxes: [(width: Double, markup: String)], height: Double, within maxWidth: Double
    ) {
      var x: Double = 0
      for box in boxes {
        if x > 0, x + box.width > maxWidth { (x, y) = (0, y + height) }
        elements.append(
          "<g transform=\"translate(\(Point(x: x, y: y).text))\">\n\(box.markup)\n</g>")
        width = max(width, x + box.width)
        x += box.width + 16
      }
      if !boxes.isEmpty { y += height }
    }
  }

  func output() throws(ExportError) -> RunExporter.Output {
    let startSteps: [Int] = recordings.flatMap(\.diagrams).map(\.steps.lowerBound).sorted()
    guard startSteps.count <= Self.diagramLimit else {
      throw ExportError(
        tooLarge:
          "the figure would have \(startSteps.count) diagrams, and at most \(Self.diagramLimit) are readable",
        fitting: recordings[0].steps.subrange(before: startSteps[Self.diagramLimit * 3 / 4]))
    }
    return RunExporter.Output(text: document, summary: pluralised(startSteps.count, "diagram"))
  }

  private var document: String {
    let panels: [[DiagramPanel]] = recordings.map { cluster in
      let diagramParticipants: [Principal] = [cluster].participants
      return Self.inSequenceOrder(cluster.diagrams).map {
        DiagramPanel($0, of: cluster, lanes: diagramParticipants, writer: writer)
      }
    }
    let unwrappedWidth: Double = panels.map { $0.reduce(-16) { $0 + $1.width + 16 } }.max() ?? 0
    let width: Double = min(max(unwrappedWidth, 420), Self.maxRowWidth)
    var layout: Layout = Layout()
    write(title, on: &layout, width: width, size: 18, isBold: true)
    for (cluster, row) in zip(recordings, panels) where !row.isEmpty {
      layout.y += 10
      if recordings.count > 1 {
        write(cluster.world.protocolName, on: &layout, width: width, size: 17, isBold: true)
        layout.y += 4
      }
      layout.placeInRows(
        row.map { ($0.width, $0.markup.joined(separator: "\n")) }, height: row[0].height + 14,
        within: Self.maxRowWidth)
    }
    let legend: [(width: Double, markup: String)] = FigureLegend(
      of: panels.flatMap { $0 }, writer: writer
    )
    .entries.map {
      (
        FigureLegend.sampleWidth + SVGWriter.width(of: $0.caption, size: 12),
        $0.sampleSVG
          + writer.text($0.caption, at: Point(x: FigureLegend.sampleWidth + 2, y: 12), size: 12)
      )
    }
    let textWidth: Double = max(layout.width, 420)
    layout.placeInRows(legend, height: 22, within: textWidth)
    for paragraph in footnotes { write(paragraph, on: &layout, width: textWidth, size: 12) }
    return svgDocument(
      around: layout, description: panels.joined().map(\.title).joined(separator: "; "))
  }

  /// Sorts each view's diagrams by sequence number.
  ///
  /// They may be recorded out of order, because a new primary may propose a new request before it
  /// re-proposes older ones.
  private static func inSequenceOrder(_ diagrams: [RecordedDiagram]) -> [RecordedDiagram] {
    var sorted: [RecordedDiagram] = diagrams
    for view in diagrams.map(\.view).uniqued() {
      let diagramsInView: [(index: Int, n: SequenceNumber)] = diagrams.indices.compactMap {
        if case .sequence(let n, view) = diagrams[$0].diagram.depictedPart { ($0, n) } else { nil }
      }
      for (destination, source) in zip(diagramsInView, diagramsInView.sorted { $0.n < $1.n }) {
        sorted[destination.index] = diagrams[source.index]
      }
    }
    return sorted
  }

  /// The paragraphs below the figure.
  ///
  /// They say which request each letter (A, B, …) stands for. Next comes the most serious invariant
  /// violation, if any, for each protocol shown. The user's notes come last.
  private var footnotes: [String] {
    let requestLegend: [String] = recordings.flatMap(\.requestLegend).uniqued()
    let violations: [String] = recordings.compactMap { cluster in
      cluster.world.gravestViolation.map {
        (recordings.count > 1 ? "\(cluster.world.protocolName): " : "")
          + cluster.formatter.sentence($0)
      }
    }
    return requestLegend + violations + notes.map { "Note at step \($0.step): \($0.text)" }
  }

  private func write(
    _ text: String, on layout: inout Layout, width: Double, size: Int, isBold: Bool = false
  ) {
    for line in text.lines(ofAtMost: Int(width / SVGWriter.width(of: "x", size: size))) {
      layout.y += Double(size + 5)
      layout.elements.append(
        writer.text(line, at: Point(x: 0, y: layout.y - 5), size: size, isBold: isBold))
      layout.width = max(layout.width, SVGWriter.width(of: line, size: size))
    }
  }

  private func svgDocument(around layout: Layout, description: String) -> String {
    let width: String = (layout.width + 2 * Self.margin).rounded().svgText
    let height: String = (layout.y + 2 * Self.margin).rounded().svgText
    let lines: [String] = [
      "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"\(width)\" height=\"\(height)\" "
        + "viewBox=\"0 0 \(width) \(height)\" role=\"img\" \(SVGWriter.defaultAttributes)>",
      "<!-- \(exportMarker) -->", "<title>\(title.escapedForXML)</title>",
      "<desc>Space-time diagrams: \(description.escapedForXML)</desc>",
      "<rect width=\"\(width)\" height=\"\(height)\" fill=\"#fff\"/>",
      "<g transform=\"translate(\(Self.margin.svgText) \(Self.margin.svgText))\">",
    ]
    return (lines + layout.elements + ["</g>", "</svg>", ""]).joined(separator: "\n")
  }
}
