package import Cells
internal import Language

/// Draws the whole screen for a model.
///
/// Any size is safe, including an empty one.
package func draw(_ model: Model, _ size: Size) -> CellBuffer {
  let model = model.resized(to: size)
  var buffer = CellBuffer(size: size)
  guard !size.isEmpty else { return buffer }
  guard model.display.meetsMinimumSize else {
    drawTooSmallMessage(&buffer, model)
    return buffer
  }
  let parts = parts(of: model, size)
  for part in parts { part.draw(&buffer) }
  if model.preferences.glyphs.isASCII { buffer.replaceNonASCII() }
  return buffer
}

/// The parts of the screen, in the order in which they are drawn; none if the screen is too small.
package func parts(of model: Model, _ size: Size) -> [ScreenPart] {
  let resized: Model = model.resized(to: size)
  guard resized.display.meetsMinimumSize else { return [] }
  let model: Model = resized.withPointedWords
  let selection: SelectedItem = model.selection
  let scene: Scene = Scene(model, highlightsSelectedReplica: selection == .replica(model.replica))
  // On the Compare tab, `displayedScene` may be the simulation of another protocol. The lesson text
  // and the timeline always use `scene`, the main simulation.
  let compareTab: CompareTab? = model.tabs[model.tab] as? CompareTab
  let displayedScene: Scene = compareTab?.sceneForExpandedProtocol(in: scene) ?? scene
  let screen: ScreenLayout = ScreenLayout(scene)
  let footer = FooterDrawing(
    scene: scene, selection: selection, offeredActions: model.offeredActions,
    model: model)
  let commentary = CommentaryDrawing(
    scene: displayedScene, notice: model.notice, progressNotice: model.progressWithTypedText,
    spaceJob: model.spaceJob)
  let textArea: TextArea = TextArea(scene, commentary, timeline: screen.timeline)
  let body: BodyLayout = textArea.body
  let header: HeaderDrawing = HeaderDrawing(
    scene: displayedScene, protocolsWithViolations: compareTab?.protocolsWithViolations ?? [])
  let title: StopTitleDrawing = StopTitleDrawing(scene: scene, header: header)
  var parts: [ScreenPart] = [
    scene.followsScript ? title.headerPart(screen.header) : header.screenPart(screen.header),
    TabBarDrawing(scene: scene).screenPart(screen.tabBar, named: "pages"),
    footer.screenPart(screen.footer, named: "footer"),
  ]
  if scene.shownParts.cluster(.branches), !screen.timeline.isEmpty, !textArea.coversTimeline {
    parts.append(TimelineRowDrawing(scene: scene).screenPart(screen.timeline, named: "timeline"))
  }
  if scene.showsTitle {
    parts.append(title.openingPart(body.tabArea))
  } else if let picture = scene.stopPicture {
    parts.append(StopPictureDrawing(scene: scene, picture: picture).screenPart(body.tabArea))
  } else {
    let sceneOfTab: Scene = scene.sceneOfTab
    parts +=
      OutcomeQuorums(sceneOfTab, in: body.tabContent)?.partsIfShown(body)
      ?? model.tabs[model.tab].parts(compareTab == nil ? sceneOfTab : displayedScene, body)
  }
  parts += auxiliaryParts(scene, body) + textArea.parts
  if model.isTabCovered { parts.append(overlayPart(model, scene, in: body.tabArea)) }
  return parts
}

/// Returns the quorums and the words for what a lesson points at, and the watched values.
private func auxiliaryParts(_ scene: Scene, _ body: BodyLayout) -> [ScreenPart] {
  [
    ScreenPart("overlap", body.overlap) {
      $0.fill(body.overlap)
      let region: Region = body.overlap.inset(horizontally: 1)
      let pictures: [[[Span]]] = [true, false].compactMap {
        scene.pointedOverlap?.lines(width: region.columns, hasConclusion: $0)
      }
      scene.putLines(
        &$0, pictures.first { $0.count <= region.rows } ?? pictures.last ?? [], in: region)
    },
    ScreenPart("pointed", body.pointedWords) {
      let region: Region = body.pointedWords.inset(horizontally: 1)
      scene.putLines(&$0, scene.pointedLines(width: region.columns), in: region)
    },
    ScreenPart("watched", body.watchExpressions) {
      WatchDrawing(scene: scene).drawWatchExpressions(&$0, body.watchExpressions)
    },
  ]
}

private func overlayPart(_ model: Model, _ scene: Scene, in region: Region) -> ScreenPart {
  ScreenPart("window", region, isOverlay: true, hitTest: { _ in .window }) {
    // A tab's search field gets no keys while it is covered.
    $0.caret = nil
    if let window = model.window { return window.draw(&$0, region, scene) }
    PromptDrawing(model, scene).drawPrompt(&$0, region)
  }
}

/// The smallest screen on which the tabs are usable in the normal layout.
package let minimumScreenSize = Size(columns: 60, rows: 18)

/// The smallest screen for big mode, the enlarged layout for projectors; it fits 1024x768 pixels
/// with a 28-point font.
package let minimumBigModeSize = Size(columns: 44, rows: 16)

private func drawTooSmallMessage(_ buffer: inout CellBuffer, _ model: Model) {
  let (size, minimum) = (buffer.size, minimumBigModeSize)
  let lines = [
    "The terminal is too small.", "PBFTScope needs \(minimum.columns)x\(minimum.rows),",
    "but has \(size.columns)x\(size.rows).",
    "Keys still work; \(model.keys.name(of: .quit)) quits.",
  ]
  let region = buffer.region.centred(Size(columns: 26, rows: lines.count))
  for (row, line) in lines.enumerated() where row < region.rows {
    buffer.put(
      line, at: Position(x: region.x, y: region.y + row), style: row == 0 ? Style(.notice) : .plain)
  }
}
