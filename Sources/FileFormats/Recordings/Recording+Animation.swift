internal import Cells
internal import Language

extension Recording {
  /// Returns the recording as an animated SVG image that loops forever and needs no scripts.
  ///
  /// Each distinct row is drawn once, and made visible only during the frames that contain it. A
  /// viewer that does not support animation shows the last frame.
  package func animatedSVG(description: String) -> String {
    var body: [String] = []
    for y in 0..<size.rows {
      let rowVersions: [(start: Int, cells: CellBuffer)] = frames.compactMap { frame in
        frame.changedRows.first { $0.y == y }.map { (frame.startTime, $0.cells) }
      }
      var drawnRows: Set<CellBuffer> = []
      for (_, cells) in rowVersions where drawnRows.insert(cells).inserted {
        let content: [String] = SVG.content(of: cells, theme: theme)
        guard !content.isEmpty else { continue }
        let schedule: [(start: Int, isShown: Bool)] = rowVersions.map {
          ($0.start, $0.cells == cells)
        }
        let displayAttribute: String = schedule.last?.isShown == true ? "" : " display=\"none\""
        body.append("<g transform=\"translate(0 \(y * CellMetrics.height))\"\(displayAttribute)>")
        body +=
          (rowVersions.count > 1 ? [visibilityAnimation(for: schedule)] : []) + content + ["</g>"]
      }
    }
    return "<!-- \(exportMarker) -->\n"
      + SVG.document(
        size, theme: theme, title: title, description: description, body: SVG.wrapInFontGroup(body))
  }

  /// Returns an SVG `animate` element that shows and hides its parent element at the scheduled
  /// times.
  private func visibilityAnimation(for schedule: [(start: Int, isShown: Bool)]) -> String {
    let visibilityChanges: [(start: Int, isShown: Bool)] = schedule.indices
      .filter { $0 == 0 || schedule[$0].isShown != schedule[$0 - 1].isShown }.map { schedule[$0] }
    let displayValues: [String] = visibilityChanges.map { $0.isShown ? "inline" : "none" }
    let keyTimes: [String] = visibilityChanges.map {
      "0." + "\($0.start * 100_000 / durationInMilliseconds)".leftPadded(5, with: "0")
    }
    return "<animate attributeName=\"display\" calcMode=\"discrete\" repeatCount=\"indefinite\" "
      + "dur=\"\(durationInMilliseconds)ms\" values=\"\(displayValues.joined(separator: ";"))\" "
      + "keyTimes=\"\(keyTimes.joined(separator: ";"))\"/>"
  }
}
