internal import Cells
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// Draws the view number in block digits for big mode, the enlarged layout for projectors.
extension Scene {
  /// Returns the width of a panel in which the view number has wide digits.
  func viewPanelWidth(_ view: View) -> Int { 2 * max(BlockLetters(view.name).width, 4) + 3 }

  func viewPanel(_ view: View, _ region: Region) -> ScreenPart {
    ScreenPart("view", region) { [self] buffer in
      let digits: BlockLetters = BlockLetters(view.name)
      let area: Region = region.centred(
        Size(columns: region.columns, rows: BlockLetters.height + 2))
      let (captionRegion, digitsRegion): (Region, Region) = area.split(
        top: area.rows > BlockLetters.height + 1 ? 2 : 1)
      guard
        let scale = BlockLetters.scale(
          in: digitsRegion.inset(horizontally: 1).size, width: max(digits.width, 4))
      else { return }
      let hasViewStarted: Bool = world.clusterView.enteredView.map { $0 >= view } ?? false
      let style: Style = hasViewStarted ? .plain.bold : Style(.viewChange, .bold)
      let caption: String = firstFitting(
        region.columns,
        [(hasViewStarted ? "" : "to ") + formatter.terms.view, formatter.terms.view])
      putLines(
        &buffer, [[Span(caption, style)]],
        in: captionRegion.row(0).centred(Size(columns: caption.columns, rows: 1)))
      buffer.put(digits, in: digitsRegion, scale: scale, dot: glyphs.barFilled, style: style)
    }
  }
}
