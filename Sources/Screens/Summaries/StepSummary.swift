package import Cells
internal import Explanations
internal import PBFT
internal import Simulation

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
  package let replicaSummaries: [ReplicaSummary]
  /// A line for each client that has sent a request.
  package let clientLines: [[Span]]
  package let violationText: String?
}

extension ClusterDrawing {
  private static let summaryCardSize: Size = Size(columns: 30, rows: 14)
  private static let maxSummaryLogLines: Int = 3

  fileprivate var clusterSummary: ClusterSummary {
    let size: Size = Self.summaryCardSize
    let width: Int = size.columns - 2
    let regions: [Region] = world.machines.map { _ in Region(size: size) }
    let cards: [ClusterSummary.ReplicaSummary] = cards(in: regions).map { card in
      let linkLabel: [Span] = scene.linkLabel(card.id, width: width)
      let log: [LogLine] = logLines(
        of: .replica(card.id), width: width, atMost: Self.maxSummaryLogLines)
      return ClusterSummary.ReplicaSummary(
        title: scene.title(card.id, width: width), isCrashed: world.isCrashed(card.id),
        statusLines: statusLines(card.id, width: width - 10)
          + (linkLabel.isEmpty ? [] : [linkLabel]),
        sequenceProgressLines: card.lines.map(\.spans), logLines: log.reversed().map(\.spans))
    }
    let header: HeaderDrawing = HeaderDrawing(scene: scene)
    let labels: ViewLabels = world.viewLabels(arrow: text(glyphs.arrowRight), namesProtocol: false)
    return ClusterSummary(
      heading: [
        Span("\(world.protocolName): ", .plain.bold),
        Span("\(header.clusterSizeLabels[0]), \(labels.viewLabel), \(labels.primaryLabel), "),
      ] + header.faultStatusSpans(100),
      replicaSummaries: cards,
      clientLines: world.clients.filter {
        $0.outstandingRequest != nil || $0.lastAcceptedReply != nil
      }.map {
        [Span("\($0.id) ", Style(.client, .bold))] + clientStatusSpans($0, isLong: true)
      },
      violationText: world.gravestViolation.map { formatter.sentence($0) })
  }
}

/// The text of the screen at one step, without hints about keyboard shortcuts or commands.
package struct StepSummary: Sendable {
  /// A summary of each cluster; there are several when simulations are compared side by side.
  package let clusters: [ClusterSummary]
  package let lastEventText: String
  package let waitingForText: String?

  package init(_ model: Model) {
    let scenes: [Scene] = model.scenesPerProtocol
    clusters = scenes.map { ClusterDrawing(scene: $0).clusterSummary }
    let sentences: [String] = CommentaryDrawing(scene: scenes[0], notice: model.notice)
      .lastEventTexts
    lastEventText = sentences[model.history.step == 0 ? sentences.count - 1 : 0]
    let waitingForWordings: [String] = Narrator(model.world, suggestsCommands: false)
      .waitingLineTexts
    waitingForText = (waitingForWordings.first { $0.count <= 100 } ?? waitingForWordings.last).map {
      "Waiting for \($0)"
    }
  }
}
