internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// Draws the Cluster tab in big mode (the layout for projectors), which shows each replica's
/// request and phase for one sequence number.
extension ClusterDrawing {
  /// The minimum size of a replica's box in big mode (the layout for projectors).
  ///
  /// The box has a border and three lines of text, and is wide enough for the longest phase name.
  private static let minimumReplicaBoxSize: Size = Size(columns: 16, rows: 5)

  /// The height of a box with a block letter.
  private static let letterBoxHeight: Int = minimumReplicaBoxSize.rows + BlockLetters.height

  private var boxedReplicas: [ReplicaID] { display.isZoomed ? [scene.replica] : world.machines }

  private func boxRowCount(_ columns: Int) -> Int {
    let boxesPerRow: Int = max(columns / Self.minimumReplicaBoxSize.columns, 1)
    return (boxedReplicas.count + boxesPerRow - 1) / boxesPerRow
  }

  func bigModeCards(_ region: Region) -> ClusterLayout.Cards {
    let rowCount: Int = boxRowCount(region.columns)
    let fitsLetters: Bool = rowCount * Self.letterBoxHeight < region.rows - scene.totalReplicaCount
    return ClusterLayout.Cards(
      rowCount: rowCount, minimumHeight: Self.minimumReplicaBoxSize.rows,
      usefulHeight: (fitsLetters ? Self.letterBoxHeight : Self.minimumReplicaBoxSize.rows) + 1)
  }

  /// Returns the parts of the Cluster tab in big mode (the layout for projectors).
  func bigModeParts(_ region: Region) -> [ScreenPart] {
    if display.isZoomed { return boxParts(region) }
    let layout: ClusterLayout = clusterLayout(region)
    if layout.hasCards { return logGridParts(layout) + boxParts(layout.replicasRegion) }
    let view: View = scene.world.clusterView.view
    let (panel, table): (Region, Region) = layout.replicasRegion.split(
      left: layout.replicasRegion.columns >= 80 ? scene.viewPanelWidths(view)[1] : 0)
    return logGridParts(layout) + [scene.viewPanel(view, panel)] + replicaRowParts(table, layout)
  }

  private func boxParts(_ region: Region) -> [ScreenPart] {
    let (n, view, ids): (SequenceNumber, View, [ReplicaID]) = (
      scene.focusedSequence, scene.world.clusterView.view, boxedReplicas
    )
    let rowCount: Int = boxRowCount(region.columns)
    let needsEveryRow: Bool = [Self.minimumReplicaBoxSize.rows, Self.letterBoxHeight].contains {
      $0 * rowCount == region.rows
    }
    let (heading, body): (Region, Region) = region.split(top: needsEveryRow ? 0 : 1)
    // The view number is drawn to the left of the replica boxes. Keep it narrow enough that the
    // boxes need no extra row.
    let (panel, boxArea): (Region, Region) = body.split(
      left: scene.viewPanelWidths(view).first { boxRowCount(body.columns - $0) == rowCount } ?? 0)
    let replicaBoxes: [Region] = boxArea.boxes(ids.count, rowCount: rowCount)
    // All replica boxes use the content size of the smallest box, so that they are easy to compare.
    let contentSize: Size = replicaBoxes[replicaBoxes.count - 1].inset(by: 1).size
    return [
      scene.viewPanel(view, panel),
      ScreenPart("number", heading) {
        scene.putLines(&$0, [sequenceHeading(n, width: heading.columns)], in: heading)
      },
    ]
      + zip(ids, replicaBoxes).map { id, box in
        ScreenPart("\(id)", box, hitTest: { _ in .replica(id) }) { buffer in
          scene.drawReplicaFrame(
            &buffer, box, id, footer: scene.linkLabel(id, width: contentSize.columns)
          ) {
            drawReplicaBoxContents(&$0, $1.centred(contentSize), id, n)
          }
        }
      }
  }

  /// Returns the heading, which shows the sequence number and the requests that the replicas hold
  /// for it.
  private func sequenceHeading(_ n: SequenceNumber, width: Int) -> [Span] {
    let ids: [ReplicaID] = world.machines.filter {
      !world.isCrashed($0) || n <= world.lastExecuted(of: $0)
    }
    let digests: [Digest] = ids.flatMap { id -> [Digest] in
      let progress: SequenceProgress = world.progress(of: n, at: id)
      let loggedDigests: [Digest] =
        progress.detail == .withheld ? [] : [progress.digest].compactMap { $0 }
      return scene.equivocatedRequests(at: n, by: id).map(\.digest) + loggedDigests
    }.uniqued()
    let batches: [Batch] = world.pbftReplicas.compactMap { world.slotSummary(of: n, at: $0).batch }
    let prefix: [Span] = [
      Span(" seq \(n.number)", Style(.focus)),
      Span(
        scene.logGrid.column(n).disagreement.map { $0 == .fork ? "  FORK" : "  CONFLICT" } ?? "",
        .fault
      ),
    ]
    return firstFitting(
      width,
      [true, false].map { includesOperations in
        prefix
          + digests.flatMap { digest -> [Span] in
            let requests: [Request] =
              includesOperations ? batches.first { $0.digest == digest }?.requests ?? [] : []
            return [
              "  ", scene.colouredLetter(digest),
              Span(
                requests.map { " \($0.client): \($0.operation.phrase)" }.joined(separator: ","),
                Style(.client)),
            ]
          }
      })
  }

