internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// Draws one column per protocol, showing the replicas, the safety status and a message diagram.
///
/// If the user has expanded a column, that protocol fills the tab, in the layout of the Cluster
/// tab.
struct CompareDrawing: Drawing {
  let scene: Scene
  let tab: CompareTab

  func parts(_ bodyLayout: BodyLayout) -> [ScreenPart] {
    if tab.isExpanded {
      let parts: [ScreenPart] = ClusterDrawing(scene: scene).parts(bodyLayout)
      return tab.selectedIndex == 0 ? parts : parts.map(\.withoutClicks)
    }
    let scenes: [Scene] = comparedScenes
    // All columns show the selected sequence number, or else one with a conflict in any protocol.
    let sharedSequence: SequenceNumber? =
      scene.cursor.sequence
      ?? scenes.lazy.compactMap(\.world.sequenceInConflict)
      .first
    return zip(bodyLayout.tabArea.columns(scenes.count), scenes.indices).map { region, index in
      ScreenPart(
        scenes[index].world.protocolName, region,
        hitTest: { _ in .action(.onTab(CompareAction.selectProtocol(index))) }
      ) {
        CompareDrawing(scene: scenes[index], tab: tab).drawColumn(
          &$0, region, protocolColumn(scenes[index], index, rows: 0), sharedSequence,
          isChosen: index == tab.selectedIndex)
      }
    }
  }

  /// Each protocol's column as a text table, for the line-based `--plain` mode.
  var protocolTables: [TextTable] {
    comparedScenes.enumerated().map { protocolColumn($1, $0, rows: 8).table }
  }

  /// One `Scene` (the data to draw) for each compared protocol, starting with the simulation that
  /// the user controls.
  var comparedScenes: [Scene] {
    // Give each request the same label in all columns, even in a protocol that has not seen the
    // request yet.
    var labelledDigests: DigestList = formatter.labelledDigests
    for digest in tab.otherProtocolSimulations.flatMap({ $0.world.requestLabels.suffix(26) }) {
      labelledDigests.insert(digest)
    }
    return [Scene(scene, requestLabels: labelledDigests)]
      + zip(tab.otherProtocolSimulations, tab.logs).map {
        Scene(scene, showing: ($0.history, $1, nil), requestLabels: labelledDigests)
      }
  }

  private func protocolColumn(_ scene: Scene, _ index: Int, rows: Int) -> ComparisonColumn {
    let inapplicableCommand: MirroredSimulation.InapplicableCommand? =
      index == 0 ? nil : tab.otherProtocolSimulations[index - 1].inapplicableCommands.last
    return scene.formatter.column(
      of: scene.world,
      inapplicableCommand: inapplicableCommand?.step == world.step ? inapplicableCommand : nil,
      last: rows)
  }

