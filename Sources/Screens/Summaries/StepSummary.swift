internal import Scenarios
internal import Language
package import Cells
internal import Evidence
internal import Explanations
package import PBFT
package import Simulation

/// The text that the Cluster tab shows at one step, for export to a web page.
package struct ClusterSummary: Sendable {
  /// The text of one replica's box on the Cluster tab.
  package struct ReplicaSummary: Hashable, Sendable {
    package let title: Span
    package let isCrashed: Bool
    /// The lines that show the replica's status, such as its view and timer.
    package let statusLines: [[Span]]
    package let sequenceProgressLines: [[Span]]
    /// The replica's last few events, in chronological order.
    package let logLines: [[Span]]
  }

  /// The heading line, which gives the protocol, the cluster size, the view, the faults and whether
  /// the cluster is safe.
  package let heading: [Span]
  /// The log grid as rows of cells, starting with its heading.
  package let logGridRows: [[[Span]]]
  package let logLegend: [Span]
  /// The sequence number on the cards; nil if it is finished and violates nothing.
  package let unsettledSequence: SequenceNumber?
  package let isFocusOnViolation: Bool
  package let followedRequest: RequestName?
  package let replicaSummaries: [ReplicaSummary]
  /// A line for each client that has sent a request.
  package let clientLines: [[Span]]
  package let violationText: String?
  package let highlights: LessonHighlights
}

extension ClusterDrawing {
  private static let summaryCardWidth: Int = 28
  private static let summaryGridWidth: Int = 78
  private static let maxSummaryLogLines: Int = 3

  fileprivate func clusterSummary(hasCards: Bool) -> ClusterSummary {
    let width: Int = Self.summaryCardWidth
    let cards: [ClusterSummary.ReplicaSummary] = (hasCards ? world.machines : []).map { id in
      let linkLabel: [Span] = scene.linkLabel(id, width: width)
      let log: [LogLine] = logLines(of: .replica(id), width: width, atMost: Self.maxSummaryLogLines)
      return ClusterSummary.ReplicaSummary(
        title: scene.title(id, width: width), isCrashed: world.isCrashed(id),
        statusLines: statusLines(id, width: width - 10, showsWatermarks: false)
          + (linkLabel.isEmpty ? [] : [linkLabel]),
        sequenceProgressLines: progressLines(id, width: width),
        logLines: log.reversed().map(\.spans))
    }
    let grid: LogGridDrawing = LogGridDrawing(scene, width: Self.summaryGridWidth)
    let header: HeaderDrawing = HeaderDrawing(scene: scene)
    let labels: ViewLabels = world.viewLabels(arrow: text(glyphs.arrowRight), namesProtocol: false)
    return ClusterSummary(
      heading: [
        Span("\(world.protocolName): ", .plain.bold),
        header.item(header.clusterSizeLabels[0], .members, .plain),
        Span(", \(labels.viewLabel), \(labels.primaryLabel), "),
      ] + header.faultStatusSpans(100) + pointedFacts,
      logGridRows: grid.tableRows, logLegend: grid.legendLine(width: 2 * Self.summaryGridWidth),
      unsettledSequence: scene.isFocusUnsettled ? scene.focusedSequence : nil,
      isFocusOnViolation: world.sequenceInViolation != nil, followedRequest: scene.focus.request,
      replicaSummaries: cards,
      clientLines: world.clients.filter {
        $0.outstandingRequest != nil || $0.lastAcceptedReply != nil
          || scene.pointedItems.includes(node: .client($0.id))
      }.map {
        clientLine($0, isLong: true)
      },
      violationText: world.gravestViolation.map { formatter.sentence($0) },
      highlights: scene.highlights)
  }

  /// The facts that a web page shows only when the lesson points at them.
  private var pointedFacts: [Span] {
    HighlightTarget.ClusterPart.allCases.filter { scene.highlights.includes(.cluster($0)) }
      .compactMap { part in
        switch part {
        case .members, .faults, .safety, .overlap: nil
        case .time: "\(world.now.roundedSecondsText) s"
        case .branches: "run \(history.branches[history.branch].name)"
        case .cost where scene.lessonDisplay.tabSelection == .diagram:
          DiagramDrawing(scene: scene).requestCostSummaries(
            DiagramDrawing(scene: scene).shownDiagram
          ).first
        case .cost: scene.comparesProtocols ? pluralised(world.copiesSent, "message") : nil
        }
      }.flatMap { ["  ", Span($0).highlighted(if: true)] }
  }
}

/// The text of the screen at one step, without hints about keyboard shortcuts or commands.
package struct StepSummary: Sendable {
  /// A summary of each cluster; there are several when simulations are compared side by side.
  package let clusters: [ClusterSummary]
  package let lastEventText: String
  package let waitingForText: String?
  package let network: NetworkSnapshot?

  /// The largest cluster whose cards and waiting line are worth their time at every step.
  private static let maxReplicasInDetail: Int = 7

  /// Only at a stop does the waiting line have a forecast, which takes a trial run.
  ///
  /// Between stops, a large cluster has only its logs, its clients and the last event.
  package init(_ model: Model, isAtStop: Bool = true) {
    let isDetailed: Bool = isAtStop || model.totalReplicaCount <= Self.maxReplicasInDetail
    let scenes: [Scene] = model.scenesPerProtocol
    network = NetworkSnapshot(model)
    clusters = scenes.map { ClusterDrawing(scene: $0).clusterSummary(hasCards: isDetailed) }
    let sentences: [String] = CommentaryDrawing(scene: scenes[0], notice: model.notice)
      .headlineTexts
    lastEventText =
      scenes[0].omits(.neededVotes)
      ? "" : sentences[model.history.step == 0 ? sentences.count - 1 : 0]
    guard isDetailed, !scenes[0].omits(.neededVotes) else {
      waitingForText = nil
      return
    }
    let diagnosis: Diagnosis = Diagnosis(of: model.world, findsRemedies: false)
    let wordings: [String] = DiagnosisFormatter(
      isAtStop ? diagnosis.completed : diagnosis, in: model.world, scenes[0].formatter
    ).waitingLineTexts
    waitingForText = wordings.first { $0.count <= 100 } ?? wordings.last
  }
}