  private func drawReplicaBoxContents(
    _ buffer: inout CellBuffer, _ region: Region, _ id: ReplicaID, _ n: SequenceNumber
  ) {
    let width: Int = region.columns
    func valuesOrWatermarks(width watermarkWidth: Int) -> [Span] {
      scene.showsValues
        ? [scene.valuesLabel(id, width: width)]
        : [scene.watermarkLabel(id, width: min(width, watermarkWidth))]
    }
    let viewLine: [Span] = [scene.viewLabel(id, width: width)]
    let timerBar: Span = scene.timerBar(id, width: min(width, 22))
    // If there is no space for both, show the running timer instead of the watermarks.
    let watermarksOrTimer: [Span] =
      timerBar.text.isEmpty ? valuesOrWatermarks(width: 18) : [timerBar]
    let statusLines: [[Span]] =
      region.rows == 3 || region.rows == 3 + BlockLetters.height
      ? [
        firstFitting(
          width,
          [12, 0].map { watermarkWidth in
            [scene.viewLabel(id, width: 0), "  "]
              + (timerBar.text.isEmpty
                ? valuesOrWatermarks(width: watermarkWidth)
                : [scene.timerBar(id, width: width - scene.viewLabel(id, width: 0).columns - 2)])
          } + [viewLine])
      ]
      : region.rows > 4 + BlockLetters.height
        ? [viewLine, valuesOrWatermarks(width: 18), [timerBar]]
        : [viewLine, watermarksOrTimer]
    let (top, below): (Region, Region) = region.split(top: statusLines.count)
    let (bottom, middle): (Region, Region) = below.split(bottom: 2)
    for (lines, area) in [
      (statusLines, top),
      (
        [
          scene.phaseLine(n, at: id, width: width),
          [scene.replicaStatusLabel(n, at: id, width: width)],
        ],
        bottom
      ),
    ] {
      for (row, line) in lines.enumerated() {
        scene.putLines(
          &buffer, [line], in: area.row(row).centred(Size(columns: line.columns, rows: 1)))
      }
    }
    let progress: SequenceProgress = world.progress(of: n, at: id)
    let equivocatedDigests: [Digest] = scene.equivocatedRequests(at: n, by: id).map(\.digest)
    let (phaseBarArea, labelArea): (Region, Region) = middle.split(
      bottom: middle.rows > BlockLetters.height + 1 ? 2 : 0)
    if equivocatedDigests.isEmpty, progress.detail != .withheld {
      drawPhaseBar(&buffer, phaseBarArea.row(1), progress)
    }
    let digests: [Digest?] =
      equivocatedDigests.isEmpty || world.isCrashed(id)
      ? [progress.detail == .withheld ? nil : progress.digest] : equivocatedDigests
    for (digest, area) in zip(digests, labelArea.columns(digests.count)) {
      let requestLabel: BlockLetters = BlockLetters(
        world.isCrashed(id) ? "✗" : digest.map(scene.shortRequestLabel)?.uppercased() ?? "-")
      guard let scale = BlockLetters.scale(in: area.size, width: max(requestLabel.width, 5) + 1)
      else {
        continue
      }
      buffer.put(
        requestLabel, in: area, scale: scale, dot: glyphs.barFilled,
        style: digest == nil ? .muted : Style(scene.requestColour(of: digest)))
    }
  }

  /// Draws one block per protocol phase, filled up to the phase that the replica has reached.
  private func drawPhaseBar(_ buffer: inout CellBuffer, _ row: Region, _ progress: SequenceProgress)
  {
    let phases: [Milestone] = Milestone.all(in: settings.protocol)
    let reachedPhaseIndex: Int = progress.phase.flatMap(phases.firstIndex) ?? -1
    for (index, block) in row.inset(horizontally: 1).columns(phases.count, gap: 1).enumerated() {
      buffer.fill(
        block,
        with: index <= reachedPhaseIndex
          ? Cell(glyphs.barFilled, scene.phaseLabel(progress).style)
          : Cell(glyphs.barUnfilled, Style(.frame)))
    }
  }
}
