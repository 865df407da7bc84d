internal import Cells
internal import Evidence
internal import Explanations
internal import FileFormats
internal import Language
internal import PBFT
internal import Screens
internal import Simulation

/// Exports a run as one self-contained HTML file.
extension RunExporter {
  /// The maximum number of frames (displayed steps) in an exported web page.
  ///
  /// The limit keeps the file to about 15 MB.
  private static let maxWebPageFrames: Int = 20_000

  /// Builds the web page; `links` is the markup that links to the other pages of a course.
  func webPage(_ plan: ExportPlan, links: String = "") throws(ExportError) -> Output {
    var data: PageData = PageData()
    try add(plan, to: &data)
    return Output(text: data.page(titled: title, links: links), summary: summary(of: plan, data))
  }

  /// Adds the run's diagrams, frames and stops to a page.
  func add(_ plan: ExportPlan, to data: inout PageData) throws(ExportError) {
    let lessonStops: [LessonStopSummary] = lessonStopSummaries
    let hasStops: Bool = !lessonStops.isEmpty || !answerStops.isEmpty
    if plan.parts.reduce(0, { $0 + $1.steps.count }) > Self.maxWebPageFrames {
      let frames: [Frame] = try frames(of: plan, includingStops: hasStops)
      guard frames.count <= Self.maxWebPageFrames else {
        throw ExportError(
          tooLarge:
            "the page would have \(frames.count) steps, and it holds at most \(Self.maxWebPageFrames)",
          frames, limit: Self.maxWebPageFrames)
      }
    }
    let screens: [Int: ScreenSummary] = try screenSummaries(of: plan)
    let recordingsByPart: [[ClusterRecording]] = try collectMessages(
      plan, keepingContext: true, showing: Set(screens.values.map(\.diagram)))
    // Omit the lesson stops that fall outside the exported range of steps.
    let exported: Set<Int> = Set(plan.parts.flatMap(\.lessonStops).map(\.index))
    let stops: [JSON] = lessonStops.indices.map {
      exported.contains($0) ? lessonStops[$0].json : .null
    }
    data.beginRun(titled: title, stops: stops + answerStops.map(\.json))
    for (partIndex, part) in plan.parts.enumerated() {
      data.addDiagramMessages(
        branch: model.history.branches[part.branch].name, recordingsByPart[partIndex])
    }
    for index in recordingsByPart[0].indices {
      data.templates += Self.diagramTemplates(
        ofCluster: index, recordingsByPart.map { $0[index] },
        numberedFrom: data.firstStepRangeIndex,
        hasStops: hasStops)
    }
    var tabModel: Model = model
    try visitFrames(
      of: plan, recordingsByPart, includingStops: hasStops, pass: .drawing
    ) { frame, model in
      let screen: ScreenSummary? = frame.lessonStopIndex.flatMap { screens[$0] }
      data.add(frame, of: model, showing: screen, recordingsByPart[frame.stepRangeIndex])
      guard let stop = frame.lessonStopIndex else { return }
      let panel: TabSummary? =
        if let screen {
          screen.panel
        } else if frame.isInAnswer {
          answerStop(stop)?.panel
        } else {
          tabModel.tabSummary(at: frame.moment, stopIndex: stop)
        }
      if let panel { data.add(panel, atStop: stop) }
    }
  }

  /// Describes the stops that have a `screen` line, by their indices.
  private func screenSummaries(of plan: ExportPlan) throws(ExportError) -> [Int: ScreenSummary] {
    var model: Model = model
    var summaries: [Int: ScreenSummary] = [:]
    for part in plan.parts {
      for stop in part.lessonStops where answerStop(stop.index) == nil {
        try report(.reading, step: stop.step, of: part.steps.upperBound)
        summaries[stop.index] = model.screenSummary(
          at: Moment(branch: part.branch, step: stop.step), stopIndex: stop.index,
          isLast: stop.step == part.steps.upperBound)
      }
    }
    return summaries
  }

  private func summary(of plan: ExportPlan, _ data: PageData) -> String {
    var counts: [String] = [pluralised(data.frameCount, "step")]
    let answers: [AnswerStopSummary] = answerStops.filter { $0.place.index == 0 }
    let questionCount: Int = answers.count { $0.lessonStop == nil }
    if let lesson = model.lesson, !lessonStopSummaries.isEmpty {
      let ordinaryCount: Int =
        plan.parts.flatMap(\.lessonStops).map(\.index).uniqued().count - answerStops.count
      counts.append(
        "\(ordinaryCount + answers.count - questionCount) of \(pluralised(lesson.stopCount, "stop"))"
      )
    }
    if questionCount > 0 { counts.append(pluralised(questionCount, "question")) }
    return counts.joined(separator: ", ")
  }

  /// Returns a cluster's legend and space-time diagrams as HTML `<template>` elements.
  ///
  /// A diagram can hold several arrows for one message: for example, one to show while the message
  /// is in flight and one to show after its delivery.
  private static func diagramTemplates(
    ofCluster index: Int, _ parts: [ClusterRecording], numberedFrom first: Int, hasStops: Bool
  )
    -> [String]
  {
    let writer: SVGWriter = SVGWriter(isForWebPage: true)
    // All diagrams show the same nodes, so that the page's layout stays fixed when the diagram
    // changes.
    let lanes: [Principal] = parts.participants
    let panels: [[DiagramPanel]] = parts.map { part in
      (part.diagrams.isEmpty ? [part.emptyDiagram] : part.diagrams + part.wholeDiagrams).map {
        DiagramPanel($0, of: part, lanes: lanes, writer: writer, hasStops: hasStops)
      }
    }
    let legend: [String] = FigureLegend(of: panels.flatMap { $0 }, writer: writer).entries.map {
      "<li><svg viewBox=\"0 0 \(FigureLegend.sampleWidth.svgText) 16\">\($0.sampleSVG)</svg>\($0.caption)</li>"
    }
    return ["<template id=\"legend-\(first)-\(index)\">\(legend.joined())</template>"]
      + panels.enumerated().flatMap { part, panels in
        panels.enumerated().map { template(for: $1, id: "diagram-\(first + part)-\(index)-\($0)") }
      }
  }

  private static func template(for panel: DiagramPanel, id: String) -> String {
    let firstMessage: Message? = panel.diagram.arrows.first?.message
    var title: String = firstMessage == nil ? "No messages" : panel.title
    if case .wholeRequest = panel.diagram.depictedPart { title += ", from start to end" }
    // Until a request is proposed, its sequence number and view are not known.
    var titleBeforeProposal: String = title
    if case .sequence = panel.diagram.depictedPart, let firstMessage,
      [.request, .read].contains(firstMessage.kind)
    {
      titleBeforeProposal = "Request of \(firstMessage.author)"
    }
    return "<template id=\"\(id)\" data-first=\"\(panel.recordedDiagram.steps.lowerBound)\" "
      + "data-title-step=\"\(panel.recordedDiagram.proposalStep)\" data-title=\"\(title.escapedForXML)\" "
      + "data-early-title=\"\(titleBeforeProposal.escapedForXML)\">"
      + "<svg class=\"diagram\" viewBox=\"0 0 \(max(panel.width, 520).svgText) \(panel.height.svgText)\">"
      + panel.markup.joined() + "</svg></template>"
  }
}