  private func drawColumn(
    _ buffer: inout CellBuffer, _ region: Region, _ column: ComparisonColumn,
    _ sharedSequence: SequenceNumber?,
    isChosen: Bool
  ) {
    let messageCountText: String = pluralised(world.copiesSent, "message")
    let title: String = firstFitting(
      region.columns - 6,
      [
        "\(column.table.title), \(messageCountText)",
        "\(world.protocolName), \(messageCountText)",
        "\(world.protocolName), \(world.copiesSent) sent", world.protocolName,
      ])
    let innerRegion: Region = buffer.drawBox(
      region,
      title: [
        Span(" \(title) ", Style(isChosen ? .focus : .plain, .bold)).highlighted(
          if: scene.highlights.includes(.cluster(.cost)))
      ],
      lines: isChosen ? glyphs.heavyLines : glyphs.lightLines,
      style: Style(isChosen ? .focus : .frame),
      ellipsis: glyphs.ellipsis)
    let drawing: DiagramDrawing = DiagramDrawing(scene: scene)
    let diagram: MessageDiagram =
      sharedSequence.flatMap(drawing.diagram(of:)) ?? drawing.shownPart
    let diagramTitle: String = formatter.title(of: diagram.depictedPart)

    scene.putLines(
      &buffer, [[Span(firstFitting(innerRegion.columns, [" \(diagramTitle) ", ""]), .muted)]],
      in: region.split(bottom: 1).bottom.inset(horizontally: 1))

    var lines: [[Span]] = replicaLines(
      sharedSequence ?? scene.focusedSequence,
      Size(columns: innerRegion.columns, rows: innerRegion.rows - 1))
    // Outside lessons, the diagram starts at a fixed row.
    let fixedTop: Int? =
      scene.isInLesson ? nil : lines.count + max((innerRegion.rows - lines.count) / 3, 2)
    // Outside stops, always say whether safety holds. Add any other status text only if enough rows
    // remain for the diagram.
    for (kind, remark) in column.remarks {
      let isWarning: Bool =
        kind == .safety && world.gravestViolation != nil
        || kind == .guarantee && world.guarantee.exceedsTolerance
      let isHidden: Bool =
        kind == .safety && !scene.shownParts.cluster(.safety)
        || kind == .guarantee && !scene.shownParts.cluster(.faults)
      if isHidden, !isWarning { continue }
      let remarkLines: [[Span]] = [Span(remark, isWarning ? .fault : .plain)]
        .highlighted(
          if: kind == .safety && scene.highlights.includes(.cluster(.safety))
            || kind == .guarantee && scene.highlights.includes(.cluster(.faults))
        )
        .wrapped(
          width: innerRegion.columns)
      let minDiagramHeight: Int =
        (isWarning || kind == .inapplicableCommand ? 1 : 2) * diagram.nodes.count
      if kind == .safety
        || lines.count + remarkLines.count
          <= (isWarning || kind == .inapplicableCommand ? nil : fixedTop) ?? innerRegion.rows
          - minDiagramHeight
      {
        lines += remarkLines
      }
    }
    scene.putLines(&buffer, lines, in: innerRegion)
    let diagramArea: Region = innerRegion.inset(top: fixedTop ?? lines.count)
    guard lines.count <= fixedTop ?? .max, diagramArea.rows >= 3 else { return }
    drawing.drawDiagram(
      &buffer, diagram,
      DiagramLayout(
        diagramArea, diagram, clientRows: drawing.clientRowCount(diagram), nameWidth: 6,
        selected: ReplicaID(0)))
  }

  /// Returns lines that show each replica's request and phase at sequence number `n`.
  ///
  /// For a replica that has crashed or is changing view, that status replaces the request and
  /// phase. Details are omitted if space is short.
  private func replicaLines(_ n: SequenceNumber, _ size: Size) -> [[Span]] {
    let replicasPerRow: Int = (scene.totalReplicaCount + max(size.rows, 1) - 1) / max(size.rows, 1)
    let width: Int = size.columns / replicasPerRow
    let replicaLabels: [[Span]] = world.machines.map { id in
      let title: Span = scene.title(id, width: world.isCrashed(id) ? width - 1 : min(5, width - 1))
      let name: Span =
        id == scene.replica && !scene.followsScript ? Span(title.text, title.style.reverse) : title
      let paddedName: [Span] = [name, Span("".leftAligned(max(5 - name.columns, 1)))]
      let phaseLabel: [Span] = scene.phaseLine(n, at: id, width: 14)
      let sequenceAndPhaseLabels: [[Span]] = ["seq \(n.number) ", "\(n.number) ", ""].filter {
        $0.columns + 19 <= width
      }.map { [Span($0)] + phaseLabel }
      let stateLabels: [[Span]] =
        world.isCrashed(id)
        ? []
        : sequenceAndPhaseLabels + [
          phaseLabel, [scene.colouredLetter(world.progress(of: n, at: id), padded: false)],
        ]
      let summary: ReplicaSummary = world.summary(of: id)
      let roleLabels: [[Span]] =
        summary.isActive || world.isCrashed(id)
        ? []
        : [
          [
            Span(summary.role, Style(.viewChange, .bold)).highlighted(
              if: scene.highlights.includes(.view, of: id))
          ]
        ]
      let replicaLabel: [Span] = firstFitting(
        replicasPerRow == 1 ? width : width - 1,
        (roleLabels + stateLabels).map { paddedName + $0 } + [[name]])
      return replicaLabel + [Span("".leftAligned(width - replicaLabel.columns))]
    }
    return stride(from: 0, to: replicaLabels.count, by: replicasPerRow).map {
      Array(replicaLabels[$0...].prefix(replicasPerRow).joined())
    }
  }
}
