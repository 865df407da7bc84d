internal import Cells
internal import Evidence
internal import Explanations
internal import Export
internal import Language
internal import PBFT
internal import Screens
internal import Simulation

/// The run as one HTML file that needs no network.
extension RunExporter {
  /// A browser takes several seconds to open a page with more steps.
  private static let pageFrameLimit: Int = 20_000
  private static let tabPictureSize: Size = Size(columns: 100, rows: 36)

  /// The page; `links` is the markup that leads to the other pages of a course.
  func webPage(links: String = "") throws(ExportError) -> Output {
    let route: Route = try Route(throughStopsOf: model, options)
    let clusters: [[RecordedCluster]] = try record(route, keepingContext: true)
    let stops: [StopSummary] = stops
    var data: PageData = PageData()
    var templates: [String] = []
    for (place, part) in route.parts.enumerated() {
      data.addPart(branch: model.history.branches[part.branch].name, clusters[place])
      for (index, cluster) in clusters[place].enumerated() {
        templates += Self.diagramTemplates(of: cluster, prefix: "diagram-\(place)-\(index)")
      }
    }
    try visitFrames(of: route, clusters, hasStops: !stops.isEmpty) {
      frame, model throws(ExportError) in
      guard data.frameCount < Self.pageFrameLimit else {
        throw ExportError(
          tooLarge: "a web page holds at most \(Self.pageFrameLimit) steps",
          fitting: route.steps.before(
            route.steps.lowerBound + Self.pageFrameLimit / (2 * route.parts.count)))
      }
      data.add(frame, of: model, clusters[frame.part])
      if let stop = frame.stop, let tab = model.tabPicture(ofStop: stop, size: Self.tabPictureSize)
      {
        let name: String = "The \(tab.title) tab"
        templates.append(
          "<template id=\"tab-\(stop)\" data-title=\"\(name.escapedForXML)\">"
            + SVG.picture(tab.cells, theme: model.theme, title: name, description: tab.cells.text)
            + "</template>")
      }
    }
    // A narrowed page does not carry the stops that it never shows.
    let shown: Set<Int> = Set(route.parts.flatMap(\.stops).map(\.index))
    let json: JSON = data.json(
      stops: stops.indices.map { shown.contains($0) ? stops[$0].json : .null })
    let text: String = Template("page.html").filled(with: [
      "signature": exportSignature, "title": title.escapedForXML, "links": links,
      "templates": templates.joined(separator: "\n"), "data": json.textForScriptElement,
    ])
    let total: Int = model.lesson?.total ?? 0
    return Output(
      text: text,
      contents: pluralised(data.frameCount, "step")
        + (stops.isEmpty ? "" : ", \(shown.count) of \(pluralised(total, "stop"))"))
  }

  /// A template for each diagram of a cluster, with every state of every arrow.
  private static func diagramTemplates(of cluster: RecordedCluster, prefix: String) -> [String] {
    let pen: SVGPen = SVGPen(isForWebPage: true)
    let lanes: [Principal] = cluster.participants
    let diagrams: [RecordedDiagram] =
      cluster.diagrams.isEmpty ? [cluster.emptyDiagram] : cluster.diagrams
    return diagrams.enumerated().map { index, recorded in
      let panel: DiagramPanel = DiagramPanel(recorded, of: cluster, lanes: lanes, pen: pen)
      let legend: [String] = FigureLegend(of: [panel], pen: pen).entries.map {
        "<li><svg viewBox=\"0 0 \(FigureLegend.sampleWidth.svgText) 16\">\($0.sample)</svg>\($0.meaning)</li>"
      }
      // Until a request is proposed, its sequence number and view are not known.
      let earlyTitle: String =
        recorded.diagram.arrows.first.map { "Request of \($0.from)" } ?? "No messages"
      let title: String = recorded.tracks.isEmpty ? earlyTitle : panel.title
      let width: Double = max(panel.width, 520)
      return
        "<template id=\"\(prefix)-\(index)\" data-first=\"\(recorded.steps.lowerBound)\" data-title-step=\"\(recorded.proposalStep)\""
        + " data-title=\"\(title.escapedForXML)\" data-early-title=\"\(earlyTitle.escapedForXML)\">"
        + "<svg class=\"diagram\" viewBox=\"0 0 \(width.svgText) \(panel.height.svgText)\" \(SVGPen.defaults)>"
        + panel.markup.joined() + "</svg><ul class=\"legend\">\(legend.joined())</ul></template>"
    }
  }
}
