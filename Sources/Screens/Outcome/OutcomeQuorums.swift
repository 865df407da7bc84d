internal import Cells
internal import Evidence
internal import PBFT
internal import Simulation

/// The two quorums that explain the open outcome or that a restored screen has, in the place of the tab's picture.
///
/// On the Cluster tab, the logs stay above them.
struct OutcomeQuorums: Drawing {
  let scene: Scene
  private let lines: [[Span]]
  private let pictureRegion: Region
  /// The logs, unless the tab keeps its own because only its diagram is replaced.
  private var logs: (rows: LogRows, region: Region)?
  private var keepsLayout: Bool = false
  /// Whether there is room for the sentence below the picture.
  let hasConclusion: Bool

  /// Fails if no quorums explain the outcome, or if they do not fit into `region`.
  init?(_ scene: Scene, in region: Region) {
    guard let overlap = scene.openOutcome?.shown.overlap ?? scene.restoredQuorums else {
      return nil
    }
    self.scene = scene
    var area: Region = region
    if scene.tab == .cluster, scene.display.isLarge {
      let diagram: Region = ClusterLayout(region, scene).diagramRegion
      keepsLayout = !diagram.isEmpty
      if keepsLayout { area = diagram }
    }
    let needsLogs: Bool = scene.tab == .cluster && !keepsLayout
    let drawing: OverlapDrawing = OverlapDrawing(scene: scene, overlap: overlap)
    for hasConclusion in [true, false] {
      let lines: [[Span]] = drawing.lines(width: area.columns - 2, hasConclusion: hasConclusion)
      guard lines.count <= area.rows else { continue }
      if needsLogs {
        guard let rows = LogRows(scene, atMost: area.rows - lines.count - 1) else { continue }
        let (top, rest): (Region, Region) = area.split(top: rows.logs.count + 1)
        logs = (rows, top)
        area = rest
      }
      self.lines = lines
      self.hasConclusion = hasConclusion
      pictureRegion = area
      return
    }
    return nil
  }

  var isShown: Bool { scene.prefersQuorumsToTab }

  /// Returns the parts that replace those of the tab.
  func partsIfShown(_ body: BodyLayout) -> [ScreenPart]? {
    guard isShown else { return nil }
    let cluster: ClusterDrawing = ClusterDrawing(scene: scene)
    var parts: [ScreenPart] = InFlightListDrawing(scene: scene).parts(body)
    var region: Region = pictureRegion
    if keepsLayout { parts += cluster.partsAboveDiagram(ClusterLayout(body.tabContent, scene)) }
    if let logs {
      let (legend, rest): (Region, Region) = region.split(
        top: scene.showsLogLegend && region.rows > lines.count + 1 ? 1 : 0)
      let drawing: LogsDrawing = LogsDrawing(scene, width: logs.region.columns, rows: logs.rows)
      parts += drawing.gridParts([logs.region]) + [drawing.legendPart(legend)]
      region = rest
    }
    let size: Size = Size(columns: region.columns - 2, rows: lines.count)
    return parts + [
      ScreenPart("quorums", region) { [region] in
        scene.putLines(&$0, lines, in: region.centred(size))
      }
    ]
  }
}

extension Scene {
  /// The quorums of an outcome come first where they replace the diagram, and elsewhere on request.
  fileprivate var prefersQuorumsToTab: Bool {
    guard let openOutcome else { return true }
    return (tab == .cluster || tab == .diagram) != openOutcome.isSwapped
  }

  var restoredQuorums: QuorumOverlap? {
    guard let restoredScreen, let n = restoredScreen.sequenceOfQuorums else { return nil }
    let isOfProposals: Bool = restoredScreen.screen.flags.contains(.proposals)
    var overlap: QuorumOverlap? = overlaps(at: n).first {
      ($0.subject == .conflictingProposals) == isOfProposals
    }
    // An outcome's picture does not name them either.
    overlap?.disabledRules = []
    return overlap
  }

  /// The open outcome's quorums, if they stand in the place of the tab's picture.
  var quorumsInPlaceOfTab: QuorumOverlap? {
    guard let overlap = openOutcome?.shown.overlap, prefersQuorumsToTab else { return nil }
    let fits: Bool =
      display.isPlainMode || OutcomeQuorums(self, in: BodyLayout(self).tabContent) != nil
    return fits ? overlap : nil
  }
}
