internal import Cells
package import Language
internal import Scenarios

/// Checks a lesson by playing it without a terminal.
extension Model {
  /// Plays the lesson with the action of Space, which should reach the next stop each time.
  ///
  /// - Returns: As problems, a stop that is not reached, which ends the dry run, and choices or a
  ///   picture that do not fit. As warnings, the stops of several pages, and the `point` lines whose target is not
  ///   on the screen.
  package mutating func dryRunLesson() -> (problems: [LineWarning], warnings: [LineWarning]) {
    guard let lines = lesson?.scenario.lines, let stopCount = lesson?.stopCount else {
      return ([], [])
    }
    var (problems, warnings): ([LineWarning], [LineWarning]) = ([], [])
    let sizeText: String = "\(display.size.columns)x\(display.size.rows)"
    for stopIndex in 0..<stopCount {
      let lastLineIndex: Int = lesson?.lineIndex(ofStop: stopIndex) ?? lines.count - 1
      let line: Int = lines.isEmpty ? 1 : lines[lastLineIndex].number
      // The tabs are prepared for drawing only at a stop that points at something.
      var reason = ""
      do throws(InputRefusal) {
        try skipToEndOfStop()
        _ = try performSpaceJob()
      } catch { reason = ": \(error.reason)" }
      refreshLesson()
      guard lesson?.reachedStops.count == stopIndex + 1 else {
        problems.append(
          LineWarning(line: line, text: "pressing space does not reach this stop\(reason)"))
        break
      }
      if let panel = Scene(self).lessonPanel, panel.pages.count > 1 {
        if panel.dividesDetails {
          let text: String =
            "the choices or goals of this stop do not fit at \(sizeText); shorten them"
          problems.append(LineWarning(line: line, text: text))
        } else {
          let text: String = "the text of this stop takes \(panel.pages.count) pages at \(sizeText)"
          warnings.append(LineWarning(line: line, text: text))
        }
      }
      if isPictureCutOff {
        problems.append(
          LineWarning(
            line: line, text: "this stop's picture does not fit at \(sizeText); shorten it"))
      }
      for (target, missingItem) in invisibleHighlights() {
        warnings.append(
          LineWarning(
            line: lines[...lastLineIndex].last { $0.statement == .lesson(.highlight(target)) }?
              .number ?? line,
            text: "`\(missingItem.text)` is not visible on the \(tab.title) tab at \(sizeText); "
              + "`show` another tab, or point at something else"))
      }
    }
    return (problems, warnings)
  }

  private var isPictureCutOff: Bool {
    let scene: Scene = Scene(self)
    guard let picture = scene.stopPicture else { return false }
    let region: Region = BodyLayout(scene).tabArea
    return StopPictureDrawing(scene: scene, picture: picture).lines(in: region).count > region.rows
  }

  /// Returns the stop's highlights that highlight nothing.
  private mutating func invisibleHighlights() -> [(
    target: HighlightTarget, missingItem: HighlightTarget
  )] {
    let targets: [HighlightTarget] = currentLessonDisplay.highlights
    // The stop of a note has all the highlights of the lesson's stop, on whichever tab it was written.
    guard !targets.isEmpty, currentLessonDisplay.screen == nil else { return [] }
    _ = update(.resize(display.size))
    finishHistoryScans()
    let model: Model = withPointedWords
    return targets.compactMap { target in model.invisibleItem(of: target).map { (target, $0) } }
  }
}
